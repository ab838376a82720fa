// The part of Timesheets in which a manager signs off a pay period.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { refresh, useGet } from "../lib/api";
import { allowed, useApp } from "../lib/context";
import { Form } from "../lib/form";
import { dateRange, duration } from "../lib/format";
import { setQuery, useRoute } from "../lib/router";
import { Card, Dialog, Loaded, toast } from "../lib/ui";
import { word } from "../lib/words";
import { WaitingNotice, waitingOf } from "../requests/waiting";
import { signed } from "../timesheets/data";
import { t as sheet } from "../timesheets/texts";
import { isSigned, type Person, type SignOffs, signOff, useSignOffs, withdraw } from "./data";
import { byName, nameOf, stateOf, Teams } from "./teams";
import { t } from "./texts";

interface View {
  from: string;
  to: string;
  team: string;
  site?: string;
  person?: string;
}

/** Offers to sign only while the timesheet shows the dates of a run. */
export function SignOffPanel({ from, to, team, site, person }: View): VNode | null {
  const run = useGet("/v1/pay-runs", { date: from, limit: 1 }).data?.runs[0];
  const askedTo = useRoute().query.get("to"); // a very long run is shown only in part
  const open = run?.state === "open" || run?.state === "running";
  const shown = open && run.from === from && [to, askedTo].includes(run.to);
  const load = useSignOffs(shown ? { date: from, team, site } : undefined);
  if (!open) return null;
  return (
    <div class="no-print">
      {shown ? (
        <Loaded from={load}>{(list) => list && <Signing list={list} person={person} />}</Loaded>
      ) : (
        <button type="button" onClick={() => setQuery({ by: "period", from: run.from, to: run.to })}>
          {t("review", { dates: dateRange(run.from, run.to) })}
        </button>
      )}
    </div>
  );
}

/** A question keeps the people as they were when it was asked, so that a reload cannot change what is being signed. */
interface Question {
  action: "sign" | "withdraw";
  people: Person[];
}

function Signing({ list, person }: { list: SignOffs; person?: string }): VNode | null {
  const { may, company } = useApp();
  const people = list.employees.filter((one) => !person || one.employee === person);
  const [first] = people;
  if (!first) return null;
  const actions = (
    <>
      <SignOffButton action="withdraw" list={list} people={people} />
      <SignOffButton action="sign" primary list={list} people={people} />
    </>
  );
  return (
    <Card title={t("title")} actions={actions}>
      {!list.settled && <p class="notice wait">{t("unknown")}</p>}
      {person ? <p>{stateOf(first, company.zone)}</p> : <Teams {...list} />}
      {may.correct && people.some((one) => one.own && !isSigned(one)) && <p class="soft">{t("own")}</p>}
    </Card>
  );
}

/** Offers an action for those of the people to whom the caller can apply it. */
export function SignOffButton({ action, people, list, primary }: Question & { list: SignOffs; primary?: boolean }): VNode {
  const [question, setQuestion] = useState<Question>();
  // An undone sign-off can be withdrawn too, because it would hold again if the change were taken back.
  const applies = (one: Person): boolean => (action === "sign" ? list.settled && !isSigned(one) : Boolean(one.signed_at));
  const chosen = people.filter((one) => allowed(one, "sign_off") && !one.own && applies(one));
  return (
    <>
      {chosen.length > 0 && (
        <button type="button" class={primary ? "primary" : undefined} onClick={() => setQuestion({ action, people: chosen })}>
          {t(action, { n: chosen.length })}
        </button>
      )}
      {question && <Confirmation {...question} run={list.run} onClose={() => setQuestion(undefined)} />}
    </>
  );
}

function Confirmation({ action, people, run, onClose }: Question & { run: SignOffs["run"]; onClose(): void }): VNode {
  const signing = action === "sign";
  const submit = async (): Promise<void> => {
    // A refusal means that the screen is out of date, so it loads again either way.
    await (signing ? signOff : withdraw)(run.from, people).finally(refresh);
    toast(t(signing ? "was_signed" : "was_withdrawn"));
    onClose();
  };
  return (
    <Dialog title={`${t("title")} · ${dateRange(run.from, run.to)}`} onClose={onClose}>
      <Form
        submit={t(action, { n: people.length })}
        onSubmit={submit}
        onCancel={onClose}
        explain={({ field }) => t.maybe(`refused_${field}`)}
      >
        {signing && run.state === "running" && <p class="notice wait">{t("running")}</p>}
        {signing && <WaitingNotice of={people} />}
        {signing && <p>{t("effect")}</p>}
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long list */}
        <div class="signoff-hours" tabIndex={0}>
          <table>
            <thead>
              <tr>
                <th scope="col">{word("name")}</th>
                <th scope="col">{sheet("overtime")}</th>
                <th scope="col">{sheet("total")}</th>
              </tr>
            </thead>
            <tbody>
              {byName(people).map((one) => (
                <tr key={one.employee}>
                  <td>
                    <bdi>{nameOf(one)}</bdi>
                    {waitingOf(one) > 0 && <p class="soft">{`${sheet("unapproved")} ${duration(waitingOf(one))}`}</p>}
                    {one.standby_seconds && <p class="soft">{`${sheet("standby")} ${duration(one.standby_seconds)}`}</p>}
                    {one.adjustment_seconds && <p class="soft">{sheet("adjustment", { hours: signed(one.adjustment_seconds) })}</p>}
                  </td>
                  <td>{duration(one.overtime_seconds)}</td>
                  <td>{duration(one.total_seconds)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </Form>
    </Dialog>
  );
}
