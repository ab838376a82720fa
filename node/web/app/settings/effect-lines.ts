// Puts a person's or everybody's change into lines of text.

import { fieldName } from "../exports/texts";
import type { Schemas } from "../lib/api";
import { clock, date, duration } from "../lib/format";
import { kindName } from "../requests/kinds";
import { markName } from "../timesheets/data";
import { t } from "./effect-texts";

type Change = Schemas["PersonImpact"];
type Difference = Schemas["ImpactDifference"];

/** The other columns only repeat these in another unit or as a sum. A name that ends with a colon stands for all of its parts. */
const shown = [
  "worked_hours",
  "overtime_hours:",
  "premium_hours:",
  "banked_hours",
  "time_off_earned_hours",
  "holiday_worked_hours",
  "absence_hours:",
  "unpaid_hours:",
  "holiday_hours",
  "standby_hours",
  "waiting_hours",
  "planned_hours",
];

const rankOf = (column: string): number => shown.indexOf(column.replace(/:.*/s, ":"));

const columnName = (column: string): string => t.maybe(column) ?? fieldName(column.replace("overtime_hours:other", "overtime_hours"));

export function columnLines(difference?: Difference): string[] {
  return Object.entries(difference?.columns ?? {})
    .filter(([column]) => rankOf(column) >= 0)
    .sort(([a], [b]) => rankOf(a) - rankOf(b) || a.localeCompare(b))
    .map(([column, { before, after }]) => {
      const change = t("change", { what: columnName(column), before: duration(before * 3600), after: duration(after * 3600) });
      return `${change} (${after < before ? "−" : "+"}${duration(Math.round(Math.abs(after - before) * 3600))})`;
    });
}

/** Marks that share a name are added up. */
function dayLines(text: "exception" | "cleared", counts: (Record<string, number> | undefined)[]): string[] {
  const days = new Map<string, number>();
  for (const [mark, n] of counts.flatMap((one) => Object.entries(one ?? {}))) {
    const what = markName(mark).replace(/[.。]$/, "");
    days.set(what, (days.get(what) ?? 0) + n);
  }
  return [...days].map(([what, n]) => t(text, { what, n }));
}

export function exceptionLines(...differences: (Difference | undefined)[]): string[] {
  const counts = differences.map((one) => one?.exceptions);
  return dayLines("exception", counts);
}

/** Describes a change that alters no figure and adds no exception. */
export function samePayLines(...differences: (Difference | undefined)[]): string[] {
  const counts = differences.map((one) => one?.cleared);
  return [t("same"), ...dayLines("cleared", counts)];
}

export function figureLines(change: Change): string[] {
  const { pay, ahead, before, after, balances = [] } = change;
  const later = columnLines(ahead).map((line) => (pay ? `${t("ahead")} · ${line}` : line));
  const lines = [...columnLines(pay), ...later];
  if (before.shifts !== after.shifts) lines.push(t("change", { what: t("shifts"), before: before.shifts, after: after.shifts }));
  for (const balance of balances) {
    const what = t(balance.unit, { kind: kindName(balance.kind), year: String(balance.year) });
    lines.push(t("change", { what, before: balance.before ?? "–", after: balance.after }));
  }
  return lines.length || pay?.exceptions || ahead?.exceptions ? lines : samePayLines(pay, ahead);
}

export function removalLines({ removed = [], more_removed: more }: Change): string[] {
  const lines = removed.map(({ what, date: day, start = "", end = "", kind }) =>
    t(what, { what: kind ? kindName(kind) : `${clock(start)}–${clock(end)}`, date: date(day) }),
  );
  return more ? [...lines, t("more", { n: more })] : lines;
}
