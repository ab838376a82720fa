// A sealed statement, as its person reads, confirms, disputes and prints it.

import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { t as shared } from "../../src/messages.js";
import { read } from "../../src/store.js";
import { decisionText } from "../day/outside-words";
import { reasonText } from "../day/reasons";
import type { Schemas } from "../lib/api";
import { clock, date, duration } from "../lib/format";
import { download, type Entry, entriesOf, type File, latestOf, reveal } from "./file";
import type { Page } from "./storage";
import { t } from "./texts";
import { Keys, periodName, punchText, Verdict, when } from "./verdict";
import type { Report } from "./witness";
import { absences, figures } from "./wording";

type Statement = Schemas["SealedStatement"];
type Sealed = { entry: Entry; statement: Statement; file: File };

/** A session's times carry the offset of its date, so they need no zone. */
const wallClock = (at: string): string => clock(at.slice(11, 16)).replaceAll(" ", "\u00a0");

function Days({ entry, statement: { days, totals } }: Sealed): VNode {
  return (
    <table>
      <thead>
        <tr>
          {["date", "times", "worked"].map((key) => (
            <th key={key} scope="col">
              {shared(key)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {days.map((day) => (
          <tr key={day.date}>
            <th scope="row">{date(day.date)}</th>
            <td>
              {day.sessions?.map(({ start, end, state }) => (
                <div key={start}>
                  <bdi>{`${wallClock(start)} – ${state === "closed" ? wallClock(end) : "…"}`}</bdi>
                  {state === "missing_out" && <em>{shared("missing_out")}</em>}
                </div>
              ))}
              {absences(entry, day.hours).map(([kind, seconds]) => (
                <em key={kind}>
                  <bdi>{kind}</bdi> {duration(seconds)}
                </em>
              ))}
            </td>
            <td>{duration(day.hours.worked ?? 0)}</td>
          </tr>
        ))}
      </tbody>
      <tfoot>
        {[[shared("total"), totals.worked] as const, ...figures(entry)].map(([name, seconds]) => (
          <tr key={name}>
            <th scope="row" colSpan={2}>
              <bdi>{name}</bdi>
            </th>
            <td>{duration(seconds ?? 0)}</td>
          </tr>
        ))}
      </tfoot>
    </table>
  );
}

function personName(entry: Entry, { people = {} }: File, reference?: string): string {
  const id = reveal(entry, reference);
  return (id && Object.hasOwn(people, id) ? people[id] : id) ?? t("withheld");
}

function Corrections({ entry, statement, file, edits = [] }: Sealed & Pick<Report, "edits">): VNode | null {
  const counted = new Set(edits.flatMap(({ corrections }) => corrections.map(({ id }) => id)));
  const list = statement.corrections.filter(({ id, work_date: day }) => counted.has(id) || (entry.from <= day && day <= entry.to));
  if (!list.length) return null;
  const said = (who?: string, reason?: string): VNode => (
    <p class="record-soft">
      <bdi>{personName(entry, file, who)}</bdi>
      {reason && ": "}
      {reason && <q dir="auto">{reasonText(reveal(entry, reason)) ?? t("withheld")}</q>}
    </p>
  );
  const change = (c: Statement["corrections"][number]): string => {
    const target = statement.punches.find(({ id }) => id === c.target);
    const next = [c.kind && shared(`kind_${c.kind}`), c.at && when(c.at), c.by_seconds && duration(c.by_seconds)]
      .filter(Boolean)
      .join(", ");
    return target && next ? t("changed", { from: punchText(target), to: next }) : target ? punchText(target) : next;
  };
  return (
    <>
      <h3>{shared("requests")}</h3>
      <ul>
        {list.map((c) => (
          <li key={c.id}>
            <strong>{[date(c.work_date), t.maybe(`op_${c.op}`) ?? shared(`op_${c.op}`)].join(" · ")}</strong>
            <p>{decisionText(c, when) || change(c)}</p>
            {said(c.author, c.reason)}
            <p class="record-soft">{`${shared(c.decision === "refused" ? "declined" : c.decision)} · ${when(c.made_at)}`}</p>
            {c.decided_by && said(c.decided_by, c.decision_reason)}
          </li>
        ))}
      </ul>
    </>
  );
}

function History({ file }: { file: File }): VNode {
  return (
    <>
      <h3>{t("history")}</h3>
      <ul>
        {entriesOf(file).map((entry) => (
          <li key={entry.index}>
            {[
              t.maybe(`entry_${entry.kind}`, { date: when(entry.sealed_at) }) ?? entry.kind,
              entry.statement && `${shared("worked")} ${duration(entry.statement.totals.worked ?? 0)}`,
            ]
              .filter(Boolean)
              .join(" · ")}
            {entry.by && <bdi class="record-soft">{personName(entry, file, entry.by)}</bdi>}
          </li>
        ))}
      </ul>
    </>
  );
}

function Dispute({ page, entry, onSent }: { page: Page; entry: Entry; onSent(text: string): void }): VNode {
  const draft = useRef<string>(undefined); // stays until the request is stored, so that a retry is a replay
  const day = useRef<HTMLInputElement>(null);
  const [failure, setFailure] = useState("");
  useLayoutEffect(() => day.current?.focus(), []);
  async function submit(form: HTMLFormElement): Promise<void> {
    draft.current ??= page.newID(Date.now());
    const body = { id: draft.current, employee: page.employee, op: "note", source: "dispute", ...Object.fromEntries(new FormData(form)) };
    const response = await page.send({ method: "POST", path: "/v1/corrections", body }).catch(() => undefined);
    if (!response) return setFailure(shared("not_sent"));
    draft.current = undefined;
    if (response.status < 300) return onSent(shared("sent"));
    const { code, field } = response.data as Schemas["Problem"];
    setFailure(shared(code === "conflict" ? "request_conflict" : field === "reason" ? "request_reason" : "request_other"));
  }
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        submit(event.currentTarget);
      }}
    >
      <label>
        <span>{shared("date")}</span>
        <input ref={day} name="work_date" type="date" min={entry.from} max={entry.to} required />
      </label>
      <label>
        <span>{shared("reason")}</span>
        <input name="reason" required maxLength={120} autocomplete="off" dir="auto" />
      </label>
      <button type="submit">{shared("send")}</button>
      {failure && <p role="alert">{failure}</p>}
    </form>
  );
}

interface Props {
  page: Page;
  report: Report;
  onChange(): Promise<void>;
  onClose(): void;
}

function Actions({ page, report, onChange, entry, file }: Props & Sealed): VNode {
  const { period, status } = report;
  const [disputing, setDisputing] = useState(false);
  const [answer, setAnswer] = useState("");
  const told = useRef<HTMLParagraphElement>(null);
  const confirmed = period.entry === entry.index && period.confirmed_at;
  const tell = (text: string): void => {
    setDisputing(false);
    setAnswer(text);
    told.current?.focus(); // the pressed button may be about to disappear
  };
  async function confirm(): Promise<void> {
    const path = `/v1/me/statements/${encodeURIComponent(period.period)}/confirmation`;
    const response = await page.send({ method: "PUT", path, body: { entry: entry.index } }).catch(() => undefined);
    if (response) await onChange();
    tell(response?.status === 200 ? "" : response?.status === 409 ? t("outdated") : shared("not_sent"));
  }
  return (
    <>
      <p ref={told} role="status" tabIndex={-1} class="record-answer">
        {[confirmed && t("confirmed", { date: when(confirmed) }), answer].filter(Boolean).join(" ")}
      </p>
      <div class="buttons">
        {!confirmed && period.state === "sealed" && (status === "verified" || status === "unverified") && (
          <button type="button" class="main" onClick={confirm}>
            {t("confirm")}
          </button>
        )}
        <button type="button" aria-expanded={disputing} onClick={() => setDisputing(!disputing)}>
          {t("dispute")}
        </button>
        <button type="button" onClick={() => download(file, `statement-${period.from}-${period.to}`)}>
          {t("download")}
        </button>
        <button type="button" onClick={() => print()}>
          {t("print")}
        </button>
      </div>
      {disputing && <Dispute page={page} entry={entry} onSent={tell} />}
    </>
  );
}

export function StatementDialog(props: Props): VNode | null {
  const { page, report, onClose } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const { file, keys } = report;
  const entry = latestOf(file);
  if (!file || !entry?.statement) return null;
  const sealed = { file, entry, statement: entry.statement };
  return (
    <dialog ref={dialog} class="question record" aria-labelledby="record-title" onClose={onClose}>
      <div class="why-title">
        <h2 id="record-title">{periodName(report.period)}</h2>
        <button type="button" onClick={() => dialog.current?.close()}>
          {t("close")}
        </button>
      </div>
      <p>
        <bdi>{reveal(entry, entry.statement.name) ?? page.employee}</bdi> · <bdi>{read("summary")?.company?.name || page.company}</bdi>
      </p>
      <Verdict report={report} />
      <Days {...sealed} />
      <Corrections {...sealed} edits={report.edits} />
      <History file={file} />
      <Actions {...props} {...sealed} />
      {keys && !report.newKeys && (
        <details>
          <summary>{t("key")}</summary>
          <p class="record-soft">{t("firstUse")}</p>
          <Keys keys={keys} />
          <code dir="ltr">punchclock verify FILE --key KEY</code>
        </details>
      )}
    </dialog>
  );
}
