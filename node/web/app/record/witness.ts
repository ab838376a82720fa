// The phone as a witness. It remembers each company's keys and latest checkpoint, and each person's latest verified file of
// a period. It replaces them only by what extends them, or when the person agrees to start over.
//
// The entry point is review. This module needs WebCrypto, but no DOM and no storage, so that tests can run it in Node.js.
// storage.ts connects it to the page.

import type { Schemas } from "../lib/api";
import { type Amendment, amendment, type Edit, editsOf } from "./changes";
import {
  type Comparison,
  compare,
  continues,
  dateAfter,
  day,
  disclosesAll,
  entriesOf,
  type File,
  isFault,
  isoDate,
  isProven,
  lacking,
  latestOf,
  mayHaveExpired,
  type Period,
  type Receipt,
} from "./file";
import { doubted, type Keyring, learn } from "./keys";
import { canVerify, extendsTree, type Head, openCheckpoint } from "./proof";

export interface Phone {
  company: string;
  employee: string;
  /** The person's time zone, such as Europe/Berlin. */
  zone: string;
  /** Milliseconds by the service's clock, so that they compare with the time of a restore. */
  now(): number;
  /** The device's own clock, which decides what is old enough to expire, because the service cannot set it. The default is now. */
  deviceNow?(): number;
  /** Reads a path of the API as the person. data is the parsed body, also of a refusal. It rejects if there is no response. */
  get(path: string): Promise<{ status: number; data: unknown }>;
}

/** What a phone has stored, as plain JSON. A new phone has only the receipts of its punches. */
export interface Stored {
  receipts: Receipt[];
  trust?: Trust;
  kept?: Kept[];
}

export interface Review {
  /** Whether the service listed the periods. */
  available: boolean;
  /** A report for each period, the latest first. */
  reports: Report[];
  /** The reasons of all alarms, for programmers. It is empty if the phone raises none. */
  alarms: { period: string; why: string }[];
  stored: Stored;
  /** The ids of receipts that a verified statement covers. The phone may drop them once it has saved `stored`. */
  covered: string[];
}

interface Trust extends Keyring {
  head?: Head & { firstSeen: number };
}

export interface Copy {
  file: File;
  checked: number;
  /** The signers that the phone knew. Pages of 0.4 did not store them. */
  keys?: string[];
}

export interface Kept {
  period: Period;
  last?: Copy;
  /** Earlier files that the service has contradicted, or whose versions it no longer sends. */
  evidence: Copy[];
  /** The ids of this phone's punches, whose receipts may be gone. */
  own: string[];
  /** The index of the version that the person confirmed last, which the service stops reporting after an amendment. */
  confirmed?: number;
}

export interface Report extends Kept, Partial<Comparison> {
  /** "kept" shows an earlier check. "unverified" means that this browser cannot check. */
  status?: "verified" | "kept" | "unverified" | "unavailable";
  file?: File;
  keys?: string[];
  /** "tree" is about the company's whole history, and "statement" about this period. */
  alarm?: "tree" | "statement" | "damaged" | "invalid" | "undisclosed";
  /** Why the service no longer has the statement, if the phone believes it. */
  removed?: "expired" | "erased";
  /** How the hours differ from the version that the person confirmed, or else from the first that the phone has. */
  amended?: Amendment;
  edits?: Edit[];
  /** When the phone checked what is now lost, and the time of the backup if a restore explains that. */
  lost?: { checked: number; backup?: string };
  /** The signers, if none of them is trusted. */
  newKeys?: string[];
  /** Whether newKeys are keys that the phone has stopped trusting. */
  isRetired?: boolean;
  head?: Head;
}

interface State {
  phone: Phone;
  trust: Trust;
  kept: Map<string, Kept>;
  receipts: Receipt[];
  covered: string[];
  periods: Period[];
  restoredFrom?: string;
}

function reasons({ alarm, newKeys, findings = [] }: Report): string[] {
  const punches = findings.filter(isFault).map(({ what, punch }) => `${what}: ${punch.id} ${punch.kind} ${punch.at}`);
  return [alarm, newKeys && `newKey: ${newKeys}`, ...punches].filter((why) => why !== undefined);
}

export const isAlarming = (report: Report): boolean => reasons(report).length > 0;

