// Edits the days of a work pattern, which repeat every week or in a rotation of any length.

import type { VNode } from "preact";
import type { Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { addDays, date, startOfWeek } from "../lib/format";
import { ShiftTimes, useNewShift } from "../rota/times";
import { Check } from "./controls";
import { patternWord } from "./pattern-texts";
import { t } from "./texts";
import type { Part } from "./versions";

export type Schedule = Schemas["Schedule"];
type Shift = Schemas["Shift"];
type Props = Part<Schedule> & { stored: Schedule };

export function shiftOn({ cycle, cycle_start }: Schedule, day: string): Shift {
  return cycle.at(((Date.parse(day) - Date.parse(cycle_start)) / 86_400_000) % cycle.length) ?? null;
}

export function useWeek(): string[] {
  const { today, week_start } = useApp().company;
  return Array.from({ length: 7 }, (_, i) => addDays(startOfWeek(today, week_start), i));
}

interface Day {
  short: string;
  long: string;
  shift: Shift;
  /** The shift that returns when the day is ticked again. */
  stored?: Shift;
}

const weekday = (day: string): Pick<Day, "short" | "long"> => ({
  short: date(day, { weekday: "short" }),
  long: date(day, { weekday: "long" }),
});

function Days({ days, set }: { days: Day[]; set(shifts: Shift[]): void }): VNode {
  const shifts = days.map((day) => day.shift);
  const blank = useNewShift();
  // A copy takes the whole shift, except that each day keeps its own site and job.
  const { site: _site, job: _job, ...first } = shifts.find(Boolean) ?? blank;
  return (
    <div>
      {days.map(({ short, long, shift, stored }, i) => {
        const put = (edited: Shift): void => set(shifts.with(i, edited));
        const head = <Check label={short} value={Boolean(shift)} set={(works) => put(works ? (stored ?? first) : null)} />;
        return (
          <div key={long} class="pattern-day">
            <ShiftTimes value={shift} set={put} day={long} head={head} />
          </div>
        );
      })}
      <button
        type="button"
        class="quiet"
        onClick={() => set(shifts.map((shift) => shift && { ...first, site: shift.site, job: shift.job }))}
      >
        {t("copy")}
      </button>
    </div>
  );
}

export function Week({ value, set, stored }: Props): VNode {
  const week = useWeek();
  const days = week.map((day) => ({ ...weekday(day), shift: shiftOn(value, day), stored: shiftOn(stored, day) }));
  return <Days days={days} set={(cycle) => set({ cycle_start: week[0], cycle })} />;
}

/** Only a cycle of whole weeks keeps its weekdays, so the days of any other are numbered. */
export function Rotation({ value: { cycle, cycle_start }, set, stored }: Props): VNode {
  const days = cycle.map((shift, i) => {
    const name = patternWord("day", { n: i + 1 });
    return { short: name, long: name, shift, stored: stored.cycle[i] };
  });
  if (cycle.length % 7) return <Days days={days} set={(shifts) => set({ cycle: shifts })} />;
  const weeks = Array.from({ length: cycle.length / 7 }, (_, week) => {
    const n = week + 1;
    const named = days.slice(7 * week, 7 * n).map((day, i) => {
      const { short, long } = weekday(addDays(cycle_start, i));
      return { ...day, short, long: patternWord("day_of_week", { day: long, n }) };
    });
    return (
      <section key={n} aria-label={patternWord("week", { n })}>
        <h3>{patternWord("week", { n })}</h3>
        <Days days={named} set={(shifts) => set({ cycle: cycle.toSpliced(7 * week, 7, ...shifts) })} />
      </section>
    );
  });
  return <div class="stack">{weeks}</div>;
}
