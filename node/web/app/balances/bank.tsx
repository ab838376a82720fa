// A person's banked overtime, one month at a time, on the phone and in the manager's application.

import type { ComponentChildren, VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { t as shared } from "../../src/messages.js";
import type { Schemas } from "../lib/api";
import { date, duration } from "../lib/format";
import { texts } from "../lib/text";
import { bankWord } from "./bank-texts";
import { type Lines, Month, monthEnd, Statement } from "./statement";

const t = texts({
  expires: [
    "{time} from {date}, paid out unless taken by {last}",
    "{time} vom {date}, wird ausgezahlt, falls nicht bis {last} genommen",
    "{time} del {date}; se paga si no se disfruta hasta el {last}",
    "{time} من {date}، تُصرف إن لم تُستخدم حتى {last}",
    "{date} 的 {time}，{last} 前未休则折算加班费",
  ],
  negative: [
    "More was taken or paid out than was earned. Nothing is deducted from pay; the next banked hours make up for it.",
    "Es wurde mehr genommen oder ausgezahlt als erworben. Vom Lohn wird nichts abgezogen; die nächsten angesparten Stunden gleichen es aus.",
    "Se ha disfrutado o pagado más de lo generado. No se descuenta del sueldo; lo compensan las próximas horas acumuladas.",
    "استُخدم أو صُرف أكثر مما اكتُسب. لا يُخصم شيء من الأجر، وتعوّضه الساعات المدخرة التالية.",
    "已休或已折算的时间多于获得的调休。不会从工资中扣除，今后的调休将先抵补差额。",
  ],
});

/** The report says which of the month's overtime was paid. */
export interface BankMonth {
  bank: Schemas["BankAccounts"];
  report?: Schemas["AttendanceReport"];
}

const lineTypes: Record<string, string> = { day: "accrual", expiry: "expiry_paid" };

const linesOf = (account: Schemas["BankAccount"]): Lines => ({
  unit: "seconds",
  entries: account.lines?.map(({ type, seconds, balance_seconds, booked_on, settled, ...rest }) => ({
    ...rest,
    type: settled ? "settled" : (lineTypes[type] ?? type),
    amount: seconds,
    balance: balance_seconds,
    ...(booked_on && { booked_on, work_date: rest.date }),
  })),
});

export function BankStatement({ bank, report, action }: BankMonth & { action?(id: string): ComponentChildren }): VNode | null {
  const [account] = bank.employees;
  if (!account) return null;
  const figures = [
    ["paid", report?.total.overtime_seconds],
    ["time_off_earned_hours", account.earned_seconds + account.manual_seconds],
    ["taken", account.taken_seconds],
    ["banked_paid_out_hours", account.paid_out_seconds],
    ["left", account.balance_seconds],
  ] as const;
  const left = (account.amounts ?? []).filter((amount) => amount.left_seconds > 0);
  return (
    <>
      <table class="statement">
        <tbody>
          {figures.map(([name, seconds]) => (
            <tr key={name} hidden={seconds === undefined}>
              <th scope="row">{bankWord(name)}</th>
              <td>
                <bdi dir="ltr">{duration(seconds ?? 0)}</bdi>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {account.balance_seconds < 0 && <p role="status">{t("negative")}</p>}
      <Statement {...linesOf(account)} action={action} />
      {left.map((amount, i) => (
        <p key={i}>
          <small>{t("expires", { time: duration(amount.left_seconds), date: date(amount.date), last: date(amount.expires) })}</small>
        </p>
      ))}
    </>
  );
}

export const monthOf = (last: string): { from: string; to: string } => ({ from: `${last.slice(0, 8)}01`, to: last });

export type ReadBank = (dates: { from: string; to: string }) => Promise<BankMonth | undefined>;

function OwnMonth({ last, read }: { last: string; read: ReadBank }): VNode {
  const [found, setFound] = useState<BankMonth | "loading" | undefined>("loading");
  useEffect(() => {
    read(monthOf(last)).then(setFound);
  }, [last, read]);
  if (found === "loading") return <p aria-busy="true">{shared("loading")}</p>;
  return found ? <BankStatement {...found} /> : <p role="alert">{shared("not_now")}</p>;
}

export function OwnBank({ today, read }: { today: string; read: ReadBank }): VNode {
  const [last, setLast] = useState(monthEnd(today));
  // The key keeps a slow response for one month from appearing under another.
  return (
    <>
      <Month today={today} value={last} onChange={setLast} />
      <OwnMonth key={last} last={last} read={read} />
    </>
  );
}