const deviceTime = ({ phone }: State): number => phone.deviceNow?.() ?? phone.now();

const knownKeys = ({ keys, retired = [] }: Trust): string[] => [...retired, ...keys];

function lose({ restoredFrom }: State, checked: number, alarm: Report["alarm"]): Partial<Report> {
  return { alarm, lost: { checked, backup: restoredFrom && checked > Date.parse(restoredFrom) ? restoredFrom : undefined } };
}

function refused(state: State, period: Period, { code }: Schemas["Problem"]): Partial<Report> {
  if (code === "conflict") return { alarm: "damaged" };
  if (code !== "not_found") return { status: "unavailable" };
  if (state.trust.head) return lose(state, state.trust.head.firstSeen, "tree");
  const last = state.kept.get(period.period)?.last;
  if (last) return lose(state, last.checked, "statement");
  return period.state === "sealed" ? { alarm: "damaged" } : {};
}

/** Checks a file's proofs, and the file against what the phone remembers. It throws if the file is malformed. */
async function verify(state: State, { period, last }: Kept, file: File): Promise<Partial<Report>> {
  const { phone, trust } = state;
  const { signers, ...head } = await openCheckpoint(file.checkpoint, phone.company, [...file.keys, ...knownKeys(trust)]);
  if (file.entries.some(({ absent }) => absent)) return { alarm: "damaged" };
  const isLatest = (latestOf(file)?.index ?? -1) >= (period.entry ?? -1);
  if (!signers.length || !isLatest || !(await isProven(file, head, phone, period))) return { alarm: "invalid" };
  const newKeys = doubted(trust, signers, head.root === trust.head?.root);
  const result: Partial<Report> = { file, head, keys: signers, newKeys, isRetired: newKeys?.every((key) => trust.retired?.includes(key)) };
  if (trust.head && !(await extendsTree(head, trust.head, file.consistency ?? [])))
    return { ...result, ...lose(state, trust.head.firstSeen, "tree") };
  // A colleague on this phone may have started over, so the tree alone does not vouch for this person's statement.
  if (last && !continues(file, last.file)) return { ...result, ...lose(state, last.checked, "statement") };
  if (!disclosesAll(file)) return { ...result, alarm: "undisclosed" };
  if (period.removed === "expired" && !mayHaveExpired(period.to, deviceTime(state))) return { ...result, alarm: "damaged" };
  return { ...result, status: newKeys ? undefined : "verified" };
}

/** Reports whether the phone knows what was sealed for the person on a date. */
function knowsDate({ periods, kept }: State, date: string): boolean {
  const period = periods.find(({ from, to }) => from <= date && date <= to);
  return period?.state === "sealed" && !period.removed && period.entry === latestOf(kept.get(period.period)?.last?.file)?.index;
}

/** Reports whether a punch is within half a day of a period whose statement the phone has yet to see. */
function awaitsNeighbour(state: State, { from, to }: Period, at: string): boolean {
  const dates = [-day / 2, day / 2].map((offset) => isoDate(Date.parse(at) + offset, state.phone.zone));
  return dates.some((date) => (date < from || date > to) && !knowsDate(state, date));
}

function compareWith(state: State, { period, last, evidence, own }: Kept, file: File): Comparison | undefined {
  const files = [...evidence, ...(last ? [last] : [])].map((copy) => copy.file);
  const now = deviceTime(state);
  if (latestOf(file)) return compare(period, file, { receipts: state.receipts, own, files, now }, state.phone.zone);
  if (period.state !== "sealed") return undefined;
  // Someone's first shift may begin, and their last shift may end, in a period in which they have no day.
  const others = [...state.kept.values()].flatMap((kept) => latestOf(kept.last?.file)?.statement?.punches ?? []);
  const receipts = state.receipts.filter(({ id }) => !others.some((punch) => punch.id === id));
  const result = compare(period, file, { receipts, own, files: [], now }, state.phone.zone);
  for (const finding of result.findings)
    if (isFault(finding) && awaitsNeighbour(state, period, finding.punch.at)) finding.what = "adjacent";
  return result;
}

