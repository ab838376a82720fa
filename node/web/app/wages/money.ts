// Shows the exact decimals of the API as money. Pages never add amounts up, because the node has rounded them.

import { fieldName } from "../exports/texts";
import type { Schemas } from "../lib/api";
import { locale } from "../lib/text";
import { jobName, type Workplace } from "../lib/workplace";
import { fullDate } from "../people/parts";
import { decimal } from "./amount";
import { t } from "./texts";

export type Rate = Schemas["WageRate"];

export const times = ["hour", "week", "month", "year"] as const;

/** The decimals come from the node, because browsers drop those of weak currencies. */
export interface Currency {
  currency?: string;
  decimals?: number;
}

export const currencyOf = ({ options, decimals }: Schemas["Wages"]): Currency => ({ currency: options.currency, decimals });

export function money(amount: string | number, { currency, decimals = 2 }: Currency, signed = false): string {
  return Number(amount).toLocaleString(locale(), {
    ...(currency && { style: "currency", currency }),
    minimumFractionDigits: decimals,
    maximumFractionDigits: 4,
    signDisplay: signed ? "exceptZero" : "auto",
  });
}

/** Returns the amounts of a rate that a form has given as one amount and the time for which it is paid. */
export function amountsOf(amount: string, per: string, overtime = ""): Rate {
  if (!amount) return {};
  if (per === "hour") return { hourly: decimal(amount) };
  return { salary: decimal(amount), per: per as Rate["per"], hourly: decimal(overtime) || undefined };
}

export function rateText({ hourly, salary, per, job, from }: Rate, currency: Currency, workplace?: Workplace): string {
  const byHour = hourly && `${money(hourly, currency)} ${t("hour")}`;
  const amounts =
    salary && per ? [`${money(salary, currency)} ${t(per)}`, byHour && t("forOvertime", { rate: byHour })] : [byHour ?? t("ended")];
  return [job && jobName(workplace, job), ...amounts, from && t("since", { date: fullDate(from) })].filter(Boolean).join(" · ");
}

export const supplementName = (name: string): string => (name === "overtime_hours:other" ? t("plainOvertime") : fieldName(name));
