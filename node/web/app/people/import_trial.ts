// Finds all questions about a file that cannot be read yet. The node names one fault at a time, and raises its doubts only about a
// file that it can read. So the page repeats the dry run with a likely answer to each fault, and then asks for the real answers together
// with the doubts. No likely answer is shown as chosen, and none is part of an import.

import { Refusal } from "../lib/api";
import { brokenRule } from "../lib/words";
import type { Choices, Fault, Kind, Reading } from "./import_choices";
import type { Result } from "./import_result";

/** The members that a problem has about a file. */
export interface FileProblem {
  result?: Result;
  fault?: Fault;
}

const mostFaults = 5;

function asReading(error: unknown): Reading {
  if (!(error instanceof Refusal) || brokenRule(error.problem)) throw error;
  const { result, fault } = error.problem as FileProblem;
  if (error.code === "too_large") return { result, faults: [{ code: result ? "too_many" : "too_large", message: "" }] };
  if (!fault) throw error;
  return { faults: [fault] };
}

/** Returns choices with which a dry run may get past a fault, or nothing if there are none. */
function assuming(kind: Kind, { code, column = "", candidates = [], missing = [] }: Fault, choices: Choices): Choices | undefined {
  if (code === "ambiguous_sheet") return { ...choices, sheet: candidates[0] };
  if (code === "ambiguous_column") return { ...choices, map: { ...choices.map, [column]: candidates[0] ?? "" } };
  if (code === "needs_date") return { ...choices, date: choices.date ?? new Date().toISOString().slice(0, 10) };
  if (code === "needs_terminal") return { ...choices, source: choices.source || "trial", zone: choices.zone || "UTC" };
  const lacksIds = missing.some((each) => each.column === "employee" || !each.likely);
  if (kind === "employees" && lacksIds && !choices.ids_from_names) return { ...choices, ids_from_names: true };
  if (!missing.length || missing.some(({ likely }) => !likely)) return undefined;
  return { ...choices, map: { ...choices.map, ...Object.fromEntries(missing.map((each) => [each.column, each.likely ?? ""])) } };
}

/** Returns the dry run with the person's choices, or else all faults that keep it from reading the file. */
export async function readOrAsk<T extends Reading>(
  kind: Kind,
  choices: Choices,
  read: (choices: Choices) => Promise<T>,
): Promise<T | Reading> {
  const own = await read(choices).catch(asReading);
  const faults = own.faults ?? [];
  let assumed: Choices | undefined = choices;
  for (let [fault] = faults; fault && faults.length < mostFaults; ) {
    assumed = assuming(kind, fault, assumed);
    if (!assumed) break;
    const next: Reading = await read(assumed).catch(asReading);
    if (!next.faults) return { faults, trial: next.result };
    const [following] = next.faults;
    // Any other fault may be the result of a wrong assumption.
    if (!following || !assuming(kind, following, assumed) || following.message === fault.message) break;
    faults.push(following);
    fault = following;
  }
  return own;
}
