// The company's name and the person's hours, flexitime and shifts. The device keeps the last copy for use offline.

import { statement } from "../app/balances/title";
import { outside } from "../app/day/outside-words";
import type { Schemas } from "../app/lib/api";
import { duration, startOfWeek } from "../app/lib/format";
import { texts } from "../app/lib/text";
import { jobName, siteName } from "../app/lib/workplace";
import { authorizeRota, renderRota } from "../app/rota/phone";
import { request } from "./api.js";
import { authorizeCalendar, renderCalendar } from "./calendar";
import { element, get, show } from "./dom.js";
import { type Deadline, deadlineOf, hours, type Punch, sessionOf } from "./hours";
import { explainFlexitime } from "./leave";
import { t } from "./messages.js";
import { shiftLine } from "./shift";
import { read, write } from "./store.js";
import { screenText } from "./texts/screen";
import { hour, isoDate, nearDay, shortDate } from "./time.js";

const line = texts({ statement });

const balanceLifetime = 3_600_000; // across visits, because a balance can span years of days
const shownDays = 4;

export type PlannedDay = Pick<Schemas["RotaDay"], "date" | "zone" | "shifts" | "standby"> & { planned?: { flexible?: boolean } | null };

interface Summary {
  /** The versions are in here so that they are never kept without the days that they describe. */
  me?: Pick<Schemas["Visit"], "days" | "requests"> & { versions?: Record<string, string> };
  company?: Partial<Schemas["Visit"]["company"]> & Pick<Schemas["Company"], "week_start">;
  plan?: PlannedDay[];
  workplace?: Schemas["Visit"]["workplace"];
  balance?: { seconds?: number; readAt: number };
  /** The id of a late clock-out that the person has called right. */
  confirmed?: string;
}

export const kept = (): Summary => read("summary") ?? {};
const part = (id: string): HTMLElement => get(id) as HTMLElement;

export function keep(more: Summary): void {
  write("summary", { ...kept(), ...more });
}

/** Reads the balance of flexitime if the visit has left it open. It throws at a temporary failure. */
export async function readSummary({ token, employee }: { token: string; employee: string }, visit?: Schemas["Visit"]): Promise<void> {
  authorizeCalendar(token);
  authorizeRota(token);
  if (!visit?.flexitime?.unsettled) return;
  if (Math.abs(Date.now() - (kept().balance?.readAt ?? 0)) < balanceLifetime) return;
  const person = read("person");
  const { status, data } = await request(token, { path: `/v1/flexitime?employee=${encodeURIComponent(employee)}` });
  if (status !== 200 || read("person") !== person) return;
  const { employees, folds_pending: pending }: Schemas["Flexitime"] = data;
  if (!pending) keep({ balance: { seconds: employees[0]?.balance_seconds, readAt: Date.now() } });
}

export function deadline(): Deadline {
  const { me, plan = [], company } = kept();
  return deadlineOf([...(me?.days ?? []), ...plan], company?.longest_session_minutes);
}

/** The latest day of the past week that lacks a clock-out which the person has not asked for yet. */
export function forgottenDay(): Schemas["Day"] | undefined {
  const { days = [], requests = [] } = kept().me ?? {};
  const asked = requests.filter((r) => r.kind === "out" && r.decision !== "refused").map((r) => Date.parse(r.at ?? ""));
  const starts = days.flatMap(({ sessions = [] }) => sessions.map((s) => Date.parse(s.start)));
  const latest = (start: number): number => Math.min(deadline()(start), ...starts.filter((other) => other > start));
  const isAsked = (start: number): boolean => asked.some((at) => at >= start && at <= latest(start));
  return days.findLast((day) => day.sessions?.some((s) => s.state === "missing_out" && !isAsked(Date.parse(s.start))));
}

function figures({ me, company, balance }: Summary, punches: Punch[], now: number, zone: string): HTMLElement[] {
  if (!me) return [];
  const figure = (key: string, text: string | HTMLElement): HTMLElement =>
    element("div", {}, element("dt", {}, t(key)), element("dd", { dir: "ltr" }, text));
  const { byDate, today } = hours(me.days, punches, now, (at) => isoDate(at, me.days.at(-1)?.zone ?? zone), deadline());
  const list = [figure("hours_today", duration(byDate.get(today) ?? 0))];
  if (company) {
    const first = startOfWeek(today, company.week_start);
    list.push(figure("hours_week", duration([...byDate].reduce((sum, [date, seconds]) => (date < first ? sum : sum + seconds), 0))));
  }
  if (balance?.seconds !== undefined) {
    const text = (balance.seconds > 0 ? "+" : "") + duration(balance.seconds);
    const ariaLabel = `${line("statement")}: ${t("flexitime")} ${text}`;
    list.push(
      figure("flexitime", element("button", { type: "button", className: "why-open", ariaLabel, onclick: explainFlexitime }, text)),
    );
  }
  return list;
}

/** The plan knows no punches. A shift with a start window has followed the arrival only in the person's days. */
export function currentPlan({ plan = [], me }: Summary): PlannedDay[] {
  return plan.map((day) => {
    const moved = me?.days?.find(({ date }) => date === day.date)?.shifts ?? [];
    const current = (shift: Schemas["PlannedShift"]): Schemas["PlannedShift"] =>
      (shift.latest_start && moved.find((one) => one.latest_start === shift.latest_start)) || shift;
    return { ...day, shifts: day.shifts.map(current) };
  });
}

function upcoming(summary: Summary, now: number): HTMLElement[] {
  const { workplace } = summary;
  return currentPlan(summary)
    .map(({ shifts, standby = [], zone }) => ({
      zone,
      shifts: [...shifts, ...standby].map((shift) => ({ ...shift, standby: standby.includes(shift) })),
    }))
    .filter(({ shifts }) => shifts.some(({ end }) => Date.parse(end) > now))
    .slice(0, shownDays)
    .flatMap(({ shifts, zone }) => shifts.map((shift) => ({ ...shift, start: Date.parse(shift.start), end: Date.parse(shift.end), zone })))
    .filter(({ end }) => end > now)
    .sort((a, b) => a.start - b.start)
    .map(({ start, end, zone, site, job, standby, latest_start: latest }) => {
      const day = element("span", {}, nearDay(start, now, zone) ?? shortDate(start, zone));
      const window = latest && outside("startBy", { time: hour(Date.parse(latest), zone) });
      const post = [window, standby && outside("standby"), job && jobName(workplace, job), site && siteName(workplace, site)]
        .filter(Boolean)
        .join(" · ");
      const times = element("bdi", {}, `${hour(start, zone)} – ${hour(end, zone)}`);
      return element("li", {}, day, times, post ? element("small", {}, element("bdi", {}, post)) : "");
    });
}

export function renderSummary(punches: Punch[], now: number, zone: string): void {
  const summary = kept();
  show(part("company"), summary.company?.name || (!read("refused") && read("session")?.company_name) || "Punchclock");
  show(part("hours"), ...figures(summary, punches, now, zone));
  part("hours").hidden = !summary.me;
  const arrived = sessionOf(punches, deadline())[0]?.at;
  const shift = shiftLine(currentPlan(summary), summary.me?.days ?? [], now, arrived && now <= deadline()(arrived) ? arrived : undefined);
  show(part("shift"), shift);
  part("shift").hidden = !shift;
  const shifts = upcoming(summary, now);
  if (!shifts.length) shifts.push(element("li", {}, summary.plan ? screenText("noShifts") : t("not_now")));
  show(part("shifts"), ...shifts);
  renderCalendar(Boolean(summary.plan));
  renderRota(summary.company?.shows_rota, summary.plan);
}
