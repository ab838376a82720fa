import type { VNode } from "preact";
import { address, useLoad } from "../lib/api";
import { calendarName } from "../lib/format";
import { same } from "../lib/merge";
import { Link } from "../lib/router";
import { texts } from "../lib/text";
import { Loaded } from "../lib/ui";
import { type Site, siteOfCalendar } from "../lib/workplace";
import { zoneName } from "../people/data";
import { type Area, Circle } from "./area";
import { Check, Choice } from "./controls";
import { readDevices } from "./devices";
import { SiteRules } from "./rules";
import { t } from "./texts";
import type { Part, Rules } from "./versions";
import { Entries, type Kind } from "./workplace";

type Props = Part<Site> & { rules: Rules };

/** Covers a building and the error of a phone indoors. */
const usualRadius = 150;

const kioskHint = texts({
  none: [
    "You have no kiosks yet. Add one under “{tab}”.",
    "Es gibt noch keine Terminals. Fügen Sie eines unter „{tab}“ hinzu.",
    "Aún no hay terminales. Añade uno en «{tab}».",
    "لا توجد أكشاك بعد. أضف كشكًا من «{tab}».",
    "还没有打卡终端，请在“{tab}”中添加。",
  ],
  taken: [
    "All your kiosks belong to other sites.",
    "Alle Terminals gehören zu anderen Standorten.",
    "Todos los terminales pertenecen a otros centros.",
    "كل الأكشاك تابعة لمواقع أخرى.",
    "所有打卡终端都已属于其他地点。",
  ],
});

function Kiosks({ value: { site, kiosks = [] }, set, rules }: Props): VNode {
  const elsewhere = rules.workplace?.sites?.flatMap((other) => (other.site === site ? [] : (other.kiosks ?? []))) ?? [];
  return (
    <fieldset class="choices">
      <legend>{t("kiosks")}</legend>
      <Loaded from={useLoad("devices", readDevices)}>
        {(devices) => {
          const ids = [...new Set([...devices.map(({ id }) => id), ...kiosks])].filter((id) => !elsewhere.includes(id));
          if (!ids.length) return <small>{kioskHint(devices.length ? "taken" : "none", { tab: t("devices") })}</small>;
          return ids.map((id) => (
            <Check
              key={id}
              label={devices.find((device) => device.id === id)?.name ?? id}
              value={kiosks.includes(id)}
              set={(here) => set({ kiosks: here ? [...kiosks, id] : kiosks.filter((other) => other !== id) })}
            />
          ));
        }}
      </Loaded>
    </fieldset>
  );
}

const companysLunches = { deduct_lunch: undefined, usual_lunch: undefined };

const hasOwnRules = ({ pay, limits, deduct_lunch }: Site): boolean => Boolean(pay || limits) || deduct_lunch !== undefined;

function Fields(props: Props): VNode {
  const { value, set, rules } = props;
  const own = hasOwnRules(value);
  const lunches = value.deduct_lunch === undefined ? rules : value;
  // A site with the company's rule for lunch goes on following the company.
  const setRules = ({ deduct_lunch = lunches.deduct_lunch, ...change }: Partial<Site>): void => {
    const usual_lunch = "usual_lunch" in change ? change.usual_lunch : lunches.usual_lunch;
    const follows = !deduct_lunch === !rules.deduct_lunch && same(usual_lunch, rules.usual_lunch);
    set({ ...change, ...(follows ? companysLunches : { deduct_lunch: Boolean(deduct_lunch), usual_lunch }) });
  };
  const calendars = new Set(rules.workplace?.sites?.flatMap(({ calendar }) => calendar ?? []));
  return (
    <>
      <div class="columns">
        <Choice
          label={t("zone")}
          options={["", ...Intl.supportedValuesOf("timeZone")]}
          text={(zone) => zoneName(zone, rules.zone)}
          value={value.zone ?? ""}
          set={(zone) => set({ zone: zone || undefined })}
        />
        <Choice<NonNullable<Site["clock_in"]>>
          label={t("clock_in")}
          name="clock_in"
          options={["anywhere", "near", "kiosk"]}
          text={(where) => t(`at_${where}`)}
          value={value.clock_in ?? "anywhere"}
          set={(clock_in) => set({ clock_in, area: clock_in === "near" ? ({ radius_meters: usualRadius } as Area) : undefined })}
        />
        {calendars.size > 0 && (
          <Choice
            label={t("holidays")}
            options={["", ...calendars]}
            text={(calendar) => siteOfCalendar(rules.workplace, calendar) || calendarName(calendar) || t("as_company")}
            value={value.calendar ?? ""}
            set={(calendar) => set({ calendar: calendar || undefined })}
          />
        )}
      </div>
      {value.clock_in && value.clock_in !== "anywhere" && <small>{t("clock_in_hint")}</small>}
      {value.clock_in === "near" && (
        <Circle
          zone={value.zone ?? rules.zone}
          value={value.area ?? {}}
          set={(change) => set({ area: { ...value.area, ...change } as Area })}
        />
      )}
      <Kiosks {...props} />
      <fieldset class="choices">
        <legend>{t("rules")}</legend>
        <Check
          label={t("own_rules")}
          value={own}
          set={(on) => set(on ? { pay: rules.pay ?? {}, limits: rules.limits } : { pay: undefined, limits: undefined, ...companysLunches })}
        />
      </fieldset>
      {own && <SiteRules value={{ ...lunches, pay: value.pay ?? rules.pay, limits: value.limits ?? rules.limits }} set={setRules} />}
    </>
  );
}

function Summary({ entry, rules }: { entry: Site; rules: Rules }): VNode {
  const parts = [
    (entry.zone ?? rules.zone).replaceAll("_", " "),
    t(`at_${entry.clock_in ?? "anywhere"}`),
    entry.kiosks?.length && t("kiosk_count", { n: entry.kiosks.length }),
    hasOwnRules(entry) && t("own_rules"),
    entry.pay_code && t("coded", { code: entry.pay_code }),
  ];
  return (
    <small>
      {parts.filter(Boolean).join(" · ")} ·{" "}
      <Link to={address("/board/settings/holidays", { site: entry.site })}>
        {t("holidays")}
        <span class="unseen"> {entry.name}</span>
      </Link>
    </small>
  );
}

const sites: Kind<Site> = { list: "sites", withId: (entry, site) => ({ name: "", ...entry, site }), Fields, Summary };

export function Sites({ versions }: { versions: Rules[] }): VNode {
  return (
    <Entries kind={sites} versions={versions}>
      {({ name }) => (
        <strong>
          <bdi>{name}</bdi>
        </strong>
      )}
    </Entries>
  );
}
