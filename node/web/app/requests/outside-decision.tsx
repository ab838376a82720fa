// The dialog in which a manager approves or declines the time of many days.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { newID } from "../../src/outbox.js";
import { t as edit } from "../day/edit-texts";
import { t as notice } from "../day/notice-texts";
import { address, refresh } from "../lib/api";
import { Field, Form, Message } from "../lib/form";
import { date, duration } from "../lib/format";
import { personOrder } from "../lib/order";
import { Dialog } from "../lib/ui";
import { markName, timesOf, wallClock } from "../timesheets/data";
import { decide, type LeftOut, type WaitingDay } from "./outside-data";
import { t } from "./outside-texts";
import { decided } from "./rows";

export const nameOf = (day: WaitingDay): string => day.name || day.employee;
export const peopleOf = (days: WaitingDay[]): string => t("people", { n: new Set(days.map((day) => day.employee)).size });
const keyOf = (day: WaitingDay | LeftOut): string => `${day.date} ${day.employee}`;
const isClear = (day: WaitingDay): boolean => !day.doubts?.length;

export function Decision({ days: asked, onClose }: { days: WaitingDay[]; onClose(): void }): VNode {
  const compare = personOrder();
  // Doubtful days come first, so that they are not overlooked at the end of a long list.
  const order = (a: WaitingDay, b: WaitingDay): number =>
    Number(isClear(a)) - Number(isClear(b)) || a.date.localeCompare(b.date) || compare(nameOf(a), nameOf(b));
  const [days, setDays] = useState(() => asked.toSorted(order));
  const [ticked, setTicked] = useState(() => new Set(asked.filter(isClear).map(keyOf)));
  const [declines, setDeclines] = useState(false);
  // Pressing the button again after a failure must repeat the same decision, so that the days that it has reached count as done.
  const id = useRef(newID(Date.now())).current;
  const chosen = days.filter((day) => ticked.has(keyOf(day)));
  const tick = (key: string, on: boolean): void => setTicked(new Set(on ? [...ticked, key] : [...ticked].filter((other) => other !== key)));
  const submit = async (value: (name: string) => string): Promise<void> => {
    if (!chosen.length) throw new Message(t("none"));
    const decision = declines ? "declined" : "approved";
    const leftOut = await decide(chosen, { id, decision, reason: declines ? value("reason") : notice("approved") }).finally(refresh);
    if (!leftOut.length) {
      onClose();
      return decided(decision);
    }
    // A day that was left out has another version by now, so it can be decided only from the reloaded inbox.
    setDays(days.filter((day) => !ticked.has(keyOf(day))));
    const names = new Map(chosen.map((day) => [day.employee, nameOf(day)]));
    const lines = leftOut.map((day) => (
      <p key={keyOf(day)}>
        <bdi>{names.get(day.employee)}</bdi> · {date(day.date)}: {t(day.reason)}
      </p>
    ));
    throw new Message(t("undecided", { n: chosen.length - leftOut.length }), lines);
  };
  const seconds = chosen.reduce((sum, day) => sum + (declines ? day.unapproved_seconds : day.pays_seconds), 0);
  return (
    <Dialog title={t("title")} onClose={onClose}>
      <Form submit={t(declines ? "decline" : "approve", { hours: duration(seconds) })} onSubmit={submit} onCancel={onClose}>
        {days.length > 1 && (
          <div class="row">
            <button type="button" onClick={() => setTicked(new Set(chosen.length ? [] : days.filter(isClear).map(keyOf)))}>
              {t(chosen.length ? "untickAll" : "tickClear")}
            </button>
          </div>
        )}
        <fieldset class="inbox-days">
          <legend>{peopleOf(chosen)}</legend>
          {days.map((day) => (
            <DayChoice key={keyOf(day)} day={day} ticked={ticked.has(keyOf(day))} tick={(on) => tick(keyOf(day), on)} />
          ))}
        </fieldset>
        <Field label={t("decision")} hint={t("parts")}>
          <select value={declines ? "decline" : "approve"} onChange={(event) => setDeclines(event.currentTarget.value === "decline")}>
            <option value="approve">{notice("approve")}</option>
            <option value="decline">{notice("decline")}</option>
          </select>
        </Field>
        {declines && (
          <Field label={edit("reason")} hint={edit("visible")}>
            <input name="reason" required maxLength={160} autocomplete="off" dir="auto" />
          </Field>
        )}
      </Form>
    </Dialog>
  );
}

function DayChoice({ day, ticked, tick }: { day: WaitingDay; ticked: boolean; tick(on: boolean): void }): VNode {
  const page = address("/board/timesheets", { from: day.date, to: day.date, employee: day.employee, date: day.date });
  const spans = day.spans.map(({ from, until }) => `${wallClock(from)} – ${wallClock(until)}`).join(", ");
  const punched = timesOf(day).join(", ");
  const hours = duration(day.unapproved_seconds);
  const pays = duration(day.pays_seconds);
  return (
    <div class="heading">
      <label class="check">
        <input type="checkbox" checked={ticked} onChange={(event) => tick(event.currentTarget.checked)} />
        <span class="inbox-what">
          <span>
            <bdi>{nameOf(day)}</bdi> · {date(day.date)} · {t(pays === hours ? "length" : "lengthPays", { hours, pays })}
          </span>
          <small>{spans && spans !== punched ? t("spansOf", { spans, punched }) : punched}</small>
          {[...new Set(day.doubts?.map(markName))].map((doubt) => (
            <small key={doubt} class="inbox-doubt">
              {doubt}
            </small>
          ))}
        </span>
      </label>
      <a href={page} target="_blank" rel="noopener" aria-label={`${t("open")}: ${nameOf(day)}, ${date(day.date)}`}>
        {t("open")}
      </a>
    </div>
  );
}
