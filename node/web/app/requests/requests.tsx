// The inbox: leave, time corrections, claims of shifts and time outside the shifts that wait for a manager.

import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { call, refresh, useGet, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { dateRange } from "../lib/format";
import { Link, setQuery, useRoute } from "../lib/router";
import { Card, Loaded, Page, usePages } from "../lib/ui";
import { t as rota } from "../rota/texts";
import { ClaimRow } from "./claims";
import { term } from "./kinds";
import { OutsideInbox } from "./outside";
import { readWaiting, type Waiting } from "./outside-data";
import { t as outsideWord } from "./outside-texts";
import { CorrectionRow, LeaveRow } from "./rows";
import { t } from "./texts";
import "./requests.css";

const tabs = ["pending", "approved", "all"] as const;
const limit = 10; // each row reads its own details
const pollEvery = 60_000;

export function Requests(): VNode {
  const { path, query } = useRoute();
  const tab = tabs.find((name) => name === path[1]) ?? "pending";
  const waiting = tab === "pending";
  const leavePages = usePages(tab);
  const correctionPages = usePages(tab);
  const leave = useGet("/v1/leave-requests", { state: tab !== "all" && tab, cursor: leavePages.cursor, limit });
  const corrections = useGet("/v1/corrections", { waiting: true, cursor: correctionPages.cursor, limit });
  const { company, may } = useApp();
  const trading = waiting && may.correct && company.rota?.sharing;
  const claims = useLoad(`${trading}`, async () => (trading ? (await call("get", "/v1/shift-offers", { claimed: true })).offers : []));
  const approves = waiting && company.outside_shift;
  const unflagged = query.has("minutes");
  // A pay run links to the minutes of its own dates.
  const dates = unflagged ? { from: query.get("from") ?? "", to: query.get("to") ?? "" } : {};
  const readOutside = async (): Promise<Waiting> => (approves ? readWaiting(unflagged, dates) : { days: [], more: false });
  const outside = useLoad(`${approves} ${unflagged} ${dates.from} ${dates.to}`, readOutside);
  useEffect(() => {
    const timer = setInterval(() => document.hidden || document.querySelector("dialog[open]") || refresh(), pollEvery);
    return () => clearInterval(timer);
  }, []);
  const noLeave = leave.data?.requests.length === 0 && !leavePages.cursor;
  const noCorrections = !waiting || (corrections.data?.corrections.length === 0 && !correctionPages.cursor);
  return (
    <Page title={t("requests")}>
      <nav id="inbox-tabs" class="tabs" aria-label={t("requests")}>
        {tabs.map((name) => (
          <Link key={name} to={`/board/requests/${name}`} current={name === tab}>
            {t(`tab_${name}`)}
          </Link>
        ))}
      </nav>
      {noLeave && noCorrections && claims.data?.length === 0 && outside.data?.days.length === 0 && (
        <p class="card empty">{t(waiting ? "empty" : "noLeave")}</p>
      )}
      {approves && <Loaded from={outside}>{(time) => <OutsideInbox waiting={time} minutes={unflagged} />}</Loaded>}
      {trading && (
        <Loaded from={claims}>
          {(offers) =>
            offers.length > 0 && (
              <Card title={rota("claims")}>
                <ul class="list inbox">
                  {offers.map((offer) => (
                    <ClaimRow key={offer.date + offer.id} offer={offer} />
                  ))}
                </ul>
              </Card>
            )
          }
        </Loaded>
      )}
      <Loaded from={leave}>
        {({ requests, next }) =>
          !noLeave && (
            <Card title={term("timeOff")}>
              <ul class="list inbox">
                {requests.map((request) => (
                  <LeaveRow key={request.id} request={request} />
                ))}
              </ul>
              {leavePages.pager(next)}
            </Card>
          )
        }
      </Loaded>
      <Loaded from={corrections}>
        {(page) =>
          !noCorrections && (
            <Card title={t("corrections")}>
              <ul class="list inbox">
                {page.corrections.map((request) => (
                  <CorrectionRow key={request.id} request={request} />
                ))}
              </ul>
              {correctionPages.pager(page.next)}
            </Card>
          )
        }
      </Loaded>
      {approves && (
        <label class="check">
          <input type="checkbox" checked={unflagged} onChange={() => setQuery({ minutes: unflagged ? "" : "1", from: "", to: "" })} />
          {outsideWord(company.only_requested ? "listUnrequested" : "unflagged")}{" "}
          {dates.from && dates.to && `(${dateRange(dates.from, dates.to)})`}
        </label>
      )}
    </Page>
  );
}
