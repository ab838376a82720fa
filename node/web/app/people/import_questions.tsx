// Asks what the values mean in the columns that sort a file's rows into kinds.

import "./import.css";
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { Field } from "../lib/form";
import { heading } from "./import_result";
import { meaning, t } from "./import_texts";

type Question = Schemas["FileQuestion"];

interface Props {
  /** The answers so far, as the parameter `means` takes them. */
  means?: string[];
  /** Names a meaning that only one kind of import has. */
  name?(meaning: string): string | undefined;
  answer(means: string[]): void;
}

const deservesLook = (value: Question["values"][number]): boolean => Boolean(value.suggestion) || (value.meaning ?? "ignore") !== "ignore";

function Column({ question, means = [], name, answer }: Props & { question: Question }): VNode {
  // A column stays open once it is answered, so that its controls keep the focus.
  const open = useRef(false);
  open.current ||= question.required || question.values.some(deservesLook) || question.values.length === 1;
  const prefix = (value: string): string => `${question.header}:${value}=`;
  const given = (value: string): string | undefined => means.find((text) => text.replace(/[^=]*$/, "") === prefix(value));
  const pick = (value: string, choice: string): void => answer([...means.filter((text) => text !== given(value)), prefix(value) + choice]);
  return (
    <details class="import-more" open={open.current}>
      <summary class="button">{t("meanings", { header: heading(question.header) })}</summary>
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
                    {choice.label ?? name?.(choice.name) ?? meaning.maybe(choice.name) ?? choice.name.replace(/^as:/, "")}
                  </option>
                ))}
              </select>
            </Field>
          ))}
        </div>
        <p class="row">
          {question.values.some((value) => !value.meaning) && (
            <button type="button" onClick={() => pick("*", "ignore")}>
              {t("ignoreRest")}
            </button>
          )}
          <small>{t("remembered")}</small>
        </p>
      </div>
    </details>
  );
}

export function Questions({ questions = [], ...props }: Props & { questions?: Question[] }): VNode {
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
