// The list and the dialogs that sites and jobs share.

import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { call, readRoster } from "../lib/api";
import { useApp } from "../lib/context";
import { type Explain, Field, Form, Message } from "../lib/form";
import { Card, Dialog } from "../lib/ui";
import { word } from "../lib/words";
import type { Job, Site } from "../lib/workplace";
import { slug } from "../people/data";
import { AppliesFrom, Check } from "./controls";
import { drafted, saved, useSave } from "./impact";
import { t } from "./texts";
import { editedSettings, idOf, on, type Part, type Rules, useDraft } from "./versions";

/** What tells sites and jobs apart. */
export interface Kind<T extends Site | Job> {
  list: "sites" | "jobs";
  withId(entry: Partial<T>, id: string): T;
  Fields(props: Part<T> & { rules: Rules }): VNode;
  Summary(props: { entry: T; rules: Rules }): VNode;
}

interface Props<T extends Site | Job> {
  kind: Kind<T>;
  versions: Rules[];
}

const entriesOf = <T extends Site | Job>({ list }: Kind<T>, rules: Rules): T[] => (rules.workplace?.[list] ?? []) as T[];

const explain: Explain = ({ field, code }) => (field === "workplace" && code === "too_large" ? t("workplace_full") : undefined);

/** Files name sites and jobs, so two with one name would be ambiguous. */
function checkName(entry: Site | Job, others: (Site | Job)[]): void {
  const name = entry.name.trim().toLowerCase();
  if (others.some((other) => idOf(other) !== idOf(entry) && other.name.toLowerCase() === name)) throw new Message(t("taken"));
}

function Naming({ value, set }: { value: Site | Job; set(change: { name?: string; pay_code?: string }): void }): VNode {
  return (
    <div class="columns">
      <Field label={word("thingName")}>
        <input
          required
          maxLength={64}
          dir="auto"
          value={value.name}
          onChange={(event) => set({ name: event.currentTarget.value.trim() })}
        />
      </Field>
      <Field label={t("pay_code")}>
        <input
          maxLength={64}
          dir="auto"
          placeholder={t("pay_code_hint")}
          value={value.pay_code ?? ""}
          onChange={(event) => set({ pay_code: event.currentTarget.value.trim() || undefined })}
        />
      </Field>
    </div>
  );
}

function Adding<T extends Site | Job>({ kind, versions, onClose }: Props<T> & { onClose(): void }): VNode {
  const { today } = useApp().company;
  const [value, setValue] = useState(kind.withId({ name: "" } as Partial<T>, ""));
  const set = (change: object): void => setValue((old) => ({ ...old, ...change }));
  const submit = async (): Promise<void> => {
    const company = await call("get", "/v1/company", { fresh: true }); // first, because its ETag covers the settings
    const stored = await readRoster<Rules>("settings");
    const rules = on(stored, company.today);
    checkName(value, entriesOf(kind, rules));
    const taken = stored.flatMap((version) => entriesOf(kind, version).map(idOf));
    const base = slug(value.name).replaceAll(".", "-") || kind.list.slice(0, -1);
    let id = base;
    for (let n = 2; taken.includes(id); n++) id = `${base}-${n}`;
    const workplace = { ...rules.workplace, [kind.list]: [...entriesOf(kind, rules), kind.withId(value, id)] };
    await call("put", "/v1/company", {}, { workplace }, company);
    onClose();
    saved();
  };
  return (
    <Dialog wide={kind.list === "sites"} title={t(`add_${kind.list}`)} onClose={onClose}>
      <Form submit={word("add")} onSubmit={submit} onCancel={onClose} explain={explain}>
        <Naming value={value} set={set} />
        <kind.Fields value={value} set={set} rules={on(versions, today)} />
      </Form>
    </Dialog>
  );
}

function Editing<T extends Site | Job>({ kind, versions, entry, onClose }: Props<T> & { entry: T; onClose(): void }): VNode {
  const draft = useDraft(versions);
  const { save, question } = useSave(onClose, explain);
  const all = entriesOf(kind, draft.value);
  const at = all.findIndex((one) => idOf(one) === idOf(entry)); // none on a date before it was added
  const value = all[at] ?? entry;
  const set = (change: object): void => {
    const edited = { ...value, ...change };
    draft.set({ workplace: { ...draft.value.workplace, [kind.list]: at < 0 ? [...all, edited] : all.with(at, edited) } });
  };
  const submit = (): Promise<void> => {
    if (value.name !== entry.name) checkName(value, all);
    if (at < 0) set({});
    return save(drafted("settings", draft, (stored) => editedSettings(draft, stored)));
  };
  return (
    <Dialog wide={kind.list === "sites"} title={entry.name} onClose={onClose}>
      <Form onSubmit={submit} onCancel={onClose} explain={explain}>
        <Naming value={value} set={set} />
        <kind.Fields value={value} set={set} rules={draft.value} />
        <Check label={t("retire_entry")} value={value.retired} set={(retired) => set({ retired: retired || undefined })} />
        <div class="columns">
          <AppliesFrom {...draft} />
        </div>
      </Form>
      {question}
    </Dialog>
  );
}

export function Entries<T extends Site | Job>({ children, ...props }: Props<T> & { children(entry: T): ComponentChildren }): VNode {
  const { kind, versions } = props;
  const rules = on(versions, useApp().company.today);
  const list = entriesOf(kind, rules).toSorted((a, b) => Number(a.retired ?? 0) - Number(b.retired ?? 0));
  const [open, setOpen] = useState<{ entry?: T }>();
  const close = (): void => setOpen(undefined);
  const add = (
    <button type="button" class="primary" onClick={() => setOpen({})}>
      {t(`add_${kind.list}`)}
    </button>
  );
  return (
    <Card title={t(kind.list)} actions={add}>
      <p class="soft">{t(`${kind.list}_hint`)}</p>
      {list.length ? (
        <ul class="list workplace-list">
          {list.map((entry) => (
            <li key={idOf(entry)}>
              <div>
                {children(entry)} {entry.retired && <span class="badge">{t("retired")}</span>}
                <kind.Summary entry={entry} rules={rules} />
              </div>
              <button type="button" aria-label={`${word("edit")} ${entry.name}`} onClick={() => setOpen({ entry })}>
                {word("edit")}
              </button>
            </li>
          ))}
        </ul>
      ) : (
        <p class="empty">{t("empty")}</p>
      )}
      {open && (open.entry ? <Editing {...props} entry={open.entry} onClose={close} /> : <Adding {...props} onClose={close} />)}
    </Card>
  );
}
