// Reads the time outside the shifts that waits for approval, and decides about many days of it.

import { call, type Params, type Schemas } from "../lib/api";

export type WaitingDay = Schemas["WaitingDay"];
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
export async function readWaiting(minutes: boolean, dates: Params): Promise<Waiting> {
  const days: WaitingDay[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < mostPages && (cursor || !pages); pages++) {
    const page: Schemas["WaitingTime"] = await call("get", "/v1/waiting-time", { ...dates, minutes, cursor, limit: mostDays });
    days.push(...page.days.filter((day) => !dates.from || !day.waiting_seconds));
    cursor = page.next;
  }
  return { days, more: Boolean(cursor) };
}

/** Returns some days that wait, for a count that stops early. */
export async function firstWaiting(limit: number): Promise<WaitingDay[]> {
  return (await call("get", "/v1/waiting-time", { managed: true, limit })).days;
}

/** Returns the days that were not decided. */
export async function decide(days: WaitingDay[], verdict: Verdict): Promise<LeftOut[]> {
  const leftOut: LeftOut[] = [];
  for (let i = 0; i < days.length; i += mostDays) {
    const seen = days.slice(i, i + mostDays).map(({ employee, date, version }) => ({ employee, date, version }));
    const decided = await call("post", "/v1/waiting-time/decisions", {}, { ...verdict, days: seen });
    leftOut.push(...decided.left_out);
  }
  return leftOut;
}
