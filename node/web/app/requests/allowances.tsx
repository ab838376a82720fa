// The company's allowances in Settings, and a person's balances and overrides on their profile.

import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { BankLedger } from "../balances/bank-ledger";
import { Ledger, StatementButton } from "../balances/entries";
import { usePastYears } from "../balances/past-years";
import { Rules } from "../balances/rules";
import { explainClosed, t as ledger } from "../balances/texts";
import { LeaveYear } from "../balances/years";
import { call, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { type Binding, differences, useEdit } from "../lib/edit";
import { Field, Form } from "../lib/form";
import { changed, same } from "../lib/merge";
import { Card, Dialog, Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { FormDialog, fullDate, Opens, Remove, saved } from "../people/parts";
import { balanceText, kindName, leaveYearOf, term, yearName } from "./kinds";
import { t } from "./texts";

type Policy = Schemas["LeaveAllowances"];
type Allowance = Policy["allowances"][number];

const put = (stored: Policy, allowances: Allowance[], in_lieu?: Policy["in_lieu"], rebuild = false): Promise<unknown> =>
  call("put", "/v1/leave-allowances", { rebuild }, { allowances, in_lieu }, stored);

const find = ({ allowances }: Policy, kind?: string): Allowance | undefined => allowances.find((one) => one.kind === kind);

const hasAllowance = (kind: string): boolean => kind !== "banked_overtime";

const inLieu = ({ in_lieu = {} }: Policy, kind = ""): string => new Map(Object.entries(in_lieu)).get(kind) ?? "";

function Days({ label, empty, ...binding }: Binding & { label: string; empty: string }): VNode {
  return (
    <Field label={label}>
      <input {...binding} type="number" min={0} max={366} step="any" placeholder={empty} />
    </Field>
  );
}

/** The children follow the list of types. */
export function Allowances({ children }: { children: ComponentChildren }): VNode {
  return (
    <Loaded from={useGet("/v1/leave-allowances")}>
      {(policy) => (
        <>
          <Kinds policy={policy} />
          {children}
          <Card title={ledger("rules")}>
            <Rules policy={policy} kinds={policy.allowances.map(({ kind }) => kind).filter(hasAllowance)} />
          </Card>
          <LeaveYear policy={policy} />
        </>
      )}
    </Loaded>
  );
}

function Kinds({ policy }: { policy: Policy }): VNode {
  const { save } = useEdit(policy, (all) => all);
  const without = (stored: Policy, kind: string): Allowance[] => stored.allowances.filter((one) => one.kind !== kind);
  return (
    <Card title={t("allowances")} actions={<Opens label={t("addType")}>{(close) => <KindDialog policy={policy} onClose={close} />}</Opens>}>
      <p class="soft">{t("allowancesHint")}</p>
      <ul class="list">
        {policy.allowances.map(({ kind, days }) => (
          <li key={kind}>
            <span class="leave-kind">
              <span>
                <bdi>{kindName(kind)}</bdi>
              </span>
              {hasAllowance(kind) && <small>{days === undefined ? t("noLimit") : t("yearly", { n: days })}</small>}
              {policy.rules?.some((rule) => rule.kind === kind) && <small>{ledger("allYears")}</small>}
              {inLieu(policy, kind) && <small>{`${ledger("inLieu")} ${fullDate(inLieu(policy, kind))}`}</small>}
            </span>
            {hasAllowance(kind) && (
              <Opens label={word("edit")}>{(close) => <KindDialog policy={policy} kind={kind} onClose={close} />}</Opens>
            )}
            <Remove run={() => save((stored) => put(stored, without(stored, kind)))} />
          </li>
        ))}
      </ul>
    </Card>
  );
}

function KindDialog({ policy, kind, onClose }: { policy: Policy; kind?: string; onClose(): void }): VNode {
  const banks = useApp().company.overtime_bank;
  const { bind, save } = useEdit(policy, (all) => ({ days: String(find(all, kind)?.days ?? ""), in_lieu: inLieu(all, kind) }), {
    compare: differences,
  });
  const confirming = usePastYears("days");
  const submit = (value: (name: string) => string): Promise<unknown> => {
    // Typing the translated name of a standard kind brings that kind back, with its absences.
    const standards = ["leave", "sick", "vacation", ...(banks ? ["banked_overtime"] : [])];
    const standard = standards.find((one) => kindName(one).toLowerCase() === value("kind").toLowerCase());
    const made = { kind: kind ?? standard ?? value("kind"), days: value("days") ? Number(value("days")) : undefined };
    return save((stored) => {
      const at = stored.allowances.findIndex((one) => one.kind === kind || same(one, made));
      const dates =
        value("in_lieu") === inLieu(stored, kind) ? undefined : Object.entries({ ...stored.in_lieu, [made.kind]: value("in_lieu") });
      const allowances = at < 0 ? [...stored.allowances, made] : stored.allowances.map((one, i) => (i === at ? made : one));
      return confirming((rebuild) => put(stored, allowances, dates && Object.fromEntries(dates.filter(([, from]) => from)), rebuild));
    });
  };
  return (
    <FormDialog title={kind ? kindName(kind) : t("addType")} onClose={onClose} onSubmit={submit} explain={explainClosed}>
      {!kind && (
        <Field label={term("type")} hint={t("paidAtFirst")}>
          <input name="kind" required maxLength={40} dir="auto" />
        </Field>
      )}
      <Days {...bind("days")} label={t("perYear")} empty={t("noLimit")} />
      <Field label={ledger("inLieu")} hint={ledger("inLieuHint")}>
        <input {...bind("in_lieu")} type="date" />
      </Field>
    </FormDialog>
  );
}

export function BalancesCard({ employee }: { employee: string }): VNode {
  const { today } = useApp().company;
  // The choice keeps the start of the leave year, so that the list of years stays while the next one loads.
  const [chosen, choose] = useState<{ year: number; from?: string }>();
  const load = useGet("/v1/employees/{employee}/leave-balances", { employee, year: chosen?.year });
  const from = load.data?.from ?? chosen?.from;
  const current = leaveYearOf(today, from);
  const year = chosen?.year ?? current;
  const nearestDay = year < current ? (load.data?.to ?? `${year}-12-31`) : (from ?? `${year}-01-01`);
  const offered = load.data?.balances.filter((balance) => balance.offered && hasAllowance(balance.kind)).map(({ kind }) => kind);
  const actions = (
    <>
      <select aria-label={t("year")} value={year} onChange={(event) => choose({ year: Number(event.currentTarget.value), from })}>
        {[current - 1, current, current + 1].map((each) => (
          <option key={each} value={each}>
            {yearName({ year: each, from })}
          </option>
        ))}
      </select>
      {offered && <Opens label={t("override")}>{(close) => <OverrideDialog employee={employee} kinds={offered} onClose={close} />}</Opens>}
    </>
  );
  return (
    <Card title={t("balances")} actions={actions}>
      <Loaded from={load}>
        {({ balances }) => (
          <ul class="list">
            {balances.map((balance) => (
              <li key={balance.kind}>
                <bdi>{kindName(balance.kind)}</bdi>
                <span class="soft">{balanceText(balance)}</span>
                {balance.banked && (
                  <StatementButton title={kindName(balance.kind)}>
                    <BankLedger employee={employee} />
                  </StatementButton>
                )}
                {balance.statement && (
                  <StatementButton title={`${kindName(balance.kind)} ${yearName({ year, from })}`}>
                    <Ledger
                      employee={employee}
                      kind={balance.kind}
                      lines={balance.statement}
                      day={year === current ? today : nearestDay}
                      leaveYear={load.data}
                    />
                  </StatementButton>
                )}
              </li>
            ))}
          </ul>
        )}
      </Loaded>
    </Card>
  );
}

interface Overriding {
  employee: string;
  kinds: string[];
  onClose(): void;
}

function OverrideDialog(props: Overriding): VNode {
  const load = useGet("/v1/employees/{employee}/leave-allowances", { employee: props.employee });
  return (
    <Dialog title={t("perYear")} onClose={props.onClose}>
      <Loaded from={load}>
        {(policy) => (
          <>
            <OverrideForm {...props} policy={policy} />
            <h3>{ledger("rules")}</h3>
            <Rules {...props} policy={policy} />
          </>
        )}
      </Loaded>
    </Dialog>
  );
}

function OverrideForm({ employee, kinds, policy, onClose }: Overriding & { policy: Policy }): VNode {
  const empty = (one?: Allowance): string => t(one && one.days === undefined ? "noLimit" : "standard"); // no limit is set through the API
  const view = (all: Policy): Record<string, string> =>
    Object.fromEntries(kinds.map((kind) => [kind, String(find(all, kind)?.days ?? "")]));
  const words = (all: Policy): object =>
    Object.fromEntries(kinds.map((kind) => [kindName(kind), find(all, kind)?.days ?? empty(find(all, kind))]));
  const { value, bind, save } = useEdit(policy, view, { compare: (a, b) => differences(words(a), words(b)) });
  const confirming = usePastYears("days");
  const write = (stored: Policy): Promise<unknown> => {
    const edited = changed(view(stored), value);
    const allowances = [
      ...stored.allowances.filter(({ kind }) => !Object.hasOwn(edited, kind)),
      ...Object.entries(edited).flatMap(([kind, days]) => (days ? { kind, days: Number(days) } : [])),
    ];
    return confirming((rebuild) => call("put", "/v1/employees/{employee}/leave-allowances", { employee, rebuild }, { allowances }, stored));
  };
  return (
    <Form onCancel={onClose} onSubmit={() => save(write).then(onClose).then(saved)}>
      {kinds.map((kind) => (
        <Days key={kind} {...bind(kind)} label={kindName(kind)} empty={empty(find(policy, kind))} />
      ))}
    </Form>
  );
}
