// How many requests wait, for the navigation.

import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { call, type Schemas, useLoad } from "../lib/api";
import { allowed, useApp } from "../lib/context";
import { useRoute } from "../lib/router";
import { firstWaiting } from "./outside-data";
import { t } from "./texts";
import "./requests.css";

/** Counting stops here, so each list costs one small page. */
const most = 20;
const pollEvery = 120_000;

/** Reads one list at a time, because a node limits a company's concurrent reads and the screen comes first. */
async function count(company: Schemas["Company"]): Promise<number> {
  const limit = most + 1;
  const leave = await call("get", "/v1/leave-requests", { state: "pending", limit });
  const { corrections } = await call("get", "/v1/corrections", { waiting: true, limit });
  const offers = company.rota?.sharing ? (await call("get", "/v1/shift-offers", { claimed: true })).offers : [];
  const days = company.outside_shift ? await firstWaiting(limit) : [];
  return [...leave.requests, ...corrections, ...days].filter((request) => allowed(request, "decline")).length + offers.length;
}

export function RequestCount(): VNode | null {
  const { company, may } = useApp();
  const [round, setRound] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => document.hidden || setRound((n) => n + 1), pollEvery);
    return () => clearInterval(timer);
  }, []);
  const lists = `${company.rota?.sharing} ${company.outside_shift}`;
  const inInbox = useRoute().path[0] === "requests"; // a stale count would contradict the list beside it
  const { data } = useLoad(`${round} ${lists} ${inInbox}`, async () => (may.correct ? count(company) : 0));
  const last = useRef(0);
  last.current = data ?? last.current;
  return last.current ? (
    <span class="inbox-count">
      <span class="unseen">, {t("tab_pending")}: </span>
      {last.current > most ? `${most}+` : last.current}
    </span>
  ) : null;
}
