// One person's days, on screen and on paper.

import type { ComponentChildren, VNode } from "preact";
import type { Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { date, dateRange, zoneSuffix } from "../lib/format";
import { setQuery } from "../lib/router";
import { word } from "../lib/words";
import { cellOn, datesOf, hours, notesOf, type Row, type Sheet, signed, sumsOf, timesOf } from "./data";
import { Parts } from "./parts";
import { t } from "./texts";

/** A phone has room only for the total. */
const columnClass = (name: string): string => `number ${name} ${name === "total" ? "" : "desktop"}`;

const figures = (row: Row, of?: Schemas["GridHours"]): VNode[] =>
  sumsOf([row]).map((name) => (
    <td key={name} class={columnClass(name)}>
      {hours(of?.[`${name}_seconds`])}
    </td>
  ));

export function PersonSheet({ sheet, row, children }: { sheet: Sheet; row: Row; children: ComponentChildren }): VNode {
  return (
    <section class="sheet-person stack">
      <div class="heading">
        <h2>
          <bdi>{row.name ?? row.employee}</bdi>
        </h2>
        <span class="soft">
          <bdi>{useApp().company.name}</bdi> · <bdi>{row.employee}</bdi> · {dateRange(sheet.from, sheet.to)}
        </span>
      </div>
      <div class="card flush">
        <table>
          <thead>
            <tr>
              <th scope="col">{word("date")}</th>
              <th scope="col">{t("times") + zoneSuffix(row.days.at(-1))}</th>
              {(["breaks", ...sumsOf([row])] as const).map((name) => (
                <th key={name} scope="col" class={columnClass(name)}>
                  {t(name)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {datesOf(sheet).map((day) => (
              <Line key={day} row={row} day={day} />
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row" colSpan={2}>
                {t("total")}
              </th>
              <td class="desktop" />
              {figures(row, row)}
            </tr>
          </tfoot>
        </table>
      </div>
      {row.parts && (
        <div class="card flush">
          <Parts rows={[row]} />
        </div>
      )}
      {row.adjustment_seconds && <p class="notice info">{t("adjustment", { hours: signed(row.adjustment_seconds) })}</p>}
      {children}
      <div class="signatures">
        <p>{t("employee")}</p>
        <p>{t("manager")}</p>
      </div>
    </section>
  );
}

function Line({ row, day }: { row: Row; day: string }): VNode {
  const cell = cellOn(row, day);
  return (
    <tr>
      <th scope="row">
        <button type="button" class="quiet" data-date={day} onClick={() => setQuery({ employee: row.employee, date: day })}>
          {date(day)}
        </button>
      </th>
      <td>
        <div class="row">
          {timesOf(cell).map((text) => (
            <span key={text}>{text}</span>
          ))}
          {notesOf(cell).map(({ text, tone }) => (
            <span key={text} class={`badge ${tone}`}>
              {text}
            </span>
          ))}
        </div>
      </td>
      <td class={columnClass("breaks")}>{hours(cell?.break_seconds)}</td>
      {figures(row, cell)}
    </tr>
  );
}
