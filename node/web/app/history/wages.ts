// Puts a rate, or the options of costs, into words.

import type { Schemas } from "../lib/api";
import { money, type Rate, rateText, supplementName } from "../wages/money";
import { t } from "../wages/texts";

/** An entry does not say which currency applied, so its amounts are plain numbers. */
export function describeWages(value: Rate & Schemas["WageOptions"]): string {
  if (value.from || value.hourly || value.salary) return rateText(value, {});
  const supplements = Object.entries(value.supplements ?? {}).map(([name, { percent, hourly = 0 }]) => {
    const amount = percent ? `${money(percent, { decimals: 0 })} ${t("percent")}` : `${money(hourly, {})} ${t("hour")}`;
    return `${supplementName(name)} ${amount}`;
  });
  return [value.currency, value.managers_see_costs && t("managers"), ...supplements].filter(Boolean).join(" · ") || t("none");
}
