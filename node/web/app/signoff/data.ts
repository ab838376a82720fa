// Reads and changes the sign-offs of a run, for any number of people.

import { useEffect } from "preact/hooks";
import { poll } from "../../src/tempo";
import { address, call, type Load, type Params, type Schemas, sourceOf, useLoad } from "../lib/api";

export type SignOffs = Schemas["SignOffs"];
export type Person = Schemas["SignOff"];

const path = "/v1/pay-runs/sign-offs";
/** The API takes this many people in one request. */
const mostPeople = 1000;

async function readAll(params: Params, cursor?: string): Promise<SignOffs> {
  const page = await call("get", path, { ...params, cursor, limit: mostPeople });
  if (!page.next) return page;
  const rest = await readAll(params, page.next);
  return { ...rest, settled: page.settled && rest.settled, employees: [...page.employees, ...rest.employees] };
}

/** Sends no request without params, and asks again while hours are being calculated. */
export function useSignOffs(params?: Params): Load<SignOffs | undefined> {
  const load = useLoad(address(path, params), async () => params && readAll(params));
  const { data } = load;
  useEffect(() => {
    const timer = data?.settled === false ? setTimeout(sourceOf(data).reload, poll(3_000)) : undefined;
    return () => clearTimeout(timer);
  }, [data]);
  return load;
}

export const isSigned = (person: Person): boolean => person.state === "signed";

export async function signOff(date: string, people: Person[]): Promise<void> {
  for (let i = 0; i < people.length; i += mostPeople) {
    const employees = people.slice(i, i + mostPeople).map(({ employee, version }) => ({ employee, version }));
    await call("post", path, { date }, { employees });
  }
}

export async function withdraw(date: string, people: Person[]): Promise<void> {
  for (let i = 0; i < people.length; i += mostPeople) {
    const employees = people.slice(i, i + mostPeople).map(({ employee }) => employee);
    await call("post", "/v1/pay-runs/sign-offs/withdraw", { date }, { employees });
  }
}
