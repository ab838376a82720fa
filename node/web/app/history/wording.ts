// Puts entries of the history into plain words. What this page has no word for is shown as the API wrote it, never left out.

import { bankWord } from "../balances/bank-texts";
import { accountOf, line } from "../balances/statement";
import { t as ledger, ruleName, ruleText, yearStart } from "../balances/texts";
import { decisionText } from "../day/outside-words";
import { reasonText } from "../day/reasons";
import { kindName as punchName } from "../day/wording";
import { fieldName } from "../exports/texts";
import type { Schemas } from "../lib/api";
import { addDays, calendarName, clock, date, dateRange, dateTime, duration, weekdays } from "../lib/format";
import { locale } from "../lib/text";
import { word } from "../lib/words";
import { t as heldText } from "../payrun/held-texts";
import { t as access } from "../people/access-texts";
import { t as people } from "../people/texts";
import { isDispute, kindName, quantity, term } from "../requests/kinds";
import { t as requests } from "../requests/texts";
import { t as rota } from "../rota/texts";
import { calendarText } from "../settings/calendar-texts";
import { keyWord } from "../settings/key-words";
import { pairingWord } from "../settings/pairing-words";
import { t as settings } from "../settings/texts";
import { signOffWord } from "../signoff/words";
import { choice } from "./choices";
import { describeUse } from "./inspection";
import { deviceName, type Names } from "./names";
import { describeOwnPay } from "./own-pay";
import { describeRoles } from "./roles";
import { kind as kindWord, member, t } from "./texts";
import { describeWages } from "./wages";

export type Entry = Schemas["HistoryEntry"];
type Change = Schemas["HistoryChange"];
type Values = Record<string, unknown>;

export interface Line {
  label: string;
  before?: string;
  after: string;
}

const join = (...parts: unknown[]): string => parts.filter(Boolean).join(" · ");
const day = (text: unknown): string => date(String(text), { dateStyle: "medium" });
/** The API writes an open start as 1970. */
const start = (from: unknown): unknown => String(from) > "1971" && from;

/** The keys under which other screens have a word for a member. An empty one adds nothing to the label. */
const aliases = new Map(
  Object.entries({
    pay: "",
    workplace: "",
    grace: "",
    rhythm: "",
    flexitime_seconds: "flexitime",
    break_rules: "breaks",
    overtime_tiers: "overtime",
    daily_after_minutes: "day",
    weekly_after_minutes: "week",
    after_minutes: "after",
    multiplier: "rate",
    mode: "direction",
    premium: "name",
    roles: "role",
    accepted: "approved",
    refused: "declined",
  }),
);

export function label(name: string): string {
  const key = aliases.get(name) ?? name;
  return (
    [member, word, term, settings, people, access, calendarText, choice, signOffWord, bankWord]
      .map((table) => table.maybe(key))
      .find(Boolean) ?? key
  );
}

function span(from: unknown, to: unknown, write = day): string {
  if (from && to) return write === day ? dateRange(String(from), String(to)) : `${write(from)} – ${write(to)}`;
  return join(from && people("since", { date: write(from) }), to && people("until", { date: write(to) }));
}

function shift(v: Values | null): string {
  if (!v || v.off) return settings("day_off");
  if (v.reset) return people("pattern");
  return join(
    `${clock(String(v.start))} – ${clock(String(v.end))}`,
    v.job,
    v.site,
    v.flexible && member("flexible"),
    v.standby && member("standby"),
    v.target_minutes && `${member("target_minutes")} ${scalar("minutes", v.target_minutes)}`,
    v.start_window_minutes && `${member("start_window_minutes")} ${scalar("minutes", v.start_window_minutes)}`,
    v.instead_of && `${member("instead_of")} ${String(v.instead_of)}`,
    v.lunch && `${member("lunch")} ${shift(v.lunch as Values)}`,
    v.next && shift(v.next as Values),
  );
}

