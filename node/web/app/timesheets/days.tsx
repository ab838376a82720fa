// On a phone the grid shows one day, which a strip of dates chooses.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useApp } from "../lib/context";
import { date } from "../lib/format";
import { setQuery, useRoute } from "../lib/router";
import { word } from "../lib/words";
import { cellOn, datesOf, type Sheet } from "./data";
import { t } from "./texts";

const narrow = matchMedia("screen and (max-width: 45rem)"); // as in base.css

/** The only day to show, or nothing on a screen with room for all. */
export function useSingleDay(sheet: Sheet): string | undefined {
  const { today } = useApp().company;
  const asked = useRoute().query.get("day");
  const [phone, setPhone] = useState(narrow.matches);
  useEffect(() => {
    const resized = (): void => setPhone(narrow.matches);
    resized();
    narrow.addEventListener("change", resized);
    return () => narrow.removeEventListener("change", resized);
  }, []);
  const dates = datesOf(sheet);
  return phone ? ([asked, today].find((day) => day && dates.includes(day)) ?? sheet.from) : undefined;
}

export function DayStrip({ sheet, chosen }: { sheet: Sheet; chosen: string }): VNode {
  const strip = useRef<HTMLFieldSetElement>(null);
  useLayoutEffect(() => strip.current?.querySelector("[aria-pressed=true]")?.scrollIntoView({ block: "nearest", inline: "center" }), []);
  return (
    <fieldset ref={strip} class="sheet-days" aria-label={word("date")}>
      {datesOf(sheet).map((day) => {
        const n = sheet.employees.filter((row) => cellOn(row, day)?.exceptions).length;
        return (
          <button key={day} type="button" data-day={day} aria-pressed={day === chosen} onClick={() => setQuery({ day })}>
            {date(day, { weekday: "short" })} <b>{date(day, { day: "numeric" })}</b>
            {n > 0 && <i role="img" aria-label={t("flaggedPeople", { n })} />}
          </button>
        );
      })}
    </fieldset>
  );
}
