// Asks about a clock-out long after the shift. The punch is stored and sent first, like any other, so nothing depends on
// an answer. The question is derived from the punches, and therefore survives a reload.

import { texts } from "../app/lib/text";
import { proposeTime } from "./days.js";
import { element, get } from "./dom.js";
import { afterShift, lastEnded, type Punch } from "./hours";
import { currentPlan, deadline, keep, kept, type PlannedDay } from "./summary";
import { hour, isoDate } from "./time.js";

const t = texts({
  question: [
    "Did you work until {time}, or forget to clock out earlier?",
    "Haben Sie bis {time} gearbeitet oder das Ausstempeln vergessen?",
    "¿Trabajaste hasta las {time} u olvidaste fichar la salida?",
    "هل عملت حتى {time} أم نسيت تسجيل الخروج؟",
    "您是工作到了 {time}，还是之前忘记打下班卡？",
  ],
  worked: ["I worked until then", "Bis dahin gearbeitet", "Trabajé hasta entonces", "عملت حتى ذلك الوقت", "工作到了那时"],
  forgot: ["I forgot to clock out", "Ausstempeln vergessen", "Olvidé fichar la salida", "نسيت تسجيل الخروج", "忘记打下班卡"],
});

// The limits of the mark late_out. The page applies them itself, because it may be offline.
const withoutShift = 13 * 3_600_000;
const usualDay = 8 * 3_600_000;
const askFor = 24 * 3_600_000; // after that, the mark leaves it to a manager

type Planned = Partial<PlannedDay>;

/** Returns when a session probably ended, if its clock-out is late. */
function likelyEnd(days: Planned[], from: number, to: number): number | undefined {
  const ends = days
    .flatMap(({ shifts = [], planned }) => (planned?.flexible ? [] : shifts))
    .filter(({ start, end }) => Date.parse(start) < to && from < Date.parse(end))
    .map(({ end }) => Date.parse(end));
  if (!ends.length) return to - from > withoutShift ? from + usualDay : undefined;
  return to - Math.max(...ends) > afterShift ? Math.max(...ends) : undefined;
}

/** Returns the question about the latest clock-out, unless that was on time, confirmed or corrected. */
export function lateOutNote(punches: Punch[], zone: string, onConfirmed: () => void): HTMLElement[] {
  const { me: { days = [], requests = [] } = {}, confirmed } = kept();
  const plan = currentPlan(kept());
  const { first, ended: out } = lastEnded(punches, deadline()) ?? {};
  if (!first || !out || out.id === confirmed || requests.some(({ id, target }) => [id, target].includes(out.id))) return [];
  const end = likelyEnd([...days.filter(({ date }) => !plan.some((day) => day.date === date)), ...plan], first.at, out.at);
  const approved = days.flatMap((day) => day.approved_overtime ?? []).map((span) => [span.start, span.end].map(Date.parse));
  if (approved.some(([from = 0, to = 0]) => from < out.at && first.at < to && out.at <= to + afterShift)) return [];
  if (!end || Date.now() - out.at > askFor) return [];
  const date = days.find(({ sessions }) => sessions?.some((s) => s.in?.id === first.id))?.date ?? isoDate(first.at, zone);
  const answers = {
    forgot: (): void => proposeTime({ ...out, at: new Date(out.at).toISOString() }, { date, zone }, end, t("forgot")),
    worked: (): void => {
      keep({ confirmed: out.id });
      get("punch")?.focus();
      onConfirmed();
    },
  };
  const buttons = (["forgot", "worked"] as const).map((key) => element("button", { type: "button", onclick: answers[key] }, t(key)));
  return [element("p", { className: "note" }, t("question", { time: hour(out.at, zone) }), ...buttons)];
}