function scalar(name: string, value: unknown): string {
  const text = String(value);
  if (typeof value === "boolean") return t(`${value}`);
  if (typeof value === "number") {
    if (!value && ["rest_minutes", "day_minutes", "week_minutes", "months"].includes(name)) return t("unlimited");
    if (name === "color") return settings("colors").split(",")[value - 1] ?? text;
    if (name === "latitude" || name === "longitude") return text;
    if (name === "flexitime_seconds") return duration(value);
    if (name.endsWith("minutes")) return duration(value * 60);
    return value.toLocaleString(locale(), name.endsWith("seconds") ? { style: "unit", unit: "second" } : {});
  }
  if (name === "unpaid" || name === "worked") return kindName(text);
  if (name === "zone") return text.replaceAll("_", " ");
  if (name === "country" || name === "calendar") return calendarName(text);
  if (name === "pairing") return pairingWord.maybe(text) ?? text;
  if (name === "clock_in") return settings.maybe(`at_${text}`) ?? text;
  if (name === "pin") return text === "changed" ? t("newPin") : people("pinSet");
  if (["flexitime_from", "cycle_start", "anchor", "before"].includes(name)) return day(text);
  if (["week_start", "weekdays"].includes(name)) return date(addDays("2023-01-01", weekdays.indexOf(text)), { weekday: "long" });
  return ["rhythm", "basis", "mode", "role", "roles"].includes(name) ? label(text) : (choice.maybe(`${name}:${text}`) ?? text);
}

/** Labels sites or jobs with their names. A name that has occurred before also gets its place in the list. */
function flattenNamed(key: "site" | "job", list: Values[], path: string): [string, string][] {
  return list.flatMap(({ [key]: name, ...rest }, i) => {
    const repeated = list.findIndex((other) => other[key] === name) < i;
    return flatten(key, rest, join(path, name, repeated && i + 1));
  });
}

/** Lists the values within a member by their labels, so that two versions can be compared line by line. */
function flatten(name: string, value: unknown, path: string): [string, string][] {
  if (Array.isArray(value)) {
    if (name === "allowances") return value.map((one) => [kindName(one.kind), one.days?.toLocaleString(locale()) ?? t("unlimited")]);
    if (name === "rules") return value.map((one) => [ruleName(one), ruleText(one) || "–"]);
    if (name === "employment") return [[path, join(...value.map((one) => span(one.first_day, one.last_day))) || people("ongoing")]];
    if (name === "postings")
      return value.map((one) => [join(path, span(start(one.from), "")), join(one.site, ...(one.jobs ?? [])) || people("none")]);
    if (typeof value[0] === "string") return [[path, join(...value.map((one) => scalar(name, one)))]];
    if (name === "sites" || name === "jobs") return flattenNamed(name === "sites" ? "site" : "job", value, path);
    return value.flatMap((one, i) => flatten(name, one, `${path} ${i + 1}`));
  }
  if (name === "year_starts") return [[ledger("leaveYear"), yearStart(Number(value))]];
  if (name === "in_lieu") return Object.entries(value ?? {}).map(([kind, from]) => [join(kindName(kind), ledger("inLieu")), day(from)]);
  if (name === "cycle") return [[path, shift(value as Values | null)]];
  if (typeof value !== "object") return [[path, scalar(name, value)]];
  return Object.entries(value ?? {})
    .filter(([key]) => key !== "effective_from" && key !== "schedule") // the heading has them
    .flatMap(([key, inner]) => flatten(key, inner, join(path, label(key))));
}

const partOf = (v: Values): unknown => (v.minutes ? scalar("minutes", v.minutes) : v.part && v.part !== "full" && label(String(v.part)));

const trade = (v: Values): string => join(shift(v.shift as Values), label(String(v.state)));

/** The kinds whose value reads as one phrase. */
const phrases: Record<string, (v: Values, zone: string) => string> = {
  shifts: shift,
  shift_drafts: shift,
  shift_offers: trade,
  shift_claims: trade,
  work_limits: (v) =>
    join(...Object.entries(v).map(([name, value]) => `${rota.maybe(name) ?? name} ${scalar(name, value)}`)) || t("unlimited"),
  absences: (v) => join(kindName(String(v.kind)), partOf(v)),
  holidays: (v) => join(v.name, partOf(v)) || term("full"),
  assignments: (v) => join(v.schedule) || people("noPattern"),
  badges: (v, zone) => span(start(v.from), v.to, (at) => dateTime(String(at), zone)) || people("ongoing"),
  leave_requests: (v) => join(v.kind && kindName(String(v.kind)), v.days && term("days", { n: Number(v.days) }), label(String(v.state))),
  balance_entries: (v) => join(line.maybe(String(v.type)), accountOf(v.kind as string | undefined), v.year, quantity(v), v.reason),
  decision: (v) => join(label(String(v.decision)), v.reason),
  dispute: (v) => join(v.reason),
  dispute_decision: (v) => join(requests(v.decision === "accepted" ? "accepted" : "rejected"), v.reason),
  sign_offs: (v) => signOffWord("hours_signed", { hours: duration(Number(v.total_seconds)) }),
  own_pay: describeOwnPay,
  roles: describeRoles,
  wages: describeWages,
  punches: (v) => t("created", { n: Number(v.punches) }),
  api_key: (v) => join(...[v.key_state, v.scopes].flat().map((name) => keyWord.maybe(String(name)) ?? name)),
  inspection: (v) => join(v.label, describeUse(v)),
  correction: (v, zone) =>
    join(
      v.decision === "requested" && member("requested"),
      decisionText(v, (at) => dateTime(at, zone)) || label(`op_${v.op}`),
      v.kind && punchName(String(v.kind)),
      v.at && dateTime(String(v.at), zone),
      v.op !== "note" && v.source,
      v.by_seconds && scalar("seconds", v.by_seconds),
      v.reason && reasonText(String(v.reason)),
    ),
};

