// Checks a sealed file as docs/reference/seal-format.md describes, except that it does not recompute the hours. It needs
// no DOM and no network.

import { areDisclosuresTrue, type Entry, type File, mayHaveExpired, reveal } from "../record/file";
import { type Head, includes, includesHash, openCheckpoint, parseKey } from "../record/proof";

/** The whole file is held in memory, as text and parsed. */
export const maxMegabytes = 100;

export type Fault = "bad_key" | "not_sealed" | "newer" | "other_key" | "altered" | "incomplete" | "undisclosed";

export interface Person {
  id: string;
  name: string;
  /** The oldest first. */
  versions: Entry[];
  latest: Entry;
  /** The period was closed again, and the file has no statement of the person in that closing. */
  superseded: boolean;
}

export interface Audit {
  /** Any entry, for the company and the dates. */
  about: Entry;
  isWholePeriod: boolean;
  isReopened: boolean;
  people: Person[];
  /** The closings and reopenings. */
  events: Entry[];
  /** How many entries the file leaves out, by the reason that it gives. */
  absent: Map<string, number>;
  withheldValues: number;
}

/** An inspector's file may withhold reasons, badges and kinds of absence, but never who someone is. */
function namesEveryone(entry: Entry): boolean {
  const { name, punches = [], corrections = [] } = entry.statement ?? {};
  const references = [entry.by, name, ...punches.map((p) => p.sender_subject), ...corrections.flatMap((c) => [c.author, c.decided_by])];
  return references.every((reference) => !reference || reveal(entry, reference) !== undefined);
}

async function openEntries(file: File, head: Head, company: string): Promise<Entry[] | Fault> {
  const entries: Entry[] = [];
  let previous = -1;
  let run = 0; // how many entries directly precede this one without a gap
  for (const item of file.entries) {
    const { index, proof, absent, text = "", hash = "" } = item;
    if (index <= previous || !(await (absent ? includesHash(head, index, hash, proof) : includes(head, index, text, proof))))
      return "altered";
    run = previous >= 0 && index === previous + 1 ? run + 1 : 0;
    previous = index;
    if (absent) {
      if (!["erased", "expired", "withheld"].includes(absent)) return "incomplete";
      continue;
    }
    const entry: Entry = { ...JSON.parse(text), index, item };
    if (!["statement", "amendment", "closing", "reopening"].includes(entry.kind)) return "newer";
    if (entry.company !== company || entry.period !== file.period || !(await areDisclosuresTrue(entry))) return "altered";
    if (file.employee && entry.statement && entry.statement.employee !== file.employee) return "altered";
    if (!file.employee && run < (entry.people ?? 0)) return "incomplete";
    if (!namesEveryone(entry)) return "undisclosed";
    entries.push(entry);
  }
  return entries;
}

function peopleOf(entries: Entry[]): Person[] {
  const closing = entries.findLast(({ kind }) => kind === "closing");
  const firstCurrent = closing ? closing.index - (closing.people ?? 0) : 0;
  const people = new Map<string, Person>();
  for (const latest of entries) {
    if (!latest.statement) continue;
    const { employee: id, name } = latest.statement;
    const versions = [...(people.get(id)?.versions ?? []), latest];
    people.set(id, { id, name: reveal(latest, name) ?? id, versions, latest, superseded: latest.index < firstCurrent });
  }
  return [...people.values()].sort((a, b) => a.name.localeCompare(b.name));
}

async function auditFile(file: File, keys: string[], now: number): Promise<Audit | Fault> {
  const company = /^punchclock\/(.*)/.exec(file.checkpoint)?.[1] ?? "";
  const { signers, ...head } = await openCheckpoint(file.checkpoint, company, keys);
  if (!signers.length) return "other_key";
  const entries = await openEntries(file, head, company);
  if (typeof entries === "string") return entries;
  const people = peopleOf(entries);
  const about = entries.at(-1);
  const count = entries.findLast(({ kind, people }) => kind === "statement" || kind === "closing" || people);
  if (!about || (file.employee ? !people.length : !count || count.statement)) return "incomplete";
  const absent = new Map<string, number>();
  for (const { absent: why } of file.entries) if (why) absent.set(why, (absent.get(why) ?? 0) + 1);
  if (absent.has("expired") && !mayHaveExpired(about.to, now)) return "incomplete";
  return {
    about,
    isWholePeriod: !file.employee,
    isReopened: about.kind === "reopening",
    people,
    events: entries.filter(({ statement }) => !statement),
    absent,
    withheldValues: entries.flatMap(({ hidden = [], item }) => hidden.filter((_, n) => !item.disclosures?.[n])).length,
  };
}

/** Trusts only the keys that the reader has entered, and never those in the file. */
export async function audit(text: string, entered: string, now: number): Promise<Audit | Fault> {
  const keys = entered.trim().split(/\s+/);
  for (const key of keys) if (!(await parseKey(key))) return "bad_key";
  let file: File;
  try {
    file = JSON.parse(text);
    if (file.format !== "punchclock-seal/1") return file.format.startsWith("punchclock-seal/") ? "newer" : "not_sealed";
  } catch {
    return "not_sealed";
  }
  return auditFile(file, keys, now).catch(() => "altered");
}
