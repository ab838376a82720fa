import type { VNode } from "preact";
import { member } from "../history/texts";
import { useGet } from "../lib/api";
import { Card } from "../lib/ui";
import { kindName } from "../requests/kinds";
import { AppliesFrom, Check, Choice, SettingsForm } from "./controls";
import { tabWord } from "./tab-texts";
import { t } from "./texts";
import { type Part, type Rules, useDraft } from "./versions";

type TimeOff = NonNullable<Rules["time_off"]>;

type Pay = "paid" | "unpaid" | "worked";

/** Nobody is away on business while on annual leave or sick. */
const neverWork = ["leave", "sick"];

/** Leaves unused members out, so that switching one on and off again is no change to the rules. */
export function withTimeOff({ time_off: old }: Rules, change: TimeOff): Partial<Rules> {
  const used = Object.entries({ ...old, ...change }).filter(([, one]) => (Array.isArray(one) ? one.length > 0 : one));
  return { time_off: used.length ? Object.fromEntries(used) : undefined };
}

/** The types of leave have no dates, but their pay has, so it is a form of its own beside them. */
export function LeavePay({ versions }: { versions: Rules[] }): VNode {
  const draft = useDraft(versions);
  return (
    <Card title={tabWord("leave_pay")}>
      <SettingsForm draft={draft} submit={t("save_changes")}>
        <KindsOfPay {...draft} />
        <div class="columns">
          <AppliesFrom {...draft} />
        </div>
      </SettingsForm>
    </Card>
  );
}

/** Chooses the types of leave that are unpaid or count as work. */
function KindsOfPay({ value, set }: Part<Rules>): VNode {
  const types = useGet("/v1/leave-allowances").data?.allowances ?? [];
  // Imported absences can have kinds that are not offered as types of leave.
  const amounts = useGet("/v1/payroll/amounts").data?.amounts ?? [];
  const recorded = amounts.flatMap((field) => /^absence_days:(.+)/.exec(field)?.[1] ?? []);
  const timeOff = value.time_off ?? {};
  const { unpaid = [], worked = [] } = timeOff;
  const kinds = [...new Set([...types.map(({ kind }) => kind), ...recorded, ...unpaid, ...worked])];
  // A stored kind can be spelled like the name of a standard type, so quotation marks tell the two apart.
  const nameOf = (kind: string): string => {
    const ambiguous = kinds.some((other) => other !== kind && kindName(other) === kind);
    return ambiguous ? `"${kind}"` : kindName(kind);
  };
  const put = (change: TimeOff): void => set(withTimeOff(value, change));
  const choose = (kind: string, pay: Pay): void => {
    const listed = (list: string[], name: Pay): string[] => [...list.filter((other) => other !== kind), ...(pay === name ? [kind] : [])];
    put({ unpaid: listed(unpaid, "unpaid"), worked: listed(worked, "worked") });
  };
  return (
    <>
      <div class="columns">
        {kinds.map((kind) => (
          <Choice<Pay>
            key={kind}
            label={nameOf(kind)}
            options={neverWork.includes(kind) ? ["paid", "unpaid"] : ["paid", "unpaid", "worked"]}
            text={tabWord}
            value={unpaid.includes(kind) ? "unpaid" : worked.includes(kind) ? "worked" : "paid"}
            set={(pay) => choose(kind, pay)}
          />
        ))}
      </div>
      {unpaid.length > 0 && (
        <Check
          label={member("sickness_replaces_unpaid")}
          value={timeOff.sickness_replaces_unpaid}
          set={(on) => put({ sickness_replaces_unpaid: on })}
        />
      )}
    </>
  );
}
