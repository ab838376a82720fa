// How a file was understood, and what becomes of its rows.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { date, duration } from "../lib/format";
import { brokenRule } from "../lib/words";
import { doubtText } from "./import_doubt_texts";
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

/** Follows the page's general words with the node's own, which are always in English. */
export function Detail({ text }: { text: string }): VNode {
  return <bdi lang="en">{text.replace(/^[a-z]/, (letter) => letter.toUpperCase())}</bdi>;
}

/** Each of these codes has several causes, so its translation cannot name the true one. */
const broadCodes = ["repeated_entry", "same_date", "contradiction", "conflict", "bad_date"];

function Reason({ line, file }: { line: Result["refused"][number]; file: Result["file"] }): VNode {
  const { code, field = "", fault: cause, detail } = line;
  const key = cause?.code ?? code;
  const values = { field: label(field, file), value: cause?.value ?? "" };
  const rule = code === "conflict" && field === "site" ? people("oneMove") : brokenRule({ code, field });
  const translated = fault.maybe(key, values);
  const exact = rule ?? (broadCodes.includes(key) ? undefined : translated);
  if (exact) return <>{exact}</>;

  const aboutField = ["email", "active_to"].includes(field) ? fault("guarded", values) : t("check", values);
  const general = translated ?? fault.maybe(field) ?? (field && aboutField);
  return (
    <>
      {general} <Detail text={detail} />
    </>
  );
}

/** Spells out the month, so that a wrong date order shows. */
export const cell = (text: string): string =>
  /^\d{4}-\d\d-\d\d$/.test(text) && Date.parse(text) ? date(text, { dateStyle: "long" }) : text;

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

function RefusedLines({ lines, file }: { lines: Result["refused"]; file: Result["file"] }): VNode | null {
  const [shown, setShown] = useState(8);
  if (!lines.length) return null;
  return (
    <ul class="notice import-lines bad">
      {lines.slice(0, shown).map((line) => (
        <li key={line.number}>
          <b>{t("line", { n: line.number })}</b> <Reason line={line} file={file} />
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

export function stake({ hours, days }: { hours?: number; days?: number }): string {
  if (hours) return t("hoursAtStake", { hours: duration(hours * 3600) });
  return days ? t("daysAtStake", { n: days }) : "";
}

/** Says how many rows a note or a doubt has, and lists them on demand. */
export function Extent({ cause }: { cause: Cause }): VNode {
  return (
    <details>
      <summary>
        {t("rowsInAll", { n: cause.rows })} {stake(cause)}
      </summary>
      {cause.lines.join(", ")}
      {cause.rows > cause.lines.length && ", …"}
    </details>
  );
}

function noteText({ code, examples: [first] }: Cause): string {
  const { value = "", message = "" } = first ?? {};
  switch (code) {
    case "roles":
      return people("returns");
    case "date":
      return t("check", { field: label(code) });
    case "employee":
    case "calendar":
      return t("unknown", { field: value });
    case "kind":
      return `${t("unknown", { field: label(code) })} ${value && t("suggest", { name: value })}`;
    default:
      return t.maybe(`note_${code}`, { value }) ?? doubtText.maybe(code, { value }) ?? message;
  }
}

/** Says each cause once, with the rows that have the most at stake first. */
function Notes({ causes }: { causes: Cause[] }): VNode | null {
  if (!causes.length) return null;
  return (
    <ul class="notice import-lines info">
      {causes.map((cause) => (
        <li key={cause.code}>
          <b>{t("line", { n: cause.examples[0]?.line ?? 0 })}</b> {noteText(cause)}
          {cause.rows > 1 && <Extent cause={cause} />}
        </li>
      ))}
    </ul>
  );
}

/** Returns one fault for each row that is wrong, rather than held back. */
export function faulty({ refused }: Result): Result["refused"] {
  const wrong = refused.filter((line) => !line.fault?.held);
  return [...new Map(wrong.map((line) => [line.number, line])).values()];
}

interface OutcomeProps {
  result: Result;
  /** The import has been carried out. */
  done?: boolean;
  /** What is new or unchanged is counted in punches. Everything else is always counted in rows. */
  inPunches?: boolean;
}

export function Outcome({ result, done, inPunches }: OutcomeProps): VNode {
  const { file, causes = [], held = 0 } = result;
  const refused = faulty(result);
  const skipped = [...(result.skipped ?? []), ...(file?.skipped ?? []).filter(({ line }) => line > (file?.header_line ?? 0))];
  const dependent = result.doubts?.find(({ code }) => code === "dependent")?.rows;
  const newPunches = done ? "createdPunches" : "pendingPunches";
  const counts = [
    [inPunches ? newPunches : "created", result.created, "good"],
    ["changed", result.changed, "info"],
    [inPunches ? "unchangedPunches" : "unchanged", result.unchanged, ""],
    ["skipped", skipped.length, ""],
    ["held", held, "wait"],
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
      {held > 0 && (
        <p class="notice wait">
          {t(done ? "heldDone" : "heldPreview")} {dependent && t("dependent", { n: dependent })}
        </p>
      )}
      <RefusedLines lines={refused} file={file} />
      <Notes causes={causes} />
      {file?.uncompared && <p class="soft">{t("uncompared", { n: file.uncompared })}</p>}
    </>
  );
}
