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
  options: string[];
  name(option: string): string;
  pick(value: string): void;
}): VNode {
  return (
    <Field label={props.label}>
      <select value={props.value ?? unset} onChange={(event) => props.pick(event.currentTarget.value)}>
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
  const names = fault?.column ? [fault.column] : [...new Set([...usual, ...further])];
  const current = (name: string): string | undefined =>
    choices.map[name] ?? (file && (file.columns.find((match) => match.column === name)?.header ?? ""));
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
              empty={fault?.column ? undefined : t("automatic")}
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
  const sheets = (fault?.code === "ambiguous_sheet" ? fault.candidates : result?.file?.sheets) ?? [];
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
          pick={(sheet) => choose({ sheet, map: {}, ignore: [], means: [], answer: [] })}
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
