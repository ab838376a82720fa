// Reads the people behind each of Today's filters.

import { read } from "../../src/reads.js";
import { address, type Params, type Schemas } from "../lib/api";
import { addDays } from "../lib/format";

type Page = Schemas["Board"];

/** A night shift belongs to the date on which it began. Someone who is still working has that date in `overnight`. */
export type Row = Page["employees"][number] & { overnight?: string };

/** One query of the API, which lists one status at a time. An overnight part asks about yesterday. */
interface Part {
  status?: Row["status"];
  late?: true;
  exceptions?: true;
  overnight?: true;
}

const of = (...statuses: Row["status"][]): Part[] => statuses.map((status) => ({ status }));
const onBothDates = (parts: Part[]): Part[] => [...parts, ...parts.map((part): Part => ({ ...part, overnight: true }))];
const inside = ["working", "on_break"] as const;

export const filters = {
  all: [{}] as Part[],
  attention: [{ exceptions: true }] as Part[],
  absent: of("absent"),
  late: [{ late: true }] as Part[],
  missing_out: of("missing_out"),
  inside: onBothDates(of(...inside)),
  on_break: onBothDates(of("on_break")),
  due: of("not_known_yet", "expected"),
  not_known_yet: of("not_known_yet"),
  expected: of("expected"),
  left: of("present", "late", "left_early"),
  away: of("leave", "holiday", "off"),
};

export type Filter = keyof typeof filters;

export interface View {
  filter: Filter;
  search: string;
  team: string;
  site: string;
  date: string;
}

export interface Board extends Readonly<Page> {
  employees: Row[];
  filter: Filter;
  yesterday: Page["counts"];
  /** The people who were left out of "away" because they are still at work. */
  dropped: number;
  /** When the oldest response was current, by this device's clock. */
  asOf: number;
  reads: number;
}

const mostRows = 500; // of one response
const mostUrgent = 25; // people from later pages who are brought to the top of the first
const quietFor = 60_000; // after yesterday had nobody at work, which only a delayed punch can change

export const keyOf = (row: Row): string => `${row.overnight ?? ""}/${row.employee}`;
export const awaitsFold = (filter: Filter): boolean => filters[filter].some(({ status }) => status === "not_known_yet");

const count = ({ counts, yesterday }: Pick<Board, "counts" | "yesterday">, { status = "absent", overnight }: Part): number =>
  (overnight ? yesterday : counts)[status] ?? 0;

/** How many people a filter finds. The API does not count those who need attention. */
export function size(board: Board, filter: Exclude<Filter, "attention">): number {
  if (filter === "all") return board.total;
  if (filter === "late") return board.late ?? 0;
  return filters[filter].reduce((sum, part) => sum + count(board, part), awaitsFold(filter) ? board.not_folded : 0);
}

let quiet = { key: "", until: 0 };

/** The requests behind one page of the list. */
class Reading {
  asOf = Date.now();
  reads = 0;
  yesterday: Page["counts"] = {};
  dropped = 0;

  constructor(private readonly view: View) {}

  async ask(query: Params): Promise<Page> {
    const { filter: _, ...params } = this.view;
    const began = Date.now();
    const { data, age }: { data: Page; age: number } = await read(address("/v1/days", { ...params, ...query }));
    this.asOf = Math.min(this.asOf, began - age * 1000);
    this.reads++;
    return data;
  }

  async askYesterday(today: string, query: Params): Promise<Page> {
    const date = addDays(today, -1);
    const page = await this.ask({ ...query, date });
    // Yesterday's exceptions are in none of today's counts, so the rows must not show them.
    const employees = page.employees.map(({ marks: _, exceptions: __, ...row }) => ({ ...row, late_seconds: 0, overnight: date }));
    return { ...page, employees };
  }

  async countYesterday(today: string): Promise<void> {
    const key = JSON.stringify([today, this.view.team, this.view.site]);
    if (this.view.date || (quiet.key === key && Date.now() < quiet.until)) return;
    this.yesterday = (await this.askYesterday(today, { status: "working", search: "", limit: 1 })).counts;
    if (!inside.some((status) => this.yesterday[status])) quiet = { key, until: Date.now() + quietFor };
  }

  /** Both dates are in the order of ids, so the cursor of today's page also finds its people in yesterday's list. */
  async withOvernight({ date, employees }: Page, cursor: string): Promise<Row[]> {
    const { filter } = this.view;
    if ((filter !== "all" && filter !== "away") || !employees.length) return employees;
    const working = new Map<string, Row>();
    const limit = filter === "all" ? employees.length : mostRows;
    for (const status of inside.filter((name) => this.yesterday[name]))
      for (const row of (await this.askYesterday(date, { status, cursor, limit })).employees) working.set(row.employee, row);
    return employees.flatMap((row) => {
      const night = working.get(row.employee);
      if (!night) return [row];
      if (filter === "all") return row.since || row.status === "absent" ? [night, row] : [{ ...night, next_shift: row.shift }];
      this.dropped++;
      return [];
    });
  }

  async urgent(date: string): Promise<Row[]> {
    return (await this.ask({ date, exceptions: true, limit: mostUrgent })).employees;
  }
}

/** A place in the list is the index of a part and the cursor within it. */
export async function readRows(view: View, limit: number, place = "0:"): Promise<Board> {
  const parts = filters[view.filter];
  const reading = new Reading(view);
  const rows = new Map<string, Row>(); // a status may change between reads
  let today: Page | undefined;
  let next: string | undefined = place;
  do {
    const halves: string[] = next.split(":");
    const [index, cursor]: [number, string] = [Number(halves[0]), halves[1] ?? ""];
    const { overnight, ...part } = parts[index] ?? {};
    const query = { ...part, cursor, limit: Math.min(limit - rows.size, mostRows) };
    const first = !today;
    if (!overnight) today = await reading.ask({ ...query, date: today?.date ?? view.date });
    today ??= await reading.ask({ limit: 1 });
    if (first) await reading.countYesterday(today.date);
    const page: Page = overnight ? await reading.askYesterday(today.date, query) : today;
    for (const row of await reading.withOvernight(page, cursor)) rows.set(keyOf(row), row);
    const counted = { counts: today.counts, yesterday: reading.yesterday };
    const following: number = page.next ? index : parts.findIndex((later, i) => i > index && count(counted, later));
    next = following < 0 ? undefined : `${following}:${page.next ?? ""}`;
  } while (next && rows.size + reading.dropped < limit);
  if (next && place === "0:" && view.filter === "all" && !view.search)
    for (const row of await reading.urgent(today.date)) rows.set(keyOf(row), row);
  const { asOf, reads, yesterday, dropped } = reading;
  return { ...today, employees: [...rows.values()], filter: view.filter, next, asOf, reads, yesterday, dropped };
}
