// The lines that explain a balance, on the phone and in the manager's application.

import type { ComponentChildren, VNode } from "preact";
import type { Schemas } from "../lib/api";
import { date, duration } from "../lib/format";
import { locale, texts } from "../lib/text";
import { kindName } from "../requests/kinds";
import { statement } from "./title";

export const line = texts({
  statement,
  flexitime: ["Flexitime", "Gleitzeit", "Bolsa de horas", "رصيد الساعات", "弹性工时"],
  entry: ["Entry", "Buchung", "Movimiento", "القيد", "项目"],
  days: ["Days", "Tage", "Días", "الأيام", "天数"],
  hours: ["Hours", "Stunden", "Horas", "الساعات", "小时"],
  balance: ["Balance", "Saldo", "Saldo", "الرصيد", "余额"],
  month: ["Month", "Monat", "Mes", "الشهر", "月份"],
  opening: ["Opening balance", "Anfangssaldo", "Saldo inicial", "الرصيد الافتتاحي", "期初余额"],
  carry_over: ["Carried over", "Übertrag", "Saldo trasladado", "رصيد مرحّل", "结转"],
  cap: ["Above the carry-over limit", "Über der Übertragsgrenze", "Exceso sobre el máximo trasladable", "فوق حد الترحيل", "超出结转上限"],
  allowance: ["Allowance", "Jahresanspruch", "Asignación anual", "الاستحقاق السنوي", "额度"],
  share: ["Time outside the employment", "Zeit ohne Beschäftigung", "Tiempo sin contrato", "مدة خارج فترة التوظيف", "不在职期间"],
  accrual: ["Earned", "Erworben", "Devengado", "مكتسب", "累积"],
  change: ["Allowance changed", "Anspruch geändert", "Cambio de asignación", "تغيير الاستحقاق", "额度变更"],
  max_balance: [
    "Above the highest balance",
    "Über dem Höchstsaldo",
    "Exceso sobre el saldo máximo",
    "فوق الحد الأقصى للرصيد",
    "超出余额上限",
  ],
  day: ["Over or under the target", "Abweichung vom Soll", "Diferencia con lo previsto", "الفرق عن المطلوب", "与应出勤工时的差额"],
  adjustment: ["Adjustment for {date}", "Nachberechnung für {date}", "Ajuste del {date}", "تسوية عن {date}", "{date} 的调整"],
  manual: ["Manual entry", "Manuelle Buchung", "Movimiento manual", "قيد يدوي", "手动录入"],
  use: ["Taken", "Genommen", "Disfrutado", "مستخدم", "已休"],
  in_lieu: ["Time off in lieu", "Freizeitausgleich", "Descanso compensatorio", "إجازة تعويضية", "调休"],
  payout: ["Payout", "Auszahlung", "Pago", "صرف نقدي", "折现"],
  expiry: ["Expired", "Verfallen", "Caducado", "منتهي الصلاحية", "已过期"],
  settled: [
    "Stays banked, because it was already used",
    "Bleibt angespart, weil schon verbraucht",
    "Sigue acumulado porque ya se usó",
    "يبقى مدخرًا لأنه استُخدم بالفعل",
    "已使用，仍计为调休",
  ],
  expiry_paid: ["Expired and paid out", "Abgelaufen und ausgezahlt", "Caducado y pagado", "انتهت صلاحيته وصُرف", "到期折算加班费"],
  empty: ["No entries.", "Keine Buchungen.", "No hay movimientos.", "لا توجد قيود.", "暂无记录。"],
  incomplete: [
    "Some days are missing from this statement.",
    "In diesem Auszug fehlen einige Tage.",
    "Faltan algunos días en estos movimientos.",
    "بعض الأيام غير مشمولة في هذا الكشف.",
    "此明细缺少部分日期。",
  ],
});

export interface Lines {
  unit: "days" | "hours" | "seconds";
  entries?: Schemas["StatementLine"][];
  incomplete?: boolean;
}

export const flexitimeLines = (read: Schemas["Flexitime"]): Lines => ({
  unit: "seconds",
  entries: read.entries,
  incomplete: read.folds_pending || read.employees.some((one) => one.balance_seconds === undefined),
});

export const accountOf = (kind?: string): string => (kind ? kindName(kind) : line("flexitime"));

export function Statement({ unit, entries, incomplete, action }: Lines & { action?(id: string): ComponentChildren }): VNode {
  const figure = (n: number): string => (unit === "seconds" ? duration(n) : n.toLocaleString(locale()));
  const rows = entries?.map((one, i) => (
    <tr key={`${one.id} ${i}`}>
      <td>
        {one.work_date ? line("adjustment", { date: date(one.work_date) }) : (line.maybe(one.type) ?? one.type)}
        <small>
          {date(one.booked_on ?? one.date)} {one.reason && <q dir="auto">{one.reason}</q>}
        </small>
        {one.id && action?.(one.id)}
      </td>
      <td>
        <bdi dir="ltr">{(one.amount > 0 ? "+" : "") + figure(one.amount)}</bdi>
      </td>
      <td>
        <bdi dir="ltr">{figure(one.balance)}</bdi>
      </td>
    </tr>
  ));
  return (
    <>
      {incomplete && <p role="status">{line("incomplete")}</p>}
      {rows?.length ? (
        <table class="statement">
          <thead>
            <tr>
              <th>{line("entry")}</th>
              <th>{line(unit === "days" ? "days" : "hours")}</th>
              <th>{line("balance")}</th>
            </tr>
          </thead>
          <tbody>{rows}</tbody>
        </table>
      ) : (
        <p>{line("empty")}</p>
      )}
    </>
  );
}

export const monthEnd = (day: string, ahead = 0): string =>
  new Date(Date.UTC(Number(day.slice(0, 4)), Number(day.slice(5, 7)) + ahead, 0)).toISOString().slice(0, 10);

/** Chooses the last date of next month, or of a month in the two years before. */
export function Month({ today, value, onChange }: { today: string; value: string; onChange(last: string): void }): VNode {
  return (
    <select aria-label={line("month")} value={value} onChange={(event) => onChange(event.currentTarget.value)}>
      {Array.from({ length: 26 }, (_, i) => monthEnd(today, 1 - i)).map((last) => (
        <option key={last} value={last}>
          {date(last, { month: "long", year: "numeric" })}
        </option>
      ))}
    </select>
  );
}
