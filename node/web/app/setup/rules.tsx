// The guide's questions about the place, the pay period and the pay rules.

import type { VNode } from "preact";
import { call, type Schemas, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { useEdit } from "../lib/edit";
import { Field, Form } from "../lib/form";
import { locale } from "../lib/text";
import { Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { chosenList, HolidayGaps } from "../settings/dates";
import { enteredPeriod, PayPeriodFields } from "../settings/pay-period";
import { PresetGaps } from "../settings/preset-gaps";
import { readPresets } from "../settings/presets";
import { t as settings } from "../settings/texts";
import type { StepProps } from "./company";
import { t } from "./texts";

const presetOf: Record<string, string> = { CN: "china", DE: "germany", US: "us-federal", "US-CA": "california" };

/** Finds the country that has the time zone, if the browser knows. Its language would be a poor guide. */
function countryOf(zone: string, codes: string[]): string {
  const zones = (region: string): string[] => (new Intl.Locale("und", { region }) as { getTimeZones?(): string[] }).getTimeZones?.() ?? [];
  return codes.find((code) => zones(code).includes(zone)) ?? "";
}

export function RulesStep({ next }: StepProps): VNode {
  const lists = useLoad("lists", () => Promise.all([call("get", "/v1/countries"), readPresets()]));
  return <Loaded from={lists}>{([countries, presets]) => <RulesForm {...countries} {...presets} next={next} />}</Loaded>;
}

function RulesForm({ countries, presets, next }: StepProps & Schemas["Countries"] & Schemas["Presets"]): VNode {
  const { company } = useApp();
  const edit = useEdit(company, ({ country, open_on_holidays = false }): Schemas["CompanyChange"] => ({ country, open_on_holidays }));
  const choose = (country: string, preset?: string): void => edit.set({ country, preset });
  const names = new Intl.DisplayNames(locale(), { type: "region" });
  const nameOf = (code: string): string => names.of(code) ?? code;
  const codes = [...new Set(countries.map(({ code }) => code.slice(0, 2)))].sort((a, b) => nameOf(a).localeCompare(nameOf(b), locale()));
  const wanted = edit.value.country ?? countryOf(company.zone, codes);
  const country = wanted.slice(0, 2);
  const places = countries.filter(({ code }) => code.slice(0, 2) === country);
  // Where holidays exist only by state, the owner has to choose one.
  const place = places.find(({ code }) => code === wanted || places.length === 1)?.code ?? "";
  const preset = edit.value.preset ?? (place === company.country ? "" : (presetOf[place] ?? presetOf[country] ?? ""));
  const open = edit.value.open_on_holidays;
  const approves = edit.value.approve_overtime ?? Boolean(company.outside_shift);
  const period = edit.value.pay_period ?? company.pay_period;
  const save = async (value: (name: string) => string): Promise<void> => {
    await edit.save((stored) => {
      const open_on_holidays = open === Boolean(stored.open_on_holidays) ? undefined : open;
      const pay_period = edit.value.pay_period && enteredPeriod(period, value);
      const approve_overtime = approves === Boolean(stored.outside_shift) ? undefined : approves;
      // A company that has finished the guide chooses the date of this setting in Settings, because it can lower pay.
      const rates_by_calendar = (!stored.setup_done && !stored.rates_by_calendar) || undefined;
      const rules = { preset: preset || undefined, open_on_holidays, approve_overtime, rates_by_calendar };
      return call("put", "/v1/company", {}, { country: place, pay_period, ...rules }, stored);
    });
    if (value("holidays")) await call("post", "/v1/company/holidays", {}, chosenList(place, value));
    next();
  };
  return (
    <Form submit={word("nextStep")} onSubmit={save}>
      <Field label={t("rules")}>
        <select name="country" value={country} onChange={(event) => choose(event.currentTarget.value)}>
          {codes.map((code) => (
            <option key={code} value={code}>
              {nameOf(code)}
            </option>
          ))}
          <option value="">{t("other")}</option>
        </select>
      </Field>
      {places.length > 1 && (
        <Field label={t("region")}>
          <select required value={place} onChange={(event) => choose(event.currentTarget.value)}>
            {!place && <option value="">{t("choose")}</option>}
            {places.map(({ code, name }) => (
              <option key={code} value={code}>
                {code === country ? t("nationwide") : name.replace(/^.*: /, "")}
              </option>
            ))}
          </select>
        </Field>
      )}
      {places.length > 0 && (
        <label class="check">
          <input type="checkbox" name="holidays" defaultChecked />
          {t("holidays")}
        </label>
      )}
      <HolidayGaps place={places.find(({ code }) => code === place)} />
      <Field label={t("opens")} hint={settings("open_hint")}>
        <select value={open ? "open" : "closed"} onChange={(event) => edit.set({ open_on_holidays: event.currentTarget.value === "open" })}>
          <option value="closed">{t("closed")}</option>
          <option value="open">{t("open")}</option>
        </select>
      </Field>
      <PayPeriodFields brief label={t("paid")} value={period} set={(pay_period) => edit.set({ pay_period })} />
      <Field label={t("preset")} hint={t("presetHint")}>
        <select name="preset" value={preset} onChange={(event) => choose(wanted, event.currentTarget.value)}>
          <option value="">{t("keep")}</option>
          {presets.map((entry) => (
            <option key={entry.preset} value={entry.preset}>
              {t.maybe(entry.preset) ?? entry.title}
            </option>
          ))}
        </select>
      </Field>
      <PresetGaps preset={presets.find((entry) => entry.preset === preset)} />
      <Field label={t("approval")} hint={t("approvalHint")}>
        <select
          value={approves ? "approved" : "paid"}
          onChange={(event) => edit.set({ approve_overtime: event.currentTarget.value === "approved" })}
        >
          <option value="paid">{t("allPaid")}</option>
          <option value="approved">{t("onlyApproved")}</option>
        </select>
      </Field>
    </Form>
  );
}
