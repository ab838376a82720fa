// All questions about a file on one screen. The node leaves a doubt out of its response once another parameter than `answer` has
// settled it, so the page remembers the doubts that it has shown, and keeps their controls.

import type { VNode } from "preact";
import { useId, useRef } from "preact/hooks";
import type { Schemas } from "../lib/api";
import type { Choices, ControlProps, Reading } from "./import_choices";
import { answerText, doubtText, exampleText } from "./import_doubt_texts";
import { Questions, questionsOf, Values } from "./import_questions";
import { cell, Extent, heading, label, stake } from "./import_result";
import { meaning, t } from "./import_texts";

type Doubt = Schemas["WarningCause"];
type Choice = NonNullable<Doubt["choices"]>[number];

/** The parameters that apply to a whole file, with the choices to offer when the node names none. */
const fileWide = {
  encoding: {
    code: "unknown_encoding",
    names: ["windows-1252", "windows-1250", "windows-1254", "windows-1251", "windows-1256", "gb18030", "macintosh", "utf-16le", "utf-8"],
  },
  date_order: { code: "ambiguous_date_order", names: ["dmy", "mdy", "ymd"] },
  repeat_names: { code: "unnamed", names: ["1"] },
};

/** Returns the value of a parameter that an earlier file has supplied. */
export function recalled(file: Schemas["FileReport"] | undefined, parameter: string): string | undefined {
  return file?.recalled?.find((option) => option.startsWith(`${parameter}=`))?.slice(parameter.length + 1);
}

/** Returns a reading's doubts. A remembered option is among them as an answered one, so that it can be changed in the same way. */
function doubtsOf({ result, faults }: Reading): Doubt[] {
  const list = (result?.doubts ?? []).filter(({ code }) => code !== "dependent");
  for (const [parameter, { code, names }] of Object.entries(fileWide)) {
    const answer = recalled(result?.file, parameter);
    if (!answer && !faults?.some((fault) => fault.code === code)) continue;
    const choices = [...new Set(names.concat(answer ?? []))].map((name) => ({ name, parameter, value: name, effect: "" }));
    list.push({ code, answer, choices, rows: 0, examples: [], lines: [] });
  }
  return list;
}

function isGiven(choices: Choices, { name, parameter, value }: Choice): boolean {
  if (parameter === "map") return `${name}=${choices.map[name]}` === value;
  return [choices[parameter as keyof Choices]].flat().includes(value);
}

/** Returns the choice that the person has made. Doubts can share a parameter, so several may be given, of which the node obeys this one. */
function chosen(choices: Choices, doubt: Doubt): Choice | undefined {
  const given = doubt.choices?.filter((choice) => isGiven(choices, choice)) ?? [];
  return given.findLast(({ name }) => name !== "skip") ?? given[0];
}

const isASCII = (text: string): boolean => /^[ -~]*$/.test(text);

/** Drops the answers about headers and values that the new encoding spells differently, because the node would not find them. */
function withEncoding(choices: Choices, encoding?: string): Choices {
  const map = Object.fromEntries(Object.entries(choices.map).filter(([, header]) => isASCII(header)));
  return { ...choices, encoding, map, ignore: choices.ignore?.filter(isASCII), means: choices.means?.filter(isASCII) };
}

function without(choices: Choices, { name, parameter, value }: Choice): Choices {
  if (parameter === "encoding") return withEncoding(choices);
  if (parameter === "map") return { ...choices, map: Object.fromEntries(Object.entries(choices.map).filter(([field]) => field !== name)) };
  const given = choices[parameter as keyof Choices];
  return { ...choices, [parameter]: Array.isArray(given) ? given.filter((other) => other !== value) : undefined };
}

function withChoice(choices: Choices, { column }: Doubt, { name, parameter, value }: Choice): Choices {
  const means = choices.means?.filter((answer) => !answer.startsWith(`${column}:`));
  switch (parameter) {
    case "map":
      return { ...choices, means, map: { ...choices.map, [name]: value.slice(name.length + 1) } };
    case "ignore":
      return { ...choices, means, ignore: [...(choices.ignore ?? []), value] };
    case "answer":
      return { ...choices, answer: [...(choices.answer ?? []).filter((other) => !other.startsWith(value.slice(0, -name.length))), value] };
    case "encoding":
      return withEncoding(choices, value);
    default:
      return { ...choices, [parameter]: value };
  }
}

/** The two doubts about totals share the texts of their examples and choices. */
const wordedAs = (code: string): string => (code === "longer_total" ? "other_total" : code);

function ChoiceText({ code, choice: { name, parameter, sample, effect } }: { code: string; choice: Choice }): VNode {
  if (parameter === "encoding")
    return (
      <span>
        <bdi>{sample}</bdi> <bdi class={sample ? "soft" : undefined}>{name}</bdi>
      </span>
    );
  if (parameter === "map") return <span>{answerText("map", { field: label(name) })}</span>;
  const text =
    code === "bank_rate" && name !== "skip"
      ? answerText("rate", { percent: Number(name) * 100 })
      : (answerText.maybe(`${wordedAs(code)}_${name}`) ?? answerText.maybe(parameter) ?? answerText.maybe(name));
  return (
    <span>
      {text ?? meaning.maybe(code === "period" && name !== "skip" ? `per_${name}` : name) ?? effect}
      {sample && `: ${cell(sample)}`}
    </span>
  );
}

/** The values of these doubts say nothing that the question does not. */
const withoutValues = ["unused_column", "period", "no_times", "too_long", "shift_words"];

