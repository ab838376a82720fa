// Asks what the values mean in the columns that sort a file's rows into kinds.

import "./import.css";
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { Field } from "../lib/form";
import { kindName } from "../requests/kinds";
import { calendarText } from "../settings/calendar-texts";
import type { ControlProps } from "./import_choices";
import { heading, type Result } from "./import_result";
import { meaning, t } from "./import_texts";

type Question = Schemas["FileQuestion"];
type Props = Pick<ControlProps, "choices" | "choose">;

/**
 * Returns a file's questions without the empty cells that no row waits for. The node lists those as an open value even where a row needs
 * none, as on a free day of a rota. They matter only if more rows are held back than the other open values account for.
 */
export function questionsOf(result?: Result): Question[] {
  return (result?.file?.questions ?? []).flatMap((question) => {
    const doubts = result?.doubts?.filter(({ code, column }) => code === "unexplained" && column === question.header) ?? [];
    const filled = question.values.filter(({ value, meaning: known }) => value && !known);
    const emptyWaits = sumOfRows(doubts) > sumOfRows(filled);
    const values = question.values.filter(({ value, meaning: known }) => value || known || emptyWaits);
    return values.length ? [{ ...question, values }] : [];
  });
}

const sumOfRows = (list: { rows: number }[]): number => list.reduce((sum, { rows }) => sum + rows, 0);

const nameOf = ({ name, label }: Schemas["FileMeaning"]): string =>
  label ?? calendarText.maybe(name) ?? meaning.maybe(name) ?? kindName(name.replace(/^as:/, ""));

export function Values({ question, choices: { means = [] }, choose }: Props & { question: Question }): VNode {
  const prefix = (value: string): string => `${question.header}:${value}=`;
  const given = (value: string): string | undefined => means.find((text) => text.replace(/[^=]*$/, "") === prefix(value));
  const pick = (value: string, choice: string): void =>
    choose({ means: [...means.filter((text) => text !== given(value)), prefix(value) + choice] });
  return (
    <div class="stack">
      <div class="columns">
        {question.values.map(({ value, rows, meaning: known }) => (
          <Field key={value} label={t("valueRows", { value: value || t("blank"), n: rows })}>
            <select
              value={given(value)?.slice(prefix(value).length) ?? known ?? ""}
              onChange={(event) => pick(value, event.currentTarget.value)}
            >
              {!known && (
                <option value="" disabled>
                  {t(question.required ? "choose" : "optional")}
                </option>
              )}
              {question.meanings.map((choice) => (
                <option key={choice.name} value={choice.name}>
                  {nameOf(choice)}
                </option>
              ))}
            </select>
          </Field>
        ))}
      </div>
      {question.values.filter((value) => !value.meaning).length > 1 && (
        <p>
          <button type="button" onClick={() => pick("*", "ignore")}>
            {t("ignoreRest")}
          </button>
        </p>
      )}
    </div>
  );
}

const deservesLook = (value: Question["values"][number]): boolean => Boolean(value.suggestion) || (value.meaning ?? "ignore") !== "ignore";

function Column({ question, ...props }: Props & { question: Question }): VNode {
  // A column stays open once it is answered, so that its controls keep the focus.
  const open = useRef(false);
  open.current ||= question.required || question.values.some(deservesLook) || question.values.length === 1;
  return (
    <details class="import-more" open={open.current}>
      <summary class="button">{t("meanings", { header: heading(question.header) })}</summary>
      <Values question={question} {...props} />
    </details>
  );
}

/** Shows the columns that hold no row back, because their values are known, remembered or harmless. */
export function Questions({ questions, ...props }: Props & { questions: Question[] }): VNode {
  // The node lists the best recognised columns first, and that order changes with each answer.
  const steady = questions.toSorted((a, b) => a.header.localeCompare(b.header));
  return (
    <>
      {steady.map((question) => (
        <Column key={question.header} question={question} {...props} />
      ))}
    </>
  );
}
