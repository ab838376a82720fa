import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { member } from "../history/texts";
import { type Schemas, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { Field } from "../lib/form";
import { Fold } from "../lib/ui";
import { CalendarRates } from "./calendar-rates";
import { AppliesFrom, Check, Choice, Minutes, Rows, SettingsForm } from "./controls";
import { OutsideShift, ShortLunchNotice } from "./outside-shift";
import { OvertimeBank } from "./overtime-bank";
import { Pairing } from "./pairing";
import { Premiums } from "./premiums";
import { PresetGaps } from "./preset-gaps";
import { type Preset, readPresets } from "./presets";
import { ifUsed, ruleCount, tabWord } from "./tab-texts";
import { t } from "./texts";
import { withTimeOff } from "./time-off";
import { Upgrades } from "./upgrades";
import { Lunches, type LunchRules } from "./usual-lunch";
import { type Part, type Rules, useDraft } from "./versions";

type Pay = Part<Schemas["PayRules"]>;
type OwnRules = Part<Pick<Rules, "pay" | "limits"> & LunchRules>;
type Tier = Schemas["OvertimeTier"];

/** Returns what a preset sets in the rules of a company or of a site. */
function rulesOf(preset: Preset, { pay, deduct_lunch, usual_lunch }: OwnRules["value"]): OwnRules["value"] {
  const { breaks, break_rules, overtime, overtime_tiers } = preset.pay;
  const rules = { limits: preset.limits, pay: { ...pay, breaks, break_rules, overtime, overtime_tiers } };
  if (preset.deduct_lunch === undefined) return { ...rules, deduct_lunch, usual_lunch };
  return {
    ...rules,
    deduct_lunch: preset.deduct_lunch,
    usual_lunch: preset.deduct_lunch ? (usual_lunch ?? preset.usual_lunch) : undefined,
  };
}

interface PresetProps {
  apply(preset: Preset): void;
  /** A field that stands before the choice. */
  children?: ComponentChildren;
}

function PresetChoice({ apply, children }: PresetProps): VNode {
  const presets = useLoad("presets", readPresets).data?.presets ?? [];
  const [chosen, setChosen] = useState("choose");
  const find = (name: string): Preset | undefined => presets.find(({ preset }) => preset === name);
  const choose = (name: string): void => {
    setChosen(name);
    const preset = find(name);
    if (preset) apply(preset);
  };
  return (
    <>
      <div class="columns">
        {children}
        <Choice
          label={t("preset")}
          options={presets.map(({ preset }) => preset)}
          text={(name) => t.maybe(name) ?? find(name)?.title ?? name}
          value={chosen}
          set={choose}
        />
      </div>
      <small>{t("preset_hint")}</small>
      <PresetGaps preset={find(chosen)} />
    </>
  );
}

/** Up to two rules for breaks and overtime are shown at once. More would fill the screen, so they are only counted. */
const hasFewRules = (pay: Pay["value"]): boolean => (pay.breaks?.length ?? 0) + tiersOf(pay).length <= 2;

function Breaks({ value: pay, set: setPay, lunches, children }: Pay & { lunches?: unknown; children?: ComponentChildren }): VNode {
  const rule = (key: keyof Schemas["BreakRules"], hours = false): VNode => (
    <Minutes
      label={t(key)}
      hours={hours}
      max={hours ? 24 : 120}
      value={pay.break_rules?.[key]}
      set={(n) => setPay({ break_rules: { ...pay.break_rules, [key]: n } })}
    />
  );
  const last = pay.breaks?.at(-1) ?? { after_minutes: 180, minutes: 15 };
  return (
    <Fold card title={t("breaks")} note={ruleCount(pay.breaks)} open={hasFewRules(pay)}>
      <Rows<Schemas["RequiredBreak"]>
        label={t("add_break")}
        max={8}
        blank={{ after_minutes: last.after_minutes + 180, minutes: last.minutes + 15 }}
        value={pay.breaks}
        set={(breaks) => setPay({ breaks })}
      >
        {({ value, set }, i) => (
          <>
            <Minutes
              label={t("after_work")}
              name={`pay.breaks[${i}].after_minutes`}
              hours
              max={24}
              value={value.after_minutes}
              set={(after_minutes) => set({ after_minutes })}
            />
            <Minutes label={t("break_total")} required max={480} value={value.minutes} set={(minutes) => set({ minutes })} />
            <Check label={t("deduct")} value={value.deduct} set={(deduct) => set({ deduct })} />
          </>
        )}
      </Rows>
      <Fold title={tabWord("more_breaks")} note={ifUsed(lunches || Object.values(pay.break_rules ?? {}).some(Boolean))}>
        {children}
        <div class="columns">
          {rule("paid_up_to_minutes")}
          {rule("minimum_minutes")}
          {rule("longest_stretch_minutes", true)}
        </div>
      </Fold>
    </Fold>
  );
}

/** Limits without a rate appear as tiers at the normal rate, and are stored as tiers only once they are edited. */
function tiersOf({ overtime, overtime_tiers }: Pay["value"]): Tier[] {
  const plain: Tier[] = [
    { basis: "day", after_minutes: overtime?.daily_after_minutes, multiplier: 1 },
    { basis: "week", after_minutes: overtime?.weekly_after_minutes, multiplier: 1 },
  ];
  return overtime_tiers ?? plain.filter((tier) => tier.after_minutes);
}

/** The minutes mean something else for each type of rule, so a rule that changes its type starts again from these. */
const usualStart: Record<Tier["basis"], number> = {
  day: 480,
  week: 2400,
  standard_week: 2400,
  seventh_day: 0,
  target: 0,
  rest_day: 0,
  holiday: 0,
};

function Overtime(pay: Pay): VNode {
  return (
    <Fold card title={t("overtime")} note={ruleCount(tiersOf(pay.value))} open={hasFewRules(pay.value)}>
      <Rows<Tier>
        label={t("add_overtime")}
        max={16}
        blank={{ basis: "week", after_minutes: usualStart.week, multiplier: 1.5 }}
        value={tiersOf(pay.value)}
        set={(overtime_tiers) => pay.set({ overtime_tiers, overtime: undefined })}
      >
        {({ value, set }, i) => (
          <>
            <Choice<Tier["basis"]>
              label={t("basis")}
              options={["day", "week", "standard_week", "seventh_day", "target", "rest_day", "holiday"]}
              text={t}
              value={value.basis}
              set={(basis) => set({ basis, after_minutes: usualStart[basis] })}
            />
            <Minutes
              label={t("after")}
              name={`pay.overtime_tiers[${i}]`}
              hours
              required={["day", "week", "standard_week"].includes(value.basis)}
              max={value.basis.endsWith("week") ? 168 : 24}
              value={value.after_minutes}
              set={(after_minutes) => set({ after_minutes })}
            />
            <Minutes
              label={member("tolerance_minutes")}
              max={120}
              value={value.tolerance_minutes}
              set={(n) => set({ tolerance_minutes: n || undefined })}
            />
            <Field label={t("rate")}>
              <input
                type="number"
                required
                min={1}
                max={10}
                step={0.001}
                value={value.multiplier}
                onChange={(event) => set({ multiplier: Number(event.currentTarget.value) })}
              />
            </Field>
          </>
        )}
      </Rows>
    </Fold>
  );
}

function Rounding({ value: pay, set, of }: Pay & { of: "rounding" | "punch_rounding" }): VNode {
  const value = pay[of];
  return (
    <div class="columns">
      <Choice<number>
        label={t(of)}
        options={[0, 1, 5, 6, 10, 15, 30]}
        text={(n) => t(n ? "step" : "exact", { n })}
        value={value?.minutes ?? 0}
        set={(minutes) => set({ [of]: minutes ? { mode: "nearest", ...value, minutes } : undefined })}
      />
      {value && (
        <Choice<typeof value.mode>
          label={t("direction")}
          options={["nearest", "up", "down"]}
          text={t}
          value={value.mode}
          set={(mode) => set({ [of]: { ...value, mode } })}
        />
      )}
    </div>
  );
}

const payOf = ({ value, set }: OwnRules): Pay => ({ value: value.pay ?? {}, set: (change) => set({ pay: { ...value.pay, ...change } }) });

function Roundings(pay: Pay): VNode {
  return (
    <Fold card title={t("round")} note={ifUsed(pay.value.rounding ?? pay.value.punch_rounding)}>
      <Rounding {...pay} of="punch_rounding" />
      <Rounding {...pay} of="rounding" />
    </Fold>
  );
}

function Limits({ value, set }: OwnRules): VNode {
  const limit = (key: keyof Schemas["Limits"], max: number): VNode => (
    <Minutes label={t(key)} hours max={max} value={value.limits?.[key]} set={(n) => set({ limits: { ...value.limits, [key]: n } })} />
  );
  return (
    <>
      {limit("day_minutes", 24)}
      {limit("week_minutes", 168)}
      {limit("rest_minutes", 24)}
    </>
  );
}

/** The rules that a site can have instead of the company's. */
export function SiteRules(rules: OwnRules): VNode {
  const { company } = useApp();
  const pay = payOf(rules);
  return (
    <>
      <PresetChoice apply={(preset) => rules.set(rulesOf(preset, rules.value))} />
      <Lunches {...rules} />
      <details>
        <summary>{t("rule_details")}</summary>
        <div class="stack">
          <Breaks {...pay} />
          <Overtime {...pay} />
          <OvertimeBank {...pay} requests={company.overtime_requests} />
          <Premiums {...pay} />
          <Roundings {...pay} />
          <Fold card title={t("limits")}>
            <div class="columns">
              <Limits {...rules} />
            </div>
          </Fold>
        </div>
      </details>
    </>
  );
}

export function PayRules({ versions }: { versions: Rules[] }): VNode {
  const { may } = useApp();
  const draft = useDraft(versions);
  const { value, set } = draft;
  const pay = payOf(draft);
  // The stored settings leave the member out while it is false, so false would count as an edit.
  const edit = (change: Partial<Rules>): void => set({ ...change, deduct_lunch: change.deduct_lunch || undefined });
  const paysHolidays = value.time_off?.holiday_pays_standard_day;
  return (
    <>
      <ShortLunchNotice versions={versions} />
      <SettingsForm draft={draft} submit={t("save_changes")}>
        <div class="card stack">
          <PresetChoice
            apply={(preset) => edit({ ...rulesOf(preset, value), rates_by_calendar: preset.rates_by_calendar ?? value.rates_by_calendar })}
          >
            <AppliesFrom {...draft} />
          </PresetChoice>
        </div>
        <Breaks {...pay} lunches={value.deduct_lunch || value.usual_lunch}>
          <Lunches value={value} set={edit} />
        </Breaks>
        <Overtime {...pay} />
        <OutsideShift {...draft} />
        <OvertimeBank {...pay} requests={value.outside_shift?.overtime_requests} />
        <Premiums {...pay} />
        <Fold card title={t("days_off")} note={ifUsed(value.open_on_holidays || value.standard_day_minutes || paysHolidays)}>
          <Check label={t("open_on_holidays")} value={value.open_on_holidays} set={(on) => set({ open_on_holidays: on || undefined })} />
          <small>{t("open_hint")}</small>
          <CalendarRates {...draft} />
          <div class="columns">
            <Minutes
              label={t("standard_day_minutes")}
              placeholder="8"
              hours
              max={24}
              value={value.standard_day_minutes}
              set={(n) => set({ standard_day_minutes: n || undefined })}
            />
          </div>
          <small>{t("standard_hint")}</small>
          {!value.open_on_holidays && (
            <Check
              label={t("holiday_pays_standard_day")}
              value={paysHolidays}
              set={(on) => set(withTimeOff(value, { holiday_pays_standard_day: on }))}
            />
          )}
        </Fold>
        <Roundings {...pay} />
        <Pairing {...draft} />
        <Fold card title={t("limits")}>
          <div class="columns">
            <Limits {...draft} />
            <Minutes
              label={t("longest_session_minutes")}
              name="longest_session_minutes"
              hours
              required
              max={24}
              value={value.longest_session_minutes}
              set={(longest_session_minutes) => set({ longest_session_minutes })}
            />
          </div>
          <small>{t("longest_hint")}</small>
        </Fold>
      </SettingsForm>
      {may.govern && <Upgrades />}
    </>
  );
}
