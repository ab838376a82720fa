// The employee's sealed periods, below the timesheet. This bundle has its own copy of the texts, so the page tells it the
// language.

import { render, type VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { speak } from "../../src/messages.js";
import { latestOf } from "./file";
import { StatementDialog } from "./statement";
import { type Page, reviewStored, update } from "./storage";
import { t } from "./texts";
import { Evidence, periodName, Verdict } from "./verdict";
import { acceptKeys, isAlarming, type Report, type Review, startOver } from "./witness";
import "./record.css";

const shownAtFirst = 3;

/** An amendment stays in view until the person confirms it. */
const needsAttention = (report: Report): boolean => isAlarming(report) || Boolean(report.amended);

interface Actions {
  show(): void;
  startOver(): void;
  acceptKeys(): void;
}

function Row({ report, on }: { report: Report; on: Actions }): VNode {
  const { period, file, alarm, lost, newKeys } = report;
  const name = periodName(period);
  const canShow = latestOf(file) || (!alarm && period.entry !== undefined && period.state !== "sealing");
  return (
    <li>
      <h3>{name}</h3>
      <Verdict report={report} />
      <div class="buttons">
        {canShow && (
          <button type="button" aria-label={`${t("show")}: ${name}`} onClick={on.show}>
            {t("show")}
          </button>
        )}
        <Evidence report={report} />
        {newKeys && (
          <button type="button" onClick={on.acceptKeys}>
            {t("acceptKey")}
          </button>
        )}
        {lost && (
          <button type="button" onClick={on.startOver}>
            {t("startOver")}
          </button>
        )}
      </div>
      {lost && <p class="record-soft">{t("startOverHint")}</p>}
    </li>
  );
}

function Records({ page, body, outside }: { page: Page; body: HTMLElement; outside: HTMLElement }): VNode | null {
  const [result, setResult] = useState<Pick<Review, "available" | "reports">>();
  const [shown, setShown] = useState<string>();
  const [all, setAll] = useState(false);
  const load = async (wanted?: string): Promise<void> => {
    const next = await reviewStored(page, wanted).catch(() => ({ available: false, reports: [] }));
    if (!outside.isConnected) return;
    // Nobody would see an alarm below two weeks of days.
    if (next.reports.some(needsAttention) && body.previousElementSibling?.id === "sheet") body.previousElementSibling.before(body);
    setResult(next);
    setShown(wanted);
  };
  useEffect(() => void load(), []);
  const chosen = result?.reports.find(({ period }) => period.period === shown);
  useEffect(() => {
    const close = (): void => setShown(undefined);
    const changed = (): Promise<void> => load(shown);
    render(chosen && latestOf(chosen.file) && <StatementDialog page={page} report={chosen} onChange={changed} onClose={close} />, outside);
  }, [chosen]);
  if (!result) return <div aria-busy="true" />;
  const { available, reports } = result;
  if (available && !reports.length) return null;
  const listed = reports.filter((report, i) => all || i < shownAtFirst || needsAttention(report) || report.evidence.length);
  const actions = (report: Report): Actions => ({
    show: () => (report.status === "verified" ? setShown(report.period.period) : load(report.period.period)),
    startOver: () => update(page, (stored) => startOver(stored, report, page.now())).then(() => load()),
    acceptKeys: () => update(page, (stored) => acceptKeys(stored, report.newKeys ?? [])).then(() => load()),
  });
  return (
    <section class="record" aria-labelledby="records-title">
      <h2 id="records-title">{t("title")}</h2>
      {!available && <p class="record-soft">{t("unavailable")}</p>}
      <ul>
        {listed.map((report) => (
          <Row key={report.period.period} report={report} on={actions(report)} />
        ))}
      </ul>
      {listed.length < reports.length && (
        <button type="button" onClick={() => setAll(true)}>
          {t("earlier")}
        </button>
      )}
    </section>
  );
}

/** Returns a function that removes everything again. The dialog is a child of the body, so that it can be printed alone. */
export function open(body: HTMLElement, language: string, page: Page): () => void {
  speak(language);
  const outside = document.body.appendChild(Object.assign(document.createElement("div"), { className: "record-outside" }));
  render(<Records page={page} body={body} outside={outside} />, body);
  return () => {
    for (const root of [body, outside]) render(null, root);
    outside.remove();
  };
}
