// What the phone has found out about a period, in words.

import type { VNode } from "preact";
import { t as shared } from "../../src/messages.js";
import { addDays, date, dateRange, dateTime, duration } from "../lib/format";
import { download, type Finding, isFault, latestOf, type Period, type Punch } from "./file";
import { zoneOf } from "./storage";
import { t } from "./texts";
import { isAlarming, type Report } from "./witness";
import { amendmentLines, people, workedOf } from "./wording";

export const when = (at: string | number): string => dateTime(at, zoneOf());

export const punchText = ({ kind, at }: Omit<Punch, "id">): string => `${shared(`kind_${kind}`)}, ${when(at)}`;

export function periodName({ from, to }: Period): string {
  const isMonth = from.endsWith("-01") && addDays(to, 1).endsWith("-01") && from.slice(0, 7) === to.slice(0, 7);
  return isMonth ? date(from, { month: "long", year: "numeric" }) : dateRange(from, to);
}

const findingText = ({ what, punch, sealed }: Finding): string =>
  t(what, { punch: punchText(punch), sealed: sealed ? punchText(sealed) : "" });

function warnings({ alarm, lost, newKeys, isRetired, file, findings = [] }: Report): string[] {
  const wrong = findings.filter(isFault);
  const values = { date: lost ? when(lost.checked) : "", time: lost?.backup ? when(lost.backup) : "" };
  return [
    alarm && t(lost?.backup ? "restored" : alarm, values),
    newKeys && t(isRetired ? "retiredKey" : "newKey"),
    wrong.length > 0 && !latestOf(file) && t("noStatement"),
    ...wrong.map(findingText),
  ].filter((text) => typeof text === "string");
}

function success(report: Report): string | undefined {
  const { status, file, found = [], findings = [], period, removed, edits = [] } = report;
  if (removed || isAlarming(report) || !latestOf(file) || (status !== "verified" && status !== "kept")) return undefined;
  // A cancelled punch is still in the record, but saying so would suggest that it counts.
  if (edits.some(({ what }) => what === "cancelled")) return t("sound");
  if (!found.length) return t(findings.length ? "sound" : "noPunches");
  return t(findings.length ? "allBefore" : "all", { n: found.length, period: periodName(period) });
}

function remarks(report: Report): string[] {
  const { status, period, file, last, alarm, findings = [] } = report;
  if (report.removed) return [t(report.removed), ...(latestOf(file) ? [t("startOverHint")] : [])];
  const isSealed = period.state === "sealed";
  return [
    status === "unverified" && t("unverified"),
    status === "unavailable" && t("unavailable"),
    (status === "kept" || status === "unavailable") && last && t("checked", { date: when(last.checked) }),
    !alarm && period.state !== "sealed" && t(period.state === "open" && period.entry === undefined ? "none" : period.state),
    isSealed && !isAlarming(report) && !latestOf(file) && t(period.entry === undefined ? "none" : "unchecked"),
    ...findings.filter((finding) => !isFault(finding)).map(findingText),
  ].filter((text) => typeof text === "string");
}

/** Returns a headline with its details for the amendment, and another for all corrections, which may be older. */
function changes({ file, amended, confirmed, edits = [] }: Report): string[][] {
  const counts = (["cancelled", "moved", "retyped", "added"] as const).flatMap((what) => {
    const list = edits.filter((edit) => edit.what === what);
    const seconds = list.reduce((sum, { was, is }) => sum + Math.abs(Date.parse(is.at) - Date.parse(was.at)) / 1000, 0);
    const who = people([...new Set(list.flatMap(({ by }) => by))], file?.people);
    return list.length ? t(what, { n: list.length, who, length: duration(seconds) }) : [];
  });
  const latest = latestOf(file);
  return [
    amended && [t(amended.before.index === confirmed ? "sinceConfirmed" : "sinceSealed"), ...amendmentLines(amended, file?.people)],
    latest && counts.length > 0 && [t("corrected", { worked: duration(workedOf(latest)) }), ...counts],
  ].filter((lines) => Array.isArray(lines));
}

export function Verdict({ report }: { report: Report }): VNode {
  const bad = warnings(report);
  const good = success(report);
  const changed = changes(report);
  return (
    <>
      {bad.length > 0 && (
        <div class="record-alarm" role="alert">
          {bad.map((text) => (
            <p key={text}>{text}</p>
          ))}
          {report.newKeys && <Keys keys={report.newKeys} />}
        </div>
      )}
      {changed.map(([headline, ...details]) => (
        <div key={headline} class="record-changes">
          <strong>{headline}</strong>
          {details.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      ))}
      {good && <p class={changed.length ? "record-soft" : "record-good"}>{good}</p>}
      {remarks(report).map((text) => (
        <p key={text} class="record-soft">
          {text}
        </p>
      ))}
    </>
  );
}

export const Keys = ({ keys }: { keys: string[] }): VNode => (
  <>
    {keys.map((key) => (
      <code key={key} dir="ltr">
        {key}
      </code>
    ))}
  </>
);

export function Evidence({ report }: { report: Report }): VNode {
  const { evidence, last, alarm, newKeys, period } = report;
  const copies = (alarm || newKeys) && last && latestOf(last.file) ? [...evidence, last] : evidence;
  return (
    <>
      {copies.map(({ file, checked }) => (
        <button key={checked} type="button" onClick={() => download(file, `evidence-${period.from}-${period.to}-${checked}`)}>
          {t("evidence", { date: when(checked) })}
        </button>
      ))}
    </>
  );
}
