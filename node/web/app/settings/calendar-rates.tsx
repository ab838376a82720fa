// The setting by which rest days and holidays follow the calendar, and its offer to companies that lack it.

import type { VNode } from "preact";
import { member } from "../history/texts";
import type { Schemas } from "../lib/api";
import { texts } from "../lib/text";
import { Check } from "./controls";
import { entries, type Send } from "./impact";
import { UpdateNotice } from "./update";
import { editedSettings, type Part, type Rules, useAll } from "./versions";

const t = texts({
  hint: [
    "A rest day keeps its rate when you plan a shift on it, and a holiday’s hours count from midnight to midnight.",
    "Ein Ruhetag behält seinen Satz, wenn Sie eine Schicht darauf planen, und Feiertagsstunden zählen von Mitternacht bis Mitternacht.",
    "Un día de descanso conserva su tarifa aunque planifiques un turno, y las horas de un festivo cuentan de medianoche a medianoche.",
    "يحتفظ يوم الراحة بمعدله عند تخطيط وردية فيه، وتُحتسب ساعات العطلة من منتصف الليل إلى منتصف الليل.",
    "休息日即使排了班也按休息日倍率计薪，法定节假日工时按 0 点至 24 点计算。",
  ],
  offer: [
    "Planned rest days, sixth working days and nights into a holiday do not earn their overtime yet. The days concerned are flagged.",
    "Geplante Ruhetage, sechste Arbeitstage und Nächte in einen Feiertag erhalten ihre Zuschläge noch nicht. Betroffene Tage sind markiert.",
    "Los descansos planificados, los sextos días de trabajo y las noches previas a un festivo aún no generan sus horas extra. Esos días están marcados.",
    "أيام الراحة المخطَّطة وأيام العمل السادسة والليالي الممتدة إلى عطلة لا تُحتسب عملًا إضافيًا بعد. الأيام المعنية مميَّزة.",
    "已排班的休息日、每周第六个工作日以及跨入法定节假日的夜班目前不计加班。受影响的日期已标记。",
  ],
});

type Pay = Schemas["PayRules"] | undefined;

const hasBasis = (pay: Pay, ...bases: string[]): boolean => Boolean(pay?.overtime_tiers?.some(({ basis }) => bases.includes(basis)));

const withCalendarRates = (rules: Rules): Rules => ({ ...rules, rates_by_calendar: true });

export function CalendarRates({ value, set }: Part<Rules>): VNode {
  const choose = (on: boolean): void => set({ rates_by_calendar: on || undefined });
  return (
    <>
      <Check label={member("rates_by_calendar")} value={value.rates_by_calendar} set={choose} />
      <small>{t("hint")}</small>
    </>
  );
}

export function CalendarRatesNotice({ versions }: { versions: Rules[] }): VNode | null {
  const latest = versions.at(-1);
  const patterns = useAll("schedules").data ?? [];
  const rules = [latest?.pay, ...patterns, ...(latest?.workplace?.sites ?? []).map(({ pay }) => pay)];
  if (latest?.rates_by_calendar || !rules.some((pay) => hasBasis(pay, "rest_day", "holiday"))) return null;
  const send = (from: string): Send => entries("settings", editedSettings({ from, apply: withCalendarRates }, versions), versions);
  return <UpdateNotice text={t("offer")} send={send} />;
}
