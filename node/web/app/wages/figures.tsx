// The costs that other screens show. They come from the report's own route, so they cannot differ from it.

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { poll } from "../../src/tempo";
import { address, type Load, type Params, type Schemas, sourceOf, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { date } from "../lib/format";
import { Link } from "../lib/router";
import { title } from "../lib/titles";
import { Loaded } from "../lib/ui";
import { money, supplementName } from "./money";
import { t } from "./texts";

export type Report = Schemas["CostReport"];

const mostNamed = 20;
const omissions = ["hours", "overtime", "supplements", "payouts", "unpaid_leave"] as const;

/** Says what a cost leaves out, so that nobody is taken as free. */
export function Gaps({ of: { without_rate: people, unpriced } }: { of: Schemas["CostGaps"] }): VNode | null {
  const { may } = useApp();
  if (!people.length && !unpriced.length) return null;
  const sentences = omissions.map((what) => {
    const some = people.filter(({ left_out = ["hours"] }) => left_out.includes(what));
    const named = some.slice(0, mostNamed).map(({ name, employee }) => name || employee);
    const names = named.join(", ") + (some.length > mostNamed ? ", …" : "");
    return some.length > 0 && t(`without_${what}`, { n: some.length, names });
  });
  return (
    <p class="notice wait">
      {sentences.filter(Boolean).join(" ")} {unpriced.length > 0 && t("unpriced", { names: unpriced.map(supplementName).join(", ") })}{" "}
      {may.wages && <Link to="/board/wages">{title("wages")}</Link>}
    </p>
  );
}

/** Like Loaded, but it asks again until the days are up to date. */
export function LoadedCosts({ from, children }: { from: Load<Report>; children(costs: Report): VNode }): VNode {
  const { data } = from;
  useEffect(() => {
    const timer = data?.coverage?.settled === false ? setTimeout(sourceOf(data).reload, poll(5_000)) : undefined;
    return () => clearTimeout(timer);
  }, [from]);
  return <Loaded from={from}>{children}</Loaded>;
}

export function PlannedCost({ week, drafts }: { week: Params; drafts?: boolean }): VNode {
  const load = useGet("/v1/costs", { ...week, drafts, only: "planned", fresh: true });
  return (
    <div class="stack no-print" id="planned-cost">
      <LoadedCosts from={load}>
        {(costs) => (
          <>
            <p>
              <strong>{t("plannedCost", { cost: money(costs.total.planned, costs) })}</strong> {drafts && t("withDrafts")}{" "}
              <Link to={address("/board/costs", week)}>{t("report")}</Link>
              <br />
              <small>{costs.days.map((day) => `${date(day.id, { weekday: "short" })} ${money(day.planned, costs)}`).join(" · ")}</small>
            </p>
            <Gaps of={costs} />
          </>
        )}
      </LoadedCosts>
    </div>
  );
}

/** The link has the group as one parameter, because the report's other controls keep only one value of each. */
export function RunCost({ from, to, group }: { from: string; to: string; group?: Params }): VNode {
  const load = useGet("/v1/costs", { from, to, ...group, only: "actual", fresh: true });
  return (
    <LoadedCosts from={load}>
      {(costs) => (
        <>
          <p>
            <strong>{t("runCost", { cost: money(costs.total.actual, costs) })}</strong>{" "}
            <Link to={address("/board/costs", { from, to, group: address("", group).slice(1) })}>{t("report")}</Link>
          </p>
          <Gaps of={costs} />
        </>
      )}
    </LoadedCosts>
  );
}

export function CostEffect({ cost }: { cost?: Schemas["ImpactCost"] }): VNode | null {
  if (!cost) return null;
  const changed = (["past", "closed", "ahead"] as const).filter((part) => Number(cost[part]));
  return (
    <>
      {changed.map((part) => (
        <p key={part}>
          <strong>{t(part, { cost: money(cost[part], cost, true) })}</strong>
        </p>
      ))}
      <Gaps of={cost} />
    </>
  );
}
