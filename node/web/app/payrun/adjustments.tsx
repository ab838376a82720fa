// Differences in closed runs that this run pays, each with its causes.

import type { VNode } from "preact";
import { withheld } from "../day/outside-words";
import { reasonText } from "../day/reasons";
import { importedText } from "../day/source";
import { fieldName } from "../exports/texts";
import { address, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { date, duration } from "../lib/format";
import { Link } from "../lib/router";
import { Card, Loaded, usePages } from "../lib/ui";
import { jobName, siteName, type Workplace } from "../lib/workplace";
import { kindName } from "../requests/kinds";
import { cause, t } from "./texts";

export function Adjustments(props: { date: string }): VNode | null {
  const { cursor, pager } = usePages(props.date);
  const page = useGet("/v1/pay-runs/adjustments", { date: props.date, cursor, limit: 25 });
  const devices = new Map(Object.entries(useGet("/v1/source-names").data?.names ?? {}));
  if (!cursor && !page.error && !page.data?.adjustments.length) return null;
  return (
    <Card title={t("adjustments")}>
      <Loaded from={page}>
        {({ adjustments, next }) => (
          <>
            <p class="soft">{t("adjustments_hint")}</p>
            <ul class="list pay-adjustments">
              {adjustments.map((adjustment, i) => (
                <Row key={i} adjustment={adjustment} devices={devices} />
              ))}
            </ul>
            {pager(next)}
          </>
        )}
      </Loaded>
    </Card>
  );
}

type Amount = [label: string, text: string];

function amounts({ totals, ...d }: Schemas["Adjustment"], workplace?: Workplace): Amount[] {
  const hours = (label: string, seconds = 0): Amount[] => (seconds ? [[label, (seconds > 0 ? "+" : "") + duration(seconds)]] : []);
  const overtime = (kind: "daily" | "weekly"): number => totals?.[`overtime_${kind}_rounded_seconds`] ?? 0;
  const absence = ({ kind, seconds, days, unpaid_seconds }: Schemas["AbsenceTotal"]): Amount[] => {
    const label = kindName(kind);
    if (unpaid_seconds) return [...hours(label, seconds), ...hours(t("unpaid", { kind: label }), unpaid_seconds)];
    return seconds ? hours(label, seconds) : [[label, (days > 0 ? "+" : "−") + t("days", { n: Math.abs(days) })]];
  };
  const share = ({ site, job, overtime, multiplier, rounded_seconds }: Schemas["Share"]): Amount[] => {
    const rate = multiplier ? t("overtime_at", { rate: multiplier }) : overtime && t("overtime");
    return hours([site && siteName(workplace, site), job && jobName(workplace, job), rate].filter(Boolean).join(" · "), rounded_seconds);
  };
  return [
    ...hours(t("worked"), d.worked_rounded_seconds),
    ...(d.overtime_rates?.flatMap((rate) => hours(t("overtime_at", { rate: rate.multiplier }), rate.rounded_seconds)) ??
      hours(t("overtime"), overtime("daily") + overtime("weekly"))),
    ...(d.shares ?? []).flatMap(share),
    ...(d.premiums ?? []).flatMap(({ premium, seconds }) => hours(premium, seconds)),
    ...(d.absence_totals ?? []).flatMap(absence),
    ...hours(fieldName("holiday_hours"), totals?.holiday_seconds),
    ...hours(fieldName("holiday_worked_hours"), totals?.holiday_worked_seconds),
    ...withheld(totals).flatMap(([label, seconds]) => hours(label, seconds)),
    ...hours(t("target"), totals?.target_seconds),
  ];
}

function Row({ adjustment: a, devices }: { adjustment: Schemas["PayRunAdjustment"]; devices: Map<string, string> }): VNode {
  const changes = amounts(a.difference, useApp().company.workplace);
  return (
    <li>
      <div>
        <Link to={address("/board/timesheets", { from: a.date, to: a.date, employee: a.employee, date: a.date })}>
          <bdi>{a.name || a.employee}</bdi> · {date(a.date)}
        </Link>
        {a.causes.map(({ kind, source, author, reason }, i) => (
          <p key={i}>
            {cause.maybe(kind) ?? cause("recalculated")} {source && <bdi>({devices.get(source) ?? importedText(source) ?? source})</bdi>}
            {author && <bdi>{author}</bdi>} {reason && <q dir="auto">{reasonText(reason)}</q>}
          </p>
        ))}
      </div>
      <div class="number">
        {changes.map(([label, text]) => (
          <p key={label}>
            <bdi class="soft">{label}</bdi> <strong dir="ltr">{text}</strong>
          </p>
        ))}
        {!changes.length && <p class="soft">{t("same_hours")}</p>}
      </div>
    </li>
  );
}
