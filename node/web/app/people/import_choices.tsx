// The controls that settle what a file leaves open.

import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { Field } from "../lib/form";
import { Doubts } from "./import_doubts";
import { heading, label, type Result } from "./import_result";
import { t } from "./import_texts";

/** The usual columns of each kind of file. The node names the others once it has found the header. */
export const fields = {
  punches: ["name", "date", "in", "out", "break_length", "break_start", "break_end", "employee", "user", "time", "kind", "entry_type"],
  employees: ["name", "team", "email", "pin", "employee", "first_name", "last_name", "active_from", "active_to"],
  badges: ["badge", "employee", "from", "to"],
  shifts: ["name", "date", "start_time", "end_time", "shift", "break_length", "employee"],
  balances: ["name", "kind", "balance", "allowance", "carried", "expires", "date", "employee"],
  wages: ["name", "hourly", "monthly_salary", "annual_salary", "weekly_salary", "job", "from", "employee"],
  assignments: ["employee", "schedule", "from"],
  holidays: ["date", "name", "part"],
  absences: ["employee", "kind", "from", "to", "date", "name", "part", "hours", "from_part", "to_part"],
};

export type Kind = keyof typeof fields;

export type Fault = Schemas["FileFault"];

/** Returns the columns to ask for, each with its most usual alternative. */
export function missingColumns(faults: Fault[]): string[][] {
  const groups = faults.flatMap(({ code, column, missing }) => {
    if (missing) return missing.map((each) => [each.column].concat(each.or ?? []));
    return code === "missing_column" && column ? [[column]] : [];
  });
  return [...new Map(groups.map((group) => [group[0], group])).values()];
}

export const faultOf = (faults: Fault[] | undefined, code: string): Fault | undefined => faults?.find((fault) => fault.code === code);

export interface Choices {
  map: Record<string, string>;
  ignore?: string[];
  means?: string[];
  answer?: string[];
  encoding?: string;
  sheet?: string;
  date?: string;
  date_order?: string;
  ids_from_names?: boolean;
  rebuild?: boolean;
  repeat_names?: string;
  source?: string;
  zone?: string;
}

/** The response to a dry run. */
export interface Reading {
  result?: Result;
  faults?: Fault[];
  /** The result with a likely answer to each fault. Only its questions are shown. */
  trial?: Result;
}

export interface ControlProps extends Reading {
  kind: Kind;
  choices: Choices;
  choose(changes: Partial<Choices>): void;
}

const unset = "\n"; // no header or sheet has this name

export function Select(props: {
  label: string;
  value?: string;
  empty?: string;
  missing?: boolean;
  options: string[];
  name(option: string): string;
  pick(value: string): void;
}): VNode {
  return (
    <Field label={props.label}>
      <select value={props.value ?? unset} aria-invalid={props.missing} onChange={(event) => props.pick(event.currentTarget.value)}>
        {props.value === undefined && <option value={unset}>{props.empty ?? t("choose")}</option>}
        {[...new Set(props.options.concat(props.value ?? []))].map((option) => (
          <option key={option} value={option}>
            {props.name(option)}
          </option>
        ))}
      </select>
    </Field>
  );
}

function Check({ text, on, set }: { text: string; on?: boolean; set(on: boolean): void }): VNode {
  return (
    <label class="check">
      <input type="checkbox" checked={on} onChange={(event) => set(event.currentTarget.checked)} />
      {text}
    </label>
  );
}

function Columns({ kind, choices, choose, result, faults = [], trial }: ControlProps): VNode | null {
  const file = result?.file;
  const wanted = useRef(new Set<string>()).current; // A column keeps its place once it is answered, so that it keeps the focus.
  const fault = faults.find(({ code }) => code === "missing_column" || code === "no_header");
  const asked = fault?.candidates;
  const headers = file ? [...file.columns.map((match) => match.header), ...(file.ignored ?? [])] : asked;
  if (!headers) return null;
  const all = (file ?? trial?.file)?.fields ?? fields[kind].concat(fields[kind].includes("employee") ? ["first_name", "last_name"] : []);
  const usual = fields[kind].filter((name) => all.includes(name));
  const further = all.toSorted((a, b) => a.replace(/\D+/, "").localeCompare(b.replace(/\D+/, ""))); // such as in2, after the others
  const missing = missingColumns(faults).flat();
  for (const name of missing) wanted.add(name);
  const others = [...new Set([...usual, ...further, ...Object.keys(choices.map)])].filter((name) => !wanted.has(name));
  const current = (name: string): string | undefined =>
    choices.map[name] ?? fault?.matched?.[name] ?? (file && (file.columns.find((match) => match.column === name)?.header ?? ""));
  const pick = (name: string, header: string): void => {
    const kept = Object.entries(choices.map).filter(([, taken]) => !taken || taken !== header); // a header serves one field
    const ignore = choices.ignore?.filter((other) => other !== header) ?? [];
    const wasAssumed = trial?.file?.columns.some((match) => match.column === name && match.header === header);
    const means = choices.means?.filter((answer) => wasAssumed || !answer.startsWith(`${header}:`));
    choose({ ignore, means, map: { ...Object.fromEntries(kept), [name]: header } });
  };
  const selects = (names: string[]): VNode => (
    <div class="columns">
      {names
        .filter((name) => name !== "employee" || !choices.ids_from_names)
        .map((name) => (
          <Select
            key={name}
            label={label(name, file)}
            value={current(name)}
            empty={missing.includes(name) ? undefined : t("automatic")}
            missing={missing.includes(name)}
            options={[...headers, ""]}
            name={(header) => heading(header) || t("unused")}
            pick={(header) => pick(name, header)}
          />
        ))}
    </div>
  );
  return (
    <>
      {wanted.size > 0 && selects([...wanted])}
      <details class="import-more">
        <summary class="button">{t("columns")}</summary>
        {selects(others)}
      </details>
    </>
  );
}

export function Controls(props: ControlProps): VNode {
  const { kind, choices, choose, result, faults = [], trial } = props;
  const sheets = faultOf(faults, "ambiguous_sheet")?.candidates ?? faults[0]?.sheets ?? result?.file?.sheets ?? [];
  // What was answered before any sheet could be read is meant for the sheet that is chosen now.
  const forgotten = faults.length && !choices.sheet ? {} : { map: {}, ignore: [], means: [], answer: [] };
  const lacksIds = missingColumns(faults).length > 0 || result?.refused.some((line) => line.field === "employee" && !line.fault?.held);
  const { employee: _, ...map } = choices.map;
  return (
    <>
      {sheets.length > 1 && (
        <Select
          label={t("sheet")}
          value={choices.sheet ?? result?.file?.sheet}
          options={sheets}
          name={String}
          pick={(sheet) => choose({ sheet, ...forgotten })}
        />
      )}
      {faults
        .filter(({ code }) => code === "ambiguous_column")
        .map(({ column = "", candidates = [] }) => (
          <Select
            key={column}
            label={label(column)}
            options={[...candidates, ""]}
            name={(header) => heading(header) || t("unused")}
            pick={(header) => choose({ map: { ...choices.map, [column]: header } })}
          />
        ))}
      <Columns {...props} />
      {kind === "employees" && (lacksIds || choices.ids_from_names) && (
        <Check text={t("noIds")} on={choices.ids_from_names} set={(on) => choose({ ids_from_names: on, map })} />
      )}
      <Doubts {...props} result={result ?? trial} />
      {(choices.rebuild || result?.refused.some((line) => line.code === "conflict")) && (
        <Check text={t("rebuild")} on={choices.rebuild} set={(rebuild) => choose({ rebuild })} />
      )}
    </>
  );
}
