import type { VNode } from "preact";
import { useApp } from "../lib/context";
import { type Job, jobColor } from "../lib/workplace";
import { t } from "./texts";
import { on, type Part, type Rules } from "./versions";
import { Entries, type Kind } from "./workplace";

const tint = (color: number): { background: string } => ({ background: `var(--job-${color})` });

function Fields({ value, set, rules: { workplace } }: Part<Job> & { rules: Rules }): VNode {
  const chosen = value.color || jobColor(workplace, value.job) || ((workplace?.jobs?.length ?? 0) % 8) + 1;
  return (
    <fieldset class="choices">
      <legend>{t("color")}</legend>
      {t("colors")
        .split(",")
        .map((name, i) => (
          <label key={name} class="check swatch" style={tint(i + 1)}>
            <input type="radio" name="color" checked={chosen === i + 1} onChange={() => set({ color: i + 1 })} />
            {name}
          </label>
        ))}
    </fieldset>
  );
}

const jobs: Kind<Job> = {
  list: "jobs",
  withId: (entry, job) => ({ name: "", ...entry, job }),
  Fields,
  Summary: ({ entry }) => <small>{entry.pay_code && t("coded", { code: entry.pay_code })}</small>,
};

export function Jobs({ versions }: { versions: Rules[] }): VNode {
  const { workplace } = on(versions, useApp().company.today);
  return (
    <Entries kind={jobs} versions={versions}>
      {({ job, name }) => (
        <bdi class="swatch" style={tint(jobColor(workplace, job))}>
          {name}
        </bdi>
      )}
    </Entries>
  );
}
