// Running hours. The server counts a session once it has ended and been folded, so the page adds the time of later punches
// itself, including those that are still on the device. That part is an estimate: pay rules apply only on the server.

import type { Schemas } from "../app/lib/api";

const doubleTap = 60_000; // the default of the attendance rules
export const afterShift = 3 * 3_600_000;

/** Gives the last moment at which a clock-out still ends a session that began at a time. */
export type Deadline = (start: number) => number;

type Planned = Pick<Schemas["Day"], "shifts" | "approved_overtime">;

/** Sessions last as long as the company allows, or until three hours after shifts or approved overtime that need longer. */
export function deadlineOf(days: Planned[], longestMinutes = 16 * 60): Deadline {
  const longest = longestMinutes * 60_000;
  const long = days
    .map(({ shifts = [] }) => ({ from: Date.parse(shifts[0]?.start ?? ""), to: Date.parse(shifts.at(-1)?.end ?? "") }))
    .filter(({ from, to }) => to + afterShift - from >= longest);
  return (start) => {
    let last = Math.max(start + longest, (long.findLast(({ from, to }) => from - afterShift <= start && start < to)?.to ?? 0) + afterShift);
    for (const { shifts = [], approved_overtime: overtime = [] } of days) {
      for (const span of overtime) {
        const end = Date.parse(span.end);
        if (end <= start || Date.parse(span.start) > last) continue;
        const reachesShifts = end + afterShift >= Date.parse(shifts[0]?.start ?? "");
        const due = Math.max(end, reachesShifts ? Date.parse(shifts.at(-1)?.end ?? "") : 0);
        last = Math.max(last, Math.min(due + afterShift, start + 24 * 3_600_000));
      }
    }
    return last;
  };
}

type Kind = "in" | "out" | "break_start" | "break_end";
const next: Record<Kind, Kind> = { in: "out", break_end: "out", break_start: "break_end", out: "in" };

export interface Punch {
  id: string;
  kind: Kind | "auto";
  at: number;
  state: string;
  job?: string;
}

/** Takes punches newest first and returns them oldest first. Those of the kind auto alternate, unless they are double taps. */
function resolved(punches: Punch[], deadline: Deadline): (Punch & { kind: Kind })[] {
  let kind: Kind = "out";
  let last = -Infinity;
  const valid = punches.filter((punch) => punch.state !== "refused");
  return valid.reverse().map((punch) => {
    if (punch.at > deadline(last)) kind = "out";
    if (punch.kind !== "auto") kind = punch.kind;
    else if (Math.abs(punch.at - last) > doubleTap) kind = next[kind];
    last = punch.at;
    return { ...punch, kind };
  });
}

/** What the next press of the main button does. */
export function action(punches: Punch[], deadline: Deadline): Kind {
  const last = resolved(punches, deadline).at(-1);
  return last && Date.now() <= deadline(last.at) ? next[last.kind] : "in";
}

/** The punches of the session that was open at the newest of them, oldest first. It is empty after a clock-out. */
export function sessionOf(punches: Punch[], deadline: Deadline): Punch[] {
  let session: Punch[] = [];
  for (const punch of resolved(punches, deadline)) {
    const goesOn = session[0] && punch.at <= deadline(session[0].at) && (punch.kind !== "in" || punch.job);
    if (goesOn && punch.kind !== "out") session.push(punch);
    else session = punch.kind === "in" ? [punch] : [];
  }
  return session;
}

/** A session with its running total in milliseconds. since is unset during a break. */
interface Stretch {
  first: Punch;
  worked: number;
  since?: number;
  ended?: Punch;
}

function stretches(punches: Punch[], now: number, deadline: Deadline): Stretch[] {
  const found: Stretch[] = [];
  const isOpen = (s: Stretch, at: number): boolean => !s.ended && at <= deadline(s.first.at);
  const until = (s: Stretch, at: number): number => s.worked + Math.max(0, at - (s.since ?? at));
  for (const punch of punches) {
    const last = found.at(-1);
    if (last && isOpen(last, punch.at)) {
      last.worked = until(last, punch.at);
      last.since = punch.kind === "in" || punch.kind === "break_end" ? punch.at : undefined;
      last.ended = punch.kind === "out" ? punch : undefined;
    } else if (punch.kind === "in") {
      found.push({ first: punch, worked: 0, since: punch.at });
    }
  }
  return found.filter((s) => s.ended || isOpen(s, now)).map((s) => ({ ...s, worked: until(s, now) }));
}

export const lastEnded = (punches: Punch[], deadline: Deadline): Stretch | undefined =>
  stretches(resolved(punches, deadline), 0, deadline).findLast((s) => s.ended);

export interface Hours {
  /** Seconds worked by work date. */
  byDate: Map<string, number>;
  /** The date of the running session, so that a night shift does not restart at midnight. Otherwise the calendar date. */
  today: string;
}

export function hours(days: Schemas["Day"][], punches: Punch[], now: number, dateOf: (at: number) => string, deadline: Deadline): Hours {
  const sessions = days.flatMap(({ date, sessions = [] }) => sessions.map((session) => ({ ...session, date })));
  const counted = Math.max(...sessions.filter((s) => s.state !== "open").map((s) => Date.parse(s.out?.at ?? s.end)));
  const ignored = new Set(days.flatMap(({ unpaired = [] }) => unpaired.map((stamp) => stamp.id)));
  const open = sessions.find((session) => session.state === "open");
  const later = resolved(punches, deadline).filter(({ id, at }) => (at > counted || id === open?.in?.id) && !ignored.has(id));
  const byDate = new Map(days.map((day) => [day.date, day.totals.worked_seconds]));
  let today = dateOf(now);
  for (const { first, worked, ended } of stretches(later, now, deadline)) {
    const date = open?.in?.id === first.id ? open.date : dateOf(first.at);
    byDate.set(date, (byDate.get(date) ?? 0) + worked / 1000);
    if (!ended) today = date;
  }
  return { byDate, today };
}
