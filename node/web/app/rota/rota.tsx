import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, useLoad } from "../lib/api";
import { allowed, useApp } from "../lib/context";
import { addDays, date, dateRange, startOfWeek } from "../lib/format";
import { personOrder, teamOrder } from "../lib/order";
import { SiteFilter, useSite } from "../lib/places";
import { setQuery, useRoute } from "../lib/router";
import { Loaded, Page, Search, usePages } from "../lib/ui";
import { word } from "../lib/words";
import { t as moveIn } from "../movein/texts";
import { ImportDialog } from "../people/import";
import { Opens, TeamFilter } from "../people/parts";
import { PlannedCost } from "../wages/figures";
import { AssignDialog, CopyDialog, PublishDialog } from "./bulk";
import { Grid, type Opened } from "./grid";
import { PostDialog, WithdrawDialog } from "./open";
import { LimitsDialog, OptionsDialog } from "./options";
import { matches, readForSearch, searchedAtOnce } from "./search";
import { nameOf, type Row, ShiftDialog } from "./shift";
import { t } from "./texts";
import { viewText } from "./view_texts";
import "./rota.css";

type Command = "copy" | "assign" | "options" | "publish" | "discard";

/** As many people as one request may change. */
const pageSize = 100;

/** A cell stands where its shifts start, but has the holiday, time off and hours of their work date, which may be just outside the week. */
function weekOf(row: Row): Row {
  const days = row.days.slice(1, -1).map((day) => {
    const { holiday, absences, shifts, target_seconds } = row.days.find((other) => other.date === day.work_date) ?? day;
    return { ...day, holiday, absences, shifts, target_seconds: day.planned ? target_seconds : 0 };
  });
  return { ...row, days };
}

/** Sorts by team and name, with people without a team last, and adds the id to the names of namesakes. */
function arrange(all: Row[] = []): Row[] {
  const rows = all.map(weekOf).filter((row) => row.rostered && row.days.some((day) => day.employed));
  const byTeam = teamOrder();
  const byName = personOrder();
  const bearers = new Map<string | undefined, number>();
  for (const name of rows.map(nameOf)) bearers.set(name, (bearers.get(name) ?? 0) + 1);
  return rows
    .map((row) => ((bearers.get(row.name) ?? 0) > 1 ? { ...row, name: `${row.name} (${row.employee})` } : row))
    .sort((a, b) => Number(!a.team) - Number(!b.team) || byTeam(a.team ?? "", b.team ?? "") || byName(nameOf(a), nameOf(b)));
}

