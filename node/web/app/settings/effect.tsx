// Shows whose hours, shifts and leave balances a change would alter.

import "../people/import.css";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { clock, date, dateRange, duration } from "../lib/format";
import { texts } from "../lib/text";
import { kindName } from "../requests/kinds";

type Change = Schemas["PersonImpact"];

const t = texts({
  open: ["What changes", "Was sich ändert", "Qué cambia", "ما الذي يتغير", "变更内容"],
  closed: [
    "Changes to closed pay runs, paid as adjustments",
    "Änderungen an abgeschlossenen Abrechnungen, als Nachberechnung",
    "Cambios en nóminas cerradas, que se pagan como ajustes",
    "تغييرات في دورات رواتب مغلقة، تُدفع كتسويات",
    "已关闭薪资周期的变更，将作为调整项支付",
  ],
  partial: [
    "More may change. This preview covers only some days or people (people: {n}; never more than 1,000).",
    "Es kann sich mehr ändern. Diese Vorschau umfasst nur einen Teil der Tage oder Personen (Personen: {n}; höchstens 1.000).",
    "Puede cambiar más. Esta vista previa solo abarca algunos días o personas (personas: {n}; como máximo 1000).",
    "قد يتغير المزيد. تشمل هذه المعاينة بعض الأيام أو الأشخاص فقط (الأشخاص: {n}؛ 1000 على الأكثر).",
    "可能还有其他变更。本预览仅涵盖部分日期或人员（{n} 人，最多 1000 人）。",
  ],
  change: [
    "{what}: from {before} to {after}",
    "{what}: von {before} auf {after}",
    "{what}: de {before} a {after}",
    "{what}: من {before} إلى {after}",
    "{what}：由 {before} 变为 {after}",
  ],
  same: [
    "The same hours, at other times or rates",
    "Gleiche Stunden, zu anderen Zeiten oder Sätzen",
    "Las mismas horas, con otro horario u otra tarifa",
    "الساعات نفسها، في أوقات أو بمعدلات أخرى",
    "工时不变，时间或费率不同",
  ],
  worked_seconds: ["Worked", "Gearbeitet", "Trabajado", "ساعات العمل", "工时"],
  overtime_seconds: ["Overtime", "Überstunden", "Horas extra", "العمل الإضافي", "加班"],
  premium_seconds: ["At a premium", "Mit Zuschlag", "Con recargo", "بعلاوة", "津贴工时"],
  time_off_seconds: ["Paid time off", "Bezahlte Abwesenheit", "Ausencia retribuida", "إجازة مدفوعة", "带薪假"],
  standby_seconds: ["Standby", "Rufbereitschaft", "Guardia", "تحت الطلب", "待命"],
  target_seconds: ["Planned", "Geplant", "Planificado", "المخطط", "计划工时"],
  shifts: ["Shifts", "Schichten", "Turnos", "الورديات", "班次"],
  days: [
    "{kind}, days left in {year}",
    "{kind}, Resttage {year}",
    "{kind}, días restantes en {year}",
    "{kind}، الأيام المتبقية في {year}",
    "{kind}，{year} 年剩余天数",
  ],
  hours: [
    "{kind}, hours left in {year}",
    "{kind}, Reststunden {year}",
    "{kind}, horas restantes en {year}",
    "{kind}، الساعات المتبقية في {year}",
    "{kind}，{year} 年剩余小时数",
  ],
  work: [
    "Removes or replaces the work {what} on {date}",
    "Entfernt oder ersetzt die Arbeitszeit {what} am {date}",
    "Quita o sustituye el trabajo de {what} del {date}",
    "يزيل أو يستبدل وقت العمل {what} في {date}",
    "删除或替换 {date} 的工作时间 {what}",
  ],
  shift: [
    "Removes or replaces the shift {what} on {date}",
    "Entfernt oder ersetzt die Schicht {what} am {date}",
    "Quita o sustituye el turno de {what} del {date}",
    "يزيل أو يستبدل الوردية {what} في {date}",
    "删除或替换 {date} 的班次 {what}",
  ],
  absence: [
    "Removes or replaces “{what}” on {date}",
    "Entfernt oder ersetzt „{what}“ am {date}",
    "Quita o sustituye «{what}» del {date}",
    "يزيل أو يستبدل «{what}» في {date}",
    "删除或替换 {date} 的“{what}”",
  ],
  more: ["and {n} more", "und {n} weitere", "y {n} más", "و{n} أخرى", "另有 {n} 项"],
  all: ["Show everyone", "Alle anzeigen", "Mostrar a todos", "عرض الجميع", "显示所有人"],
});

const durations = [
  "worked_seconds",
  "overtime_seconds",
  "premium_seconds",
  "time_off_seconds",
  "standby_seconds",
  "target_seconds",
] as const;

function figures({ before, after, balances = [] }: Change): string[] {
  const lines = durations
    .filter((key) => before[key] !== after[key])
    .map((key) => t("change", { what: t(key), before: duration(before[key]), after: duration(after[key]) }));
  if (before.shifts !== after.shifts) lines.push(t("change", { what: t("shifts"), before: before.shifts, after: after.shifts }));
  for (const balance of balances) {
    const what = t(balance.unit, { kind: kindName(balance.kind), year: String(balance.year) });
    lines.push(t("change", { what, before: balance.before ?? "–", after: balance.after }));
  }
  return lines.length ? lines : [t("same")];
}

function removals({ removed = [], more_removed: more }: Change): string[] {
  const lines = removed.map(({ what, date: day, start = "", end = "", kind }) =>
    t(what, { what: kind ? kindName(kind) : `${clock(start)}–${clock(end)}`, date: date(day) }),
  );
  return more ? [...lines, t("more", { n: more })] : lines;
}

function Changes({ title, list = [] }: { title: string; list?: Change[] }): VNode | null {
  const [shown, setShown] = useState(5);
  if (!list.length) return null;
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section class="card flush import-preview import-effect" aria-label={title} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th colSpan={2}>{title}</th>
            </tr>
          </thead>
          <tbody>
            {list.slice(0, shown).map((change) => (
              <tr key={change.employee}>
                <td>
                  <bdi>{change.name ?? change.employee}</bdi>
                  {change.from && change.to && <small>{dateRange(change.from, change.to)}</small>}
                </td>
                <td>
                  {figures(change).map((line) => (
                    <div key={line}>{line}</div>
                  ))}
                  {removals(change).map((line) => (
                    <small key={line}>{line}</small>
                  ))}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {list.length > shown && (
        <button type="button" onClick={() => setShown(list.length)}>
          {t("all")}
        </button>
      )}
    </>
  );
}

/** Lists each person's changes, the largest first. */
export function PeopleChanged({ impact }: { impact: Schemas["Impact"] }): VNode {
  return (
    <>
      <Changes title={t("open")} list={impact.changes} />
      <Changes title={t("closed")} list={impact.closed_changes} />
    </>
  );
}

/** The preview of an import. */
export function Effect({ impact }: { impact?: Schemas["Impact"] }): VNode | null {
  if (!impact) return null;
  return (
    <>
      <PeopleChanged impact={impact} />
      {!impact.exact && <p class="notice wait">{t("partial", { n: impact.checked_people })}</p>}
    </>
  );
}
