import type { VNode } from "preact";
import type { Schemas } from "../lib/api";
import { Field } from "../lib/form";
import { texts } from "../lib/text";
import { t as rota } from "../rota/texts";
import { Check } from "./controls";
import { t as settings } from "./texts";
import type { Part, Rules } from "./versions";

export type LunchRules = Pick<Rules, "deduct_lunch" | "usual_lunch">;

const t = texts({
  on: [
    "Deduct the usual lunch on days without a shift",
    "Übliche Mittagspause auch an Tagen ohne Schicht abziehen",
    "Descontar la comida habitual en días sin turno",
    "خصم الغداء المعتاد في الأيام بلا وردية",
    "未排班日也扣除平时的午休",
  ],
});

type Lunch = Schemas["Lunch"];

export const noon: Lunch = { start: "12:00", end: "13:00" };

export function LunchTimes({ value, set }: { value: Lunch; set(lunch: Lunch): void }): VNode {
  return (
    <div class="columns">
      {(["start", "end"] as const).map((key) => (
        <Field key={key} label={rota(key === "start" ? "lunchStart" : "lunchEnd")}>
          <input
            type="time"
            name={key === "end" ? "usual_lunch" : "usual_lunch.start"}
            required
            value={value[key]}
            onInput={(event) => set({ ...value, [key]: event.currentTarget.value })}
          />
        </Field>
      ))}
    </div>
  );
}

/** The first tick sets both rules, because a company that deducts lunch does so on an extra Saturday too. */
export function Lunches({ value: { deduct_lunch, usual_lunch: lunch }, set }: Part<LunchRules>): VNode {
  const deduct = (on: boolean): void => set({ deduct_lunch: on, usual_lunch: on ? (lunch ?? noon) : undefined });
  return (
    <>
      <Check label={settings("deduct_lunch")} value={deduct_lunch} set={deduct} />
      <Check label={t("on")} value={Boolean(lunch)} set={(on) => set({ deduct_lunch, usual_lunch: on ? noon : undefined })} />
      {lunch && <LunchTimes value={lunch} set={(usual_lunch) => set({ deduct_lunch, usual_lunch })} />}
    </>
  );
}
