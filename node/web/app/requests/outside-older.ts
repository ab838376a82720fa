// The inbox against a node of 0.6, which has no routes for waiting time. The page then searches the timesheets itself, and sends
// the corrections one by one, so it cannot know what an approval pays, and two managers can still overlap.

import { newID } from "../../src/outbox.js";
import { call, type Params, type Schemas } from "../lib/api";
import { addDays } from "../lib/format";
import type { LeftOut, Verdict, Waiting, WaitingDay } from "./outside-data";

const mostDates = 62; // as many as one timesheet can have
const mostSpans = 6;
const mostPages = 20;

/** A closed day keeps showing the time that waited when it was paid. Once it has changed, only its own page knows what is left. */
const waits = (cell: Schemas["GridCell"]): boolean => Boolean(cell.review?.includes("unapproved_time")) && !cell.adjusted;

/** Returns the first date that has work and follows every closed run. */
async function firstOpenDate(today: string): Promise<string> {
  const { runs, first_date: first = today } = await call("get", "/v1/pay-runs", { limit: 60 });
  const closed = runs.find(({ state }) => state === "closed");
  return closed && closed.to >= first ? addDays(closed.to, 1) : first;
}

export async function searchTimesheets(today: string, withUnflagged: boolean): Promise<Waiting> {
  const openFrom = await firstOpenDate(today);
  const isListed = (cell: Schemas["GridCell"]): boolean =>
    waits(cell) || (withUnflagged && cell.date >= openFrom && (cell.unapproved_seconds ?? 0) >= 60);
  const found: Waiting = { days: [], more: false };
  for (let span = 0; span < mostSpans; span++) {
    const to = addDays(today, -span * mostDates);
    if (span > 0 && to < openFrom) break;
    const { days, more } = await readSpan({ from: addDays(to, 1 - mostDates), to, filter: !withUnflagged && "unapproved_time" }, isListed);
    found.days = found.days.concat(days);
    found.more ||= more;
  }
  return found;
}

export async function firstInTimesheets(today: string, limit: number): Promise<WaitingDay[]> {
  const page = await call("get", "/v1/timesheets", { from: addDays(today, 1 - mostDates), to: today, filter: "unapproved_time", limit });
  return page.employees.flatMap((row) => row.days.filter(waits).map((cell) => rowOf(row, cell)));
}

async function readSpan(query: Params, isListed: (cell: Schemas["GridCell"]) => boolean): Promise<Waiting> {
  const days: WaitingDay[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < mostPages; pages++) {
    const page: Schemas["Grid"] = await call("get", "/v1/timesheets", { ...query, cursor, fresh: true });
    for (const row of page.employees) days.push(...row.days.filter(isListed).map((cell) => rowOf(row, cell)));
    cursor = page.next;
    if (!cursor) break;
  }
  return { days, more: Boolean(cursor) };
}

function rowOf({ employee, name, team }: Schemas["GridRow"], cell: Schemas["GridCell"]): WaitingDay {
  const seconds = cell.unapproved_seconds ?? 0;
  const missing = cell.exceptions?.filter((kind) => kind === "missing_punch") ?? [];
  const doubtful = cell.review?.filter((mark) => mark === "may_end_shift" || mark === "late_out") ?? [];
  return {
    employee,
    name,
    team,
    date: cell.date,
    sessions: cell.sessions ?? [],
    doubts: [...missing, ...doubtful],
    version: "",
    spans: [],
    unapproved_seconds: seconds,
    waiting_seconds: waits(cell) ? seconds : 0,
    pays_seconds: seconds,
  };
}

/** Decides one day with the same corrections as its own page does, after checking that it still has the time that was shown. */
export async function decideByCorrections(day: WaitingDay, { decision, reason }: Verdict): Promise<LeftOut["reason"] | undefined> {
  const { employee, date } = day;
  const report = await call("get", "/v1/employees/{employee}/days/{date}/explanation", { employee, date });
  if ((report.day.totals.unapproved_seconds ?? 0) !== day.unapproved_seconds) return "changed";
  if (report.may?.includes("correct") === false) return "forbidden";
  if (report.corrections.some((one) => one.decision === "requested" && one.from)) return "requested";
  let requested = false;
  for (const { from, until } of report.applied.filter(({ rule }) => rule === "unapproved_time")) {
    const correction = {
      id: newID(Date.now()),
      employee,
      work_date: date,
      op: "note" as const,
      source: `${decision}-time`,
      from,
      until,
      reason,
    };
    const stored = await call("post", "/v1/corrections", {}, correction);
    requested ||= stored.decision === "requested";
  }
  return requested ? "requested" : undefined;
}
