// This folder is bundled apart from the pages. Importing their modules would duplicate the state in them, such as the chosen
// language, so the page hands over what is needed.

import type { paths } from "../lib/schema";

type Result<P extends keyof paths, M extends "get" | "post"> = paths[P][M] extends {
  responses: { 200: { content: { "application/json": infer B } } };
}
  ? B
  : never;

export interface Session {
  token: string;
  company?: string;
  subject: string;
  employee?: string;
  roles?: string[];
}

interface Page {
  request(token: string | undefined, call: object): Promise<{ status: number; data: unknown }>;
  read<T>(name: string): T | undefined;
  write(name: string, value: unknown): void;
  language(): string;
  locale(): string;
}

export let page: Page;

export function connect(to: Page): void {
  page = to;
}

/** Throws an error with the code of a refusal. A change gets time to finish, because repeating it would spend a secret twice. */
export async function call<T>(line: string, session?: Session, body?: object): Promise<T> {
  const [method, path] = line.split(" ");
  const { status, data } = await page.request(session?.token, { method, path, body, wait: method === "GET" ? undefined : 20_000 });
  if (status >= 400) throw Object.assign(new Error(line), data);
  return data as T;
}

export type Me = Result<"/v1/me/sign-in", "get">;
export type Ways = Result<"/v1/sign-in", "get">;
export type Offer = Result<"/v1/sign-in/preview", "post">;

export const isOwner = (session: Session): boolean => Boolean(session.roles?.includes("owner"));

export const when = (at: string): string => new Date(at).toLocaleString(page.locale(), { dateStyle: "medium", timeStyle: "short" });
