// Calls to the public API, typed by the OpenAPI document. Failover between endpoints is in src/api.js.

import { useEffect, useState } from "preact/hooks";
import { request, Trouble } from "../../src/api.js";
import { oneAtATime } from "../../src/serial";
import type { components, paths } from "./schema";

export type Schemas = components["schemas"];

type Method = "get" | "post" | "put" | "delete";
type PathWith<M extends Method> = { [P in keyof paths]: paths[P][M] extends undefined ? never : P }[keyof paths];
type Json<T> = T extends { content: { "application/json": infer B } } ? B : undefined;
type Result<O> = O extends { responses: infer R } ? Json<R[keyof R & (200 | 201 | 204)]> : never;
type Body<O> = O extends { requestBody?: infer B } ? Json<NonNullable<B>> : never;

/** Fills the placeholders of a path. The rest is the query, where true is 1 and empty values are left out. */
export type Params = Record<string, string | number | boolean | undefined | string[]>;

/** A final refusal. Its detail is written for programmers and is never shown. */
export class Refusal extends Error {
  readonly code: string;

  constructor(readonly problem: Schemas["Problem"]) {
    super(problem.detail);
    this.code = problem.code;
  }
}

export interface Credentials {
  token: string;
  expire(token: string): void;
}

let credentials: Credentials | undefined;

export function authorize(session: Credentials): void {
  credentials = session;
}

export function address(pattern: string, params: Params = {}): string {
  const query = new URLSearchParams();
  let path = pattern;
  for (const [name, value] of Object.entries(params)) {
    if (pattern.includes(`{${name}}`)) path = path.replace(`{${name}}`, encodeURIComponent(String(value)));
    else if (value || value === 0) for (const one of [value].flat()) query.append(name, one === true ? "1" : String(one));
  }
  return String(query) ? `${path}?${query}` : path;
}

const maxPause = 2_000;

/**
 * Says how often a request is tried. A node may have forwarded it to a peer that just died. A node also reads only two files at
 * once, and makes the sender of a third one wait, so that it need not hold the file in memory.
 */
function maxTries({ code }: Trouble, { body }: { body?: unknown }): number {
  if (code === "unavailable") return 3;
  return code === "overloaded" && body instanceof Blob ? 30 : 1;
}

/** Waits out a brief failure. */
async function insist(token: string | undefined, options: object): ReturnType<typeof request> {
  for (let tries = 1; ; tries++) {
    try {
      return await request(token, options);
    } catch (error) {
      const pause = error instanceof Trouble && tries < maxTries(error, options) ? error.wait : 0;
      if (!pause || pause > maxPause) throw error;
      await new Promise((done) => setTimeout(done, pause));
    }
  }
}

/** The ETags of documents that accept If-Match. Only those have a dot. */
const tags = new WeakMap<object, string | undefined>();

async function send<T>(options: object): Promise<T> {
  const token = credentials?.token;
  const { status, data, etag } = await insist(token, options).catch((error: { code?: string }) => {
    if (token && error.code === "unauthenticated") credentials?.expire(token);
    throw error;
  });
  if (status >= 400) throw new Refusal(data);
  if (etag?.includes(".")) tags.set(data, etag);
  return data;
}

/** These add up a whole company, so a few seconds of silence are no reason to ask another endpoint. */
const slowReads = [
  "/v1/attendance-report",
  "/v1/payroll/totals",
  "/v1/pay-runs/checklist",
  "/v1/pay-runs/adjustments",
  "/v1/pay-runs/sign-offs",
  "/v1/waiting-time",
  "/v1/waiting-time/sum",
];

/** A node works this long on an export, and on the costs of a large company. */
const exportWait = 600_000;

/**
 * A request without a final response is repeated, so every change must be idempotent. With a basis, which is the result of
 * an earlier read, the change is refused if that is out of date.
 */
export function call<M extends Method, P extends PathWith<M>>(
  method: M,
  path: P,
  params?: Params,
  body?: Body<paths[P][M]> | Blob,
  basis?: object,
): Promise<Result<paths[P][M]>> {
  const usual = method === "get" && !slowReads.includes(path as string) ? undefined : 35_000; // longer than a node works on it
  const wait = path === "/v1/costs" ? exportWait : usual;
  return send({ method: method.toUpperCase(), path: address(path as string, params), body, wait, ifMatch: basis && tags.get(basis) });
}

/** Records a batch, with a report about its source. */
export function sendPunches(punches: Schemas["Punch"][], waiting: string): Promise<Schemas["BatchResults"]> {
  return send({ method: "POST", path: "/v1/punches/batch", body: { punches }, waiting, wait: 35_000 });
}

/** Reads every page of a kind of roster entry. The list has the ETag of its first page, which is the oldest. */
export async function readRoster<T>(kind: string, employee?: string, cursor?: string): Promise<T[]> {
  const page = await call("get", "/v1/roster/{kind}", { kind, employee, cursor, limit: 500, fresh: true });
  const all = [...(page.entries as T[]), ...(page.next ? await readRoster<T>(kind, employee, page.next) : [])];
  tags.set(all, tags.get(page));
  return all;
}

/** Saves a file once all of it has arrived. If its format has a footer, that must be there too. */
export async function download(
  path: PathWith<"get">,
  params: Params,
  name: string,
  { footer = "", byteOrderMark = false, wait = exportWait } = {},
): Promise<void> {
  const file = await send<Blob>({ path: address(path, params), as: "blob", wait });
  if (!(await file.slice(-100_000).text()).includes(footer)) throw new Error("the download was cut off");
  const href = URL.createObjectURL(byteOrderMark ? new Blob(["\uFEFF", file], { type: file.type }) : file);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Makes everything on the screen load again, after a change. */
export function refresh(): void {
  dispatchEvent(new Event("refresh"));
}

export interface Load<T> {
  data?: T;
  error?: unknown;
}

interface Source<T> {
  /** Reads the data again, and leaves the screen as it is. */
  read(): Promise<T>;
  reload(): Promise<void>;
}

const sources = new WeakMap<object, Source<unknown>>();

export function sourceOf<T extends object>(data: T): Source<T> {
  const source = sources.get(data);
  if (!source) throw new Error("the data does not come from useLoad");
  return source as Source<T>;
}

/** Loads when the key changes, and again on refresh. Data stays during a refresh, but never shows under another key. */
export function useLoad<T>(key: string, load: () => Promise<T>): Load<T> {
  const [state, setState] = useState<Load<T> & { key?: string }>({});
  useEffect(() => {
    const listening = new AbortController();
    const run: () => Promise<void> = oneAtATime(async () => {
      if (listening.signal.aborted) return;
      const result = await load().then(
        (data) => ({ data }),
        (error: unknown) => ({ error }),
      );
      if ("data" in result && result.data instanceof Object) sources.set(result.data, { read: load, reload: run });
      if (!listening.signal.aborted) setState((old) => ({ key, data: old.key === key ? old.data : undefined, ...result }));
    });
    for (const name of ["refresh", "online", "renewed"]) addEventListener(name, run, { signal: listening.signal });
    run();
    return () => listening.abort();
  }, [key]);
  return state.key === key ? state : {};
}

export function useGet<P extends PathWith<"get">>(path: P, params?: Params): Load<Result<paths[P]["get"]>> {
  return useLoad(address(path, params), () => call("get", path, params));
}
