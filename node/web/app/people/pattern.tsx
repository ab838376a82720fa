import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { FlexitimeLedger, StatementButton } from "../balances/entries";
import { accountOf } from "../balances/statement";
import type { Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { differences, useEdit } from "../lib/edit";
import { type Explain, Field } from "../lib/form";
import { duration } from "../lib/format";
import { changed } from "../lib/merge";
import { Link } from "../lib/router";
import { Card, Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { t as settings } from "../settings/texts";
import { doubtOf, type Person, saveEntry, useEntries } from "./data";
import { doubtText } from "./import_doubt_texts";
import { type Editing, FormDialog, fullDate, Opens, Remove } from "./parts";
import { t } from "./texts";

type Assignment = Schemas["AssignmentEntry"];

export function PatternCard({ person }: { person: Person }): VNode {
  const { today, standard_day_minutes = 480 } = useApp().company;
  const load = useEntries("assignments", person.employee);
  const all = load.data ?? [];
  const current = all.filter(({ from }) => from <= today).at(-1);
  const assign = load.data && (
    <Opens label={t("assign")}>{(close) => <PatternDialog person={person} assigned={all} onClose={close} />}</Opens>
  );
  return (
    <Card title={t("pattern")} actions={assign}>
      <Loaded from={load}>
        {() => (
          <ul class="list">
            {!current && <li class="soft">{t("noPattern")}</li>}
            {all
              .filter(({ from }) => from >= (current?.from ?? ""))
              .map((entry) => (
                <li key={`${entry.from} ${entry.roster}`}>
                  <span>
                    <bdi>{entry.schedule || t("noPattern")}</bdi>
                    <small>{t("since", { date: fullDate(entry.from) })}</small>
                  </span>
                  {entry.from >= today && <Remove run={() => saveEntry("assignments", { ...entry, remove: "yes" })} />}
                </li>
              ))}
            {!current?.schedule && (
              <li>
                <span>
                  {settings("standard_day_minutes")}
                  <small>{t("standardPays", { time: duration(standard_day_minutes * 60) })}</small>
                </span>
                <Link to="/board/settings/patterns?add=standard">{settings("add_standard")}</Link>
              </li>
            )}
            <li>
              <span>
                {t("flexitime")}
                <small>
                  {person.flexitime_from ? (
                    <>
                      <bdi>{duration(person.flexitime_seconds ?? 0)}</bdi> · {fullDate(person.flexitime_from)}
                    </>
                  ) : (
                    t("none")
                  )}
                </small>
              </span>
              {person.flexitime_from && (
                <StatementButton title={accountOf()}>
                  <FlexitimeLedger employee={person.employee} />
                </StatementButton>
              )}
              <Opens label={t("setBalance")}>{(close) => <FlexitimeDialog person={person} onClose={close} />}</Opens>
            </li>
          </ul>
        )}
      </Loaded>
    </Card>
  );
}

const explain: Explain = (problem) => doubtText.maybe(doubtOf(problem) ?? "");

function PatternDialog({ person: { employee }, assigned, onClose }: Editing & { assigned: Assignment[] }): VNode {
  const { today } = useApp().company;
  const schedules = useEntries("schedules");
  const [from, setFrom] = useState(today);
  const until = assigned.find((entry) => entry.from > from && entry.from < today)?.from ?? today;
  const past = (Date.parse(until) - Date.parse(from)) / 86_400_000;
  // Replacing another system's assignment of that date avoids two rosters that disagree.
  const roster = assigned.find((entry) => entry.from === from)?.roster;
  const save = (value: (name: string) => string): Promise<void> => {
    if (!schedules.data) throw schedules.error ?? new Error("the work patterns are not loaded");
    return saveEntry("assignments", { employee, schedule: value("schedule"), from, roster }, { rebuild: past > 0 });
  };
  return (
    <FormDialog title={t("assign")} onClose={onClose} onSubmit={save} explain={explain}>
      <Loaded from={schedules}>
        {(list) => (
          <Field label={t("pattern")}>
            <select name="schedule">
              {[...new Set(list.map(({ schedule }) => schedule)), ""].map((name) => (
                <option key={name} value={name}>
                  {name || t("noPattern")}
                </option>
              ))}
            </select>
          </Field>
        )}
      </Loaded>
      {schedules.data?.length === 0 && <Link to="/board/settings/patterns">{t("makePattern")}</Link>}
      <Field label={word("from")}>
        <input name="from" type="date" required defaultValue={today} onInput={(event) => setFrom(event.currentTarget.value)} />
      </Field>
      {past > 0 && (
        <p role="status" class="notice wait">
          {t("past", { n: past })}
        </p>
      )}
    </FormDialog>
  );
}

const openingOf = ({ flexitime_from, flexitime_seconds }: Person): object => ({ flexitime_from, flexitime_seconds });

function FlexitimeDialog({ person, onClose }: Editing): VNode {
  const { today } = useApp().company;
  const view = (one: Person): { flexitime_balance: string; flexitime_from: string } => ({
    flexitime_balance: one.flexitime_from ? duration(one.flexitime_seconds ?? 0) : "",
    flexitime_from: one.flexitime_from ?? today,
  });
  const { value, bind, save } = useEdit(person, view, { compare: (a, b) => differences(openingOf(a), openingOf(b)) });
  const write = (stored: Person): Promise<void> => {
    const entry = {
      employee: stored.employee,
      name: stored.name, // the roster requires it
      ...changed(view(stored), value),
      flexitime_from: value.flexitime_balance.trim() && value.flexitime_from,
    };
    return saveEntry("employees", entry, { answer: ["empty_cell=remove"] });
  };
  return (
    <FormDialog title={t("setBalance")} onClose={onClose} onSubmit={() => save(write)}>
      <Field label={t("flexitime")} hint={t("balanceHint")}>
        <input {...bind("flexitime_balance")} dir="ltr" maxLength={12} />
      </Field>
      <Field label={word("from")}>
        <input {...bind("flexitime_from")} type="date" required />
      </Field>
    </FormDialog>
  );
}