/** The API lists a dispute as a correction, and its outcome as a decision. */
export function kindOf({ kind, changes }: Entry): string {
  if (!isDispute(changes?.[0]?.new ?? {})) return kind;
  return kind === "decision" ? "dispute_decision" : "dispute";
}

export function lines(kind: string, change: Change, zone: string): Line[] {
  const key = kind === "holidays" ? calendarName(change.key ?? "") : change.key;
  const subject = kind === "roles" ? label("role") : ["badges", "schedules", "holidays"].includes(kind) && key;
  const heading = join(span(start(change.from), change.to), subject);
  const phrase = phrases[kind];
  if (phrase) {
    const gone = { shifts: people("pattern"), sign_offs: signOffWord("sign_off_withdrawn") }[kind] ?? t("gone");
    return [{ label: heading, before: change.old && phrase(change.old, zone), after: change.new ? phrase(change.new, zone) : gone }];
  }
  const before = new Map(flatten("", change.old ?? {}, ""));
  const after = new Map(flatten("", change.new ?? {}, ""));
  const rows = [...new Set([...before.keys(), ...after.keys()])].map((path) => {
    const none = [before.get(path), after.get(path)].includes(t("true")) ? t("false") : people("none");
    return { label: path, before: change.old && (before.get(path) ?? none), after: after.get(path) ?? none };
  });
  const differing = rows.filter((row) => row.before !== row.after);
  const note = join(heading, !differing.length && word("saved"));
  return note ? [{ label: "", after: note }, ...differing] : differing;
}

/** Translates the audit log's own words where they have a known form. */
export function subjectOf({ kind, subject = "" }: Entry, names: Names): string {
  const [, from, to] = /from (\d{4}-\d\d-\d\d) to (\d{4}-\d\d-\d\d)$/.exec(subject) ?? [];
  const [, excluded] = /^payroll excluding (.+) from \S+ to \S+$/.exec(subject) ?? [];
  if (from && excluded)
    return join(
      span(from, to),
      t("excluded", {
        amounts: excluded
          .split(/, (?=[a-z_]+_(?:hours|days)\b)/)
          .map(fieldName)
          .join(" · "),
      }),
    );
  if (from && ["export", "rebuild", "held_rows_dismissed"].includes(kind))
    return join(subject.startsWith("sealed statements") && t("sealedFile"), span(from, to));
  if (kind === "held_rows") return heldText.maybe(subject) ?? subject;
  if (kind === "confirmation") return `${kindWord("period")} ${subject}`;
  if (kind === "period") return subject.replace(/ (closed|open)$/, (_, state: "closed" | "open") => ` · ${t(state)}`);
  if (subject.startsWith("kiosk:")) return `${member("kiosk")} ${deviceName(names, subject.slice("kiosk:".length))}`;
  return ["company", "erasure", "retention"].includes(kind) ? "" : subject;
}

export const nameOf = (id: string, name?: string): string => name ?? (/^(erased-|\(erased\)$)/.test(id) ? t("erased") : id);

export function authorOf({ actor, role, author_name }: Entry): string {
  if (role === "node") return "Punchclock";
  if (role === "key") return t("key", { name: actor.replace("key:", "") });
  if (role === "inspector") return t("inspector");
  if (role === "operator") return t("operator", { name: actor });
  return actor.includes(" (via ") ? actor : nameOf(actor, author_name); // either of the two may have held the token
}
