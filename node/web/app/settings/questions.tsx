// The fields of the questions that the guide and a pay run's checklist ask. None has an answer until somebody gives it.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { Field } from "../lib/form";
import { t } from "./question-texts";
import { t as settings } from "./texts";
import { LunchTimes, noon } from "./usual-lunch";

interface Props {
  label: string;
  name: string;
  hint?: string;
  options: [value: string, text: string][];
  value: string;
  set(value: string): void;
}

export function Question({ label, name, hint, options, value, set }: Props): VNode {
  return (
    <Field label={label} hint={hint}>
      <select name={name} required value={value} onChange={(event) => set(event.currentTarget.value)}>
        {!value && <option value="">{settings("choose")}</option>}
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}

/** Returns the states of a country, or nothing if the same rules and holidays apply throughout it. */
export function statesOf({ countries, states = [] }: Schemas["Countries"], country: string): Props["options"] {
  const places = [...countries, ...states].filter(({ code }) => code.startsWith(`${country}-`));
  return places.map(({ code, name }) => [code, name.replace(/^.*: /, "")]);
}

export function LunchQuestion(): VNode {
  const { deduct_lunch, usual_lunch, confirmed } = useApp().company;
  const stored = confirmed?.includes("lunch") ? "paid" : "";
  const [answer, setAnswer] = useState(deduct_lunch ? "deducted" : stored);
  const [lunch, setLunch] = useState(usual_lunch ?? noon);
  const options: Props["options"] = [
    ["deducted", t("deducted")],
    ["paid", t("lunchPaid")],
  ];
  return (
    <>
      <Question label={t("lunch")} name="deduct_lunch" options={options} value={answer} set={setAnswer} />
      {answer === "deducted" && (
        <>
          <LunchTimes value={lunch} set={setLunch} />
          <small>{t("usual")}</small>
        </>
      )}
    </>
  );
}

export function OutsideShiftQuestion({ isOpen }: { isOpen?: boolean }): VNode {
  const { outside_shift, confirmed } = useApp().company;
  const stored = confirmed?.includes("outside_shift") ? "paid" : "";
  const [answer, setAnswer] = useState(outside_shift && !isOpen ? "approved" : stored);
  const options: Props["options"] = [
    ["paid", t("allPaid")],
    ["approved", t("onlyApproved")],
  ];
  const hint = answer === "approved" ? t("mustPay") : undefined;
  return <Question label={t("outside_shift")} name="approve_overtime" hint={hint} options={options} value={answer} set={setAnswer} />;
}

/** Reads LunchQuestion and OutsideShiftQuestion from their form, as far as it has them. */
export function enteredAnswers(value: (name: string) => string): Schemas["CompanyChange"] {
  const is = (name: string, answer: string): boolean | undefined => (value(name) ? value(name) === answer : undefined);
  const deduct_lunch = is("deduct_lunch", "deducted");
  const usual_lunch = deduct_lunch ? { start: value("usual_lunch.start"), end: value("usual_lunch") } : undefined;
  return { deduct_lunch, usual_lunch, approve_overtime: is("approve_overtime", "approved") };
}
