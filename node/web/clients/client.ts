// This program calls a node through the types that openapi-typescript generates. `make clients` runs it. It is no part of
// the pages, and lies beside them to share their compiler and linter.
import createClient from "openapi-fetch";
import type { components, paths } from "../app/lib/schema";

type Schemas = components["schemas"];
declare const process: { env: { URL: string; TOKEN: string; PUNCH_ID: string } };

const client = createClient<paths>({ baseUrl: process.env.URL, headers: { Authorization: `Bearer ${process.env.TOKEN}` } });

async function dataOf<T>(request: Promise<{ data?: T; error?: unknown }>): Promise<T> {
  const { data, error } = await request;
  if (data === undefined) throw new Error(JSON.stringify(error));
  return data;
}

const path = { kind: "employees" } as const;
const result = await dataOf(
  client.POST("/v1/roster/{kind}", {
    params: { path },
    body: [{ employee: "anna", name: "Anna Berg", team: "kitchen", active_from: "2026-03-01" }],
  }),
);
if (result.refused.length > 0) throw new Error(JSON.stringify(result.refused));
const roster = await dataOf(client.GET("/v1/roster/{kind}", { params: { path, query: { employee: "anna", fresh: 1 } } }));
for (const entry of roster.entries) {
  if ("name" in entry) console.log("added", entry.name);
}

const punch = { id: process.env.PUNCH_ID, employee: "anna" };
const receipt = await dataOf(client.POST("/v1/punches", { body: { ...punch, kind: "in" } }));
console.log("recorded", receipt.kind);
const reused = await client.POST("/v1/punches", { body: { ...punch, kind: "out" } });
console.log("refused", reused.error?.code);

await dataOf(client.PUT("/v1/periods/{period}", { params: { path: { period: "march" } }, body: { from: "2026-03-01", to: "2026-03-31" } }));
const feed = await dataOf(client.GET("/v1/changes"));
for (const { kind, document } of feed.changes) {
  if (kind === "period" && "closed" in document) console.log("declared", document.period);
}

// The compiler checks that the types are neither empty nor so wide that they accept anything.
export const decider = (correction: Schemas["Correction"]) => correction.decided?.author.trim();
export const worked = ({ document }: Schemas["Change"]) => "revision" in document && document.date.trim();
// @ts-expect-error The field is called name.
export const misspelled: Schemas["RosterEntry"] = { employee: "anna", full_name: "Anna Berg" };
