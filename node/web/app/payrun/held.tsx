// The rows that imports have held back, which are listed until they are imported or dismissed.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, refresh, type Schemas } from "../lib/api";
import { Form } from "../lib/form";
import { date, duration } from "../lib/format";
import { Dialog, toast } from "../lib/ui";
import { t } from "./held-texts";
import { t as payRun } from "./texts";

type List = Schemas["HeldRows"];
type Kind = Schemas["ImportKind"];

interface Props {
  list: List;
  /** A date of the run. */
  run: string;
}

const mostNamed = 4;

export const heldHeading = ({ count, hours }: List): string =>
  [t("heading", { n: count }), hours > 0 && t("hours", { hours: duration(hours * 3600) })].filter(Boolean).join(" · ");

export function Held({ list, run }: Props): VNode {
  return (
    <>
      <p class="soft">{t("why")}</p>
      {(Object.keys(list.kinds) as Kind[]).toSorted().map((kind) => (
        <Rows key={kind} list={list} run={run} kind={kind} />
      ))}
    </>
  );
}

function Rows({ list, run, kind }: Props & { kind: Kind }): VNode {
  // The dialog keeps the list that it was opened with, so that it never dismisses rows that arrive while it is open.
  const [seen, setSeen] = useState<List>();
  const count = list.kinds[kind] ?? 0;
  const named = list.first.filter((row) => row.kind === kind).slice(0, mostNamed);
  return (
    <div class="pay-held">
      <p>{summary(list, kind)}</p>
      {named.map((row) => (
        <p key={`${row.employee} ${row.date}`}>
          {row.employee && (
            <>
              <bdi>{row.name || row.employee}</bdi> ·{" "}
            </>
          )}
          {date(row.date)}
          {row.line ? ` · ${t("line", { line: row.line })}` : ""}
        </p>
      ))}
      {named.length > 0 && count > named.length && <p>{payRun("more", { n: count - named.length })}</p>}
      {list.may_dismiss.includes(kind) ? (
        <button type="button" onClick={() => setSeen(list)}>
          {t("dismiss")}
        </button>
      ) : (
        <p class="soft">{kind === "wages" ? t("ask_payroll") : payRun("ask_manager")}</p>
      )}
      {seen && <Dismiss list={seen} run={run} kind={kind} close={() => setSeen(undefined)} />}
    </div>
  );
}

const summary = (list: List, kind: Kind): string => `${t(kind)} · ${t("rows", { n: list.kinds[kind] ?? 0 })}`;

function Dismiss({ list, run, kind, close }: Props & { kind: Kind; close(): void }): VNode {
  const dismiss = async (): Promise<void> => {
    const { dismissed, own } = await call("post", "/v1/pay-runs/held-rows/dismiss", { date: run }, { kind, latest: list.latest });
    toast([(dismissed > 0 || !own) && t("dismissed", { n: dismissed }), own && t("own")].filter(Boolean).join(" · "));
    close();
  };
  return (
    <Dialog title={t("dismiss_title")} onClose={close}>
      <Form
        submit={t("dismiss")}
        onSubmit={() => dismiss().finally(refresh)}
        onCancel={close}
        explain={({ code }) => (code === "conflict" ? t("changed") : undefined)}
      >
        <p>
          <strong>{summary(list, kind)}</strong>
        </p>
        <p>{t("effect")}</p>
      </Form>
    </Dialog>
  );
}
