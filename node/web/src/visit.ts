// The one read of a phone that opens. It names the versions of what the device has kept, and gets only what differs.

import type { Schemas } from "../app/lib/api";
import { keepEndpoints, request } from "./api.js";
import { follow } from "./session.js";
import { read } from "./store.js";
import { keep, kept } from "./summary";
import { followVersion } from "./worker";

/** Returns the visit with all its days, or undefined if the node refuses it for good. Throws at a temporary failure. */
export async function readVisit(token: string): Promise<Schemas["Visit"] | undefined> {
  const person = read("person");
  const before = kept(); // another tab may store other versions meanwhile
  const have = Object.entries(before.me?.versions ?? {}).map(([name, version]) => `${name}:${version}`);
  have.push("older_punches"); // The days have them, so the node need not look them up.
  const { status, data, pages } = await request(token, { path: `/v1/me/visit?have=${have.join()}` });
  if (pages !== undefined) followVersion(pages); // Another origin cannot say which pages this one serves.
  if (status !== 200) return undefined;
  if (read("person") !== person) throw new Error("the person has signed out");
  const visit: Schemas["Visit"] = data;
  const { versions, requests, company, flexitime, regions } = visit;
  const byDate = new Map([...(before.me?.days ?? []), ...visit.days].map((day) => [day.date, day]));
  const days = [...byDate.values()].filter(({ date }) => date in versions).sort((a, b) => a.date.localeCompare(b.date));
  const plan = visit.plan?.map(({ flexible, ...day }) => ({ ...day, planned: { flexible } })) ?? before.plan;
  keep({ me: { days, requests, versions }, company, plan, workplace: visit.plan ? visit.workplace : before.workplace });
  if (!flexitime?.unsettled) keep({ balance: { seconds: flexitime?.balance_seconds, readAt: 0 } });
  if (regions) keepEndpoints(regions);
  void follow(token, { roles: visit.roles, team: visit.managed_team });
  return { ...visit, days };
}
