// The editor of a company's own CSV layouts.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, refresh, type Schemas, useGet, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { differences, useEdit } from "../lib/edit";
import { Action, type Explain, Field, Form } from "../lib/form";
import { Dialog, Loaded, toast } from "../lib/ui";
import { word } from "../lib/words";
import type { Workplace } from "../lib/workplace";
import { fileNameOf, fixed, type Program, shapeOf } from "./programs";
import { fieldName, t } from "./texts";
import { type Amounts, Exclusions, exclusionNames, explainExclusions } from "./unanswered";
import { t as lacking } from "./unanswered-texts";

export type Layout = Schemas["PayLayout"];
type Entry = Schemas["PayField"];

const path = "/v1/payroll/layouts/{layout}";
const details = ["employee", "name", "team", "from", "to", "complete", "complete_until", "outstanding"];
const extras = ["first_name", "last_name", "blank", fixed];
const separators = { ",": "comma", ";": "semicolon", "\t": "tab", "|": "bar" } as const;
const maxEntries = 50;
const maxLabel = 60;

const entry = (field: string): Entry => ({ field, label: [...fieldName(field)].slice(0, maxLabel).join("") });

/** The amounts that a new layout starts with. They count each hour once, apart from premiums. */
function payable(amounts: string[]): string[] {
  const overtime = amounts.filter((field) => field.startsWith("overtime_hours:"));
  const others = amounts.filter((field) => field === "holiday_hours" || /^(absence|premium)_hours:|^(flexitime_)?payout_/.test(field));
  return ["regular_hours", ...(overtime.length ? overtime : ["overtime_hours"]), ...others].slice(0, maxEntries - 2);
}

/** Names the amounts that hold a run's payouts. */
async function payoutFields({ from, to }: Props["run"]): Promise<string[]> {
  const fields = new Set<string>();
  let cursor: string | undefined;
  do {
    const page: Schemas["Payouts"] = await call("get", "/v1/payouts", { from, to, cursor, limit: 200 });
    for (const { kind, days } of page.payouts) fields.add(kind ? `payout_${days ? "days" : "hours"}:${kind}` : "flexitime_payout_hours");
    cursor = page.next;
  } while (cursor);
  return [...fields];
}

const divides = ({ field }: Entry): boolean => /^(site|job)(_|$)/.test(field);
const isAmount = ({ field }: Entry): boolean => /^[a-z_]+_(hours|days)(:|$)/.test(field);

/** Whether a person's hours are divided by site or job, which any column of theirs brings about. */
export const isDivided = (layout: Pick<Layout, "columns">): boolean => layout.columns.some(divides);

/** The columns for the sites and jobs that the company has. */
function placeFields(workplace?: Workplace): string[] {
  const kinds = [...(workplace?.sites?.length ? ["site"] : []), ...(workplace?.jobs?.length ? ["job"] : [])];
  return kinds.flatMap((kind) => [kind, `${kind}_name`, `${kind}_code`]);
}

/** Replaces the columns of sites and jobs. They go before the first number or pay code. */
function withPlaces(columns: Entry[], places: Entry[]): Entry[] {
  const others = columns.filter((one) => !divides(one));
  const found = others.findIndex((one) => isAmount(one) || one.field === "pay_code" || one.field === "quantity");
  const at = found < 0 ? others.length : found;
  return [...others.slice(0, at), ...places, ...others.slice(at)];
}

/** Amounts beside pay codes need amounts_row. Unused members are left out. */
const toStore = (layout: Layout): Layout => ({
  ...layout,
  amounts_row: (!!layout.pay_codes?.length && layout.columns.some(isAmount)) || undefined,
  omit_empty: layout.omit_empty || undefined,
  file_name: layout.file_name?.trim() || undefined,
  excludes: layout.excludes?.length ? layout.excludes : undefined,
});

const explain: Explain = (refused) =>
  refused.code === "too_large" ? t("tooMany") : (explainExclusions(refused) ?? t.maybe(`bad_${refused.field}`));

function words(layout?: Layout): object {
  if (!layout) return {};
  const listed = (kind: "column" | "code", list: Entry[] = []): object =>
    Object.fromEntries(list.map(({ field, label }, i) => [t(kind, { i: i + 1 }), `${fieldName(field)} (${label})`]));
  return {
    name: layout.name,
    [t("separator")]: t(separators[layout.separator as keyof typeof separators]),
    [t("decimal")]: t(layout.decimal_mark === "." ? "point" : "comma"),
    [t("withHeader")]: !layout.omit_header,
    [t("omitEmpty")]: !!layout.omit_empty,
    [t("fileName")]: layout.file_name ?? "",
    [lacking("exclusions")]: exclusionNames(layout.excludes ?? []),
    ...listed("column", layout.columns),
    ...listed("code", layout.pay_codes),
  };
}

