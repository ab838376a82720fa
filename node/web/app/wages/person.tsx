// One person's rates over time, with their history.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action, Field, Form } from "../lib/form";
import { dateTime } from "../lib/format";
import { placeWord } from "../lib/places";
import { Dialog, Fold, Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { jobName, offered } from "../lib/workplace";
import { Choice } from "../settings/controls";
import { AmountInput } from "./amount";
import { type Change, explainOwnRate, useSaveRates } from "./confirm";
import { amountsOf, currencyOf, type Rate, rateText, times } from "./money";
import { t } from "./texts";

export function PersonDialog({ person: { employee, name }, onClose }: { person: Schemas["PersonWages"]; onClose(): void }): VNode {
  const { workplace } = useApp().company;
  const load = useGet("/v1/wages", { employee });
  const text = (rate: Rate): string => rateText(rate, load.data ? currencyOf(load.data) : {}, workplace);
  const { save, remove, question } = useSaveRates((change) => `${name || employee}: ${text(change)}`);
  return (
    <Dialog title={name || employee} onClose={onClose}>
      <Loaded from={load}>
        {(wages) => {
          const [person] = wages.employees;
          const { rates = [], history = [] } = person ?? {};
          return (
            <div class="stack">
              {rates.map((rate) => (
                <div key={`${rate.from} ${rate.job}`} class="row">
                  <span>{text(rate)}</span>
                  <button type="button" class="quiet danger" onClick={() => remove({ employee, ...rate, remove: true })}>
                    {word("remove")}
                  </button>
                </div>
              ))}
              <NewRate key={history.at(-1)?.at} employee={employee} first={!rates.length} send={(change) => save([change])} />
              {person && history.length > 0 && (
                <Fold title={t("history")}>
                  <Changes key={history.at(-1)?.at} of={person} text={text} />
                </Fold>
              )}
            </div>
          );
        }}
      </Loaded>
      {question}
    </Dialog>
  );
}

/** Lists a page of the history, the newest first, and on request the page before it. */
function Changes({ of: page, text }: { of: Schemas["PersonWages"]; text(rate: Rate): string }): VNode {
  const { zone } = useApp().company;
  const [earlier, setEarlier] = useState<Schemas["PersonWages"]>();
  const readEarlier = async (): Promise<void> => {
    const { employees } = await call("get", "/v1/wages", { employee: page.employee, history_cursor: page.earlier_history });
    setEarlier(employees[0]);
  };
  return (
    <>
      {[...(page.history ?? [])].reverse().map((change) => (
        <p key={JSON.stringify(change)}>
          {change.old && `${text(change.old)} → `}
          {change.new ? text(change.new) : t("removed")}
          <br />
          <small>
            {dateTime(change.at, zone)} <bdi>{change.by}</bdi>
          </small>
        </p>
      ))}
      {earlier && <Changes of={earlier} text={text} />}
      {page.earlier_history && !earlier && <Action run={readEarlier}>{t("earlier")}</Action>}
    </>
  );
}

function NewRate({ employee, first, send }: { employee: string; first: boolean; send(change: Change): Promise<void> }): VNode {
  const { workplace, today } = useApp().company;
  const [per, setPer] = useState<(typeof times)[number]>("hour");
  const [job, setJob] = useState("");
  const [from, setFrom] = useState(first ? "" : today);
  const jobs = offered(workplace?.jobs).map((each) => each.job);
  const save = (value: (name: string) => string): Promise<void> =>
    send({
      employee,
      from: from || undefined,
      job: job || undefined,
      ...amountsOf(value("amount"), job ? "hour" : per, value("overtime")),
    });
  return (
    <Form submit={t("addRate")} onSubmit={save} explain={explainOwnRate}>
      {jobs.length > 0 && (
        <Choice<string>
          label={placeWord("job")}
          options={["", ...jobs]}
          text={(id) => (id ? jobName(workplace, id) : t("anyJob"))}
          value={job}
          set={setJob}
        />
      )}
      <div class="columns">
        <Field label={t("rate")} hint={job && t("endHint")}>
          <AmountInput name="amount" required={!job} />
        </Field>
        <Choice<typeof per>
          label={t("per")}
          options={job ? ["hour"] : times}
          text={(each) => t(each)}
          value={job ? "hour" : per}
          set={setPer}
        />
      </div>
      {!job && per !== "hour" && (
        <Field label={t("overtimeRate")} hint={t("overtimeHint")}>
          <AmountInput name="overtime" />
        </Field>
      )}
      <Field label={word("from")} hint={t("fromHint")}>
        <input
          type="date"
          name="from"
          min="2000-01-01"
          max="2199-12-31"
          value={from}
          onInput={(event) => setFrom(event.currentTarget.value)}
        />
      </Field>
    </Form>
  );
}
