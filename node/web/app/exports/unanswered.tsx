// The payable amounts that a layout neither has nor excludes, and the ways to answer for them.

import type { ComponentChildren, VNode } from "preact";
import { call, refresh, type Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { Action, type Explain } from "../lib/form";
import { locale } from "../lib/text";
import { toast } from "../lib/ui";
import { word } from "../lib/words";
import { fieldName } from "./texts";
import { t } from "./unanswered-texts";
import "./exports.css";

type Layout = Schemas["PayLayout"];
export type Amounts = Schemas["UnansweredAmounts"];

const groups = ["overtime_hours", "absence_hours", "premium_hours", "payout_days", "payout_hours"];
const undivided = ["regular_hours", "holiday_hours", "standby_hours", "flexitime_payout_hours"];

const groupOf = (amount: string): string => amount.replace(/:.*/s, "");
const isPayable = (amount: string): boolean => undivided.includes(amount) || groups.includes(groupOf(amount));
const exclusionName = (name: string): string => (groups.includes(name) ? t("all", { group: fieldName(name) }) : fieldName(name));

export const exclusionNames = (names: string[]): string => names.map(exclusionName).join(" · ");

/** The value of the export's parameter exclude. */
export const asParameter = (names: string[]): string => names.map((name) => name.replace(/[\\,]/g, "\\$&")).join(",");

export const explainExclusions: Explain = ({ field }) => (field?.startsWith("exclude") ? t("tooMany") : undefined);

/** While an upgrade is not final, an answer can only be sent with a download. */
export const useSavesExclusions = (): boolean => Boolean(useApp().company.features?.includes("layout_excludes"));

/** Lists amounts with their quantities. A layout with worked hours gets the reason why those do not answer for them. */
export function AmountList(props: { amounts: Amounts; layout?: Layout; actions?(amount: string): ComponentChildren }): VNode {
  const { amounts, layout, actions } = props;
  const hasTotal = [...(layout?.columns ?? []), ...(layout?.pay_codes ?? [])].some(({ field }) => /^(worked|unrounded)_hours$/.test(field));
  const quantity = (amount: string, n: number): string =>
    new Intl.NumberFormat(locale(), { style: "unit", unit: amount.startsWith("payout_days") ? "day" : "hour", unitDisplay: "long" }).format(
      n,
    );
  return (
    <>
      <ul class="unanswered">
        {amounts.map(({ amount, quantity: n }) => (
          <li key={amount}>
            <span>
              <bdi>{fieldName(amount)}</bdi> · {quantity(amount, n)}
            </span>
            {actions?.(amount)}
          </li>
        ))}
      </ul>
      {hasTotal && amounts.some(({ amount }) => amount === "regular_hours") && <p>{t("notWorkedHours")}</p>}
    </>
  );
}

/** Adds amounts to the exclusions of a saved layout. */
export function ExcludeButton({ id, name, amounts }: { id: string; name: string; amounts: Amounts }): VNode | null {
  const exclude = async (): Promise<void> => {
    const stored = await call("get", "/v1/payroll/layouts");
    const layout = stored.layouts[id];
    if (!layout) return;
    const excludes = [...new Set([...(layout.excludes ?? []), ...amounts.map(({ amount }) => amount)])];
    await call("put", "/v1/payroll/layouts/{layout}", { layout: id }, { ...layout, excludes }, stored);
    toast(word("saved"));
  };
  if (!useSavesExclusions()) return null;
  return (
    <Action run={() => exclude().finally(refresh)} explain={explainExclusions}>
      {t("excludeThem")} <span class="unseen">{name}</span>
    </Action>
  );
}

interface EditorProps {
  draft: Layout;
  /** What the saved layout lacks in the run that is shown. */
  unanswered: Amounts;
  /** The exclusions of the template that the layout is a copy of. */
  ofTemplate: string[];
  /** The amounts that the company can have. */
  known: string[];
  add(amount: string): void;
  onChange(excludes: string[]): void;
}

/** The part of the layout editor that takes the answers. */
export function Exclusions({ draft, unanswered, ofTemplate, known, add, onChange }: EditorProps): VNode {
  const saves = useSavesExclusions();
  const { columns, pay_codes = [], excludes = [] } = draft;
  const answers = [...[...columns, ...pay_codes].map(({ field }) => field), ...excludes, ...ofTemplate];
  const isOpen = (amount: string): boolean => !answers.includes(amount) && !answers.includes(groupOf(amount));
  const open = unanswered.filter(({ amount }) => isOpen(amount));
  const offered = [...new Set([...groups, ...known.filter(isPayable)])].filter(isOpen);
  const actions = (amount: string): VNode => (
    <>
      <button type="button" aria-label={`${t("add")}: ${fieldName(amount)}`} onClick={() => add(amount)}>
        {t("add")}
      </button>
      {saves && (
        <button type="button" aria-label={`${t("exclude")}: ${fieldName(amount)}`} onClick={() => onChange([...excludes, amount])}>
          {t("exclude")}
        </button>
      )}
    </>
  );
  return (
    <div class="layout-exclusions">
      {open.length > 0 && (
        <div class="notice wait">
          <p>{t("lacks")}</p>
          <AmountList amounts={open} layout={draft} actions={actions} />
        </div>
      )}
      <fieldset hidden={!saves && !ofTemplate.length}>
        <legend>{t("exclusions")}</legend>
        <p class="soft">{t("exclusionsHint")}</p>
        {ofTemplate.length > 0 && <p>{t("ofTemplate", { amounts: exclusionNames(ofTemplate) })}</p>}
        <ul class="unanswered">
          {excludes.map((name) => (
            <li key={name}>
              <bdi>{exclusionName(name)}</bdi>
              <button
                type="button"
                class="quiet"
                aria-label={`${word("remove")}: ${exclusionName(name)}`}
                onClick={() => onChange(excludes.filter((other) => other !== name))}
              >
                ✕
              </button>
            </li>
          ))}
        </ul>
        {saves && (
          <select aria-label={t("excludeAnother")} value="" onChange={(e) => onChange([...excludes, e.currentTarget.value])}>
            <option value="">{t("excludeAnother")}</option>
            {offered.map((name) => (
              <option key={name} value={name}>
                {exclusionName(name)}
              </option>
            ))}
          </select>
        )}
      </fieldset>
    </div>
  );
}
