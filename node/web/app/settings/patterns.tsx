import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useApp } from "../lib/context";
import { type Explain, Field, Form, Message } from "../lib/form";
import { addDays, date, duration, startOfWeek } from "../lib/format";
import { setQuery, useRoute } from "../lib/router";
import { Card, Dialog, Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { jobName } from "../lib/workplace";
import { ImportDialog } from "../people/import";
import { Opens } from "../people/parts";
import { explainTimes, LunchHint, type Shift, shiftsOf, spanText, useNewShift } from "../rota/times";
import { AssignDialog } from "./assign";
import { AppliesFrom, Check, Minutes } from "./controls";
import { CrewFields, type Crews, forCrews, otherCrews } from "./crews";
import { Rotation, type Schedule, shiftOn, useWeek, Week } from "./cycle";
import { drafted, useSave } from "./impact";
import { patternWord } from "./pattern-texts";
import { t } from "./texts";
import { on, useAll, useDraft } from "./versions";

const isRotaOnly = (schedule: Schedule): boolean => schedule.standard_day_minutes !== undefined;
const isRotation = ({ cycle }: Schedule): boolean => 7 % cycle.length !== 0;
const isWeekly = (schedule: Schedule): boolean => !isRotation(schedule) && !isRotaOnly(schedule);

function hasHiddenRules(schedule: Schedule): boolean {
  const shown = [
    "schedule",
    "effective_from",
    "cycle_start",
    "cycle",
    "grace",
    "standard_day_minutes",
    "start",
    "end",
    "lunch",
    "next",
    "standby",
    "start_window_minutes",
    "site",
    "job",
  ];
  return [schedule, ...schedule.cycle].some((part) => Object.entries(part ?? {}).some(([key, value]) => value && !shown.includes(key)));
}

const explain: Explain = (problem) => explainTimes(problem) ?? t.maybe(`bad_${problem.field?.split(".").pop()}`);

function byWeekday(schedule: Schedule): object {
  if (!isWeekly(schedule)) return schedule;
  const { cycle, cycle_start, ...rest } = schedule;
  return { ...rest, ...Object.fromEntries(cycle.map((shift, i) => [date(addDays(cycle_start, i), { weekday: "long" }), shift])) };
}

interface Versions {
  /** Those of every pattern, as they were loaded. */
  all: Schedule[];
  versions: Schedule[];
}

/** Saves one version. Later ones stay as they are, because each is a plan of its own. */
function PatternDialog({ all, versions, start, onClose }: Versions & { start?: string; onClose(): void }): VNode {
  const week = useWeek();
  const name = versions[0]?.schedule;
  // Weekly cycles start on one date, so that two edits merge day by day.
  const aligned = (one: Schedule): Schedule =>
    isWeekly(one) ? { ...one, cycle_start: week[0] as string, cycle: week.map((day) => shiftOn(one, day)) } : one;
  const pick = (list: Schedule[]): Schedule[] => (name ? list.filter((one) => one.schedule === name).map(aligned) : versions);
  const draft = useDraft(all, { start, pick, words: byWeekday });
  const { value, set, from } = draft;
  const { save, question } = useSave(onClose);
  const stored = on(versions, from);
  // A new rotation keeps its form even while it is seven days long.
  const rotates = isRotation(name ? value : stored);
  const [crews, setCrews] = useState<Crews>({ count: rotates ? 3 : 1 });
  const [together, setTogether] = useState(true);
  const others = rotates ? otherCrews(all, stored, from).map((other) => other.schedule) : [];
  const adding = rotates ? patternWord("add_rotation") : t(isRotaOnly(value) ? "add_standard" : "add_pattern");
  const later = value.schedule ? versions.find((version) => version.effective_from > from) : undefined;
  const submit = async (field: (name: string) => string): Promise<void> => {
    const schedule = value.schedule || field("schedule").normalize().replace(/\s+/g, " ");
    const create = (list: Schedule[]): Schedule[] => {
      const made = forCrews({ ...value, schedule }, crews);
      if (made.some((one) => list.some((other) => other.schedule === one.schedule))) throw new Message(t("taken"));
      return made;
    };
    const edit = (list: Schedule[]): Schedule[] => {
      const own = on(
        list.filter((version) => version.schedule === schedule),
        from,
      );
      const crewmates = rotates && together ? otherCrews(list, own, from) : [];
      return [draft.apply(own), ...crewmates.map((other) => ({ ...draft.apply(other), cycle_start: other.cycle_start }))];
    };
    const make = (list: Schedule[]): Schedule[] => (name ? edit(list) : create(list)).map((one) => ({ ...one, effective_from: from }));
    await save(drafted("schedules", draft, make));
  };
  return (
    <Dialog wide={!isRotaOnly(value)} title={name || adding} onClose={onClose}>
      <Form onSubmit={submit} onCancel={onClose} explain={explain}>
        <div class="columns">
          {!value.schedule && (
            <Field label={word("thingName")}>
              <input name="schedule" required maxLength={rotates ? 64 - " A".length : 64} dir="auto" />
            </Field>
          )}
          <AppliesFrom {...draft} />
        </div>
        {later && <p class="notice info">{t("later", { date: date(later.effective_from, { dateStyle: "medium" }) })}</p>}
        {rotates && !name && <CrewFields {...draft} crews={crews} setCrews={setCrews} />}
        {rotates && name && (
          <p>
            {patternWord("first_day")}: {date(value.cycle_start, { dateStyle: "full" })}
          </p>
        )}
        {others.length > 0 && <Check label={patternWord("all_crews", { names: others.join(", ") })} value={together} set={setTogether} />}
        {rotates && <Rotation {...draft} stored={stored} />}
        {!rotates && isWeekly(value) && <Week {...draft} stored={stored} />}
        {isRotaOnly(value) && (
          <Minutes
            label={t("standard_day_minutes")}
            hint={t("standard_hint")}
            hours
            required
            max={24}
            value={value.standard_day_minutes}
            set={(standard_day_minutes) => set({ standard_day_minutes })}
          />
        )}
        <LunchHint days={value.cycle} />
        {hasHiddenRules(value) && <p class="notice info">{t("kept")}</p>}
        <div class="columns">
          {(["late_minutes", "early_minutes"] as const).map((key) => (
            <Minutes
              key={key}
              label={t(key)}
              max={1440}
              value={value.grace?.[key]}
              set={(n) => set({ grace: { ...value.grace, [key]: n } })}
            />
          ))}
        </div>
      </Form>
      {question}
    </Dialog>
  );
}

function Pattern({ all, versions }: Versions): VNode {
  const { today, workplace } = useApp().company;
  const week = useWeek();
  const [editing, setEditing] = useState(false);
  const [assigning, setAssigning] = useState(false);
  const current = on(versions, today);
  const next = versions.find((version) => version.effective_from > today);
  const start = next === current ? next.effective_from : today;
  return (
    <Card
      title={current.schedule}
      actions={
        <>
          <button type="button" aria-label={`${patternWord("assign")} ${current.schedule}`} onClick={() => setAssigning(true)}>
            {patternWord("assign")}
          </button>
          <button type="button" aria-label={`${word("edit")} ${current.schedule}`} onClick={() => setEditing(true)}>
            {word("edit")}
          </button>
        </>
      }
    >
      {isRotation(current) && (
        <p class="soft">
          {t("rotation", { n: current.cycle.length })} · {patternWord("this_week")}
        </p>
      )}
      {!isRotaOnly(current) ? (
        <div class="pattern-week">
          {week.map((day) => {
            const shift = shiftOn(current, day);
            return (
              <p key={day} class={shift ? "notice good" : "notice"}>
                <strong>{date(day, { weekday: "short" })}</strong>
                {shift
                  ? shiftsOf(shift).map((one) => (
                      <span key={one.start}>
                        {spanText(one)} <bdi>{one.job && jobName(workplace, one.job)}</bdi>
                      </span>
                    ))
                  : t("day_off")}
              </p>
            );
          })}
        </div>
      ) : (
        <p class="soft">{t("rota_only", { time: duration((current.standard_day_minutes ?? 0) * 60) })}</p>
      )}
      {next && <small>{t("later", { date: date(next.effective_from, { dateStyle: "medium" }) })}</small>}
      {assigning && <AssignDialog schedule={current.schedule} start={start} onClose={() => setAssigning(false)} />}
      {editing && <PatternDialog all={all} versions={versions} start={start} onClose={() => setEditing(false)} />}
    </Card>
  );
}

const threeShifts = [
  { start: "06:00", end: "14:00" },
  { start: "14:00", end: "22:00" },
  { start: "22:00", end: "06:00" },
];

/** Returns what the form for a new pattern starts with. */
function template(kind: string | null, office: Shift): Pick<Schedule, "cycle" | "standard_day_minutes"> {
  if (kind === "standard") return { cycle: [null], standard_day_minutes: 0 };
  const weeks = kind === "rotation" ? threeShifts : [office];
  return { cycle: weeks.flatMap((shift) => [...Array(5).fill(shift), null, null]) };
}

export function Patterns(): VNode {
  const { today } = useApp().company;
  const schedules = useAll("schedules");
  const adding = useRoute().query.get("add");
  const blank = {
    schedule: "",
    effective_from: today,
    cycle_start: startOfWeek(today, "monday"),
    ...template(adding, useNewShift()),
  };
  return (
    <>
      <div class="heading">
        <p class="soft">{t("patterns_hint")}</p>
        <div class="row">
          <Opens label={patternWord("import")} class="button">
            {(close) => <ImportDialog kind="assignments" onClose={close} />}
          </Opens>
          <button type="button" onClick={() => setQuery({ add: "rotation" })}>
            {patternWord("add_rotation")}
          </button>
          <button type="button" onClick={() => setQuery({ add: "standard" })}>
            {t("add_standard")}
          </button>
          <button type="button" class="primary" onClick={() => setQuery({ add: "week" })}>
            {t("add_pattern")}
          </button>
        </div>
      </div>
      <Loaded from={schedules}>
        {(all) =>
          all.length ? (
            [...new Set(all.map((s) => s.schedule))].map((name) => (
              <Pattern key={name} all={all} versions={all.filter((s) => s.schedule === name)} />
            ))
          ) : (
            <p class="card empty">{t("empty")}</p>
          )
        }
      </Loaded>
      {adding && schedules.data && <PatternDialog all={schedules.data} versions={[blank]} onClose={() => setQuery({ add: undefined })} />}
    </>
  );
}
