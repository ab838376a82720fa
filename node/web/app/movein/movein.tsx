// What the import dialog needs in addition for a rota, for leave balances and for wage rates.

import type { VNode } from "preact";
import { Field } from "../lib/form";
import { type ControlProps, faultOf } from "../people/import_choices";
import { t } from "./texts";

/** Lets a code such as E stand for times. The node then offers those times among the code's meanings. */
function Codes({ result, choices, choose }: ControlProps): VNode | null {
  const question = result?.file?.questions?.find(({ topic }) => topic === "rota_cell");
  const open = question?.values.filter(({ value, meaning }) => value && !meaning);
  if (!question || !open?.length) return null;
  const answer = (value: string, input: HTMLInputElement): void => {
    if (input.value && input.reportValidity()) choose({ means: [...(choices.means ?? []), `${question.header}:${value}=${input.value}`] });
  };
  return (
    <div class="columns">
      {open.map(({ value }) => (
        <Field key={value} label={t("code", { value })}>
          <input
            dir="ltr"
            placeholder="06:00-14:00"
            pattern="([01]\d|2[0-3]):[0-5]\d-([01]\d|2[0-3]):[0-5]\d"
            onChange={(event) => answer(value, event.currentTarget)}
          />
        </Field>
      ))}
    </div>
  );
}

export function MoveInControls(props: ControlProps): VNode {
  const { kind, faults, result, choices, choose } = props;
  const dateLabel = kind === "wages" ? "rateDate" : kind === "shifts" ? "firstDate" : "balanceDate";
  const lacksDate = faultOf(faults, "needs_date");
  const pick = (input: HTMLInputElement): void => {
    if (input.value && input.validity.valid) choose({ date: input.value });
  };
  return (
    <>
      <Codes {...props} />
      {(kind === "wages" || choices.date || lacksDate) && (
        <Field label={t(dateLabel)}>
          <input type="date" min="2000-01-01" max="2199-12-31" onChange={(event) => pick(event.currentTarget)} />
        </Field>
      )}
      {kind === "balances" && <p class="soft">{t("balanceHint")}</p>}
      {!faults && result?.saved_as && <p class="notice info">{t(result.saved_as)}</p>}
    </>
  );
}