interface Props {
  all: Schemas["PayLayouts"];
  id: string;
  layout?: Layout;
  program?: Program;
  /** The run that is shown, and the amounts of it that the saved layout lacks. */
  run: { from: string; to: string };
  unanswered: Amounts;
  onClose(): void;
}

export function LayoutDialog(props: Props): VNode {
  const { from, to } = props.run;
  const known = useGet("/v1/payroll/amounts");
  const ofRun = useLoad(from + to, () => payoutFields({ from, to }));
  return (
    <Dialog wide title={props.layout?.name ?? props.program?.name ?? t("newLayout")} onClose={props.onClose}>
      <Loaded from={known}>
        {({ amounts, payouts = [] }) => (
          <Loaded from={ofRun}>{(paidOut) => <Editor {...props} hours={amounts} payouts={payouts} paidOut={paidOut} />}</Loaded>
        )}
      </Loaded>
    </Dialog>
  );
}

type Known = Record<"hours" | "payouts" | "paidOut", string[]>;

function Editor({ all, id, layout, program, unanswered, hours, payouts, paidOut, onClose }: Props & Known): VNode {
  const { workplace } = useApp().company;
  const places = placeFields(workplace);
  const amounts = [...hours, ...payouts, ...paidOut, ...unanswered.map(({ amount }) => amount)];
  // The programs' columns hold hours, so they would misread a payout in days.
  const usual = payable([...hours, ...paidOut.filter((field) => !program || !field.startsWith("payout_days"))]);
  const perPerson = { columns: ["employee", "name", ...usual].map(entry), pay_codes: [] };
  const perCode = { columns: ["employee", "pay_code", "quantity"].map(entry), pay_codes: usual.map(entry) };
  const opened: Layout = layout ?? {
    name: program?.name ?? "",
    separator: ",",
    decimal_mark: ".",
    ...(program ? shapeOf(program, usual, workplace) : perPerson),
  };
  const edit = useEdit(all, ({ layouts }) => layouts[id] ?? opened, {
    compare: (a, b) => differences(words(a.layouts[id]), words(b.layouts[id])),
  });
  const { value: draft, set, save } = edit;
  const { columns, pay_codes = [] } = draft;
  const coded = pay_codes.length > 0;
  const file_name = draft.file_name ?? fileNameOf(program, columns);
  // Switching the kind of rows back and forth keeps what was entered for each.
  const [other, setOther] = useState<Pick<Layout, "columns" | "pay_codes">>(coded ? perPerson : perCode);
  const switchRows = (): void => {
    setOther({ columns, pay_codes });
    set({ ...other, columns: withPlaces(other.columns, columns.filter(divides)) });
  };
  const done = (): void => {
    refresh();
    toast(word("saved"));
    onClose();
  };
  return (
    <Form
      explain={explain}
      onCancel={onClose}
      onSubmit={() => save((stored) => call("put", path, { layout: id }, toStore({ ...draft, file_name }), stored)).then(done)}
    >
      {program && (
        <p class="soft">
          {t(program.id)} {t("untried")}
        </p>
      )}
      <div class="columns">
        <Field label={word("thingName")}>
          <input name="name" required maxLength={maxLabel} value={draft.name} onInput={(e) => set({ name: e.currentTarget.value })} />
        </Field>
        <Choice
          label={t("rows")}
          value={coded ? "code" : "person"}
          options={{ person: "perPerson", code: "perCode" }}
          onChange={switchRows}
        />
      </div>
      {program?.id_column && <GustoIDs gustoID={program.id_column} columns={columns} onChange={(columns) => set({ columns })} />}
      {places.length > 0 && <Divide columns={columns} fields={places} onChange={(columns) => set({ columns })} />}
      <div class="columns">
        <Choice label={t("separator")} value={draft.separator} options={separators} onChange={(separator) => set({ separator })} />
        <Choice
          label={t("decimal")}
          value={draft.decimal_mark}
          options={{ ".": "point", ",": "comma" }}
          onChange={(decimal_mark) => set({ decimal_mark })}
        />
      </div>
      <FileOptions layout={{ ...draft, file_name }} set={set} />
      <Entries
        kind="column"
        list={columns}
        fields={[...details, ...(coded ? ["pay_code", "quantity"] : []), ...amounts, ...places, ...extras]}
        onChange={(columns) => set({ columns })}
      />
      {coded && <Entries kind="code" list={pay_codes} fields={amounts} onChange={(pay_codes) => set({ pay_codes })} />}
      <Exclusions
        draft={draft}
        unanswered={unanswered}
        ofTemplate={program?.excludes ?? all.template_excludes?.[id] ?? []}
        known={amounts}
        add={(field) => set(coded ? { pay_codes: [...pay_codes, { field, label: "" }] } : { columns: [...columns, entry(field)] })}
        onChange={(excludes) => set({ excludes })}
      />
      {layout && (
        <div class="row">
          <Action class="danger" run={() => save((stored) => call("delete", path, { layout: id }, undefined, stored)).then(done)}>
            {t("removeLayout")}
          </Action>
        </div>
      )}
    </Form>
  );
}

