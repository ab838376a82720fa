// The report of actual against planned cost.

import type { VNode } from "preact";
import { GroupBadge } from "../exports/options";
import { download, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action } from "../lib/form";
import { date } from "../lib/format";
import { placeWord, SiteFilter, useSite } from "../lib/places";
import { Link, setQuery, useRoute } from "../lib/router";
import { title } from "../lib/titles";
import { Card, Page } from "../lib/ui";
import { word } from "../lib/words";
import { jobName, siteName } from "../lib/workplace";
import { TeamFilter } from "../people/parts";
import { Completeness } from "../report/coverage";
import { Range, useRange } from "../timesheets/range";
import { Gaps, LoadedCosts, type Report } from "./figures";
import { money } from "./money";
import { t } from "./texts";
import "./wages.css";

type Part = Schemas["CostPart"];

const sides = ["planned", "actual"] as const;

/** Returns the people of a pay run from which the report was opened, unless that run had everyone. */
function groupIn(query: URLSearchParams): { teams: string[]; sites: string[]; except: boolean } | undefined {
  const group = new URLSearchParams(query.get("group") ?? "");
  const teams = group.getAll("teams");
  const sites = group.getAll("sites");
  return teams.length + sites.length > 0 ? { teams, sites, except: group.has("except") } : undefined;
}

export function Costs(): VNode {
  const { may } = useApp();
  const { from, to } = useRange();
  const asked = useRoute().query;
  const team = asked.get("team") ?? "";
  const site = useSite();
  const group = groupIn(asked);
  const query = { from, to, ...(group ?? { team, site }), fresh: true };
  const load = useGet("/v1/costs", query);
  const actions = (
    <>
      <Range from={from} to={to} />
      {group ? (
        <>
          <GroupBadge mode={group.except ? "except" : "only"} teams={group.teams} sites={group.sites} group={group} />
          <button type="button" onClick={() => setQuery({ group: "" })}>
            {t("everyone")}
          </button>
        </>
      ) : (
        <>
          <TeamFilter team={team} />
          <SiteFilter />
        </>
      )}
      {may.wages && (
        <Link to="/board/wages" class="button">
          {title("wages")}
        </Link>
      )}
      <Action run={() => download("/v1/costs", { ...query, format: "csv" }, `costs-${from}-${to}.csv`, { byteOrderMark: true })}>
        {t("download")}
      </Action>
    </>
  );
  return (
    <Page title={title("costs")} actions={actions}>
      <LoadedCosts from={load}>{(costs) => <Figures costs={costs} />}</LoadedCosts>
    </Page>
  );
}

function Figures({ costs }: { costs: Report }): VNode {
  const { workplace, today } = useApp().company;
  const over = costs.to < today;
  return (
    <>
      <Card title={t("byDay")}>
        <dl class="cost-totals">
          {sides.map((side) => (
            <div key={side} class={side}>
              <dt class="soft">{t(side)}</dt>
              <dd>
                <bdi>{money(costs.total[side], costs)}</bdi>
              </dd>
            </div>
          ))}
        </dl>
        <Chart costs={costs} />
        {!over && <p class="soft">{t("soFar")}</p>}
        <Gaps of={costs} />
        {costs.coverage && <Completeness of={costs.coverage} />}
      </Card>
      <Parts heading={placeWord("site")} parts={costs.sites} name={(id) => siteName(workplace, id)} costs={costs} over={over} />
      <Parts heading={word("team")} parts={costs.teams} name={(id) => id} costs={costs} over={over} />
      <Parts heading={placeWord("job")} parts={costs.jobs} name={(id) => jobName(workplace, id)} costs={costs} over={over} />
      <Parts heading={t("kind")} parts={costs.kinds} name={(id) => t.maybe(id) ?? id} costs={costs} over={over} />
    </>
  );
}

/** The chart is a list, so that a screen reader can read every bar. */
function Chart({ costs }: { costs: Report }): VNode | null {
  const { days } = costs;
  const highest = Math.max(...days.flatMap((day) => sides.map((side) => Number(day[side]))));
  if (highest <= 0) return null;
  const labelEvery = Math.ceil(days.length / 14);
  const text = (day: Part): string => `${date(day.id)}: ${sides.map((side) => `${t(side)} ${money(day[side], costs)}`).join(", ")}`;
  return (
    <ol class="cost-chart">
      {days.map((day, i) => (
        <li key={day.id} title={text(day)}>
          <span class="unseen">{text(day)}</span>
          {sides.map((side) => (
            <div key={side} class={side} style={{ height: `${(8 * Math.max(Number(day[side]), 0)) / highest}rem` }} />
          ))}
          {i % labelEvery === 0 && (
            <small aria-hidden="true">{date(day.id, days.length > 7 ? { day: "numeric" } : { weekday: "short" })}</small>
          )}
        </li>
      ))}
    </ol>
  );
}

interface PartsProps {
  heading: string;
  parts: Part[];
  name(id: string): string;
  costs: Report;
  /** Until the dates are over, a difference would only show how much of the plan lies ahead. */
  over: boolean;
}

function Parts({ heading, parts, name, costs, over }: PartsProps): VNode | null {
  if (!parts.some(({ id }) => id)) return null;
  return (
    <div class="card flush">
      <table class="cost-parts">
        <thead>
          <tr>
            <th scope="col">{heading}</th>
            <th scope="col">{t("planned")}</th>
            <th scope="col">{t("actual")}</th>
            {over && <th scope="col">{t("difference")}</th>}
          </tr>
        </thead>
        <tbody>
          {parts.map(({ id, planned, actual }) => (
            <tr key={id}>
              <th scope="row">
                <bdi>{id ? name(id) : t("none")}</bdi>
              </th>
              <td>{money(planned, costs)}</td>
              <td>{money(actual, costs)}</td>
              {over && <td>{money(Number(actual) - Number(planned), costs, true)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
