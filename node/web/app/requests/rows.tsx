import type { ComponentChildren, VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { t as phoneText } from "../../src/messages.js";
import { decisionText } from "../day/outside-words";
import { reasonText } from "../day/reasons";
import { address, call, Refusal, refresh, type Schemas, useLoad } from "../lib/api";
import { allowed, type Offering, useApp } from "../lib/context";
import { Action, Field, Form } from "../lib/form";
import { date, dateTime } from "../lib/format";
import { Link } from "../lib/router";
import { Dialog, toast } from "../lib/ui";
import { pageOf } from "../people/data";
import { balanceText, isDispute, kindName, type Leave, leaveYearOf, period, quantity, term, yearName, yearOf } from "./kinds";
import { explain, t } from "./texts";

type Outcome = Schemas["LeaveDecision"]["state"];

let queue: Promise<unknown> = Promise.resolve();

/** Loads the rows' details one at a time, because a node limits a company's concurrent reads. */
function useDetail<T>(key: string, load: () => Promise<T>): T | undefined {
  return useLoad(key, () => {
    const mine = queue.then(load, load);
    queue = mine;
    return mine;
  }).data;
}

export function decided(outcome: Outcome, text = term(outcome)): void {
  toast(text);
  // The row is about to disappear, and would take the focus with it.
  setTimeout(() => document.querySelector<HTMLElement>("#inbox-tabs [aria-current]")?.focus({ preventScroll: true }));
}

interface RowProps {
  request: Offering;
  employee: string;
  name?: string;
  state: Leave["state"];
  dispute?: boolean;
  decide(outcome: Outcome, reason?: string): Promise<unknown>;
  children: ComponentChildren;
}

function Row({ request, employee, name, state, dispute, decide, children }: RowProps): VNode {
  const [refusal, setRefusal] = useState<Outcome>();
  const close = (): void => setRefusal(undefined);
  const send = async (outcome: Outcome, reason?: string): Promise<void> => {
    const result = (await decide(outcome, reason)) as { warning?: string };
    close();
    const said = result.warning === "stays_unpaid" ? t("staysUnpaid") : undefined;
    decided(outcome, dispute ? t(outcome === "approved" ? "accepted" : "rejected") : said);
    refresh();
  };
  const pending = state === "pending";
  const label = pending ? t(dispute ? "reject" : "decline") : term("cancel");
  return (
    <li>
      <Link to={pageOf(employee)}>
        <bdi>{name || employee}</bdi>
      </Link>
      <div class="inbox-what">{children}</div>
      <div class="row">
        {!pending && <span class={`badge ${{ approved: "good", declined: "bad", cancelled: "" }[state]}`}>{term(state)}</span>}
        {allowed(request, pending ? "decline" : "cancel") && (pending || state === "approved") && (
          <button type="button" onClick={() => setRefusal(pending ? "declined" : "cancelled")}>
            {label}
          </button>
        )}
        {allowed(request, "approve") && pending && (
          <Action class="primary" explain={explain} run={() => send("approved")}>
            {t(dispute ? "accept" : "approve")}
          </Action>
        )}
      </div>
      {refusal && (
        <Dialog title={name || employee} onClose={close}>
          <Form submit={label} explain={explain} onSubmit={(value) => send(refusal, value("reason"))}>
            <Field label={t("reason")} hint={t("reasonHint")}>
              <input name="reason" required={pending} maxLength={120} autocomplete="off" dir="auto" />
            </Field>
          </Form>
        </Dialog>
      )}
    </li>
  );
}

/** Reads the leave years that a request touches. The first response tells in which month they start. */
async function readYears({ employee, from, to }: Leave): Promise<Schemas["LeaveBalances"][]> {
  const read = (year: number): Promise<Schemas["LeaveBalances"]> =>
    call("get", "/v1/employees/{employee}/leave-balances", { employee, year });
  const guess = await read(yearOf(from));
  const years = [];
  for (let year = leaveYearOf(from, guess.from); year <= leaveYearOf(to, guess.from); year++) {
    years.push(year === guess.year ? guess : await read(year));
  }
  return years;
}

function Balances({ request }: { request: Leave }): VNode {
  const years = useDetail(request.id, () => readYears(request));
  return (
    <>
      {years?.map((year) => (
        <YearBalance key={year.year} request={request} year={year} />
      ))}
    </>
  );
}

function YearBalance({ request: { id, kind }, year }: { request: Leave; year: Schemas["LeaveBalances"] }): VNode | null {
  const balance = year.balances.find((each) => each.kind === kind);
  if (!balance) return null;
  const { statement, in_lieu: inLieu, banked } = balance;
  const check = statement?.requests?.find((each) => each.id === id);
  const warnings = [
    check && check.short > 0 && t("over"),
    statement && check?.unearned && t("unearned", { amount: quantity({ [statement.unit]: check.unearned }) }),
    inLieu?.requests?.some((each) => each.id === id && each.short > 0) && t("short"),
    banked?.requests?.some((each) => each.id === id && each.short > 0) && t("shortOfBank"),
  ].filter(Boolean);
  return (
    <small>
      {yearName(year)}: {balanceText(balance)} {warnings.length > 0 && <span class="badge wait">{warnings.join(" · ")}</span>}
    </small>
  );
}

export function LeaveRow({ request }: { request: Leave }): VNode {
  const { id, employee, name, state } = request;
  const decide: RowProps["decide"] = (outcome, reason) =>
    call("post", "/v1/employees/{employee}/leave-requests/{id}/decision", { employee, id }, { state: outcome, reason });
  return (
    <Row request={request} employee={employee} name={name} state={state} decide={decide}>
      <strong>
        <bdi>{kindName(request.kind)}</bdi>
      </strong>
      <span>{period(request)}</span>
      {request.note && <q dir="auto">{request.note}</q>}
      {request.reason && (
        <small>
          {t("reason")}: <bdi>{request.reason}</bdi>
        </small>
      )}
      {state === "pending" && <Balances request={request} />}
    </Row>
  );
}

export function CorrectionRow({ request }: { request: Schemas["Correction"] }): VNode {
  const { id, employee = "", op, target, work_date: day } = request;
  const { company } = useApp();
  const roster = useDetail(employee, () => call("get", "/v1/roster/{kind}", { kind: "employees", employee, fresh: true }));
  const person = roster?.entries[0] as Schemas["EmployeeEntry"] | undefined;
  // A target that is an earlier correction has no punch.
  const old = useDetail(id, async () =>
    target ? call("get", "/v1/employees/{employee}/punches/{id}", { employee, id: target }) : undefined,
  );
  // Only the node knows which site's zone a day follows. If it cannot say, the time is still shown, in the person's zone.
  const explained = useDetail(`${employee} ${day}`, async () => {
    if (!company.workplace?.sites) return null;
    return call("get", "/v1/employees/{employee}/days/{date}/explanation", { employee, date: day }).catch(() => null);
  });
  const loading = company.workplace?.sites && explained === undefined;
  const zone = explained?.day.zone || person?.zone || company.zone;
  const punch = (kind?: string, at?: string): string =>
    [kind && phoneText(`kind_${kind}`), at && !loading ? dateTime(at, zone) : date(day)].filter(Boolean).join(" · ");
  // The day's version overturns another decision, so it is sent only after the manager has been told about that decision.
  const version = useRef<string | undefined>(undefined);
  const decide: RowProps["decide"] = async (outcome, reason) => {
    const body = outcome === "approved" ? { decision: "accepted" as const, version: version.current } : { decision: "refused" as const };
    try {
      return await call("post", "/v1/corrections/{id}/decision", { id }, { ...body, reason });
    } catch (error) {
      if (error instanceof Refusal && error.problem.field === "version") {
        version.current = (await call("get", "/v1/employees/{employee}/days/{date}/explanation", { employee, date: day })).version;
      }
      throw error;
    }
  };
  const dispute = isDispute(request);
  const what = decisionText(request, (at) => dateTime(at, zone)) || t.maybe(`op_${op}`);
  return (
    <Row request={request} employee={employee} name={person?.name} state="pending" dispute={dispute} decide={decide}>
      <strong>{dispute ? t("dispute") : (what ?? t("other"))}</strong>
      <span>{punch(request.kind, request.at)}</span>
      {old && <small>{t("recorded", { punch: punch(old.kind, old.punched_at) })}</small>}
      <q dir="auto">{reasonText(request.reason)}</q>
      {dispute && <small>{t("disputeHint")}</small>}
      <Link to={address("/board/timesheets", { from: day, to: day, employee, date: day })}>{t("viewDay")}</Link>
    </Row>
  );
}
