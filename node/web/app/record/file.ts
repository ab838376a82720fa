// Reads a person's sealed file, and compares its latest statement with what the phone has seen.

import type { Schemas } from "../lib/api";
import { type Head, hashText, includes } from "./proof";

export type File = Schemas["SealedFile"];
export type Period = Schemas["OwnSeal"];
export type Receipt = Schemas["Receipt"];
export type Punch = { id: string; kind: string; at: string };
export type Entry = Schemas["SealedEntry"] & { index: number; item: Schemas["SealedItem"] };

const dateFormats = new Map<string, Intl.DateTimeFormat>();

/** Returns the date in a zone, as 2026-11-28. The page's own formats are of no use here, because they need a browser. */
export function isoDate(at: number, timeZone: string): string {
  const format =
    dateFormats.get(timeZone) ?? new Intl.DateTimeFormat("en-CA", { timeZone, year: "numeric", month: "2-digit", day: "2-digit" });
  dateFormats.set(timeZone, format);
  return format.format(at);
}

export const day = 86_400_000;

export const dateAfter = (date: string, days: number): string => isoDate(Date.parse(date) + days * day, "UTC");

/** The shortest retention is 13 months, which have at least 393 days. One day less allows for time zones. */
export const mayHaveExpired = (date: string, now: number): boolean => now - Date.parse(date) >= 392 * day;

export const entriesOf = (file?: File): Entry[] =>
  (file?.entries ?? []).flatMap((item) => (item.text ? [{ ...JSON.parse(item.text), index: item.index, item }] : []));

export const latestOf = (file?: File): Entry | undefined => entriesOf(file).findLast((entry) => entry.statement);

/** Returns the value behind a reference such as #000, unless it is withheld. */
export const reveal = ({ item }: Entry, reference?: string): string | undefined =>
  reference ? item.disclosures?.[Number(reference.slice(1))]?.value : undefined;

/** Reports whether each value that comes with an entry is the one that was sealed. */
export async function areDisclosuresTrue({ item, hidden = [] }: Entry): Promise<boolean> {
  for (const [n, d] of (item.disclosures ?? []).entries()) {
    // A line break in the first two parts would let the same text be cut differently.
    if (d && ((d.of + d.salt).includes("\n") || (await hashText(`${d.of}\n${d.salt}\n${d.value}`)) !== hidden[n])) return false;
  }
  return true;
}

/** A person's own file withholds nothing, and erasure and retention remove only whole statements. */
export const disclosesAll = (file: File): boolean =>
  entriesOf(file).every(({ item, hidden = [] }) => hidden.every((_, n) => item.disclosures?.[n]));

/** Reports whether every entry is in the tree, and is of this person and period. */
export async function isProven(file: File, head: Head, who: { company: string; employee: string }, period: Period): Promise<boolean> {
  const entries = entriesOf(file);
  if (entries.length < file.entries.length || file.period !== period.period || file.employee !== who.employee) return false;
  for (const [i, entry] of entries.entries()) {
    const { item, index, statement } = entry;
    const expected =
      entry.company === who.company && entry.period === period.period && entry.from === period.from && entry.to === period.to;
    if (!expected || (statement && statement.employee !== who.employee) || index <= (entries[i - 1]?.index ?? -1)) return false;
    if (!(await includes(head, index, item.text ?? "", item.proof ?? []))) return false;
    if (!(await areDisclosuresTrue(entry))) return false;
  }
  return true;
}

/** A file has only this many of the person's latest entries. */
const mostEntries = 50;

/** Returns the entries of an older file that none of some files has. */
export const lacking = (files: File[], old: File): File["entries"] =>
  old.entries.filter((was) => !files.some(({ entries }) => entries.some(({ index, text }) => index === was.index && text === was.text)));

/** Reports whether a file still has every entry of an older one, as far as it reaches back. */
export function continues(file: File, old: File): boolean {
  const first = file.entries.length >= mostEntries ? (file.entries[0]?.index ?? 0) : 0;
  return lacking([file], old).every(({ index }) => index < first);
}

/** The other findings have an ordinary explanation. */
export const isFault = ({ what }: Finding): boolean => what === "missing" || what === "vanished" || what === "differs";

export interface Finding {
  what: "missing" | "vanished" | "differs" | "late" | "reassigned" | "adjacent";
  punch: Punch;
  sealed?: Punch;
}

export interface Comparison {
  /** The ids of this phone's punches of the period that the statement has. */
  found: string[];
  findings: Finding[];
}

/** A punch that is recorded just before a statement is read may be committed just after it. */
const commitMargin = 60_000;

/**
 * Every punch belongs to the period of its calendar date, so none falls between two. Punches of the day before and of later
 * days are compared too, because a night shift needs them, but their own period counts them.
 */
export function compare(
  period: Period,
  file: File,
  seen: { receipts: Receipt[]; own: string[]; files: File[]; now: number },
  zone: string,
): Comparison {
  const entry = latestOf(file);
  const { punches = [], since = "", until = "" } = entry?.statement ?? {};
  const sealed = new Map(punches.map((punch) => [punch.id, punch]));
  const sealedAt = Date.parse(entry?.sealed_at ?? period.sealed_at ?? "");
  const earlier = [...seen.files, file].flatMap(entriesOf).flatMap(({ statement }) => statement?.punches ?? []);
  // The oldest word on a punch counts, or an alteration would pass once it has been sealed twice.
  const witnessed = new Map<string, Punch & { recorded?: string; badge?: string }>(earlier.reverse().map((punch) => [punch.id, punch]));
  const wasSealed = new Set(witnessed.keys());
  for (const { id, kind, punched_at: at, recorded_at: recorded } of seen.receipts) witnessed.set(id, { id, kind, at, recorded });
  const result: Comparison = { found: [], findings: [] };
  for (const punch of [...witnessed.values()].sort((a, b) => Date.parse(a.at) - Date.parse(b.at))) {
    const at = Date.parse(punch.at);
    const date = isoDate(at, zone);
    const inside = period.from <= date && date <= period.to;
    if (!inside && !(date >= dateAfter(period.from, -1) && Date.parse(since) <= at && at < Date.parse(until))) continue;
    const match = sealed.get(punch.id);
    const isOwn = Boolean(punch.recorded) || seen.own.includes(punch.id);
    // Retention may have removed the period before this one.
    if (!match && date < period.from && mayHaveExpired(date, seen.now)) continue;
    if (match?.kind === punch.kind && Date.parse(match.at) === at) {
      if (inside && isOwn) result.found.push(punch.id);
    } else if (match) result.findings.push({ what: "differs", punch, sealed: match });
    // A badge's punches count for whoever held it, and a handover can be recorded long afterwards.
    else if (punch.badge && !isOwn) result.findings.push({ what: "reassigned", punch });
    else if (wasSealed.has(punch.id)) result.findings.push({ what: "vanished", punch });
    else if (!(Date.parse(punch.recorded ?? "") >= sealedAt - commitMargin)) result.findings.push({ what: "missing", punch });
    else if (inside) result.findings.push({ what: "late", punch });
  }
  return result;
}

/** Saves a file for `punchclock verify`, which needs the checkpoint before the entries. */
export function download({ format, checkpoint, keys, period, employee, people, entries }: File, name: string): void {
  const text = JSON.stringify({ format, checkpoint, keys, period, employee, people, entries });
  const href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
  Object.assign(document.createElement("a"), { href, download: `${name}.json` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
