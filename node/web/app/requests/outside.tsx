// The inbox's time outside the shifts. It is grouped by date, and can be narrowed to a team, so that one decision covers many days.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { allowed } from "../lib/context";
import { date, duration } from "../lib/format";
import { personOrder } from "../lib/order";
import { Card } from "../lib/ui";
import { word } from "../lib/words";
import { t as people } from "../people/texts";
import type { Waiting, WaitingDay } from "./outside-data";
import { Decision, nameOf, peopleOf } from "./outside-decision";
import { t } from "./outside-texts";
import { useWaitingSum } from "./waiting";

const secondsOf = (days: WaitingDay[]): number => days.reduce((sum, day) => sum + day.unapproved_seconds, 0);

/** Says who waits on a date: the names of a few people, or else their teams. */
function whoWaits(days: WaitingDay[]): string {
  const names = days.length > 3 ? days.map((day) => day.team) : days.map(nameOf);
  return [...new Set(names)].filter(Boolean).slice(0, 5).join(" · ");
}

export function OutsideInbox({ waiting, minutes }: { waiting: Waiting; minutes: boolean }): VNode {
  const decidable = (list: WaitingDay[]): WaitingDay[] => list.filter((day) => allowed(day, "approve"));
  const [chosenTeam, setTeam] = useState("");
  // A question keeps its days as they were when it was asked, so that a reload cannot change what is being decided.
  const [question, setQuestion] = useState<WaitingDay[]>();
  const teams = [...new Set(waiting.days.map((day) => day.team ?? ""))].filter(Boolean).sort(personOrder());
  const team = teams.includes(chosenTeam) ? chosenTeam : "";
  const days = waiting.days.filter((day) => !team || day.team === team);
  const dates = [...new Set(days.map((day) => day.date))].sort().reverse();
  const all = useWaitingSum(waiting.more && !minutes ? { team } : undefined);
  const actions = (
    <>
      {teams.length > 1 && (
        <select aria-label={word("team")} value={team} onChange={(event) => setTeam(event.currentTarget.value)}>
          <option value="">{people("allTeams")}</option>
          {teams.map((name) => (
            <option key={name} value={name}>
              {name}
            </option>
          ))}
        </select>
      )}
      {new Set(decidable(days).map((day) => day.date)).size > 1 && (
        <button type="button" onClick={() => setQuestion(decidable(days))}>
          {t("decideAll")}
        </button>
      )}
    </>
  );
  const row = (on: string): VNode => {
    const group = days.filter((day) => day.date === on);
    const own = decidable(group);
    const doubtful = group.filter((day) => day.doubts?.length).length;
    return (
      <li key={on}>
        <div class="inbox-what">
          <strong>{`${date(on)} · ${peopleOf(group)} · ${duration(secondsOf(group))}`}</strong>
          <bdi class="soft">{whoWaits(group)}</bdi>
          {doubtful > 0 && <span class="badge bad">{t("doubtful", { n: doubtful })}</span>}
          {own.length < group.length && <small>{t("forOthers", { n: group.length - own.length })}</small>}
        </div>
        {own.length > 0 && (
          <button type="button" aria-label={`${t("decide")}: ${date(on)}`} onClick={() => setQuestion(own)}>
            {t("decide")}
          </button>
        )}
      </li>
    );
  };
  return (
    <>
      {days.length > 0 && (
        <Card title={`${t("title")} · ${duration(all?.waiting_seconds ?? secondsOf(days))}`} actions={actions}>
          <p class="soft">{t("hint")}</p>
          <ul class="list inbox">{dates.map(row)}</ul>
          {waiting.more && <p class="notice">{t("more")}</p>}
        </Card>
      )}
      {question && <Decision days={question} onClose={() => setQuestion(undefined)} />}
    </>
  );
}
