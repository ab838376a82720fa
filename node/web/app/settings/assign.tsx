// Assigns one work pattern to a team, or to some of its people.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, Refusal, readRoster, type Schemas, useGet, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { describe, Message } from "../lib/form";
import { Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { doubtOf, type Person } from "../people/data";
import { Select } from "../people/import_choices";
import { doubtText } from "../people/import_doubt_texts";
import { FormDialog } from "../people/parts";
import { t as peopleWord } from "../people/texts";
import { AppliesFrom, Check } from "./controls";
import { patternWord } from "./pattern-texts";
import { t } from "./texts";

async function readTeam(team: string, cursor?: string): Promise<Person[]> {
  const { employees, next } = await call("get", "/v1/employees", { team, cursor, limit: 200, fresh: true });
  return next ? [...employees, ...(await readTeam(team, next))] : employees;
}

async function assign(people: Person[], schedule: string, from: string, rebuild: boolean): Promise<void> {
  if (!people.length) throw new Message(patternWord("nobody"));
  // Replacing another system's assignment of that date avoids two rosters that disagree.
  const stored = await readRoster<Schemas["AssignmentEntry"]>("assignments");
  const rosters = new Map(stored.filter((entry) => entry.from === from).map((entry) => [entry.employee, entry.roster]));
  const entries = people.map(({ employee }) => ({ employee, schedule, from, roster: rosters.get(employee) }));
  const { refused } = await call(
    "post",
    "/v1/roster/{kind}",
    { kind: "assignments", rebuild },
    entries as unknown as Schemas["RosterEntry"][],
  );
  if (refused.some((line) => doubtOf(line) === "schedule_begins")) throw new Message(doubtText("schedule_begins"));
  const reasons = refused.map((line) => (
    <p key={line.number}>
      <bdi>{people[line.number - 1]?.name}</bdi>: {describe(new Refusal(line as unknown as Schemas["Problem"]))}
    </p>
  ));
  if (reasons.length) throw new Message(patternWord("refused"), reasons);
}

export function AssignDialog({ schedule, start, onClose }: { schedule: string; start: string; onClose(): void }): VNode {
  const { company, me } = useApp();
  const { today } = company;
  const known = useGet("/v1/teams", { fresh: true }).data?.teams;
  const teams = known ?? [];
  const [picked, setTeam] = useState<string>(); // an empty text stands for all teams
  const team = known?.length === 0 ? "" : picked;
  const [from, setFrom] = useState(start);
  const [unticked, setUnticked] = useState([me]); // an owner who never clocks in would miss every shift
  const load = useLoad(JSON.stringify([team]), async () => (team === undefined ? [] : readTeam(team)));
  const chosen = load.data?.filter(({ employee }) => !unticked.includes(employee)) ?? [];
  const tick = (id: string, on: boolean): void => setUnticked(on ? unticked.filter((other) => other !== id) : [...unticked, id]);
  const past = from !== "" && from < today;
  return (
    <FormDialog title={schedule} submit={patternWord("assign")} onClose={onClose} onSubmit={() => assign(chosen, schedule, from, past)}>
      <div class="columns">
        <Select label={word("team")} value={team} options={[...teams, ""]} name={(name) => name || peopleWord("allTeams")} pick={setTeam} />
        <AppliesFrom from={from} setFrom={setFrom} />
      </div>
      {team !== undefined && (
        <Loaded from={load}>
          {(people) => (
            <fieldset class="choices assignees">
              <legend>{t("people", { n: chosen.length })}</legend>
              {people.map(({ employee, name }) => (
                <Check key={employee} label={name} value={!unticked.includes(employee)} set={(on) => tick(employee, on)} />
              ))}
            </fieldset>
          )}
        </Loaded>
      )}
      {past && (
        <p role="status" class="notice wait">
          {patternWord("past")}
        </p>
      )}
    </FormDialog>
  );
}
