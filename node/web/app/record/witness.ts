// The phone as a witness. It remembers each company's keys and latest checkpoint, and each person's latest verified file of
// a period. It replaces them only by what extends them, or when the person agrees to start over.

import * as store from "../../src/store.js";
import { isoDate } from "../../src/time.js";
import type { Schemas } from "../lib/api";
import { type Comparison, compare, continues, entriesOf, type File, isProven, latestOf, type Period, type Receipt } from "./file";
import { canVerify, extendsTree, type Head, openCheckpoint } from "./proof";

/** This folder is bundled apart from the page, which hands over whatever depends on its state. */
export interface Page {
  company: string;
  employee: string;
  /** By the service's clock, so that it compares with the time of a restore. */
  now(): number;
  newID(now: number): string;
  send(call: { method?: string; path: string; body?: object; wait?: number }): Promise<{ status: number; data: unknown }>;
}

interface Trust {
  keys: string[];
  head?: Head & { firstSeen: number };
}

export interface Copy {
  file: File;
  checked: number;
}

interface Kept {
  period: Period;
  last?: Copy;
  /** Earlier files that the service has contradicted. */
  evidence: Copy[];
  /** The ids of this phone's punches, whose receipts may be gone. */
  own: string[];
}

export interface Report extends Kept, Partial<Comparison> {
  /** "kept" shows an earlier check. "unverified" means that this browser cannot check. */
  status?: "verified" | "kept" | "unverified" | "unavailable";
  file?: File;
  keys?: string[];
  /** "tree" is about the company's whole history, and "statement" about this period. */
  alarm?: "tree" | "statement" | "damaged" | "invalid";
  /** When the phone checked what is now lost, and the time of the backup if a restore explains that. */
  lost?: { checked: number; backup?: string };
  /** The signers, if none of them is trusted. */
  newKeys?: string[];
  head?: Head;
}

interface State {
  page: Page;
  trust: Trust;
  kept: Map<string, Kept>;
  receipts: Receipt[];
  restoredFrom?: string;
}

const trustName = ({ company }: Page): string => `seals ${company}`;
const keptName = ({ company, employee }: Page): string => `records ${company} ${employee}`; // src/session.js removes it

export const zoneOf = (): string => store.read("zone") ?? Intl.DateTimeFormat().resolvedOptions().timeZone;

export const isAlarming = (r: Report): boolean => Boolean(r.alarm || r.newKeys || r.findings?.some(({ what }) => what !== "late"));

/** Works on the stored state, in one tab at a time. */
function withState<T>(page: Page, work: (state: State) => Promise<T>): Promise<T> {
  const run = async (): Promise<T> => {
    const recent = await store.punches("person", [page.company, page.employee]);
    const punches: { receipt?: Receipt }[] = [...recent, ...(await store.punches("state", ["archived", page.company]))];
    return work({
      page,
      trust: (await store.readList(trustName(page))) ?? { keys: [] },
      kept: (await store.readList(keptName(page))) ?? new Map(),
      receipts: punches.flatMap(({ receipt }) => (receipt?.employee === page.employee ? [receipt] : [])),
    });
  };
  return navigator.locks ? navigator.locks.request("punchclock-records", run) : run();
}

/** A response that arrives after a sign-out must not bring the person's statements back. */
async function save({ page, trust, kept }: State): Promise<boolean> {
  if (store.read("person") !== `${page.company} ${page.employee}`) return false;
  return (await store.writeList(keptName(page), kept)) && store.writeList(trustName(page), trust);
}

function lose({ restoredFrom }: State, checked: number, alarm: Report["alarm"]): Partial<Report> {
  return { alarm, lost: { checked, backup: restoredFrom && checked > Date.parse(restoredFrom) ? restoredFrom : undefined } };
}

function refused(state: State, period: Period, { code, detail }: Schemas["Problem"]): Partial<Report> {
  if (code === "conflict") return { alarm: "damaged" };
  // Only its wording tells the 404 of 0.3, which lacks the route, from that of a company without a tree.
  if (code !== "not_found" || detail?.includes("/openapi.yaml")) return { status: "unavailable" };
  if (state.trust.head) return lose(state, state.trust.head.firstSeen, "tree");
  const last = state.kept.get(period.period)?.last;
  if (last) return lose(state, last.checked, "statement");
  return period.state === "sealed" ? { alarm: "damaged" } : {};
}

/** Checks a file's proofs, and the file against what the phone remembers. It throws if the file is malformed. */
async function verify(state: State, { period, last }: Kept, file: File): Promise<Partial<Report>> {
  const { page, trust } = state;
  const { signers, ...head } = await openCheckpoint(file.checkpoint, page.company, [...trust.keys, ...file.keys]);
  if (file.entries.some(({ absent }) => absent)) return { alarm: "damaged" };
  const isLatest = (latestOf(file)?.index ?? -1) >= (period.entry ?? -1);
  if (!signers.length || !isLatest || !(await isProven(file, head, page, period))) return { alarm: "invalid" };
  const trusted = !trust.keys.length || signers.some((key) => trust.keys.includes(key));
  const result: Partial<Report> = { file, head, keys: signers, newKeys: trusted ? undefined : signers };
  if (trust.head && !(await extendsTree(head, trust.head, file.consistency ?? [])))
    return { ...result, ...lose(state, trust.head.firstSeen, "tree") };
  // A colleague on this phone may have started over, so the tree alone does not vouch for this person's statement.
  if (last && !continues(file, last.file)) return { ...result, ...lose(state, last.checked, "statement") };
  return { ...result, status: trusted ? "verified" : undefined };
}

