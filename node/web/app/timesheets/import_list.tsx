// Lists the latest imports of punches, and undoes one without its file.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, type Schemas, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { Form } from "../lib/form";
import { dateRange, dateTime } from "../lib/format";
import { Fold, Loaded } from "../lib/ui";
import { inTurn } from "../people/import";
import { Effect } from "../settings/effect";
import { Earlier, whyNotUndone } from "./import_earlier";
import { t } from "./import_texts";

type Summary = Schemas["ImportSummary"];
type Result = { undecided: boolean; outdated?: boolean };
type CarryOut = (plan: Schemas["PunchFile"]) => Promise<Result>;

function Undo({ id, carryOut, onEnd }: { id: string; carryOut: CarryOut; onEnd(result?: Result): void }): VNode {
  const [conflicts, setConflicts] = useState(0);
  const loaded = useLoad(`${id} ${conflicts}`, () =>
    inTurn(() => call("post", "/v1/punch-files", { undo: id, impact: true })).catch((error) => Promise.reject(whyNotUndone(error))),
  );
  // The node refuses the parts of a preview that is out of date, so they need no second comparison.
  const confirm = async (plan: Schemas["PunchFile"]): Promise<void> => {
    const result = await carryOut(plan);
    return result.outdated ? setConflicts(conflicts + 1) : onEnd(result);
  };
  return (
    <Loaded from={loaded}>
      {(plan) => (
        <Form submit={t("takeBack")} onSubmit={() => confirm(plan)} onCancel={() => onEnd()}>
          {conflicts > 0 && (
            <p role="alert" class="notice bad">
              {t("undoOutdated")}
            </p>
          )}
          <Earlier read={plan} />
          <Effect impact={plan.impact} />
        </Form>
      )}
    </Loaded>
  );
}

function Row({ one, chosen, choose }: { one: Summary; chosen: boolean; choose(id?: string): void }): VNode {
  const { company } = useApp();
  return (
    <tr>
      <td>
        {dateRange(one.from, one.to)}
        <small>
          {t("people", { n: one.people })} · {t("inFile", { n: one.punches })}
        </small>
      </td>
      <td>
        {t(one.undone ? "undoneAt" : "startedAt", { time: dateTime(one.made_at, company.zone) })}
        <small>
          <bdi>{one.import.slice(0, 8)}</bdi>
        </small>
      </td>
      <td>
        {!one.undone && (
          <button type="button" aria-expanded={chosen} onClick={() => choose(chosen ? undefined : one.import)}>
            {t("undoListed")}
          </button>
        )}
      </td>
    </tr>
  );
}

export function ImportList({ carryOut }: { carryOut: CarryOut }): VNode {
  const [chosen, setChosen] = useState<string>();
  const [result, setResult] = useState<Result>();
  const [reads, setReads] = useState(0); // no read until the list is opened, and then one for each opening or undo
  const loaded = useLoad(String(reads), async () => (reads ? call("get", "/v1/imports") : null));
  const show = (id?: string, outcome?: Result): void => {
    setChosen(id);
    setResult(outcome);
    if (outcome) setReads(reads + 1);
  };
  return (
    <div onToggleCapture={(event) => (event.target as HTMLDetailsElement).open && setReads(reads + 1)}>
      <Fold title={t("earlier")}>
        <p role="status">{result && t(result.undecided ? "undecided" : "undone")}</p>
        <Loaded from={loaded}>
          {(list) =>
            list?.imports ? (
              <>
                {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
                <section class="card flush import-preview import-effect" aria-label={t("earlier")} tabIndex={0}>
                  <table>
                    <tbody>
                      {list.imports
                        .filter((one) => !chosen || one.import === chosen)
                        .map((one) => (
                          <Row key={one.import} one={one} chosen={one.import === chosen} choose={show} />
                        ))}
                    </tbody>
                  </table>
                </section>
                {list.imports.length === list.limit && <p class="soft">{t("latest", { n: list.limit })}</p>}
              </>
            ) : (
              <p>{t("noImports")}</p>
            )
          }
        </Loaded>
        {chosen && <Undo id={chosen} carryOut={carryOut} onEnd={(outcome) => show(undefined, outcome)} />}
      </Fold>
    </div>
  );
}
