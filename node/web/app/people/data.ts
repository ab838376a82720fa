import { clockOffset } from "../../src/api.js";
import { isoDate } from "../../src/time.js";
import { address, call, type Load, Refusal, readRoster, type Schemas, useGet, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { t } from "./texts";

export type Person = Schemas["Employee"];

interface Entries {
  employees: Schemas["EmployeeEntry"];
  assignments: Schemas["AssignmentEntry"];
  absences: Schemas["AbsenceEntry"];
  schedules: { schedule: string };
}

/** The id is in the query because any word, even "invite", can be one. */
export const pageOf = (person: string): string => address("/board/people", { person });

export const change = (person: Person, edit: Schemas["EmployeeEdit"], rebuild = edit.zone !== undefined): Promise<unknown> =>
  call("put", "/v1/employees/{employee}", { employee: person.employee, rebuild }, edit, person);

export const zoneName = (own: string | undefined, company: string, site?: string): string =>
  (own || t(site ? "siteZone" : "companyZone", { zone: site ?? company })).replaceAll("_", " ");

/** The zone of a site, unless it has the company's. */
export const useSiteZone = (id?: string): string | undefined => useApp().company.workplace?.sites?.find(({ site }) => site === id)?.zone;

/** The date where a person is. */
export function useToday(person: Pick<Person, "zone" | "site">): string {
  const ofSite = useSiteZone(person.site);
  const zone = person.zone || ofSite;
  const { today } = useApp().company;
  return zone ? isoDate(Date.now() + clockOffset(), zone) : today;
}

export const useTeams = (): string[] => useGet("/v1/teams", { fresh: true }).data?.teams ?? [];

/** Whether the reader may assign roles, once that is known. */
export const useOwner = (): boolean | undefined =>
  useGet("/v1/session").data?.roles.some((role) => role === "owner" || role === "operator");

/** Loads every page of a kind of roster entry. */
export function useEntries<K extends keyof Entries>(kind: K, employee?: string): Load<Entries[K][]> {
  return useLoad(`${kind} ${employee}`, () => readRoster<Entries[K]>(kind, employee));
}

interface Saving {
  rebuild?: boolean;
  /** The answers that the form has settled, such as "empty_cell=remove". */
  answer?: string[];
}

/**
 * The roster reports a refused entry in a successful response, so this throws it. Answers are sent only once the node asks, because
 * a node of the previous release refuses them.
 */
export async function saveEntry<K extends keyof Entries>(kind: K, entry: Entries[K], { rebuild, answer }: Saving = {}): Promise<void> {
  const body = entry as unknown as Schemas["RosterEntry"];
  const first = await call("post", "/v1/roster/{kind}", { kind, rebuild }, body);
  const { refused } = first.held && answer ? await call("post", "/v1/roster/{kind}", { kind, rebuild, answer }, body) : first;
  if (refused[0]) throw new Refusal(refused[0] as unknown as Schemas["Problem"]);
}

/** Returns the doubt for which the roster has held an entry back. */
export const doubtOf = (refusal: object): string | undefined => (refusal as { fault?: { code?: string } }).fault?.code;

export async function findPerson(employee: string): Promise<Person | undefined> {
  try {
    return await call("get", "/v1/employees/{employee}", { employee, fresh: true });
  } catch (error) {
    if (error instanceof Refusal && ["not_found", "invalid"].includes(error.code)) return undefined;
    throw error;
  }
}

/** Turns "José Weiß" into "jose.weiss". A name without Latin letters gives an empty text. */
export function slug(name: string): string {
  const plain = name
    .toLowerCase()
    .replace(/ß/g, "ss")
    .replace(/ø/g, "o")
    .replace(/ł/g, "l")
    .normalize("NFKD")
    .replace(/[\p{M}'’]/gu, "");
  return (plain.slice(0, 40).match(/[a-z0-9]+/g) ?? []).join(".");
}

/** Numbers the first few namesakes, and then picks at random so that a common name needs few requests. */
export async function freeId(base: string): Promise<string> {
  for (let n = 1; ; n++) {
    const id = base && n < 5 ? `${base}${n > 1 ? n : ""}` : `${base || "e"}${Math.floor(Math.random() * 1e6)}`;
    if (!(await findPerson(id))) return id;
  }
}
