// What could still change a run, with a link to where each item is fixed.

import type { ComponentChildren, VNode } from "preact";
import { useEffect } from "preact/hooks";
import { poll } from "../../src/tempo";
import { t as lacking } from "../exports/unanswered-texts";
import { address, type Load, refresh, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { describe } from "../lib/form";
import { addDays, date, dateTime } from "../lib/format";
import { Link } from "../lib/router";
import { Card } from "../lib/ui";
import { isSigned, type SignOffs, useSignOffs } from "../signoff/data";
import { SignOffButton } from "../signoff/panel";
import { Teams } from "../signoff/teams";
import { t as signOff } from "../signoff/texts";
import { moveNotice } from "../today/moving";
import { ReopenAdvice, restoreSource } from "../today/restored";
import { isDevice } from "../today/sources";
import { CloseButton } from "./closing";
import { Debts, debtsHeading } from "./debts";
import { Held, heldHeading } from "./held";
import { LayoutQuestion } from "./layouts";
import { Misplaced, misplacedHeading } from "./misplaced";
import { OwnPay, ownPayHeading, ownPayToReview } from "./own-pay";
import { lapseHeading, MissingHolidays, OpenQuestions, questionsHeading } from "./questions";
import { t } from "./texts";

type List = Schemas["PayRunChecklist"];
type Kind = "clocked_in" | "missing_punches" | "correction_requests" | "leave_requests";
type Marked = (typeof marked)[number];

/** These appear only if there is something to list. */
const marked = [
  "unknown_people",
  "implausible",
  "legal_limits",
  "no_shows",
  "unapproved_time",
  "off_site",
  "unknown_job",
  "unassigned_job",
  "other_site_rules",
] as const;

/** The timesheet's filter for each kind, unless that is "review". */
const filters: Partial<Record<Kind | Marked, string>> = {
  clocked_in: "",
  missing_punches: "missing_punch",
  implausible: "any",
  legal_limits: "legal_limit",
  unknown_people: "",
  no_shows: "any",
  unapproved_time: "unapproved_time",
};

/** Each open point names so many days, which fit on one line. The rest is behind its link. */
const mostNamed = 4;

interface Check {
  /** A check that opens a dialog needs a constant key, or a change of its text would close the dialog. */
  key?: string;
  passed?: boolean;
  text: string;
  detail?: ComponentChildren;
}

function checksOf(list: List, zone: string, me?: string): Check[] {
  const counted = (kind: Kind | "devices", n: number, detail: VNode): Check =>
    n ? { text: t(kind, { n }), detail } : { passed: true, text: t(`no_${kind}`) };
  const kinds: Kind[] = ["clocked_in", "missing_punches", "correction_requests", "leave_requests"];
  const devices = list.outstanding.filter(isDevice);
  const checks = kinds.map((kind) => counted(kind, list[kind].count, <Days list={list} kind={kind} />));
  if (list.complete_until || devices.length)
    checks.unshift(counted("devices", devices.length + (list.more_outstanding ?? 0), <Devices devices={devices} />));
  for (const kind of marked) {
    const n = list[kind]?.count;
    if (n) checks.push({ text: t(kind, { n }), detail: <Days list={list} kind={kind} /> });
  }
  const held = list.held_rows;
  if (held) checks.push({ key: "held", text: heldHeading(held), detail: <Held list={held} run={list.run.from} /> });
  const misplaced = list.misplaced_punches;
  if (misplaced)
    checks.push({ key: "misplaced", text: misplacedHeading(misplaced), detail: <Misplaced list={misplaced} run={list.run.from} /> });
  const ownPay = ownPayToReview(list, me);
  if (ownPay) checks.push({ text: ownPayHeading(ownPay), detail: <OwnPay {...ownPay} /> });
  const restore = list.outstanding.find(({ source }) => source === restoreSource);
  if (restore) checks.unshift({ text: t("restored", { time: dateTime(restore.complete_until, zone) }), detail: <RestoreAdvice /> });
  const move = moveNotice({ outstanding: list.outstanding, zone });
  if (move) checks.unshift({ text: move });
  if (list.restored_at) checks.unshift({ text: t("maybe_paid", { time: dateTime(list.restored_at, zone) }), detail: <PaidAdvice /> });
  if (!list.ended) checks.unshift({ text: t("not_ended", { time: dateTime(list.ends_at, zone) }) });
  if (list.previous_open)
    checks.push({ text: t("previous_open"), detail: <Link to={`/board/payrun/${addDays(list.run.from, -1)}`}>{t("go_previous")}</Link> });
  if (list.computing) checks.push({ text: t("computing") });
  return checks;
}

/** These concern the rules by which the run's hours are calculated. */
function ruleChecks({ questions, missing_holidays = [], run }: List): Check[] {
  const checks = missing_holidays.map(
    (lapse): Check => ({ key: `holidays ${lapse.calendar}`, text: lapseHeading(lapse), detail: <MissingHolidays {...lapse} /> }),
  );
  if (questions)
    checks.unshift({ key: "questions", text: questionsHeading(questions), detail: <OpenQuestions open={questions} from={run.from} /> });
  return checks;
}

/** These concern the payment, and cannot change the run's hours. */
function paymentChecks({ unanswered, bank_debts, run }: List): Check[] {
  const checks: Check[] = (unanswered?.layouts ?? []).map((question) => ({
    key: `layout ${question.layout}`,
    text: lacking("heading", { name: question.name }),
    detail: <LayoutQuestion {...question} run={run} />,
  }));
  if (unanswered?.incomplete) checks.push({ text: lacking("unchecked") });
  if (bank_debts) checks.push({ key: "debts", text: debtsHeading(bank_debts), detail: <Debts list={bank_debts} to={run.to} /> });
  return checks;
}

/** It passes only on a result that is up to date, so that a slow or failed read warns too. */
function signOffCheck({ data, error }: Load<SignOffs | undefined>): Check {
  const detail = (
    <>
      {error ? <p class="soft">{describe(error)}</p> : data && <Teams {...data} />}
      {data && <SignOffButton action="sign" list={data} people={data.employees} />}
    </>
  );
  if (error || !data?.settled) return { text: signOff("unknown"), detail };
  const n = data.employees.filter((person) => !isSigned(person)).length;
  return { passed: !n, text: signOff(n ? "missing" : "none_missing", { n }), detail };
}

export function Checklist({ list }: { list: List }): VNode {
  const { company, me } = useApp();
  const { zone, sign_off } = company;
  const signsOff = sign_off && list.run.state !== "upcoming";
  const signOffs = useSignOffs(signsOff ? { date: list.run.from } : undefined);
  const checks = [...checksOf(list, zone, me), ...ruleChecks(list), ...paymentChecks(list)];
  if (signsOff) checks.push({ key: "sign_off", ...signOffCheck(signOffs) });
  const openFirst = checks.toSorted((a, b) => Number(a.passed ?? false) - Number(b.passed ?? false));
  useEffect(() => {
    const timer = list.computing ? setTimeout(refresh, poll(3_000)) : undefined;
    return () => clearTimeout(timer);
  }, [list]);
  return (
    <Card title={t("before_closing")}>
      <ul class="pay-checks">
        {openFirst.map(({ key, passed, text, detail }) => (
          <li key={key ?? text}>
            <span class={passed ? "badge good" : "badge wait"} aria-hidden="true">
              {passed ? "✓" : "!"}
            </span>
            <div>
              <p>{passed ? text : <strong>{text}</strong>}</p>
              {detail}
            </div>
          </li>
        ))}
      </ul>
      {(list.missing_punches.count > 0 || list.no_shows || list.clocked_in.count > 0) && <p class="soft">{t("phones")}</p>}
      <div class="row">
        {list.run.state !== "upcoming" && <CloseButton list={list} warnings={checks.filter((c) => !c.passed).map((c) => c.text)} />}
        <button type="button" onClick={refresh}>
          {t("check_again")}
        </button>
      </div>
    </Card>
  );
}

function PaidAdvice(): VNode {
  return (
    <>
      <p>{t("compare_paid")}</p>
      <ReopenAdvice />
    </>
  );
}

function RestoreAdvice(): VNode {
  return useApp().may.correct ? <Link to="/board">{t("review_restore")}</Link> : <p class="soft">{t("ask_manager")}</p>;
}

function Devices({ devices }: { devices: List["outstanding"] }): VNode {
  const { company, may } = useApp();
  const names = new Map(Object.entries(useGet("/v1/source-names").data?.names ?? {}));
  return (
    <>
      {devices.map(({ source, waiting, complete_until }) => (
        <p key={source}>
          <bdi>{names.get(source) ?? source}</bdi>:{" "}
          {waiting ? t("holds", { n: waiting }) : t("silent", { time: dateTime(complete_until, company.zone) })}
        </p>
      ))}
      <p class="soft">
        {t("reconnect")} {may.administer && <Link to="/board/settings/devices">{t("manage_devices")}</Link>}
      </p>
    </>
  );
}

function Days({ list, kind }: { list: List; kind: Kind | Marked }): VNode {
  const { may } = useApp();
  const { count = 0, first: named = [] } = list[kind] ?? {};
  const first = named.slice(0, mostNamed);
  const { from, to } = list.run;
  const fix = (item?: Schemas["PayRunItem"]): string =>
    kind.endsWith("requests") || (kind === "unapproved_time" && !item)
      ? "/board/requests"
      : address("/board/timesheets", {
          from,
          to,
          employee: item?.employee,
          date: item?.date,
          filter: filters[kind] ?? "review",
        });
  return (
    <>
      <div class="row">
        {first.map((item, i) => (
          <Link key={i} class="button" to={fix(item)}>
            <bdi>{item.name || item.employee}</bdi> · {date(item.date)}
          </Link>
        ))}
        {count > first.length && <Link to={fix()}>{t("more", { n: count - first.length })}</Link>}
      </div>
      {!may.correct && <p class="soft">{t("ask_manager")}</p>}
      {kind === "implausible" && <p class="soft">{`${t("implausible_why")} ${t("may_stay")}`}</p>}
      {(kind === "no_shows" || kind === "legal_limits") && <p class="soft">{t("may_stay")}</p>}
      {kind === "unknown_people" && <p class="soft">{t("unknown_why")}</p>}
    </>
  );
}
