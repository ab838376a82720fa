// Reads the time outside the shifts that waits for approval, and decides about many days of it.

import { call, isUnknownRoute, type Params, type Schemas } from "../lib/api";
import { decideByCorrections, firstInTimesheets, searchTimesheets } from "./outside-older";

/** The rows that come from a node of 0.6 have no deeds. */
export type WaitingDay = Omit<Schemas["WaitingDay"], "may"> & Partial<Pick<Schemas["WaitingDay"], "may">>;
export type LeftOut = Schemas["DecidedTime"]["left_out"][number];
export type Verdict = Pick<Schemas["TimeDecision"], "id" | "decision" | "reason">;

export interface Waiting {
  days: WaitingDay[];
  /** Further days wait, which are listed once these are decided. */
  more: boolean;
}

/** The API lists and decides this many days in one request. */
const mostDays = 1000;
const mostPages = 3;

/** With dates, it returns only the days whose minutes a pay run has summed up in its note. */
export async function readWaiting(today: string, minutes: boolean, dates: Params): Promise<Waiting> {
  const days: WaitingDay[] = [];
  let cursor: string | undefined;
  try {
    for (let pages = 0; pages < mostPages && (cursor || !pages); pages++) {
      const page: Schemas["WaitingTime"] = await call("get", "/v1/waiting-time", { ...dates, minutes, cursor, limit: mostDays });
      days.push(...page.days.filter((day) => !dates.from || !day.waiting_seconds));
      cursor = page.next;
    }
  } catch (error) {
    if (isUnknownRoute(error)) return searchTimesheets(today, minutes);
    throw error;
  }
  return { days, more: Boolean(cursor) };
}

/** Returns some days that wait, for a count that stops early. */
export async function firstWaiting(today: string, limit: number): Promise<WaitingDay[]> {
  try {
    return (await call("get", "/v1/waiting-time", { managed: true, limit })).days;
  } catch (error) {
    if (isUnknownRoute(error)) return firstInTimesheets(today, limit);
    throw error;
  }
}

async function decideOneByOne(days: WaitingDay[], verdict: Verdict): Promise<LeftOut[]> {
  const leftOut: LeftOut[] = [];
  for (const day of days) {
    const reason = await decideByCorrections(day, verdict);
    if (reason) leftOut.push({ employee: day.employee, date: day.date, reason });
  }
  return leftOut;
}

async function decideAtOnce(days: WaitingDay[], verdict: Verdict): Promise<LeftOut[]> {
  if (days.some(({ version }) => !version)) return decideOneByOne(days, verdict);
  try {
    const seen = days.map(({ employee, date, version }) => ({ employee, date, version }));
    return (await call("post", "/v1/waiting-time/decisions", {}, { ...verdict, days: seen })).left_out;
  } catch (error) {
    if (isUnknownRoute(error)) return decideOneByOne(days, verdict);
    throw error;
  }
}

/** Returns the days that were not decided. */
export async function decide(days: WaitingDay[], verdict: Verdict): Promise<LeftOut[]> {
  const leftOut: LeftOut[] = [];
  for (let i = 0; i < days.length; i += mostDays) leftOut.push(...(await decideAtOnce(days.slice(i, i + mostDays), verdict)));
  return leftOut;
}
