// What the company uses of the rota, and a person's limits.

import type { VNode } from "preact";
import { call } from "../lib/api";
import { useApp } from "../lib/context";
import { Field } from "../lib/form";
import { FormDialog } from "../people/parts";
import { nameOf, type Row } from "./shift";
import { t } from "./texts";

const options = ["drafts", "sharing", "limits"] as const;

export function OptionsDialog({ onClose }: { onClose(): void }): VNode {
  const { rota } = useApp().company;
  const save = (value: (name: string) => string): Promise<unknown> =>
    call("put", "/v1/shifts/options", {}, Object.fromEntries(options.map((name) => [name, Boolean(value(name))])));
  return (
    <FormDialog title={t("options")} onClose={onClose} onSubmit={save}>
      {options.map((name) => (
        <label key={name} class="check">
          <input type="checkbox" name={name} defaultChecked={rota?.[name]} />
          {t(`use_${name}`)}
        </label>
      ))}
    </FormDialog>
  );
}

export function LimitsDialog({ row, onClose }: { row: Row; onClose(): void }): VNode {
  const save = (value: (name: string) => string): Promise<unknown> =>
    call(
      "put",
      "/v1/employees/{employee}/work-limits",
      { employee: row.employee },
      {
        day_minutes: Math.round(Number(value("day_minutes")) * 60),
        week_minutes: Math.round(Number(value("week_minutes")) * 60),
        earliest_start: value("earliest_start") || undefined,
        latest_end: value("latest_end").replace("00:00", "24:00") || undefined,
      },
    );
  return (
    <FormDialog title={t("limitsOf", { name: nameOf(row) })} onClose={onClose} onSubmit={save}>
      <p class="soft">{t("limitsHow")}</p>
      {(["day_minutes", "week_minutes"] as const).map((name, i) => (
        <Field key={name} label={t(name)}>
          <input name={name} type="number" min={0} max={i ? 168 : 24} step="any" defaultValue={(row.limits?.[name] ?? 0) / 60 || ""} />
        </Field>
      ))}
      {(["earliest_start", "latest_end"] as const).map((name) => (
        <Field key={name} label={t(name)}>
          <input name={name} type="time" defaultValue={row.limits?.[name]?.replace("24:", "00:")} />
        </Field>
      ))}
    </FormDialog>
  );
}
