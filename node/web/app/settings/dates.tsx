import type { VNode } from "preact";
import type { Schemas } from "../lib/api";
import { Field } from "../lib/form";
import { texts } from "../lib/text";
import { MissingYears } from "./calendar";

const t = texts({
  dates: [
    "When a holiday has a substitute day, count",
    "Bei Feiertagen mit Ersatztag zählt",
    "Si un festivo se traslada, cuenta",
    "إذا كان للعطلة يوم بديل، يُحتسب",
    "节假日有补假时，计入",
  ],
  observed: ["The substitute day", "Der Ersatztag", "El día de traslado", "اليوم البديل", "补假日"],
  actual: ["The actual date", "Der Feiertag selbst", "La fecha original", "التاريخ الفعلي", "节日当天"],
  both: ["Both days", "Beides", "Ambos días", "كلا اليومين", "两天都计"],
  unconfirmed: [
    "These holidays are unconfirmed. Check them against the official list.",
    "Diese Feiertage sind unbestätigt. Bitte mit der amtlichen Liste abgleichen.",
    "Estos festivos no están confirmados. Compáralos con la lista oficial.",
    "هذه العطلات غير مؤكدة. قارنها بالقائمة الرسمية.",
    "这些节假日未经确认，请与官方安排核对。",
  ],
});

/** Returns the code of a place's holidays. The states of the United States share the federal list. */
export const listOf = (place: string): string => (place.startsWith("US-") ? "US" : place);

/** Reads HolidayDates from its form. */
export const chosenList = (country: string, value: (name: string) => string): Schemas["CountryChoice"] => ({
  country,
  dates: (["actual", "both"] as const).find((dates) => dates === value("dates")),
  last_year: Boolean(value("last_year")),
});

type Place = { confirmed?: boolean; years?: number[] };

/** Says what a place's list may lack. */
export function HolidayGaps({ place }: { place?: Place }): VNode | null {
  if (place?.years) return <MissingYears known={place.years} />;
  return place && !place.confirmed ? <p class="notice wait">{t("unconfirmed")}</p> : null;
}

export function HolidayDates({ place }: { place?: Place }): VNode {
  if (!place || place.years) return <HolidayGaps place={place} />; // announced dates have no substitute days
  return (
    <>
      <HolidayGaps place={place} />
      <Field label={t("dates")}>
        <select name="dates">
          {(["observed", "actual", "both"] as const).map((dates) => (
            <option key={dates} value={dates}>
              {t(dates)}
            </option>
          ))}
        </select>
      </Field>
    </>
  );
}