function Examples({ doubt }: { doubt: Doubt }): VNode {
  const { code, examples, rows } = doubt;
  const lines = examples.flatMap((example) => {
    const value = withoutValues.includes(code) ? undefined : example.value;
    const text = value && (exampleText.maybe(wordedAs(code), { value }) ?? exampleText("quoted", { value }));
    const amount = stake(example);
    return text || amount ? [{ line: example.line, text: [text, amount].filter(Boolean).join(" · ") }] : [];
  });
  return (
    <div>
      {lines.map(({ line, text }, i) => (
        <div key={i}>
          <b>{t("line", { n: line })}</b> {text}
        </div>
      ))}
      {(rows > 1 || !lines.length) && <Extent cause={doubt} />}
    </div>
  );
}

function Card({ doubt, all, result, choices, choose }: ControlProps & { doubt: Doubt; all: Doubt[] }): VNode {
  const group = useId();
  const { code, column = "", examples } = doubt;
  const current = chosen(choices, doubt);
  const question = code === "unexplained" ? questionsOf(result).find(({ header }) => header === column) : undefined;
  const pick = (choice: Choice): void => {
    // A parameter that also answers another doubt stays, unless it would override the new answer.
    const isShared = all.some((other) => other !== doubt && chosen(choices, other)?.value === current?.value);
    const stays = !current || (isShared && choice.name !== "skip");
    choose(withChoice(stays ? choices : without(choices, current), doubt, choice));
  };
  return (
    <fieldset class="card import-doubt">
      <legend>{doubtText.maybe(code, { header: heading(column), value: examples[0]?.value ?? "" }) ?? examples[0]?.message}</legend>
      {doubt.rows > 0 && <Examples doubt={doubt} />}
      {question && <Values question={question} choices={choices} choose={choose} />}
      {doubt.choices?.map((choice) => (
        <label key={choice.value} class="check">
          <input type="radio" name={group} checked={choice.name === (current?.name ?? doubt.answer)} onChange={() => pick(choice)} />
          <ChoiceText code={code} choice={choice} />
        </label>
      ))}
      {current && (
        <button type="button" onClick={() => choose(without(choices, current))}>
          {t("clearAnswer")}
        </button>
      )}
    </fieldset>
  );
}

/** Answers all open questions about columns of which the node has recognised nothing. */
function IgnoreUnknown({ open, result, choices, choose }: ControlProps & { open: Doubt[] }): VNode | null {
  const isUnknown = ({ column, choices: offered }: Doubt): boolean => {
    const values = result?.file?.questions?.find(({ header }) => header === column)?.values ?? [];
    return Boolean(offered?.some(({ parameter }) => parameter === "ignore")) && !values.some((value) => value.meaning ?? value.suggestion);
  };
  const headers = open.filter(isUnknown).map(({ column = "" }) => column);
  if (headers.length < 2) return null;
  return (
    <p class="row">
      <button type="button" onClick={() => choose({ ignore: [...(choices.ignore ?? []), ...headers] })}>
        {t("ignoreColumns", { n: headers.length })}
      </button>
      <small>{headers.map(heading).join(", ")}</small>
    </p>
  );
}

const keyOf = ({ code, column = "" }: Doubt): string => `${code} ${column}`;

export function Doubts(props: ControlProps): VNode {
  const { result, choices } = props;
  const questions = questionsOf(result);
  const options = result?.file?.recalled ?? [];
  // A doubt comes twice if the company remembers its answer for only some values. The open part then replaces the other.
  const latest = new Map(
    doubtsOf(props)
      .toSorted((a, b) => Number(!a.answer) - Number(!b.answer))
      .map((doubt) => [keyOf(doubt), doubt]),
  );
  // These maps keep the order in which the doubts first came, so that no answer moves a control.
  const seen = useRef(new Map<string, Doubt>()).current;
  const asked = useRef(new Set<string>()).current;
  for (const [key, doubt] of latest) {
    seen.set(key, doubt);
    if (!doubt.answer) asked.add(key);
  }
  const explains = (doubt: Doubt, header: string): boolean => doubt.code === "unexplained" && doubt.column === header;
  const all = [...seen]
    .filter(([key, doubt]) => latest.has(key) || chosen(choices, doubt) || questions.some(({ header }) => explains(doubt, header)))
    .map(([key, doubt]) => (latest.has(key) ? doubt : { ...doubt, answer: undefined }))
    .toSorted((a, b) => Number(b.code === "unknown_encoding") - Number(a.code === "unknown_encoding")); // other answers depend on it
  const card = (doubt: Doubt): VNode => <Card key={keyOf(doubt)} {...props} doubt={doubt} all={all} />;
  const fresh = all.filter((doubt) => asked.has(keyOf(doubt)));
  const earlier = all.filter((doubt) => !asked.has(keyOf(doubt)));
  const columns = options.filter((option) => option.startsWith("map=")).map((option) => option.split("="));
  return (
    <>
      {fresh.length > 0 && (
        <section class="stack import-doubts" aria-label={t("questions")}>
          <h3>{t("questions")}</h3>
          <IgnoreUnknown {...props} open={[...latest.values()].filter((doubt) => !doubt.answer && !chosen(choices, doubt))} />
          {fresh.map(card)}
        </section>
      )}
      {earlier.length + columns.length > 0 && (
        <details class="import-more">
          <summary class="button">{t("earlierAnswers", { n: earlier.length + columns.length })}</summary>
          <div class="stack">
            {earlier.map(card)}
            {columns.map(([, name, ...header]) => (
              <p key={name}>{t("recalledColumn", { header: heading(header.join("=")), field: label(name) })}</p>
            ))}
          </div>
        </details>
      )}
      <Questions {...props} questions={questions.filter(({ header }) => !all.some((doubt) => explains(doubt, header)))} />
    </>
  );
}
