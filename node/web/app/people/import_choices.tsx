// The controls that settle what a file leaves open.

import type { VNode } from "preact";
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

const person = ["employee", "name", "first_name", "last_name", "user", "payroll_id", "id"];

/**
 * Each kind of file needs one column from each of its groups. The node names only the first column that it misses, so the page uses
 * these to ask for all of them at once. They never stop a file that the node accepts.
 */
const needs: Record<Kind, string[][]> = {
  punches: [person, ["in", "time"], ["out", "time"]],
  employees: [["employee"], ["name", "first_name", "last_name", "active_to"]],
  badges: [["badge"], person],
  shifts: [person, ["date", "start_time"], ["start_time", "shift"], ["end_time", "shift"]],
  balances: [person, ["balance"]],
  wages: [person, ["hourly", "annual_salary", "monthly_salary", "weekly_salary", "salary", "rate"]],
  assignments: [person, ["schedule"], ["from"]],
  holidays: [["date"], ["name"]],
  absences: [person, ["kind"], ["from", "date"], ["to", "date"]],
};

/** Returns the columns to ask for, each with its most usual alternative. */
export function missingColumns(kind: Kind, choices: Choices, fault: Reading["fault"]): string[][] {
  if (!fault?.candidates || !["missing_column", "no_header"].includes(fault.code)) return [];
  const has = (name: string): boolean => Boolean(fault.matched?.[name] || (name === "employee" && choices.ids_from_names));
  const groups = needs[kind].filter((group) => !group.some(has)).map((group) => group.slice(0, 2));
  return fault.column && !groups.flat().includes(fault.column) ? [[fault.column], ...groups] : groups;
}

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
}

/** The response to a dry run. */
export interface Reading {
  result?: Result;
  fault?: Schemas["FileFault"];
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

function Columns({ kind, choices, choose, result, fault }: ControlProps): VNode | null {
  const file = result?.file;
  const asked = /column|header/.test(fault?.code ?? "") ? fault?.candidates : undefined;
  const headers = file ? [...file.columns.map((match) => match.header), ...(file.ignored ?? [])] : asked;
  if (!headers) return null;
  const all = file?.fields ?? fields[kind];
  const usual = fields[kind].filter((name) => all.includes(name));
  const further = all.toSorted((a, b) => a.replace(/\D+/, "").localeCompare(b.replace(/\D+/, ""))); // such as in2, after the others
  const missing = missingColumns(kind, choices, fault).flat();
  const ambiguous = fault?.code === "ambiguous_column" ? fault.column : undefined;
  const names = ambiguous ? [ambiguous] : [...new Set([...usual, ...further, ...Object.keys(choices.map), ...missing])];
  const current = (name: string): string | undefined =>
    choices.map[name] ?? fault?.matched?.[name] ?? (file && (file.columns.find((match) => match.column === name)?.header ?? ""));
  const pick = (name: string, header: string): void => {
    const others = Object.entries(choices.map).filter(([, taken]) => !taken || taken !== header); // a header serves one field
    const ignore = choices.ignore?.filter((other) => other !== header) ?? [];
    const means = choices.means?.filter((answer) => !answer.startsWith(`${header}:`));
    choose({ ignore, means, map: { ...Object.fromEntries(others), [name]: header } });
  };
  return (
    <details class="import-more" open={Boolean(asked)}>
      <summary class="button">{t("columns")}</summary>
      <div class="columns">
        {names
          .filter((name) => name !== "employee" || !choices.ids_from_names)
          .map((name) => (
            <Select
              key={name}
              label={label(name, file)}
              value={current(name)}
              empty={ambiguous || missing.includes(name) ? undefined : t("automatic")}
              missing={missing.includes(name)}
              options={[...headers, ""]}
              name={(header) => heading(header) || t("unused")}
              pick={(header) => pick(name, header)}
            />
          ))}
      </div>
    </details>
  );
}

export function Controls(props: ControlProps): VNode {
  const { kind, choices, choose, result, fault } = props;
  const sheets = (fault?.code === "ambiguous_sheet" ? fault.candidates : (fault?.sheets ?? result?.file?.sheets)) ?? [];
  // Columns that were matched before any sheet could be read are meant for the sheet that is chosen now.
  const keepsColumns = Boolean(fault) && !choices.sheet;
  const lacksIds =
    (fault?.code === "missing_column" && fault.column !== "name") ||
    result?.refused.some((line) => line.field === "employee" && !line.fault?.held);
  const { employee: _, ...map } = choices.map;
  return (
    <>
      {sheets.length > 1 && (
        <Select
          label={t("sheet")}
          value={choices.sheet ?? result?.file?.sheet}
          options={sheets}
          name={String}
          pick={(sheet) => choose({ sheet, map: keepsColumns ? choices.map : {}, ignore: [], means: [], answer: [] })}
        />
      )}
      <Doubts {...props} />
      <Columns {...props} />
      {kind === "employees" && (lacksIds || choices.ids_from_names) && (
        <Check text={t("noIds")} on={choices.ids_from_names} set={(on) => choose({ ids_from_names: on, map })} />
      )}
      {(choices.rebuild || result?.refused.some((line) => line.code === "conflict")) && (
        <Check text={t("rebuild")} on={choices.rebuild} set={(rebuild) => choose({ rebuild })} />
      )}
    </>
  );
}
