// Shows what a change would do: first in total, then for the people who differ from the rest, and then for everyone.

import "../people/import.css";
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { dateRange } from "../lib/format";
import { CostEffect } from "../wages/figures";
import { columnLines, exceptionLines, figureLines, removalLines, samePayLines } from "./effect-lines";
import { t } from "./effect-texts";

type Change = Schemas["PersonImpact"];
type Total = Schemas["ImpactTotal"];
type Impact = Schemas["Impact"];

const shownAtFirst = 5;
/** So many unusual people are shown at once, because they are what the preview is read for. */
const mostUnusual = 20;

interface RowProps {
  children: ComponentChildren;
  figures: string[];
  exceptions: string[];
  notes?: string[];
}

function Row({ children, figures, exceptions, notes = [] }: RowProps): VNode {
  return (
    <tr>
      <td>{children}</td>
      <td>
        {figures.map((line) => (
          <div key={line}>{line}</div>
        ))}
        {exceptions.map((line) => (
          <div key={line} class="import-exception">
            {line}
          </div>
        ))}
        {notes.map((line) => (
          <small key={line}>{line}</small>
        ))}
      </td>
    </tr>
  );
}

function TotalRow({ total, ahead }: { total?: Total; ahead?: boolean }): VNode | null {
  if (!total || total.people < 2) return null;
  const figures = columnLines(total);
  return (
    <Row figures={figures.length || total.exceptions ? figures : samePayLines(total)} exceptions={exceptionLines(total)}>
      <strong>{t("total", { n: total.people })}</strong>
      {ahead && <small>{t("ahead")}</small>}
    </Row>
  );
}

function People({ title, list }: { title?: string; list: Change[] }): VNode | null {
  if (!list.length) return null;
  return (
    <tbody>
      {title && (
        <tr>
          <th colSpan={2} scope="rowgroup">
            {title}
          </th>
        </tr>
      )}
      {list.map((change) => (
        <Row
          key={change.employee}
          figures={figureLines(change)}
          exceptions={exceptionLines(change.pay, change.ahead)}
          notes={removalLines(change)}
        >
          <bdi>{change.name ?? change.employee}</bdi>
          {change.from && change.to && <small>{dateRange(change.from, change.to)}</small>}
        </Row>
      ))}
    </tbody>
  );
}

function Changes({ title, list = [], total, ahead }: { title: string; list?: Change[]; total?: Total; ahead?: Total }): VNode | null {
  const [all, setAll] = useState(false);
  if (!list.length) return null;
  const ids = new Set([...(total?.unusual ?? []), ...(ahead?.unusual ?? [])]);
  const byID = new Map(list.map((change) => [change.employee, change]));
  const unusual = [...ids].flatMap((id) => byID.get(id) ?? []);
  const rest = list.filter(({ employee }) => !ids.has(employee));
  const shownUnusual = all ? unusual : unusual.slice(0, mostUnusual);
  const shownRest = all ? rest : rest.slice(0, unusual.length ? 1 : shownAtFirst);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section class="card flush import-preview import-effect" aria-label={title} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th colSpan={2}>{title}</th>
            </tr>
          </thead>
          <tbody>
            <TotalRow total={total} />
            <TotalRow total={ahead} ahead />
          </tbody>
          <People title={`${t("unusual")} · ${unusual.length}`} list={shownUnusual} />
          <People title={unusual.length ? `${t("rest")} · ${rest.length}` : undefined} list={shownRest} />
        </table>
      </section>
      {list.length > shownUnusual.length + shownRest.length && (
        <button type="button" onClick={() => setAll(true)}>
          {t("all")}
        </button>
      )}
    </>
  );
}

export function PeopleChanged({ impact }: { impact: Impact }): VNode {
  const { exact, continues, checked_from: from, checked_to: to } = impact;
  const showsHours = [impact.total, impact.total_ahead, impact.closed_total].some((total) => columnLines(total).length > 0);
  const compared = (!exact || continues) && from && to && t("compared", { dates: dateRange(from, to) });
  return (
    <>
      <CostEffect cost={impact.cost} />
      {showsHours && <p class="soft">{t("onlyChanged")}</p>}
      <Changes title={t("open")} list={impact.changes} total={impact.total} ahead={impact.total_ahead} />
      <Changes title={t("closed")} list={impact.closed_changes} total={impact.closed_total} />
      {(compared || continues) && (
        <p class="soft">
          {compared} {continues && t("continues")}
        </p>
      )}
    </>
  );
}

/** The preview of an import. */
export function Effect({ impact }: { impact?: Impact }): VNode | null {
  if (!impact) return null;
  return (
    <>
      <PeopleChanged impact={impact} />
      {!impact.exact && <p class="notice wait">{t("partial", { n: impact.checked_people })}</p>}
    </>
  );
}
