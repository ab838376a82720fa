// Chooses whom a pay run's files include, and whether its CSV files are for Excel.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { read, write } from "../../src/store.js";
import type { Params } from "../lib/api";
import { useApp } from "../lib/context";
import { Field } from "../lib/form";
import { siteName } from "../lib/workplace";
import { useTeams } from "../people/data";
import { t } from "./option-texts";

const modes = ["everyone", "only", "except"] as const;

interface Choice {
  mode: (typeof modes)[number];
  teams: string[];
  sites: string[];
  byteOrderMark: boolean;
}

export interface Options extends Choice {
  /** The parameters that choose the people. It is undefined for everyone. */
  group?: Params;
  /** Sets the name of a group's file apart from that of the whole run. */
  suffix: string;
  change(changes: Partial<Choice>): void;
}

/** Only the mark is remembered, because a forgotten choice of people would leave the others unpaid in the next run. */
export function useOptions(): Options {
  const [choice, setChoice] = useState<Choice>(() => ({
    mode: "everyone",
    teams: [],
    sites: [],
    byteOrderMark: read("csv-mark") === true,
  }));
  const { mode, teams, sites } = choice;
  const group = mode !== "everyone" && teams.length + sites.length > 0 ? { teams, sites, except: mode === "except" } : undefined;
  const change = (changes: Partial<Choice>): void => {
    if ("byteOrderMark" in changes) write("csv-mark", changes.byteOrderMark);
    setChoice((old) => ({ ...old, ...changes }));
  };
  return { ...choice, group, suffix: group ? "-part" : "", change };
}

/** Says whom the files include, once the clerk has begun to choose. */
export function GroupBadge({ mode, teams, sites, group }: Pick<Options, "mode" | "teams" | "sites" | "group">): VNode | null {
  const { workplace } = useApp().company;
  if (mode === "everyone") return null;
  const names = [...teams, ...sites.map((id) => siteName(workplace, id))].join(" · ");
  return <span class="badge info">{t(group ? mode : "everyone", { names })}</span>;
}

export function OptionsForm(options: Options): VNode {
  const { mode, byteOrderMark, change } = options;
  const offered = {
    teams: useTeams().map((name) => ({ id: name, name })),
    sites: useApp().company.workplace?.sites?.map(({ site, name }) => ({ id: site, name })) ?? [],
  };
  const kinds = (["teams", "sites"] as const).filter((kind) => offered[kind].length);
  const toggled = (ids: string[], id: string): string[] => (ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id]);
  return (
    <details class="export-options">
      <summary>{t("options")}</summary>
      <div class="stack">
        {kinds.length > 0 && (
          <Field label={t("who")}>
            <select value={mode} onChange={(event) => change({ mode: event.currentTarget.value as Choice["mode"] })}>
              {modes.map((one) => (
                <option key={one} value={one}>
                  {t(one, { names: "…" })}
                </option>
              ))}
            </select>
          </Field>
        )}
        {kinds.map((kind) => (
          <fieldset key={kind} class="row" hidden={mode === "everyone"}>
            <legend>{t(kind)}</legend>
            {offered[kind].map(({ id, name }) => (
              <label key={id} class="check">
                <input
                  type="checkbox"
                  checked={options[kind].includes(id)}
                  onChange={() => change({ [kind]: toggled(options[kind], id) })}
                />
                <bdi>{name}</bdi>
              </label>
            ))}
          </fieldset>
        ))}
        <div>
          <label class="check">
            <input type="checkbox" checked={byteOrderMark} onChange={() => change({ byteOrderMark: !byteOrderMark })} />
            {t("mark")}
          </label>
          <small>{t("markHint")}</small>
        </div>
      </div>
    </details>
  );
}
