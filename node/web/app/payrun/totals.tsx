// The top of a pay run: the hours that it pays, and its two standard files.

import type { VNode } from "preact";
import { language } from "../../src/messages.js";
import { GroupBadge, type Options, OptionsForm } from "../exports/options";
import { t as exported, fieldName } from "../exports/texts";
import { download, isUnknownRoute, type Schemas, useGet } from "../lib/api";
import { Action } from "../lib/form";
import { duration } from "../lib/format";
import { locale, texts } from "../lib/text";
import { Card } from "../lib/ui";
import { Completeness, LoadedSums } from "../report/coverage";
import { UnflaggedMinutes, UnpaidAtClosing, WaitingNotice } from "../requests/waiting";

const t = texts({
  people: ["People with hours", "Personen mit Stunden", "Personas con horas", "موظفون لديهم ساعات", "有工时的人数"],
});

export function Totals({ run: { from, to, state }, options }: { run: Schemas["PayRun"]; options: Options }): VNode {
  const load = useGet("/v1/payroll/totals", { from, to, ...options.group, fresh: true });
  const olderNode = isUnknownRoute(load.error);
  const save = (format: string): Promise<void> =>
    download(
      "/v1/payroll/export",
      { from, to, format, language: language(), ...options.group },
      `payroll-${from}-${to}${options.suffix}.${format}`,
      {
        byteOrderMark: format === "csv" && options.byteOrderMark,
      },
    );
  return (
    <Card title={exported("totals")} actions={<GroupBadge {...options} />}>
      {!olderNode && <LoadedSums from={load}>{(totals) => <Sums totals={totals} closed={state === "closed"} />}</LoadedSums>}
      <div class="row">
        <Action class="primary" run={() => save("xlsx")}>
          {exported("getWorkbook")}
        </Action>
        <Action run={() => save("csv")}>{exported("getCSV")}</Action>
      </div>
      <OptionsForm {...options} />
    </Card>
  );
}

function Sums({ totals, closed }: { totals: Schemas["PayTotals"]; closed: boolean }): VNode {
  const occasional = (["absence", "holiday", "standby", "adjusted"] as const).filter((name) => totals[`${name}_seconds`]);
  return (
    <>
      <dl class="pay-totals">
        {(["worked", "regular", "overtime", ...occasional] as const).map((name) => (
          <div key={name}>
            <dt class="soft">{fieldName(`${name}_hours`)}</dt>
            <dd>
              <bdi>{duration(totals[`${name}_seconds`] ?? 0)}</bdi>
            </dd>
          </div>
        ))}
        <div>
          <dt class="soft">{t("people")}</dt>
          <dd>{totals.people.toLocaleString(locale())}</dd>
        </div>
      </dl>
      {closed ? <UnpaidAtClosing of={totals} /> : <WaitingNotice of={[totals]} />}
      {!closed && <UnflaggedMinutes of={totals} />}
      <Completeness of={totals} />
    </>
  );
}
