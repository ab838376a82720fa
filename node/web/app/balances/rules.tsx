// The rules of leave by year, of the company or of one person.

import type { VNode } from "preact";
import { call, type Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { differences, useEdit } from "../lib/edit";
import { Field } from "../lib/form";
import { same } from "../lib/merge";
import { word } from "../lib/words";
import { FormDialog, Opens, Remove } from "../people/parts";
import { kindName, term, yearOf } from "../requests/kinds";
import { t as leave } from "../requests/texts";
import { line, monthEnd } from "./statement";
import { monthDay, type Rule, ruleName, ruleText, t } from "./texts";

type Policy = Schemas["LeaveAllowances"];
type Values = Record<
  "kind" | "from_year" | "from" | "highest" | "unit" | "amount" | "accrual" | "percent" | "carries" | "cap" | "expires",
  string
>;

interface Ruled {
  policy: Policy;
  kinds: string[];
  employee?: string;
}

const monthEnds = Array.from({ length: 12 }, (_, i) => monthEnd("2001-01-01", i).slice(5));

const is = (a: Rule, b?: Rule): boolean => a.kind === b?.kind && a.from_year === b.from_year && a.from === b.from;

function replace(employee: string | undefined, stored: Policy, old?: Rule, made?: Rule): Promise<unknown> {
  const others = (stored.rules ?? []).filter((one) => !is(one, old) && !same(one, made));
  const body = {
    allowances: stored.allowances,
    rules: others.concat(made ?? []).sort((a, b) => a.from_year - b.from_year || (a.from ?? "").localeCompare(b.from ?? "")),
  };
  return employee
    ? call("put", "/v1/employees/{employee}/leave-allowances", { employee }, body, stored)
    : call("put", "/v1/leave-allowances", {}, body, stored);
}

export function Rules(props: Ruled): VNode {
  const { policy, kinds, employee } = props;
  const { save } = useEdit(policy, ({ rules }) => ({ rules }));
  return (
    <>
      <p class="soft">{t("rulesHint")}</p>
      <ul class="list">
        {policy.rules?.map((rule) => (
          <li key={ruleName(rule)}>
            <span class="leave-kind">
              <span>{ruleName(rule)}</span>
              <small>{ruleText(rule) || leave(employee ? "standard" : "noLimit")}</small>
            </span>
            <Opens label={word("edit")}>{(close) => <RuleDialog {...props} rule={rule} onClose={close} />}</Opens>
            <Remove run={() => save((stored) => replace(employee, stored, rule))} />
          </li>
        ))}
      </ul>
      <div>{kinds.length > 0 && <Opens label={t("addRule")}>{(close) => <RuleDialog {...props} onClose={close} />}</Opens>}</div>
    </>
  );
}

const valuesOf = ({ carry_over: carry, ...rule }: Rule): Values => ({
  kind: rule.kind,
  from_year: String(rule.from_year),
  from: rule.from ?? "",
  highest: String(rule.max_balance?.days ?? rule.max_balance?.hours ?? ""),
  unit: (rule.hours ?? rule.max_balance?.hours ?? carry?.hours) !== undefined && rule.days === undefined ? "hours" : "days",
  amount: String(rule.days ?? rule.hours ?? ""),
  accrual: rule.accrual ?? "",
  percent: String(rule.percent ?? ""),
  carries: carry ? "yes" : "",
  cap: String(carry?.days ?? carry?.hours ?? ""),
  expires: carry?.expires ?? "",
});

function ruleOf(v: Values): Rule {
  const inUnit = (text: string): object => (text ? { [v.unit]: Number(text) } : {});
  return {
    kind: v.kind,
    from_year: v.from ? yearOf(v.from) : Number(v.from_year),
    from: v.from || undefined,
    max_balance: v.highest ? inUnit(v.highest) : undefined,
    ...inUnit(v.amount),
    accrual: (v.accrual || undefined) as Rule["accrual"],
    percent: v.accrual === "worked" ? Number(v.percent) : undefined,
    carry_over: v.carries ? { ...inUnit(v.cap), expires: v.expires || undefined } : undefined,
  };
}

function RuleDialog({ policy, kinds, employee, rule, onClose }: Ruled & { rule?: Rule; onClose(): void }): VNode {
  const year = yearOf(useApp().company.today);
  // A new rule starts as a copy of the kind's latest, so that a new allowance does not end carry-over by accident.
  const successor = (kind = ""): Rule => {
    const latest: Partial<Rule> = [...policy.allowances, ...(policy.rules ?? [])].filter((one) => one.kind === kind).at(-1) ?? {};
    return { ...latest, kind, from: undefined, from_year: Math.max(year, (latest.from_year ?? 0) + 1) };
  };
  const view = (all: Policy): Values => valuesOf(all.rules?.find((one) => is(one, rule)) ?? rule ?? successor(kinds[0]));
  const { value, set, bind, save } = useEdit(policy, view, { compare: (a, b) => differences({ rules: a.rules }, { rules: b.rules }) });
  const choice = <T extends string>(name: keyof Values, label: string, options: readonly T[], text: (option: T) => string): VNode => (
    <Field label={label}>
      <select {...bind(name)} onChange={(event) => name === "kind" && set(valuesOf(successor(event.currentTarget.value)))}>
        {[...new Set([...options, value[name] as T])].map((option) => (
          <option key={option} value={option}>
            {text(option)}
          </option>
        ))}
      </select>
    </Field>
  );
  const unset = (text: string): string => (employee ? leave("standard") : text);
  const amount = { type: "number", min: 0, max: value.unit === "days" ? 366 : 8784, step: "any" } as const;
  const accruals = (["", "yearly", "prorated", "monthly", "worked"] as const).filter((one) => employee || one !== "yearly");
  const submit = (): Promise<unknown> => save((stored) => replace(employee, stored, rule, ruleOf(value)));
  return (
    <FormDialog title={rule ? ruleName(rule) : t("addRule")} onClose={onClose} onSubmit={submit}>
      {!rule && (
        <div class="columns">
          {choice("kind", term("type"), kinds, kindName)}
          <Field label={t("fromYear")}>
            <input {...bind("from_year")} type="number" required min={2000} max={2199} disabled={Boolean(value.from)} />
          </Field>
        </div>
      )}
      {(!rule || rule.from) && (
        <Field label={t(rule ? "yearStarts" : "fromDate")} hint={t("fromDateHint")}>
          <input {...bind("from")} type="date" />
        </Field>
      )}
      <div class="columns">
        <Field label={line("allowance")}>
          <input
            {...bind("amount")}
            {...amount}
            required={!employee && Boolean(value.accrual || value.carries || value.highest)}
            placeholder={unset(leave("noLimit"))}
          />
        </Field>
        {choice("unit", t("unit"), ["days", "hours"] as const, line)}
      </div>
      {choice("accrual", line("accrual"), accruals, (one) => (one ? t(one) : unset(t("yearly"))))}
      {value.accrual === "worked" && (
        <Field label={t("percent")} hint={t("percentHint")}>
          <input {...bind("percent")} {...amount} required max={100} />
        </Field>
      )}
      <Field label={t("highest")} hint={t("highestHint")}>
        <input {...bind("highest")} {...amount} placeholder={unset(leave("noLimit"))} />
      </Field>
      {choice("carries", t("rest"), ["", "yes"], (one) => (one ? t("carries") : unset(t("lapses"))))}
      {value.carries && (
        <div class="columns">
          <Field label={t("cap")}>
            <input {...bind("cap")} {...amount} placeholder={leave("noLimit")} />
          </Field>
          {choice("expires", t("expires"), ["", ...monthEnds], (one) => (one ? monthDay(one) : leave("noLimit")))}
        </div>
      )}
    </FormDialog>
  );
}
