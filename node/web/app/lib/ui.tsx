// The building blocks of every screen.

import type { ComponentChildren, VNode } from "preact";
import { useEffect, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { limit } from "../../src/tempo";
import { type Load, refresh } from "./api";
import { describe } from "./form";
import { word } from "./words";

interface Titled {
  title: string;
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

export function Page({ title, actions, children }: Titled): VNode {
  useEffect(() => {
    document.title = `${title} · Punchclock`;
  }, [title]);
  return (
    <div class="stack">
      <div class="heading">
        <h1>
          <bdi>{title}</bdi>
        </h1>
        <div class="row">{actions}</div>
      </div>
      {children}
    </div>
  );
}

export function Card({ title, actions, children }: Titled): VNode {
  return (
    <section class="card stack">
      <div class="heading">
        <h2>
          <bdi>{title}</bdi>
        </h2>
        <div class="row">{actions}</div>
      </div>
      {children}
    </section>
  );
}

/** A modal dialog that is open while it is rendered. Closing it returns the focus to what opened it. */
export function Dialog({ title, onClose, wide, children }: Titled & { onClose(): void; wide?: boolean }): VNode {
  const ref = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>("input, select, textarea")?.focus();
    return () => dialog?.close();
  }, []);
  return (
    <dialog
      ref={ref}
      class={wide ? "wide" : undefined}
      aria-labelledby={id}
      onClose={(event) => event.currentTarget.isConnected && onClose()}
    >
      <div class="stack">
        <div class="heading">
          <h2 id={id}>
            <bdi>{title}</bdi>
          </h2>
          <button type="button" class="quiet" aria-label={word("close")} onClick={onClose}>
            ✕
          </button>
        </div>
        {children}
      </div>
    </dialog>
  );
}

export function Loaded<T>({ from: { data, error }, children }: { from: Load<T>; children(data: T): ComponentChildren }): VNode {
  return (
    <>
      {error ? (
        <p role="alert" class="notice bad">
          {describe(error)}{" "}
          <button type="button" onClick={refresh}>
            {word("retry")}
          </button>
        </p>
      ) : null}
      {data !== undefined
        ? children(data)
        : !error && (
            <p class="empty" aria-busy="true">
              {word("loading")}
            </p>
          )}
    </>
  );
}

/** Pages through a list by the API's cursors, from the start whenever the filter changes. */
export function usePages(filter: string): { cursor?: string; pager(next?: string): VNode | null } {
  const [state, setState] = useState({ filter, cursors: [] as string[] });
  const cursors = state.filter === filter ? state.cursors : [];
  const pager = (next?: string): VNode | null =>
    next || cursors.length ? (
      <div class="row">
        <button type="button" disabled={!cursors.length} onClick={() => setState({ filter, cursors: cursors.slice(0, -1) })}>
          {word("previous")}
        </button>
        <button type="button" disabled={!next} onClick={() => next && setState({ filter, cursors: [...cursors, next] })}>
          {word("next")}
        </button>
      </div>
    ) : null;
  return { cursor: cursors.at(-1), pager };
}

/** Reports its text once the typing pauses. */
export function Search({ initial, onSearch }: { initial: string; onSearch(text: string): void }): VNode {
  const [text, setText] = useState(initial);
  useEffect(() => {
    const timer = setTimeout(() => text.trim() !== initial && onSearch(text.trim()), 250);
    return () => clearTimeout(timer);
  }, [text]);
  return (
    <input
      type="search"
      class="search"
      aria-label={word("search")}
      placeholder={word("search")}
      maxLength={50}
      value={text}
      onInput={(event) => setText(event.currentTarget.value)}
    />
  );
}

let toastTimer: number | undefined;

/** Confirms a change for a few seconds. */
export function toast(text: string): void {
  const node = document.getElementById("toast");
  node?.replaceChildren(text);
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => node?.replaceChildren(), limit(5_000));
}

/** Keeps rarely needed content out of the way. A field inside that the browser refuses opens it, or the form would fail unseen. */
export function Fold(props: { title: string; note?: string | false; open?: boolean; card?: boolean; children: ComponentChildren }): VNode {
  const [initially] = useState(props.open);
  const reveal = (event: Event): void => {
    (event.currentTarget as HTMLDetailsElement).open = true;
  };
  return (
    <details class={props.card ? "fold card" : "fold"} open={initially} onInvalidCapture={reveal}>
      <summary>
        {props.card ? <h2>{props.title}</h2> : props.title} {props.note && <small>{props.note}</small>}
      </summary>
      <div class="stack">{props.children}</div>
    </details>
  );
}
