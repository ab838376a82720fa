// Suggests the punch that a day most likely lacks.

import { clockOffset } from "../../src/api.js";
import { withOffset } from "../../src/time.js";
import type { Schemas } from "../lib/api";
import type { Draft } from "./edit";
import type { Report } from "./wording";

type Preset = [label: "shiftEnd" | "fullShift" | "eightHours", at: number];

const hour = 3_600_000;

const before = (a: string, b: string): boolean => Date.parse(a) < Date.parse(b);

const shiftAt = (day: Report["day"], at: string): Schemas["PlannedShift"] | undefined => day.shifts?.find(({ end }) => before(at, end));

/** Likely clock-outs for the session from start. Each is in the past, after its breaks, and early enough to end it. */
export function clockOuts({ day, applied, punches }: Report, start: string, clockIn?: string): Preset[] {
  const began = Date.parse(start);
  const ended = applied.find(({ rule, punch }) => punch === clockIn && ["next_in", "longest_session"].includes(rule))?.until;
  const latest = Math.min(Date.now() + clockOffset(), ended ? Date.parse(ended) : Number.POSITIVE_INFINITY);
  const earliest = Math.max(
    began,
    ...punches
      .filter((one) => !one.void)
      .map(({ at }) => Date.parse(at))
      .filter((at) => at < latest),
  );
  const shift = shiftAt(day, start);
  const found: Preset[] = shift ? [["shiftEnd", Date.parse(shift.end)]] : [];
  if (day.sessions?.find((one) => !shift || shiftAt(day, one.start) === shift)?.start === start) {
    const late = shift ? began - Date.parse(shift.start) : 0;
    if (!shift) found.push(["eightHours", began + 8 * hour]);
    else if (Math.abs(late) >= 60_000) found.push(["fullShift", Date.parse(shift.end) + late]);
  }
  return found.filter(([, at]) => earliest < at && at < latest);
}

/** Returns the clock-ins and clock-outs that have no partner. */
function loneTaps({ sessions = [], unpaired = [] }: Report["day"]): Schemas["Stamp"][] {
  // Someone who pressed In and is still clocked in may simply have changed to a later shift.
  const lone = sessions.filter((one) => one.state === "missing_out" || (one.state === "open" && one.in?.kind !== "in"));
  const ins = lone.flatMap((session) => session.in ?? []);
  return [...ins, ...unpaired.filter(({ reason }) => reason === "missing_in")];
}

export interface LoneTap {
  tap: Schemas["Stamp"];
  /** When the person most likely came. */
  start: string;
}

/** Within a start window, the likely arrival is the one whose shift ends with the tap. The fold has moved the shift by the tap itself. */
function likelyArrival(shift: Schemas["PlannedShift"], tap: Schemas["Stamp"], applied: Report["applied"], zone: string): string {
  const window = applied.find(({ rule }) => rule === "start_window");
  if (!window?.from || !window.until) return shift.start;
  const length = Date.parse(shift.end) - Date.parse(shift.start);
  const wholeMinute = Date.parse(tap.at) - (Date.parse(tap.at) % 60_000);
  return withOffset(Math.min(Math.max(wholeMinute - length, Date.parse(window.from)), Date.parse(window.until)), zone);
}

/** Finds a finished shift whose only punch lies in its last quarter, or within three hours after it and nearer than the next shift. */
export function loneClockOut({ day, applied }: Report): LoneTap | undefined {
  const { shifts = [], sessions = [] } = day;
  for (const [i, shift] of shifts.entries()) {
    const end = Date.parse(shift.end);
    const next = shifts[i + 1];
    const earliest = end - (end - Date.parse(shift.start)) / 4;
    const latest = end + Math.min(3 * hour, next ? (Date.parse(next.start) - end) / 2 : Number.POSITIVE_INFINITY);
    const tap = loneTaps(day).find(({ at }) => earliest <= Date.parse(at) && Date.parse(at) <= latest);
    if (!tap || end > Date.now() + clockOffset()) continue;
    const attended = sessions.some((one) => one.in?.id !== tap.id && before(one.start, tap.at) && shiftAt(day, one.start) === shift);
    if (!attended) return { tap, start: likelyArrival(shift, tap, applied, day.zone) };
  }
  return undefined;
}

/** Reports whether the only session of a day is a clock-out that the fold took for a clock-in. */
export function isMisread(report: Report): boolean {
  const tap = loneClockOut(report)?.tap;
  return tap?.kind === "auto" && report.day.sessions?.length === 1 && report.day.shifts?.length === 1;
}

/** Leaves out what the fold concludes from such a tap, because it contradicts the remedy. Time that counts is still explained. */
export function withoutMisreading(report: Report): Report {
  if (!isMisread(report)) return report;
  const misleads = ({ rule, from, until }: Schemas["AppliedRule"]): boolean =>
    ["next_in", "longest_session"].includes(rule) || (rule === "missing_out" && from === until);
  const marks = report.day.marks?.filter((mark) => mark !== "missed_shift");
  return { ...report, applied: report.applied.filter((one) => !misleads(one)), day: { ...report.day, marks } };
}

/** Finds a lone tap that came too late to end a session by itself, as after a double shift. */
export function lateClockOut({ day }: Report, { start, in: clockIn }: Schemas["WorkSession"]): Schemas["Stamp"] | undefined {
  const isNext = ({ id, at }: Schemas["Stamp"]): boolean =>
    id !== clockIn?.id &&
    before(start, at) &&
    !day.sessions?.some((one) => one.in?.id !== id && before(start, one.start) && before(one.start, at));
  return loneTaps(day).find((tap) => tap.kind !== "in" && isNext(tap) && Date.parse(tap.at) - Date.parse(start) <= 24 * hour);
}

export function nextPunch({ day }: Report): Draft {
  const { sessions = [], shifts = [] } = day;
  const unfinished = sessions.find(({ state }) => state !== "closed");
  if (!unfinished) {
    const missed = shifts.find((shift) => !sessions.some(({ start, end }) => before(start, shift.end) && before(shift.start, end)));
    return { action: "add", kind: "in", at: (missed ?? shifts[0])?.start ?? `${day.date}T09:00` };
  }
  const shift = shiftAt(day, unfinished.start);
  const cameBack = sessions.some(({ start }) => before(unfinished.start, start) && shiftAt(day, start) === shift);
  const end = shift && !cameBack ? shift.end : unfinished.end;
  const at = unfinished.state === "open" ? withOffset(Date.now() + clockOffset(), day.zone) : end;
  return { action: "add", kind: "out", at };
}