function compareWith(state: State, { period, last, evidence, own }: Kept, file: File): Comparison | undefined {
  const files = [...evidence, ...(last ? [last] : [])].map((copy) => copy.file);
  if (latestOf(file)) return compare(period, file, { receipts: state.receipts, own, files }, zoneOf());
  if (period.state !== "sealed") return undefined;
  // Someone's last night shift may end in a period in which they have no day.
  const others = [...state.kept.values()].flatMap((kept) => latestOf(kept.last?.file)?.statement?.punches ?? []);
  const receipts = state.receipts.filter(({ id }) => !others.some((punch) => punch.id === id));
  return compare(period, file, { receipts, own, files: [] }, zoneOf());
}

/** Stores a verified file, and only then lets go of the receipts that it covers. */
async function remember(state: State, report: Report, file: File, head: Head): Promise<void> {
  const { page, trust } = state;
  const { period, last, found = [], findings = [] } = report;
  trust.keys = [...new Set([...trust.keys, ...(report.keys ?? [])])];
  if (trust.head?.size !== head.size) trust.head = { ...head, firstSeen: page.now() };
  const before = latestOf(last?.file);
  const isContradicted = findings.some(({ punch }) =>
    before?.statement?.punches.some(
      ({ id, kind, at }) => id === punch.id && kind === punch.kind && Date.parse(at) === Date.parse(punch.at),
    ),
  );
  if (last && isContradicted) report.evidence = [...report.evidence, last];
  report.last = { file, checked: page.now() };
  report.own = [...new Set([...report.own, ...found])];
  state.kept.set(period.period, { period, last: report.last, evidence: report.evidence, own: report.own });
  if (!(await save(state)) || period.state !== "sealed") return;
  await store.change(found, (punch: object) => ({ ...punch, verified: true }));
  await store.forget("archived", page.company, Infinity, ((punch: { verified?: boolean }) => punch.verified) as () => boolean);
}

/** What the phone knows of a period without asking. */
function recall(state: State, period: Period): Report {
  const kept: Kept = { evidence: [], own: [], ...state.kept.get(period.period), period };
  const file = kept.last?.file;
  return file ? { ...kept, file, status: "kept", keys: state.trust.keys, ...compareWith(state, kept, file) } : kept;
}

async function check(state: State, period: Period): Promise<Report> {
  const known = recall(state, period);
  const { last, evidence, own } = known;
  const kept: Kept = { period, last, evidence, own };
  const path = `/v1/me/statements/${encodeURIComponent(period.period)}?since=${state.trust.head?.size ?? 0}`;
  const response = await state.page.send({ path }).catch(() => undefined);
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
    if (report.file) Object.assign(report, compareWith(state, kept, file));
  } catch {
    return { ...kept, alarm: "invalid" };
  }
  if (report.status === "verified" && report.head) await remember(state, report, file, report.head);
  return report;
}

/** Reports whether a period may have news that the consistency of the tree does not rule out. */
function isDue(state: State, { period, last, own, evidence }: Report): boolean {
  if (!last && evidence.length) return true;
  if (last && (latestOf(last.file)?.index !== period.entry || state.kept.get(period.period)?.period.state !== period.state)) return true;
  const zone = zoneOf();
  const isInside = (date: string): boolean => period.from <= date && date <= period.to;
  return state.receipts.some(({ id, punched_at: at }) => !own.includes(id) && isInside(isoDate(Date.parse(at), zone)));
}

/**
 * Lists the periods, the latest first. It fetches the latest sealed one, which proves the tree, and those that are due or
 * wanted, so that years of periods do not cost a request each.
 */
export function review(page: Page, wanted?: string): Promise<{ available: boolean; reports: Report[] }> {
  return withState(page, async (state) => {
    const response = await page.send({ path: "/v1/me/statements" }).catch(() => undefined);
    const list = response?.status === 200 ? (response.data as Schemas["OwnSeals"]) : undefined;
    state.restoredFrom = list?.restored_from;
    const periods = [...(list?.periods ?? [])];
    for (const { period } of state.kept.values()) {
      const { from, to } = period;
      if (!periods.some((p) => p.period === period.period))
        periods.push(list ? { period: period.period, from, to, state: "open" } : period);
    }
    const reports = periods.sort((a, b) => a.from.localeCompare(b.from)).map((period) => recall(state, period));
    const hasFile = ({ period, last }: Report): boolean =>
      period.state !== "sealing" && (period.state === "sealed" || period.entry !== undefined || Boolean(last));
    const latest = reports.findLast(hasFile);
    for (const [i, report] of reports.entries()) {
      if (!list || !hasFile(report) || !(report === latest || report.period.period === wanted || isDue(state, report))) continue;
      reports[i] = await check(state, report.period);
      if (reports[i].status === "unavailable") break; // a busy service is there for punches
    }
    // Earlier checks say nothing about a tree that was replaced.
    const isReplaced = reports.some(({ alarm }) => alarm === "tree");
    for (const [i, report] of reports.entries()) if (isReplaced && report.status === "kept") reports[i] = await check(state, report.period);
    return { available: Boolean(list), reports: reports.reverse() };
  });
}

export function acceptKeys(page: Page, keys: string[]): Promise<boolean> {
  return withState(page, (state) => {
    state.trust.keys = [...new Set([...state.trust.keys, ...keys])];
    return save(state);
  });
}

/** Continues from the tree that the person was warned about. The files of the old one become evidence. */
export function startOver(page: Page, { alarm, head, period }: Report): Promise<boolean> {
  return withState(page, (state) => {
    if (alarm === "tree") state.trust.head = head && { ...head, firstSeen: page.now() };
    for (const kept of state.kept.values()) {
      if (!kept.last || (alarm !== "tree" && kept.period.period !== period.period)) continue;
      if (latestOf(kept.last.file)) kept.evidence.push(kept.last);
      kept.last = undefined;
    }
    return save(state);
  });
}
