// Layouts for payroll programs, as starting points for the editor. The node reads the same file to recognise saved copies, and
// export_templates.go beside it explains the members.
//
// What only the clerk knows is left empty, and the editor does not save until she has filled it in.

import templates from "../../../internal/payroll/templates.json";
import type { Schemas } from "../lib/api";
import type { Workplace } from "../lib/workplace";

type Entry = Schemas["PayField"];
type Shape = Pick<Schemas["PayLayout"], "columns" | "pay_codes" | "omit_header" | "omit_empty">;

/** The field of a fixed text, which follows the colon. */
export const fixed = "text:";

interface Column extends Entry {
  labels?: Record<string, string>;
  needs?: "sites" | "jobs";
  otherwise?: string;
}

export interface Program extends Pick<Shape, "omit_header" | "omit_empty"> {
  id: "adp" | "gusto" | "sage";
  name: string;
  country: string;
  columns: Column[];
  id_column?: Entry;
  excludes?: string[];
}

export const programs = templates as Program[];

/** Fills a template in. payable are the amounts that count each of the company's hours once. */
export function shapeOf(program: Program, payable: string[], workplace?: Workplace): Shape {
  const overtime = payable.filter((field) => field.startsWith("overtime_hours"));
  const usual = overtime.find((field) => field === "overtime_hours:1.5") ?? overtime[0] ?? "overtime_hours";
  const fieldsOf = ({ field, needs, otherwise }: Column): string[] => {
    if (field === "{usual_overtime}") return [usual];
    if (field === "{further_overtime}") return overtime.filter((other) => other !== usual);
    if (needs && !workplace?.[needs]?.length) return otherwise ? [otherwise] : [];
    return [field];
  };
  const columns = program.columns.flatMap((one) => fieldsOf(one).map((field) => ({ field, label: one.labels?.[field] ?? one.label })));
  const has = (field: string): boolean => columns.some((one) => one.field === field);
  const pay_codes = has("pay_code") ? payable.filter((field) => !has(field)).map((field) => ({ field, label: "" })) : [];
  return { omit_header: program.omit_header, omit_empty: program.omit_empty, columns, pay_codes };
}

/** ADP expects the company code in the file's name, padded to three characters. */
export function fileNameOf(program: Program | undefined, [first]: Entry[]): string | undefined {
  if (program?.id !== "adp") return undefined;
  const code = first?.field.startsWith(fixed) ? first.field.slice(fixed.length).trim() : "";
  return code && `PR${code.padEnd(3, "_")}EPI.csv`;
}
