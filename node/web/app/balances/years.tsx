// The month in which the company's leave year starts.

import type { VNode } from "preact";
import { call, type Schemas } from "../lib/api";
import { differences, useEdit } from "../lib/edit";
import { type Explain, Field } from "../lib/form";
import { Card } from "../lib/ui";
import { FormDialog, Opens } from "../people/parts";
import { usePastYears } from "./past-years";
import { t, yearStart } from "./texts";

type Policy = Schemas["LeaveAllowances"];

const months = Array.from({ length: 12 }, (_, i) => i + 1);

const explain: Explain = ({ field }) => (field === "year_starts" ? t("yearFixed") : undefined);

export function LeaveYear({ policy }: { policy: Policy }): VNode {
  return (
    <Card title={t("leaveYear")} actions={<Opens label={t("moveYear")}>{(close) => <YearDialog policy={policy} onClose={close} />}</Opens>}>
      <p>{`${t("yearStarts")} ${yearStart(policy.year_starts)}`}</p>
    </Card>
  );
}

function YearDialog({ policy, onClose }: { policy: Policy; onClose(): void }): VNode {
  const { value, bind, save } = useEdit(policy, (all) => ({ year_starts: String(all.year_starts ?? 1) }), { compare: differences });
  const confirming = usePastYears("start");
  const write = (stored: Policy): Promise<unknown> => {
    const next = { allowances: stored.allowances, year_starts: Number(value.year_starts) };
    return confirming((rebuild) => call("put", "/v1/leave-allowances", { rebuild }, next, stored));
  };
  return (
    <FormDialog title={t("leaveYear")} onClose={onClose} onSubmit={() => save(write)} explain={explain}>
      <Field label={t("yearStarts")} hint={t("yearHint")}>
        <select {...bind("year_starts")}>
          {months.map((month) => (
            <option key={month} value={month}>
              {yearStart(month)}
            </option>
          ))}
        </select>
      </Field>
    </FormDialog>
  );
}
