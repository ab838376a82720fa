// The punches that were imported with an outdated time zone table, which a manager moves or confirms.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { address, call, refresh, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Form } from "../lib/form";
import { clock, date, dateRange } from "../lib/format";
import { Link } from "../lib/router";
import { Dialog, toast } from "../lib/ui";
import { t } from "./misplaced-texts";
import { t as payRun } from "./texts";

type List = Schemas["MisplacedPunches"];
type Source = Schemas["MisplacedSource"];
type Decision = "move" | "confirm";

const shownAtFirst = 4;

export const misplacedHeading = ({ count }: List): string => (count ? t("heading", { n: count }) : t("unchecked"));

/** Takes the time of day from the text, because the browser's own table of time zones may be the outdated one. */
const timeOf = (at: string): string => clock(at.slice(11, 16));

export function Misplaced({ list, run }: { list: List; run: string }): VNode | null {
  const { company, may } = useApp();
  const names = new Map(Object.entries(useGet("/v1/source-names").data?.names ?? {}));
  const offered = may.correct && Boolean(company.features?.includes("misplaced_punches"));
  if (!list.count) return null;
  return (
    <>
      <p class="soft">
        {t("why")} {list.incomplete && t("incomplete")}
      </p>
      {list.sources.map((source) => (
        <Punches key={source.source} source={source} name={names.get(source.source) ?? source.source} run={run} offered={offered} />
      ))}
      {!offered && <p class="soft">{may.correct ? t("by_day") : payRun("ask_manager")}</p>}
    </>
  );
}

interface SourceProps {
  source: Source;
  name: string;
  /** A date of the run. */
  run: string;
}

function Punches({ offered, ...props }: SourceProps & { offered: boolean }): VNode {
  const { count, from, to, first } = props.source;
  const [expanded, setExpanded] = useState(false);
  const [asking, setAsking] = useState<Decision>();
  const shown = expanded ? first : first.slice(0, shownAtFirst);
  const more = count > shown.length && payRun("more", { n: count - shown.length });
  return (
    <div class="pay-misplaced">
      <p>
        <bdi>{props.name}</bdi> · {t("punches", { n: count })} · {dateRange(from, to)}
      </p>
      {shown.map((item, i) => (
        <p key={i}>
          <Link to={address("/board/timesheets", { from: item.date, to: item.date, employee: item.employee, date: item.date })}>
            <bdi>{item.name || item.employee}</bdi> · {date(item.date)}
          </Link>{" "}
          · {t("times", { at: timeOf(item.at), file: timeOf(item.file_time) })}
        </p>
      ))}
      {more && expanded && <p>{more}</p>}
      <div class="row">
        {more && !expanded && (
          <button type="button" onClick={() => setExpanded(true)}>
            {more}
          </button>
        )}
        {offered &&
          (["move", "confirm"] as const).map((decision) => (
            <button key={decision} type="button" onClick={() => setAsking(decision)}>
              {t(decision)}
            </button>
          ))}
      </div>
      {asking && <Decide {...props} decision={asking} close={() => setAsking(undefined)} />}
    </div>
  );
}

function Decide({ source, name, run, decision, close }: SourceProps & { decision: Decision; close(): void }): VNode {
  const [progress, setProgress] = useState(0);
  const body = { source: source.source, decision, reason: t(`${decision}_reason`) };
  // A node stops after some seconds, so a large company takes many requests.
  const decide = async (before: number): Promise<void> => {
    const { decided, own, more } = await call("post", "/v1/pay-runs/misplaced-punches", { date: run }, body);
    const n = before + decided;
    setProgress(n);
    if (more) return decide(n);
    toast([n && t("decided", { n }), own && t("own")].filter(Boolean).join(" · "));
    close();
  };
  return (
    <Dialog title={t(decision)} onClose={close}>
      <Form submit={t(decision)} onSubmit={() => decide(progress).finally(refresh)} onCancel={close}>
        <p>{t(`${decision}_effect`, { source: name })}</p>
        {progress > 0 && <p role="status">{t("decided", { n: progress })}</p>}
      </Form>
    </Dialog>
  );
}
