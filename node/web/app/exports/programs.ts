// Layouts for payroll programs, as starting points for the editor. docs/reference/exports.md cites their sources.
//
// What only the clerk knows is left empty, and the editor does not save until she has filled it in.

import type { Schemas } from "../lib/api";
import type { Workplace } from "../lib/workplace";

type Entry = Schemas["PayField"];
type Shape = Pick<Schemas["PayLayout"], "columns" | "pay_codes" | "omit_header" | "omit_empty">;

/** The field of a fixed text, which follows the colon. */
export const fixed = "text:";

export interface Program {
  id: "adp" | "gusto" | "sage";
  name: string;
  country: string;
  /** payable are the amounts that count each of the company's hours once. */
  shape(payable: string[], workplace?: Workplace): Shape;
  /** The name that the program expects for a file with these columns. */
  fileName?(columns: Entry[]): string;
}

const column = (label: string, field: string): Entry => ({ field, label });
const uncoded = (field: string): Entry => ({ field, label: "" });
const isOvertime = (field: string): boolean => field.startsWith("overtime_hours");

/** The overtime that an American program means by that word. Higher rates need columns or codes of their own. */
const usualOvertime = (payable: string[]): string =>
  payable.includes("overtime_hours:1.5") ? "overtime_hours:1.5" : (payable.find(isOvertime) ?? "overtime_hours");

function adp(payable: string[], workplace?: Workplace): Shape {
  const overtime = usualOvertime(payable);
  return {
    columns: [
      column("Co Code", fixed),
      column("Batch ID", fixed),
      column("File #", "employee"),
      ...(workplace?.jobs?.length ? [column("Temp Dept", "job_code")] : []),
      ...(workplace?.sites?.length ? [column("Temp Cost Number", "site_code")] : []),
      column("Reg Hours", "regular_hours"),
      column("O/T Hours", overtime),
      column("Hours 3 Code", "pay_code"),
      column("Hours 3 Amount", "quantity"),
    ],
    pay_codes: payable.filter((field) => field !== "regular_hours" && field !== overtime).map(uncoded),
  };
}

/** ADP expects the company code in the name, padded to three characters. */
function adpFileName([first]: Entry[]): string {
  const code = first?.field.startsWith(fixed) ? first.field.slice(fixed.length).trim() : "";
  return code && `PR${code.padEnd(3, "_")}EPI.csv`;
}

/** Tells namesakes apart. It is not in the template, because few companies use the IDs that Gusto has assigned. */
export const gustoID: Entry = column("gusto_employee_id", "employee");

function gusto(payable: string[], workplace?: Workplace): Shape {
  const overtime = usualOvertime(payable);
  const further = payable.filter((field) => isOvertime(field) && field !== overtime);
  return {
    // In Gusto, a zero replaces the hours that are already there, such as those of salaried staff.
    omit_empty: true,
    columns: [
      column("last_name", "last_name"),
      column("first_name", "first_name"),
      ...(workplace?.jobs?.length ? [column("title", "job_name")] : []),
      column("regular_hours", "regular_hours"),
      column("overtime_hours", overtime),
      ...further.map((field) => column(field === "overtime_hours:2" ? "double_overtime_hours" : "", field)),
      column("holiday_hours", "holiday_hours"),
    ],
    pay_codes: [],
  };
}

function sage(payable: string[], workplace?: Workplace): Shape {
  return {
    omit_header: true,
    columns: [
      column("Record type", `${fixed}2`),
      column("Employee number", "employee"),
      column("Payment number", "pay_code"),
      column("Department", workplace?.jobs?.length ? "job_code" : "blank"),
      column("Cost centre", workplace?.sites?.length ? "site_code" : "blank"),
      column("Hours", "quantity"),
      column("Rate", "blank"),
    ],
    pay_codes: payable.map(uncoded),
  };
}

export const programs: Program[] = [
  { id: "adp", name: "ADP Workforce Now", country: "US", shape: adp, fileName: adpFileName },
  { id: "gusto", name: "Gusto", country: "US", shape: gusto },
  { id: "sage", name: "Sage Payroll (Ireland)", country: "IE", shape: sage },
];
