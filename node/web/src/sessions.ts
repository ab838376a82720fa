// The sessions that a browser holds. The one in use and its cached data have storage keys of their own, which
// must not change. The rest are parked, each with its own cached data.

import { read, swapCache, write } from "./store.js";

export interface Person {
  company: string;
  subject: string;
  role: string;
  roles?: string[];
  team?: string;
  employee?: string;
  name?: string;
  company_name?: string;
}

export interface Held extends Person {
  token: string;
  cache?: { name?: string; summary?: { company?: { name?: string } }; refused?: { token: string } };
}

export const rolesOf = (who: Person): string[] => who.roles ?? [who.role];

export const samePerson = (a?: Person, b?: Person): boolean =>
  a?.company === b?.company && (a?.employee ?? a?.subject) === (b?.employee ?? b?.subject);

/** Releases before 0.3 kept a kiosk's session in the person's place. */
export const inUse = (): Held | undefined => (read("session")?.role === "kiosk" ? undefined : read("session"));

export const parked = (): Held[] => (read("parked") ?? []).filter(({ token }: Held) => token !== inUse()?.token);

export const everyone = (): Held[] => [inUse() ?? [], parked()].flat();

/** Puts a session in use, and parks the previous one. The sessions in dropped are forgotten with their cached data. */
export function switchTo(next: Held | undefined, dropped: Held[] = []): void {
  const previous = inUse();
  const { cache, ...session } = next ?? {};
  const all = parked();
  if (previous && samePerson(previous, next)) all.unshift(previous);
  else {
    const old = swapCache(cache);
    if (previous) all.unshift({ ...previous, cache: old });
  }
  const rest = all.filter(({ token }) => ![next, ...dropped].some((gone) => gone?.token === token));
  write("parked", rest.length ? rest : undefined);
  write("session", next && session); // last, because other tabs reload when it changes
}

/** Puts a new session in use. It replaces only sessions of the same person that can do no more than it. */
export function add(next: Held): void {
  const covered = everyone().filter(
    (old) =>
      samePerson(old, next) &&
      rolesOf(old).every((role) => rolesOf(next).includes(role)) &&
      (!next.team || next.team === old.team || old.role !== "manager"),
  );
  switchTo({ ...next, cache: covered[0]?.cache }, covered);
}

/** Changes a session wherever it is now, since another tab may have switched or signed out. */
export function amend(token: string, changes: Partial<Held>): void {
  const changed = (old: Held): Held => (old.token === token ? { ...old, ...changes } : old);
  if (inUse()?.token === token) write("session", changed(read("session")));
  else if (parked().length) write("parked", parked().map(changed));
}

/** Returns the sessions that a sign-in would end or push aside unexpectedly, so that it has to ask first. */
export function affectedBy(next: Partial<Person>): Held[] {
  const same = (old: Held): boolean => samePerson(old, next as Person);
  const kiosk: Held | undefined = read("kiosk-session");
  if (next.role === "kiosk") return [...everyone(), ...(kiosk && !same(kiosk) ? [kiosk] : [])];
  return everyone().some(same) ? [] : everyone().filter(({ company }) => !next.company || company === next.company);
}

export function firstScreen(who: Person): string {
  const roles = rolesOf(who);
  if (roles.includes("manager") || roles.includes("operator")) return "/board";
  if (roles.includes("payroll")) return "/board/payrun";
  return who.role === "kiosk" ? "/kiosk" : "/";
}
