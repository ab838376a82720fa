// What a company has not said about its pay rules, and the years that its calendars lack.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { address, call, type Schemas, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { Action, Form } from "../lib/form";
import { calendarName, date } from "../lib/format";
import { Link } from "../lib/router";
import { Dialog, Loaded } from "../lib/ui";
import { useSave } from "../settings/impact";
import { readPresets } from "../settings/presets";
import { t } from "../settings/question-texts";
import { enteredAnswers, LunchQuestion, OutsideShiftQuestion, Question, statesOf } from "../settings/questions";
import { t as settings } from "../settings/texts";
import { t as payRun } from "./texts";

type Lapse = NonNullable<Schemas["PayRunChecklist"]["missing_holidays"]>[number];

interface Props {
  open: string[];
  from: string;
}

export const questionsHeading = (open: string[]): string => t("heading", { n: open.length });

export function OpenQuestions({ open, from: first }: Props): VNode {
  const { may, company } = useApp();
  const from = first < company.today ? first : company.today; // an answer closes the question for the running period too
  const [asking, setAsking] = useState(false);
  return (
    <>
      {open.map((question) => (
        <p key={question}>{t.maybe(question) ?? question}</p>
      ))}
      <p class="soft">{t("meanwhile", { from: date(from, { dateStyle: "long" }) })}</p>
      {may.administer ? (
        <button type="button" onClick={() => setAsking(true)}>
          {t("answer")}
        </button>
      ) : (
        <p class="soft">{payRun("ask_manager")}</p>
      )}
      {asking && <Answers open={open} from={from} onClose={() => setAsking(false)} />}
    </>
  );
}

function Answers({ open, from, onClose }: Props & { onClose(): void }): VNode {
  const { country = "" } = useApp().company;
  const lists = useLoad("lists", () => Promise.all([call("get", "/v1/countries"), readPresets()]));
  const [state, setState] = useState("");
  const [preset, setPreset] = useState("");
  const aboutRules = (["rules", "state_rules"] as const).find((question) => open.includes(question));
  const { save, question } = useSave(onClose);
  const submit = (value: (name: string) => string): Promise<void> => {
    const place = state ? { country: state, holidays: Boolean(value("holidays")) } : {};
    const answers = { from, ...place, preset: preset || undefined, ...enteredAnswers(value) };
    return save((impact) => call("put", "/v1/company", { impact, rebuild: true }, answers));
  };
  return (
    <Dialog title={questionsHeading(open)} onClose={onClose}>
      <Loaded from={lists}>
        {([places, { presets }]) => {
          // A company without a country is asked for its state only if it has the federal rules.
          const states = statesOf(places, country.slice(0, 2) || "US");
          const offered = presets.map(({ preset, title }): [string, string] => [preset, settings.maybe(preset) ?? title]);
          return (
            <Form onSubmit={submit} onCancel={onClose}>
              {open.includes("state") && <Question label={t("state")} name="country" options={states} value={state} set={setState} />}
              {state && !state.startsWith("US-") && (
                <label class="check">
                  <input type="checkbox" name="holidays" defaultChecked />
                  {t("addYear")}
                </label>
              )}
              {aboutRules && (
                <>
                  <Question
                    label={t(aboutRules)}
                    name="preset"
                    options={[["keep", t("keep")], ...(aboutRules === "rules" ? offered : [])]}
                    value={preset}
                    set={setPreset}
                  />
                  <Link to="/board/settings/rules">{t("editRules")}</Link>
                </>
              )}
              {/* A preset has a rule for lunch, which must not replace the company's unasked. */}
              {(open.includes("lunch") || (preset && preset !== "keep")) && <LunchQuestion />}
              {open.includes("outside_shift") && <OutsideShiftQuestion isOpen />}
              <p class="soft">{t("meanwhile", { from: date(from, { dateStyle: "long" }) })}</p>
            </Form>
          );
        }}
      </Loaded>
      {question}
    </Dialog>
  );
}

export const lapseHeading = ({ calendar, year }: Lapse): string => t("lapse", { name: calendarName(calendar), year: String(year) });

export function MissingHolidays({ country, year, site }: Lapse): VNode {
  const { may } = useApp();
  const { save, question } = useSave();
  if (!may.administer) return <p class="soft">{payRun("ask_manager")}</p>;
  if (!country) return <Link to={address("/board/settings/holidays", { site })}>{t("addYear")}</Link>;
  return (
    <>
      <Action run={() => save((impact) => call("post", "/v1/company/holidays", { impact }, { country, year, site }))}>
        {t("addYear")}
      </Action>
      {question}
    </>
  );
}
