// Runs the checks of witness.ts on what this browser has stored.

import * as store from "../../src/store.js";
import type { Receipt } from "./file";
import { type Kept, type Review, review, type Stored } from "./witness";

/** This folder is bundled apart from the page, which hands over whatever depends on its state. */
export interface Page {
  company: string;
  employee: string;
  /** By the service's clock, so that it compares with the time of a restore. */
  now(): number;
  newID(now: number): string;
  send(call: { method?: string; path: string; body?: object; wait?: number }): Promise<{ status: number; data: unknown }>;
}

const trustName = ({ company }: Page): string => `seals ${company}`;
const keptName = ({ company, employee }: Page): string => `records ${company} ${employee}`; // src/session.js removes it

export const zoneOf = (): string => store.read("zone") ?? Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Works on the stored state, in one tab at a time. */
function withStored<T>(page: Page, work: (stored: Stored) => Promise<T>): Promise<T> {
  const run = async (): Promise<T> => {
    const recent = await store.punches("person", [page.company, page.employee]);
    const punches: { receipt?: Receipt }[] = [...recent, ...(await store.punches("state", ["archived", page.company]))];
    const kept: Map<string, Kept> = (await store.readList(keptName(page))) ?? new Map();
    return work({
      trust: await store.readList(trustName(page)),
      kept: [...kept.values()],
      receipts: punches.flatMap(({ receipt }) => (receipt?.employee === page.employee ? [receipt] : [])),
    });
  };
  return navigator.locks ? navigator.locks.request("punchclock-records", run) : run();
}

/** A response that arrives after a sign-out must not bring the person's statements back. */
async function save(page: Page, { trust, kept = [] }: Stored): Promise<boolean> {
  if (store.read("person") !== `${page.company} ${page.employee}`) return false;
  const byPeriod = new Map(kept.map((one) => [one.period.period, one]));
  return (await store.writeList(keptName(page), byPeriod)) && store.writeList(trustName(page), trust);
}

export const update = (page: Page, edit: (stored: Stored) => Stored): Promise<boolean> =>
  withStored(page, (stored) => save(page, edit(stored)));

/** Stores the verified files, and only then lets go of the receipts that they cover. */
export function reviewStored(page: Page, wanted?: string): Promise<Review> {
  return withStored(page, async (stored) => {
    const result = await review({ ...page, zone: zoneOf(), deviceNow: Date.now, get: (path) => page.send({ path }) }, stored, wanted);
    if (result.reports.some(({ status }) => status === "verified") && (await save(page, result.stored))) {
      await store.change(result.covered, (punch: object) => ({ ...punch, verified: true }));
      await store.forget("archived", page.company, Infinity, ((punch: { verified?: boolean }) => punch.verified) as () => boolean);
    }
    return result;
  });
}
