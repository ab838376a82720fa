// Today: who needs attention, and where everyone else is.

import "./today.css";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { DayDialog } from "../day/day";
import { useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action } from "../lib/form";
import { date } from "../lib/format";
import { SiteFilter, useSite } from "../lib/places";
import { setQuery, useRoute } from "../lib/router";
import { Loaded, Page, Search, usePages } from "../lib/ui";
import { word } from "../lib/words";
import { StateNotices } from "../settings/states";
import { UpgradeNotices } from "../settings/upgrades";
import { List } from "./list";
import { useBoard } from "./live";
import { Missed } from "./missed";
import { Moving } from "./moving";
import { Orphans } from "./orphans";
import { Restored, RevivedAccess } from "./restored";
import { awaitsFold, type Board, type Filter, filters, readRows, size, type View } from "./rows";
import { SelfApproval } from "./self-approval";
import { useSourceNames } from "./sources";
import { Counts, Freshness, Outstanding } from "./summary";
import { label, t } from "./texts";

const mostPrinted = 5_000; // a browser needs seconds for more rows

function useView(): View {
  const { show = "", search = "", team = "", date = "" } = Object.fromEntries(useRoute().query);
  return {
    filter: Object.hasOwn(filters, show) ? (show as Filter) : "all",
    search,
    team: useApp().team ?? team,
    site: useSite(),
    date,
  };
}

export function Today(): VNode {
  const { company, team, may } = useApp();
  const view = useView();
  const nameOf = useSourceNames();
  const { cursor, pager } = usePages(JSON.stringify(view));
  const { data, error, busy } = useBoard(view, cursor);
  const [printed, setPrinted] = useState<Board>();
  useEffect(() => {
    if (!printed) return;
    addEventListener("afterprint", () => setPrinted(undefined), { once: true });
    print();
  }, [printed]);
  useEffect(() => setPrinted(undefined), [data]);
  const day = data?.date ?? company.today;
  // An evacuation list must have everyone. Without a connection the page on screen is printed with its time.
  const printAll = (): Promise<void> => readRows(view, mostPrinted).then(setPrinted, () => print());
  const actions = (
    <>
      <DateField day={view.date || day} />
      <Action run={printAll}>{word("print")}</Action>
    </>
  );
  return (
    <div class="today">
      <Page title={t(view.date ? "attendance" : "today")} actions={actions}>
        <p id="day" class="soft desktop">
          {date(day, { dateStyle: "full" })}
        </p>
        {data && <Counts board={printed ?? data} />}
        <div class="stack">
          <search id="filter" class="row filters no-print">
            <Search initial={view.search} onSearch={(search) => setQuery({ search })} />
            {!team && <Teams chosen={view.team} />}
            <SiteFilter />
            <Statuses chosen={view.filter} />
          </search>
          <Loaded from={{ data: printed ?? data, error }}>
            {(board) => (
              <>
                <div class="today-notices">
                  <Restored nameOf={nameOf} board={board} />
                  <Moving board={board} />
                  {may.govern && <RevivedAccess />}
                  {may.govern && <StateNotices />}
                  {may.govern && <UpgradeNotices />}
                  {may.govern && <Orphans />}
                  {may.govern && <SelfApproval />}
                  <Outstanding nameOf={nameOf} board={board} />
                  {!view.date && <Missed key={`${view.team}/${view.site}`} team={view.team} site={view.site} asOf={board.asOf} />}
                </div>
                <List nameOf={nameOf} board={board} busy={busy} />
                <div class="heading soft">
                  {shown(board)}
                  {pager(busy ? undefined : board.next)}
                </div>
                <Freshness board={board} />
              </>
            )}
          </Loaded>
        </div>
      </Page>
      <OpenDay board={data} />
    </div>
  );
}

function shown(board: Board): string {
  const { filter, employees, dropped, not_folded } = board;
  if (filter === "attention") return t("listed", { n: employees.length });
  const n = new Set(employees.map((row) => row.employee)).size;
  const unfolded = awaitsFold(filter) && not_folded > 0 ? ` · ${t("unfolded", { n: not_folded })}` : "";
  return t("shown", { n, total: size(board, filter) - dropped }) + unfolded;
}

function Statuses({ chosen }: { chosen: Filter }): VNode {
  const choose = (name: string): void => setQuery({ show: name !== "all" && name });
  return (
    <select aria-label={t("status")} value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
      {(Object.keys(filters) as Filter[]).map((name) => (
        <option key={name} value={name}>
          {label(name)}
        </option>
      ))}
    </select>
  );
}

function OpenDay({ board }: { board?: Board }): VNode | null {
  const { employee, day } = Object.fromEntries(useRoute().query);
  if (!employee || !day) return null;
  const name = board?.employees.find((row) => row.employee === employee)?.name;
  return <DayDialog employee={employee} name={name} date={day} onClose={() => setQuery({ employee: "", day: "" })} />;
}

/** Keeps a half-typed date while the list refreshes. */
function DateField({ day }: { day: string }): VNode {
  const { today } = useApp().company;
  const [text, setText] = useState(day);
  useEffect(() => setText(day), [day]);
  const change = ({ value, validity }: HTMLInputElement): void => {
    setText(value);
    if (validity.valid) setQuery({ date: value !== today && value });
  };
  return <input type="date" min="2000-01-01" aria-label={word("date")} value={text} onChange={(event) => change(event.currentTarget)} />;
}

function Teams({ chosen }: { chosen: string }): VNode | null {
  const teams = new Set([...(useGet("/v1/teams").data?.teams ?? []), chosen].filter(Boolean));
  if (!teams.size) return null;
  return (
    <select aria-label={word("team")} value={chosen} onChange={(event) => setQuery({ team: event.currentTarget.value })}>
      <option value="">{t("teams")}</option>
      {[...teams].map((team) => (
        <option key={team} value={team}>
          {team}
        </option>
      ))}
    </select>
  );
}
