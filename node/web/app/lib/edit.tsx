// Edits a stored document without undoing what a colleague saves meanwhile.
//
// From its first edit, a form holds on to the document that it showed. A save reads the document again and compares the
// form's part of it. If that is unchanged, the write carries the ETag of this read, and a 412 starts over. Otherwise the
// form lists the differences, and takes them in beneath the reader's edits for a second save.
//
// The first ETag alone would not do. It covers more than one form, so the reader's own saves would conflict.

import { useEffect, useState } from "preact/hooks";
import { Told } from "../history/entries";
import { readNames, withNames } from "../history/names";
import { type Line, lines } from "../history/wording";
import { Refusal, refresh, sourceOf } from "./api";
import { Message } from "./form";
import { merge } from "./merge";
import { problem } from "./words";

const maxTries = 3;

/** Lists differences in the words of the history. A key is either a name in the API or a label. */
export function differences(before: object, after: object): Line[] {
  const filled = JSON.stringify({ old: before, new: after }, (_, value) => (value === "" ? undefined : value));
  return lines("", JSON.parse(filled), "").filter((line) => line.before !== undefined); // the others are headings and remarks
}

/** Makes the change, and passes stored to call as its basis. */
type Write<D, R> = (stored: D) => Promise<R>;

interface Options<D, V> {
  /** Lists the changes that concern the form. By default, these are the differences of its values. */
  compare?(before: D, after: D): Line[];
  /** Edits that the form opens with. */
  start?: Partial<V>;
  /** Replaces merge in apply. */
  carry?(target: V, before: V, after: V): V;
}

/** The properties of a text control. */
export interface Binding {
  name: string;
  value: string;
  onInput(event: { currentTarget: { value: string } }): void;
}

export interface Edit<D, V> {
  value: V;
  set(change: Partial<V>): void;
  bind(name: keyof V & string): Binding;
  /** Repeats the edits on other values. */
  apply(target: V): V;
  /** Like save, for a step after which the editing goes on. */
  check<R>(write: Write<D, R>): Promise<R>;
  save<R>(write: Write<D, R>): Promise<R>;
}

interface State<D, V> {
  loaded: D;
  seen: D;
  edit?: [before: V, after: V];
}

/** loaded must be the data of a useLoad, and view picks the form's values from it. */
export function useEdit<D extends object, V extends object>(
  loaded: D,
  view: (document: D) => V,
  options: NoInfer<Options<D, V>> = {},
): Edit<D, V> {
  const { compare = (a, b) => differences(view(a), view(b)), carry = merge, start } = options;
  // The state is changed in place, because a confirmation dialog keeps the functions of an earlier render.
  const [state] = useState((): State<D, V> => ({ loaded, seen: loaded, edit: start && [view(loaded), { ...view(loaded), ...start }] }));
  const [, render] = useState({});
  const update = (change: Partial<State<D, V>>): void => render({ ...Object.assign(state, change) });
  if (!state.edit && state.loaded !== loaded) Object.assign(state, { loaded, seen: loaded });
  // After Cancel, the screen catches up with what the form has learned.
  useEffect(() => () => state.seen === state.loaded || refresh(), []);

  const apply = (target: V): V => (state.edit ? carry(target, ...state.edit) : target);
  const current = (): V => apply(view(state.seen));
  const set = (change: Partial<V>): void => update({ edit: [view(state.seen), { ...current(), ...change }] });
  const read = async (): Promise<D> => {
    const stored = await sourceOf(loaded).read();
    const changes = compare(state.seen, stored);
    if (!changes.length) return stored;
    const names = await readNames();
    const named = compare(withNames(names, state.seen), withNames(names, stored));
    // Two things can have the same name, and then only their ids show the change.
    const told = (named.length < changes.length ? changes : named).map((line) => <Told key={line.label} {...line} />);
    update({ seen: stored, edit: state.edit && [view(stored), merge(view(stored), view(state.seen), current())] });
    throw new Message(problem("overtaken"), told);
  };
  const check = async <R,>(write: Write<D, R>): Promise<R> => {
    for (let tries = 1; ; tries++) {
      try {
        return await write(await read());
      } catch (error) {
        if (!(error instanceof Refusal && error.problem.status === 412) || tries === maxTries) throw error;
      }
    }
  };
  const save = async <R,>(write: Write<D, R>): Promise<R> => {
    const result = await check(write);
    await sourceOf(loaded).reload(); // or the next edit could start from the old document, and conflict with this one
    update({ edit: undefined });
    return result;
  };
  const value = current();
  const bind = (name: keyof V & string): Binding => ({
    name,
    value: String(value[name] ?? ""),
    onInput: (event) => set({ [name]: event.currentTarget.value } as Partial<V>),
  });
  return { value, set, bind, apply, check, save };
}
