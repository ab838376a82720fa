// How a file was understood, and what becomes of its rows.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { date, duration } from "../lib/format";
import { brokenRule } from "../lib/words";
import { column, fault, t } from "./import_texts";
import { t as people } from "./texts";

export type Result = Schemas["RosterResult"];

type Cause = Schemas["WarningCause"];

export const heading = (header: string): string => (/^#\d+$/.test(header) ? t("position", { n: header.slice(1) }) : header);

/** Further columns of a kind are numbered, as in out2. */
export const label = (name = "", file?: Result["file"]): string =>
  column.maybe(name.replace(/\d$/, ""))?.concat(name.replace(/\D+/, " ").trimEnd()) ??
  file?.columns.find((match) => match.column === name)?.header ??
  name;

function reason({ code, field = "", fault: cause }: Result["refused"][number], file: Result["file"]): string {
  const values = { field: label(field, file), value: cause?.value ?? "" };
  if (code === "conflict" && field === "site") return people("oneMove");
  const general = ["email", "active_to"].includes(field) ? "guarded" : "value";
  return (
    brokenRule({ code, field }) ?? fault.maybe(cause?.code ?? code, values) ?? fault.maybe(field) ?? fault(field ? general : "row", values)
  );
}

function doubt({ field, suggestion: name }: NonNullable<Result["warnings"]>[number], file: Result["file"]): string {
  if (field === "roles") return people("returns");
  const text = t.maybe(`warn_${field}`) ?? t(field === "date" ? "check" : "unknown", { field: label(field, file) });
  return name ? `${text} ${t("suggest", { name })}` : text;
}

/** Spells out the month, so that a wrong date order shows. */
const cell = (text: string): string => (/^\d{4}-\d\d-\d\d$/.test(text) && Date.parse(text) ? date(text, { dateStyle: "long" }) : text);

export function Preview({ file }: { file: Schemas["FileReport"] }): VNode {
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section class="card flush import-preview" aria-label={t("preview")} tabIndex={0}>
        <table>
          <thead>
            <tr>
              {file.columns.map((match) => (
                <th key={match.column}>
                  {label(match.column, file)}
                  {label(match.column, file) !== match.header && (
                    <small>
                      <bdi>{match.header}</bdi>
                    </small>
                  )}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {file.preview?.map((row, n) => (
              <tr key={n}>
                {row.map((text, i) => (
                  <td key={i}>
                    <bdi>{cell(text)}</bdi>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {file.ignored && <p class="soft">{t("ignored", { columns: file.ignored.map(heading).join(", ") })}</p>}
    </>
  );
}

function RefusedLines({ lines }: { lines: [number, string][] }): VNode | null {
  const [shown, setShown] = useState(8);
  if (!lines.length) return null;
  return (
    <ul class="notice import-lines bad">
      {lines.slice(0, shown).map(([n, text]) => (
        <li key={n + text}>
          <b>{t("line", { n })}</b> {text}
        </li>
      ))}
      {lines.length > shown && (
        <li>
          <button type="button" onClick={() => setShown(lines.length)}>
            {t("more", { n: lines.length - shown })}
          </button>
        </li>
      )}
    </ul>
  );
}

function causeText({ code, examples: [first] }: Cause, file: Result["file"]): string {
  const { value = "", message = "" } = first ?? {};
  const known = t.maybe(`warn_${code}`, { value });
  if (known) return known;
  const isOfFile = file?.warnings?.some((warning) => warning.code === code);
  return isOfFile ? message : doubt({ number: 0, detail: "", field: code, suggestion: value }, file);
}

/** Says each cause once, with the rows that have the most at stake first. */
function Causes({ causes, file }: { causes: Cause[]; file: Result["file"] }): VNode | null {
  if (!causes.length) return null;
  return (
    <ul class="notice import-lines wait">
      {causes.map((cause) => {
        const lines = [...new Set([...cause.examples.map(({ line }) => line), ...cause.lines])];
        const stake = cause.hours
          ? t("hoursAtStake", { hours: duration(cause.hours * 3600) })
          : cause.days && t("daysAtStake", { n: cause.days });
        return (
          <li key={cause.code}>
            <b>{t("line", { n: lines[0] ?? 0 })}</b> {causeText(cause, file)}
            {cause.rows > 1 && (
              <details>
                <summary>
                  {t("rowsInAll", { n: cause.rows })} {stake || ""}
                </summary>
                {lines.join(", ")}
                {cause.rows > lines.length && ", …"}
              </details>
            )}
          </li>
        );
      })}
    </ul>
  );
}

export function Outcome({ result }: { result: Result }): VNode {
  const { file, refused, causes = [], skipped = [] } = result;
  const counts = [
    ["created", result.created, "good"],
    ["changed", result.changed, "info"],
    ["unchanged", result.unchanged, ""],
    ["skipped", skipped.length + (file?.skipped?.length ?? 0), ""],
    ["refused", refused.length, "bad"],
  ] as const;
  return (
    <>
      <p class="row" role="status">
        {counts.map(
          ([key, n, tone]) =>
            n > 0 && (
              <span key={key} class={`badge ${tone}`}>
                {t(key, { n })}
              </span>
            ),
        )}
      </p>
      <RefusedLines lines={refused.map((line) => [line.number, reason(line, file)])} />
      <Causes causes={causes} file={file} />
      {file?.uncompared && <p class="soft">{t("uncompared", { n: file.uncompared })}</p>}
    </>
  );
}