function changesIn({ phone }: State, { evidence, confirmed }: Kept, file: File): Pick<Report, "amended" | "edits"> {
  const latest = latestOf(file);
  if (!latest) return {};
  const versions = [...evidence.map((copy) => copy.file), file].flatMap(entriesOf).filter(({ statement }) => statement);
  const before = versions.findLast(({ index }) => index === confirmed) ?? versions[0] ?? latest;
  return { amended: amendment(before, latest), edits: editsOf(latest, phone.zone) };
}

/** The service's reason for a removal is not signed, so the phone tests it against what is. */
function removalOf(state: State, { period, last }: Kept): Report["removed"] {
  if (period.entry !== undefined) return undefined;
  const held = latestOf(last?.file);
  if (period.removed === "expired" && mayHaveExpired((held ?? period).to, deviceTime(state))) return "expired";
  // An erasure also removes every other statement that the person had when the phone last saw this one.
  const size = held ? Number(last?.file.checkpoint.split("\n")[1]) : 0;
  return period.removed === "erased" && state.periods.every(({ entry = size }) => entry >= size) ? "erased" : undefined;
}

/** Keeps a verified file, and notes the receipts that it covers. */
function remember(state: State, report: Report, file: File, head: Head): void {
  const { phone, trust } = state;
  const { period, last, found = [], findings = [] } = report;
  Object.assign(trust, learn(trust, report.keys ?? []));
  report.keys = report.keys?.filter((key) => knownKeys(trust).includes(key));
  if (trust.head?.size !== head.size) trust.head = { ...head, firstSeen: phone.now() };
  const before = latestOf(last?.file);
  const isContradicted = findings
    .filter(isFault)
    .some(({ punch }) =>
      before?.statement?.punches.some(
        ({ id, kind, at }) => id === punch.id && kind === punch.kind && Date.parse(at) === Date.parse(punch.at),
      ),
    );
  const files = [file, ...report.evidence.map((copy) => copy.file)];
  if (last && (isContradicted || lacking(files, last.file).length)) report.evidence = [...report.evidence, last];
  report.last = { file, checked: phone.now(), keys: report.keys };
  report.own = [...new Set([...report.own, ...found])];
  state.kept.set(period.period, { period, last: report.last, evidence: report.evidence, own: report.own, confirmed: report.confirmed });
  if (period.state === "sealed") state.covered.push(...found);
}

/** What the phone knows of a period without asking. */
function recall(state: State, period: Period): Report {
  const stored = state.kept.get(period.period);
  const confirmed = [period, stored?.period].find((p) => p?.confirmed_at)?.entry ?? stored?.confirmed;
  const kept: Kept = { evidence: [], own: [], ...stored, period, confirmed };
  const removed = removalOf(state, kept);
  if (!kept.last) return { ...kept, removed };
  const { file, keys = knownKeys(state.trust) } = kept.last;
  const report: Report = { ...kept, removed, file, keys, status: "kept" };
  return removed ? report : { ...report, ...compareWith(state, kept, file), ...changesIn(state, kept, file) };
}

async function check(state: State, period: Period): Promise<Report> {
  const known = recall(state, period);
  const { last, evidence, own, confirmed } = known;
  const kept: Kept = { period, last, evidence, own, confirmed };
  const path = `/v1/me/statements/${encodeURIComponent(period.period)}?since=${state.trust.head?.size ?? 0}`;
  const response = await state.phone.get(path).catch(() => undefined);
  if (response?.status !== 200) {
    const result: Partial<Report> = response ? refused(state, period, response.data as Schemas["Problem"]) : { status: "unavailable" };
    return { ...(result.status ? known : kept), ...result };
  }
  const file = response.data as File;
  if (file.format !== "punchclock-seal/1") return { ...known, status: "unavailable" }; // the page of the next release reads it
  let report: Report;
  try {
    entriesOf(file);
    report = { ...kept, ...((await canVerify()) ? await verify(state, kept, file) : { file, status: "unverified" }) };
    if (report.file) Object.assign(report, compareWith(state, kept, file), changesIn(state, kept, file));
  } catch {
    return { ...kept, alarm: "invalid" };
  }
  if (report.status === "verified" && report.head) remember(state, report, file, report.head);
  return report;
}

