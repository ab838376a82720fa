// The explanation of a day. The manager's dialog adds its buttons, and the phone page shows it as it is.

import type { ComponentChildren, VNode } from "preact";
import { marksOf, t as shared } from "../../src/messages.js";
import { dateTime, zoneSuffix } from "../lib/format";
import { isDispute, term } from "../requests/kinds";
import { bankFigures } from "./bank";
import { shares } from "./posts";
import { reasonText } from "./reasons";
import { t } from "./texts";
import {
  type Correction,
  caveats,
  change,
  completeness,
  kindName,
  nameIn,
  origin,
  type Punch,
  type Report,
  sentences,
  sum,
  when,
} from "./wording";

interface Props {
  report: Report;
  actions?: ComponentChildren;
  punchActions?(punch: Punch): ComponentChildren;
  changeActions?(correction: Correction): ComponentChildren;
}

function Figures({ lines }: { lines: [string, string][] }): VNode {
  return (
    <dl>
      {lines.map(([label, figure], i) => (
        <div key={i}>
          <dt>{label}</dt>
          <dd dir="ltr">{figure}</dd>
        </div>
      ))}
    </dl>
  );
}

function Sum({ report }: Props): VNode {
  // An explanation lists more than a stored day, so it is not shortened. An imported punch says itself when it arrived.
  const marks = report.day.marks?.filter((mark) => mark !== "shortened" && !(mark === "sent_late" && report.imported));
  return (
    <section class="why-sum">
      <h3>{t("why")}</h3>
      <Figures lines={sum(report)} />
      {report.day.shares && (
        <div class="why-shares">
          <h4>{t("shares")}</h4>
          <Figures lines={shares(report)} />
        </div>
      )}
      {report.bank && (
        <div class="why-shares">
          <h4>{term("kind_banked_overtime")}</h4>
          <Figures lines={bankFigures(report)} />
        </div>
      )}
      <ul>
        {[...sentences(report), ...marksOf({ marks } as object), ...caveats(report)].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </section>
  );
}

function Change({ report, correction }: { report: Report; correction: Correction }): VNode {
  const decided = report.decisions.find((one) => one.correction === correction.id);
  const undone = report.undone?.includes(correction.id);
  return (
    <div>
      <strong class={undone || correction.decision === "refused" ? "why-void" : ""}>{change(report, correction)}</strong>
      <small>
        <bdi>{nameIn(report.people, correction.author)}</bdi>: <q dir="auto">{reasonText(correction.reason)}</q>
      </small>
      {decided && (
        <small>
          <bdi>
            {t(isDispute(correction) ? `dispute_${decided.decision}` : decided.decision, { name: nameIn(report.people, decided.author) })}
          </bdi>{" "}
          {decided.reason && <q dir="auto">{decided.reason}</q>}
        </small>
      )}
      <small>
        {dateTime(correction.made_at, report.day.zone)}
        {undone && ` · ${t("undone")}`}
        {correction.decision === "requested" && ` · ${shared("requested")}`}
      </small>
    </div>
  );
}

export function Why({ report, actions, punchActions, changeActions }: Props): VNode {
  return (
    <div class="why">
      <Sum report={report} />
      <section>
        <h3>{t("punches") + zoneSuffix(report.day)}</h3>
        {!report.punches.length && !report.erased && <p>{t("none")}</p>}
        <ol class="why-punches">
          {report.punches.map((punch) => (
            <li key={punch.id}>
              <div>
                <strong class={punch.void ? "why-void" : ""}>
                  {kindName(punch.kind)} <time dateTime={punch.at}>{when(report, punch.at)}</time>
                </strong>
                {origin(report, punch).map((text) => (
                  <small key={text}>{text}</small>
                ))}
              </div>
              {punchActions?.(punch)}
            </li>
          ))}
        </ol>
        {actions}
        {report.corrections.length > 0 && (
          <section class="why-changes">
            <h3>{t("changes")}</h3>
            <ol>
              {report.corrections.toReversed().map((correction) => (
                <li key={correction.id}>
                  <Change report={report} correction={correction} />
                  {changeActions?.(correction)}
                </li>
              ))}
            </ol>
          </section>
        )}
      </section>
      <p class={`why-wide why-complete ${report.outstanding.length ? "why-waiting" : ""}`}>{completeness(report)}</p>
    </div>
  );
}
