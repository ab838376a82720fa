// The people whose banked overtime is negative at the end of a run.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { BankStatement, monthOf } from "../balances/bank";
import { Month, monthEnd } from "../balances/statement";
import { type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { duration } from "../lib/format";
import { texts } from "../lib/text";
import { Dialog, Loaded } from "../lib/ui";
import { t as payRun } from "./texts";

type List = NonNullable<Schemas["PayRunChecklist"]["bank_debts"]>;

const t = texts({
  heading: [
    "People with negative banked overtime: {n}",
    "Personen mit negativem Überstundenkonto: {n}",
    "Personas con saldo negativo de horas extra: {n}",
    "أشخاص رصيد ساعاتهم المدخرة سالب: {n}",
    "调休余额为负的员工：{n} 人",
  ],
  unchecked: [
    "Not all accounts of banked overtime could be checked in time",
    "Nicht alle Überstundenkonten konnten rechtzeitig geprüft werden",
    "No dio tiempo a comprobar todos los saldos de horas extra",
    "تعذّر فحص كل أرصدة الساعات المدخرة في الوقت المتاح",
    "未能及时检查所有调休余额",
  ],
  advice: [
    "Nothing is deducted from their pay. The next hours that they bank make up for it.",
    "Vom Lohn wird nichts abgezogen. Die nächsten angesparten Stunden gleichen es aus.",
    "No se descuenta nada del sueldo. Lo compensan las próximas horas que acumulen.",
    "لا يُخصم شيء من أجورهم، وتعوّضه الساعات التي يدّخرونها لاحقًا.",
    "不会从工资中扣除，今后的调休将先抵补差额。",
  ],
});

export const debtsHeading = ({ count, incomplete }: List): string => (incomplete ? t("unchecked") : t("heading", { n: count }));

export function Debts({ list: { count, first }, to }: { list: List; to: string }): VNode {
  const [shown, show] = useState<List["first"][number]>();
  return (
    <>
      <div class="row">
        {first.map((debt) => (
          <button key={debt.employee} type="button" class="button" onClick={() => show(debt)}>
            <bdi>{debt.name || debt.employee}</bdi> · <bdi dir="ltr">{duration(debt.balance_seconds)}</bdi>
          </button>
        ))}
        {count > first.length && <span>{payRun("more", { n: count - first.length })}</span>}
      </div>
      <p class="soft">{t("advice")}</p>
      {shown && (
        <Dialog title={shown.name || shown.employee} onClose={() => show(undefined)}>
          <Account employee={shown.employee} to={to} />
        </Dialog>
      )}
    </>
  );
}

/** The statement opens with the month in which the run ends. */
function Account({ employee, to }: { employee: string; to: string }): VNode {
  const { today } = useApp().company;
  const [last, setLast] = useState(monthEnd(to < today ? to : today));
  const load = useGet("/v1/overtime-bank", { employee, ...monthOf(last) });
  return (
    <>
      <Month today={today} value={last} onChange={setLast} />
      <Loaded from={load}>{(bank) => <BankStatement bank={bank} />}</Loaded>
    </>
  );
}