export function Rota(): VNode {
  const { company, may } = useApp();
  const { query } = useRoute();
  const asked = query.get("week") ?? "";
  const shown = /^2\d{3}-\d\d-\d\d$/.test(asked) && Date.parse(asked) ? asked : company.today;
  const week = startOfWeek(shown, company.week_start);
  const to = addDays(week, 6);
  const team = query.get("team") ?? "";
  const site = useSite();
  const { drafts, sharing, limits } = (may.correct && company.rota) || {};
  const search = query.get("search") ?? "";
  const { cursor, pager } = usePages(JSON.stringify([site, team, search]));
  const span = { from: addDays(week, -1), to: addDays(to, 1) };
  const wanted = { ...span, team, site, drafts, limits, cursor, fresh: true };
  const load = useLoad(JSON.stringify([wanted, Boolean(search)]), () =>
    search ? readForSearch(wanted) : call("get", "/v1/shifts", { ...wanted, limit: pageSize }),
  );
  const trades = useLoad(`${sharing}`, async () => (sharing ? (await call("get", "/v1/shift-offers")).offers : undefined));
  const offers = trades.data?.filter(
    (o) => o.employee || ((!site || (o.shift?.site ?? site) === site) && (!team || (o.team ?? team) === team)),
  );
  const [ticked, setTicked] = useState<string[]>([]);
  const [open, setOpen] = useState<Opened | Command>();
  const loaded = arrange(load.data?.employees);
  const found = loaded.filter((row) => matches(row, search));
  const rows = found.slice(0, pageSize);
  const everyone = rows.filter((row) => allowed(row, "plan")).map((row) => row.employee);
  const selected = everyone.filter((id) => ticked.includes(id));
  const employees = selected.length ? selected : everyone;
  const onClose = (): void => setOpen(undefined);
  const bulk = { employees, week, onClose, who: t(selected.length ? "selected" : "everyone", { n: employees.length }) };
  const warned = rows.flatMap((row) => row.days).filter((day) => day.warnings ?? day.exceeds).length;
  const drafted = rows.flatMap((row) => (employees.includes(row.employee) ? row.days.filter((day) => day.draft) : []));
  const opens = (what: Command, disabled = false, look?: string): VNode => (
    <button type="button" class={look} disabled={disabled} onClick={() => setOpen(what)}>
      {t(what)}
    </button>
  );
  const actions = (
    <>
      <button type="button" class="desktop" onClick={() => print()}>
        {word("print")}
      </button>
      {may.administer && opens("options")}
      {may.administer && (
        <Opens label={moveIn("shifts")} class="button">
          {(close) => <ImportDialog kind="shifts" onClose={close} />}
        </Opens>
      )}
      {may.correct && opens("copy", !everyone.length || to < company.today)}
      {may.correct && opens("assign", !everyone.length, drafts ? undefined : "primary")}
    </>
  );
  const teams = [...new Set(loaded.flatMap((row) => row.team ?? []))];
  const dialog = (what: Opened): VNode => {
    if ("day" in what) return <ShiftDialog cell={what} rows={loaded.filter((row) => allowed(row, "plan"))} onClose={onClose} />;
    if ("days" in what) return <LimitsDialog row={what} onClose={onClose} />;
    if ("id" in what) return <WithdrawDialog offer={what} onClose={onClose} />;
    const own = may.administer || teams.length > 1 ? "" : teams[0];
    return <PostDialog day={what.post} teams={teams} team={team || (own ?? "")} site={site} onClose={onClose} />;
  };
  return (
    <Page title={t("rota")} actions={actions}>
      <div class="row rota-controls">
        <button type="button" class="no-print" aria-label={t("previous")} onClick={() => setQuery({ week: addDays(week, -7) })}>
          ‹
        </button>
        <button type="button" class="no-print" aria-label={t("next")} onClick={() => setQuery({ week: addDays(week, 7) })}>
          ›
        </button>
        <strong aria-live="polite">{dateRange(week, to)}</strong>
        <button type="button" class="quiet no-print" onClick={() => setQuery({ week: undefined })}>
          {t("thisWeek")}
        </button>
        <div class="row filters rota-filters">
          <Search initial={search} onSearch={(text) => setQuery({ search: text })} />
          <TeamFilter team={team} />
          <SiteFilter />
        </div>
        <span role="status">{warned > 0 && <span class="badge wait">{t("check", { n: warned })}</span>}</span>
      </div>
      {drafted.length > 0 && (
        <div class="notice info row rota-drafts no-print">
          <span>{t("unpublished", { n: drafted.length })}</span>
          {opens("discard")}
          {opens("publish", false, "primary")}
        </div>
      )}
      {may.costs && <PlannedCost week={{ from: week, to, team, site }} drafts={drafts} />}
      <div class="rota-days">
        {loaded[0]?.days.map((day) => (
          <button key={day.date} type="button" aria-pressed={day.date === shown} onClick={() => setQuery({ week: day.date })}>
            <small>{date(day.date, { weekday: "short" })}</small> {date(day.date, { day: "numeric" })}
          </button>
        ))}
      </div>
      {trades.error ? <Loaded from={trades}>{() => null}</Loaded> : null}
      <Loaded from={load}>
        {({ next }) => (
          <>
            {found.length > pageSize && <p class="notice">{viewText("manyMatches", { n: pageSize })}</p>}
            {search && next && <p class="notice">{viewText("searchGoesOn", { n: searchedAtOnce })}</p>}
            {rows.length ? (
              <Grid
                rows={rows}
                partial={Boolean(search || cursor || next)}
                offers={offers}
                shown={shown}
                selected={selected}
                onSelect={setTicked}
                onOpen={setOpen}
              />
            ) : (
              <p class="card empty">{search ? viewText("noMatch") : t("nobody")}</p>
            )}
            {pager(next)}
          </>
        )}
      </Loaded>
      {open === "copy" && <CopyDialog {...bulk} />}
      {open === "assign" && <AssignDialog {...bulk} />}
      {open === "options" && <OptionsDialog onClose={onClose} />}
      {(open === "publish" || open === "discard") && <PublishDialog {...bulk} action={open} days={drafted} />}
      {typeof open === "object" && dialog(open)}
    </Page>
  );
}