function FileOptions({ layout, set }: { layout: Layout; set(change: Partial<Layout>): void }): VNode {
  return (
    <>
      <Field label={t("fileName")} hint={t("fileNameHint", { first: "{from}", last: "{to}" })}>
        <input
          name="file_name"
          dir="ltr"
          maxLength={maxLabel}
          value={layout.file_name ?? ""}
          onInput={(e) => set({ file_name: e.currentTarget.value })}
        />
      </Field>
      <label class="check">
        <input type="checkbox" checked={!layout.omit_header} onChange={(e) => set({ omit_header: !e.currentTarget.checked })} />
        {t("withHeader")}
      </label>
      {!layout.pay_codes?.length && (
        <label class="check">
          <input type="checkbox" checked={!!layout.omit_empty} onChange={(e) => set({ omit_empty: e.currentTarget.checked })} />
          {t("omitEmpty")}
        </label>
      )}
    </>
  );
}

function Divide({ columns, fields, onChange }: { columns: Entry[]; fields: string[]; onChange(columns: Entry[]): void }): VNode {
  const added = fields.filter((field) => field.includes("_")).map(entry);
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={isDivided({ columns })}
        onChange={(e) => onChange(withPlaces(columns, e.currentTarget.checked ? added : []))}
      />
      {t("divided")}
    </label>
  );
}

function GustoIDs({ gustoID, columns, onChange }: { gustoID: Entry; columns: Entry[]; onChange(columns: Entry[]): void }): VNode {
  const others = columns.filter(({ label }) => label !== gustoID.label);
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={others.length < columns.length}
        onChange={(e) => onChange(e.currentTarget.checked ? [...others, gustoID] : others)}
      />
      {t("gustoIDs")}
    </label>
  );
}

function FixedText({ one, onChange }: { one: Entry; onChange(field: string): void }): VNode {
  return (
    <Field label={t("fixedFor", { header: one.label })}>
      <input required maxLength={maxLabel} value={one.field.slice(fixed.length)} onInput={(e) => onChange(fixed + e.currentTarget.value)} />
    </Field>
  );
}

function Choice<V extends string>(props: { label: string; value: V; options: Record<V, string>; onChange(value: V): void }): VNode {
  return (
    <Field label={props.label}>
      <select value={props.value} onChange={(e) => props.onChange(e.currentTarget.value as V)}>
        {Object.entries<string>(props.options).map(([value, key]) => (
          <option key={value} value={value}>
            {t.maybe(key)}
          </option>
        ))}
      </select>
    </Field>
  );
}

function Entries({
  kind,
  list,
  fields,
  onChange,
}: {
  kind: "column" | "code";
  list: Entry[];
  fields: string[];
  onChange(list: Entry[]): void;
}): VNode {
  const splice = (at: number, count: number, ...entries: Entry[]): void =>
    onChange([...list.slice(0, at), ...entries, ...list.slice(at + count)]);
  const unused = fields.find((field) => !list.some((one) => one.field === field));
  return (
    <fieldset class="layout-entries">
      <legend>{t(`${kind}s`)}</legend>
      {list.map((one, i) => {
        const place = t(kind, { i: i + 1 });
        const chosen = one.field.startsWith(fixed) ? fixed : one.field;
        const choose = (field: string): void => splice(i, 1, one.label === entry(chosen).label ? entry(field) : { ...one, field });
        return (
          <div key={place}>
            <select aria-label={place} value={chosen} onChange={(e) => choose(e.currentTarget.value)}>
              {[...new Set([...fields, chosen])].map((field) => (
                <option key={field} value={field}>
                  {fieldName(field)}
                </option>
              ))}
            </select>
            <input
              aria-label={t(`${kind}Label`, { i: i + 1 })}
              required
              maxLength={maxLabel}
              value={one.label}
              onInput={(e) => splice(i, 1, { ...one, label: e.currentTarget.value })}
            />
            <button
              type="button"
              class="quiet"
              aria-label={`${t("up")}: ${place}`}
              disabled={!i}
              onClick={() => splice(i - 1, 2, one, ...list.slice(i - 1, i))}
            >
              ↑
            </button>
            <button
              type="button"
              class="quiet"
              aria-label={`${word("remove")}: ${place}`}
              disabled={list.length < 2}
              onClick={() => splice(i, 1)}
            >
              ✕
            </button>
            {chosen === fixed && <FixedText one={one} onChange={(field) => splice(i, 1, { ...one, field })} />}
          </div>
        );
      })}
      <button type="button" disabled={!unused || list.length >= maxEntries} onClick={() => unused && onChange([...list, entry(unused)])}>
        {t(`${kind}Add`)}
      </button>
    </fieldset>
  );
}
