// The top of a pay run: the hours that it pays, and its two standard files.

import type { VNode } from "preact";
import { language } from "../../src/messages.js";
import { useMoved } from "../exports/moved";
import { GroupBadge, type Options, OptionsForm } from "../exports/options";
import { t as exported, fieldName } from "../exports/texts";
import { download, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action } from "../lib/form";
import { duration } from "../lib/format";
import { locale, texts } from "../lib/text";
import { Card } from "../lib/ui";
import { Completeness, LoadedSums } from "../report/coverage";
import { UnflaggedMinutes, UnpaidAtClosing, WaitingNotice } from "../requests/waiting";
import { RunCost } from "../wages/figures";

const t = texts({
  people: ["People with hours", "Personen mit Stunden", "Personas con horas", "موظفون لديهم ساعات", "有工时的人数"],
  absence: ["Paid time off", "Bezahlte Abwesenheit", "Ausencia retribuida", "إجازات مدفوعة", "带薪假"],
  holiday: ["Paid holidays", "Bezahlte Feiertage", "Festivos pagados", "عطل رسمية مدفوعة", "带薪节假日"],
  sum: [
    "Worked hours are regular hours plus overtime.",
    "Die Arbeitsstunden sind reguläre Stunden plus Überstunden.",
    "Las horas trabajadas son las ordinarias más las extra.",
    "ساعات العمل هي الساعات العادية مع العمل الإضافي.",
    "工时等于正常工时加加班。",
  ],
  sumWithBank: [
    "Banked overtime was worked, but is not paid now. What is paid out was worked earlier, and is included in the overtime.",
    "Angesparte Überstunden wurden gearbeitet, werden aber jetzt nicht bezahlt. Ausgezahltes wurde früher gearbeitet und ist in den Überstunden enthalten.",
    "Las horas acumuladas se trabajaron, pero no se pagan ahora. Las liquidadas se trabajaron antes y se incluyen en las horas extra.",
    "الساعات المدخرة عُمل بها لكنها لا تُدفع الآن. المصروف منها عُمل به سابقًا، وهو ضمن العمل الإضافي.",
    "转调休的加班计入工时，但本期不计薪。折算的加班是以前的工时，已包含在加班中。",
  ],
  alreadySettled: [
    "A change has made {hours} of banked overtime payable. Those hours were already taken or paid out, so they are not paid again.",
    "Durch eine Änderung wären {hours} angesparte Überstunden zu bezahlen. Sie wurden bereits genommen oder ausgezahlt und werden nicht noch einmal bezahlt.",
    "Un cambio ha hecho pagaderas {hours} de horas extra acumuladas. Ya se disfrutaron o se pagaron, así que no se pagan de nuevo.",
    "جعل تغييرٌ {hours} من الساعات المدخرة مستحقة الدفع. وقد سبق أخذها أو صرفها، فلا تُدفع مرة أخرى.",
    "一项更改使 {hours} 的调休加班变为计薪加班。这些工时已调休或已支付，因此不再重复计薪。",
  ],
  onTop: [
    "Time off and public holidays are not worked, and are paid in addition.",
    "Abwesenheiten und Feiertage sind keine Arbeitszeit und werden zusätzlich bezahlt.",
    "Las ausencias y los festivos no se trabajan y se pagan aparte.",
    "الإجازات والعطل الرسمية ليست ساعات عمل، وتُدفع إضافةً إليها.",
    "带薪假和节假日不属于工时，另行计薪。",
  ],
});

export function Totals({ run, options }: { run: Schemas["PayRun"]; options: Options }): VNode {
  const { may } = useApp();
  const { from, to } = run;
  const load = useGet("/v1/payroll/totals", { from, to, ...options.group, fresh: true });
  const { attempt, question } = useMoved();
  const save = (format: string): Promise<void> =>
    attempt((moved) =>
      download(
        "/v1/payroll/export",
        { from, to, format, language: language(), ...options.group, moved },
        `payroll-${from}-${to}${options.suffix}.${format}`,
        { byteOrderMark: format === "csv" && options.byteOrderMark },
      ),
    );
  return (
    <Card title={exported("totals")} actions={<GroupBadge {...options} />}>
      <LoadedSums from={load}>{(totals) => <Sums totals={totals} run={run} />}</LoadedSums>
      {may.costs && <RunCost from={from} to={to} group={options.group} />}
      <div class="row">
        <Action class="primary" run={() => save("xlsx")}>
          {exported("getWorkbook")}
        </Action>
        <Action run={() => save("csv")}>{exported("getCSV")}</Action>
      </div>
      <OptionsForm {...options} />
      {question}
    </Card>
  );
}

function explanationOf(totals: Schemas["PayTotals"]): string {
  const rates = (totals.overtime_rates ?? []).filter(({ seconds }) => seconds);
  const byRate = rates.map(({ multiplier, seconds }) => `${fieldName(`overtime_hours:${multiplier}`)}: ${duration(seconds)}.`);
  const onTop = Boolean(totals.absence_seconds || totals.holiday_seconds);
  const settled = totals.settled_seconds ?? 0;
  return [
    t(totals.banked_seconds || totals.banked_paid_out_seconds ? "sumWithBank" : "sum"),
    ...byRate,
    settled > 0 && t("alreadySettled", { hours: duration(settled) }),
    onTop && t("onTop"),
  ]
    .filter(Boolean)
    .join(" ");
}

function Sums({ totals, run }: { totals: Schemas["PayTotals"]; run: Schemas["PayRun"] }): VNode {
  const closed = run.state === "closed";
  const occasional = (["banked", "banked_paid_out", "absence", "holiday", "standby", "adjusted"] as const).filter(
    (name) => totals[`${name}_seconds`],
  );
  return (
    <>
      <dl class="pay-totals">
        {(["worked", "regular", "overtime", ...occasional] as const).map((name) => (
          <div key={name}>
            <dt class="soft">{t.maybe(name) ?? fieldName(`${name}_hours`)}</dt>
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
      <p class="soft">{explanationOf(totals)}</p>
      {closed ? <UnpaidAtClosing of={totals} /> : <WaitingNotice of={[totals]} />}
      {!closed && <UnflaggedMinutes of={totals} from={run.from} to={run.to} />}
      <Completeness of={totals} />
    </>
  );
}
