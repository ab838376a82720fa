import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, type Schemas } from "../lib/api";
import { date } from "../lib/format";
import { setQuery } from "../lib/router";
import { t } from "./texts";

/** The latest days without a clock-out, read again with the list. Older ones move up as these are fixed. */
export function Missed({ team, site, asOf }: { team: string; site: string; asOf: number }): VNode | null {
  const [missed, setMissed] = useState<Schemas["MissingClockOuts"]>();
  useEffect(() => {
    call("get", "/v1/missing-clock-outs", { team, site, limit: 3 }).then(setMissed, () => {}); // the list reports an outage
  }, [asOf]);
  if (!missed?.days.length) return null;
  return (
    <div id="missed" class="notice wait row no-print">
      {t("missed")}
      {missed.days.map(({ employee, name, date: day }) => (
        <button key={day + employee} type="button" class="quiet" onClick={() => setQuery({ employee, day })}>
          <bdi>{name || employee}</bdi> · {date(day)}
        </button>
      ))}
      {missed.more && t("others")}
    </div>
  );
}
