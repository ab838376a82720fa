// The setting by which rest days and holidays follow the calendar.

import type { VNode } from "preact";
import { member } from "../history/texts";
import { texts } from "../lib/text";
import { Check } from "./controls";
import type { Part, Rules } from "./versions";

const t = texts({
  hint: [
    "A rest day keeps its rate when you plan a shift on it, and a holiday’s hours count from midnight to midnight.",
    "Ein Ruhetag behält seinen Satz, wenn Sie eine Schicht darauf planen, und Feiertagsstunden zählen von Mitternacht bis Mitternacht.",
    "Un día de descanso conserva su tarifa aunque planifiques un turno, y las horas de un festivo cuentan de medianoche a medianoche.",
    "يحتفظ يوم الراحة بمعدله عند تخطيط وردية فيه، وتُحتسب ساعات العطلة من منتصف الليل إلى منتصف الليل.",
    "休息日即使排了班也按休息日倍率计薪，法定节假日工时按 0 点至 24 点计算。",
  ],
});

export function CalendarRates({ value, set }: Part<Rules>): VNode {
  const choose = (on: boolean): void => set({ rates_by_calendar: on });
  return (
    <>
      <Check label={member("rates_by_calendar")} value={value.rates_by_calendar} set={choose} />
      <small>{t("hint")}</small>
    </>
  );
}
