// What a sum of hours leaves out, because nobody has approved it.

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { poll } from "../../src/tempo";
import { address, call, type Params, type Schemas, sourceOf, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { duration } from "../lib/format";
import { Link } from "../lib/router";
import { t } from "./outside-texts";

interface Figures {
  unapproved_seconds?: number;
  waiting_seconds?: number;
}

export const waitingOf = (figures: Figures): number => figures.waiting_seconds ?? 0;

/** Stands beside every sum of hours that is confirmed or exported. */
export function WaitingNotice({ of, onePage }: { of: Figures[]; onePage?: boolean }): VNode | null {
  const { may } = useApp();
  const seconds = of.reduce((sum, one) => sum + waitingOf(one), 0);
  if (!seconds) return null;
  return (
    <p class="notice wait">
      <strong>{t(onePage ? "unpaidOnPage" : "unpaid", { hours: duration(seconds) })}</strong>{" "}
      {may.correct && <Link to="/board/requests">{t("review")}</Link>}
    </p>
  );
}

/** Reads the waiting time of everyone in a scope, because a page shows only some of them. */
export function useWaitingSum(params?: Params): Schemas["WaitingSum"] | undefined {
  const path = "/v1/waiting-time/sum";
  const { data } = useLoad(`${Boolean(params)} ${address(path, params)}`, async () => params && call("get", path, params));
  useEffect(() => {
    const timer = data?.settled === false ? setTimeout(sourceOf(data).reload, poll(5_000)) : undefined;
    return () => clearTimeout(timer);
  }, [data]);
  return data;
}

export function UnflaggedMinutes({ of, from, to }: { of: Figures; from: string; to: string }): VNode | null {
  const { company, may } = useApp();
  const seconds = (of.unapproved_seconds ?? 0) - waitingOf(of);
  if (seconds < 60) return null;
  return (
    <p class="soft">
      {t(company.only_requested ? "unrequested" : "minutes", { hours: duration(seconds) })}{" "}
      {may.correct && <Link to={address("/board/requests", { minutes: true, from, to })}>{t("showMinutes")}</Link>}
    </p>
  );
}

export function UnpaidAtClosing({ of: { unapproved_seconds: seconds } }: { of: Figures }): VNode | null {
  return seconds ? <p class="soft">{t("unpaidAtClosing", { hours: duration(seconds) })}</p> : null;
}