/** Reports whether a period may have news that the consistency of the tree does not rule out. */
function isDue(state: State, { period, last, own, evidence }: Report): boolean {
  if (period.removed || (last ? !disclosesAll(last.file) : evidence.length)) return true;
  if (last && (latestOf(last.file)?.index !== period.entry || state.kept.get(period.period)?.period.state !== period.state)) return true;
  const zone = state.phone.zone;
  // A statement that the phone has never seen may account for a punch of the day before or after its period.
  const margin = last ? 0 : 1;
  const from = dateAfter(period.from, -margin);
  const to = dateAfter(period.to, margin);
  const isInside = (date: string): boolean => from <= date && date <= to;
  return state.receipts.some(({ id, punched_at: at }) => !own.includes(id) && isInside(isoDate(Date.parse(at), zone)));
}

/**
 * Lists the periods, the latest first. It fetches the latest sealed one, which proves the tree, and those that are due or
 * wanted, so that years of periods do not cost a request each.
 */
export async function review(phone: Phone, before: Stored, wanted?: string): Promise<Review> {
  const state: State = {
    phone,
    trust: { keys: [], ...before.trust },
    kept: new Map(before.kept?.map((kept) => [kept.period.period, kept])),
    receipts: before.receipts,
    covered: [],
    periods: [],
  };
  const response = await phone.get("/v1/me/statements").catch(() => undefined);
  const list = response?.status === 200 ? (response.data as Schemas["OwnSeals"]) : undefined;
  state.restoredFrom = list?.restored_from;
  const periods = [...(list?.periods ?? [])];
  for (const { period } of state.kept.values()) {
    const { from, to } = period;
    if (!periods.some((p) => p.period === period.period)) periods.push(list ? { period: period.period, from, to, state: "open" } : period);
  }
  state.periods = periods;
  const reports = periods.sort((a, b) => a.from.localeCompare(b.from)).map((period) => recall(state, period));
  const hasFile = ({ period, last, removed }: Report): boolean =>
    !removed && period.state !== "sealing" && (period.state === "sealed" || period.entry !== undefined || Boolean(last));
  const latest = reports.findLast(hasFile);
  for (const [i, report] of reports.entries()) {
    if (!list || !hasFile(report) || !(report === latest || report.period.period === wanted || isDue(state, report))) continue;
    reports[i] = await check(state, report.period);
    if (reports[i].status === "unavailable") break; // a busy service is there for punches
  }
  // Earlier checks say nothing about a tree that was replaced.
  const isReplaced = reports.some(({ alarm }) => alarm === "tree");
  for (const [i, report] of reports.entries()) if (isReplaced && report.status === "kept") reports[i] = await check(state, report.period);
  // A period without a statement depends on the next one, which was fetched after it.
  for (const report of reports) {
    if (report.file && report.findings?.length && !latestOf(report.file)) Object.assign(report, compareWith(state, report, report.file));
  }
  return {
    available: Boolean(list),
    reports: reports.reverse(),
    alarms: reports.flatMap((report) => reasons(report).map((why) => ({ period: report.period.period, why }))),
    stored: { receipts: state.receipts, trust: state.trust, kept: [...state.kept.values()] },
    covered: state.covered,
  };
}

/** Trusts the keys that the person was asked about. */
export function acceptKeys(stored: Stored, keys: string[]): Stored {
  const retired = stored.trust?.retired?.filter((key) => !keys.includes(key));
  return { ...stored, trust: { ...stored.trust, retired, keys: [...new Set([...(stored.trust?.keys ?? []), ...keys])] } };
}

/** Continues from the tree that the person was warned about. The files of the old one become evidence. */
export function startOver(stored: Stored, { alarm, head, period, newKeys }: Report, now: number): Stored {
  const trust: Trust = { keys: [], ...stored.trust };
  // A tree that no trusted key has signed must not become the known tree, for which retired keys still vouch.
  if (alarm === "tree") trust.head = head && !newKeys ? { ...head, firstSeen: now } : undefined;
  const kept = stored.kept?.map((old): Kept => {
    if (!old.last || (alarm !== "tree" && old.period.period !== period.period)) return old;
    // An index of the old tree means nothing in the new one.
    return {
      ...old,
      period: { ...old.period, confirmed_at: undefined },
      confirmed: undefined,
      last: undefined,
      evidence: latestOf(old.last.file) ? [...old.evidence, old.last] : old.evidence,
    };
  });
  return { ...stored, trust, kept };
}
