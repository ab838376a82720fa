// The counts above the list, and what the list may be missing.

import type { VNode } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { isoDate } from "../../src/time.js";
import { address } from "../lib/api";
import { addDays, dateTime, zonedTime } from "../lib/format";
import { Link, setQuery } from "../lib/router";
import { locale } from "../lib/text";
import { useTick } from "./live";
import { restoreSource } from "./restored";
import { type Board, type Filter, filters, readRows, size } from "./rows";
import { label, t } from "./texts";

const when = (at: string | number, zone: string): string =>
  (isoDate(new Date(at), zone) === isoDate(Date.now(), zone) ? zonedTime : dateTime)(at, zone);

export function Counts({ board }: { board: Board }): VNode {
  const news = useMemo(
    () => (["inside", "absent", "not_known_yet"] as const).map((name) => `${label(name)}: ${size(board, name)}`).join(". "),
    [useTick(60_000), locale()], // a screen reader hears of changes once a minute
  );
  return (
    <fieldset id="counts" aria-label={t("status")}>
      {(Object.keys(filters) as Filter[]).map((name) => (
        <button
          key={name}
          type="button"
          class={`count is-${name}`}
          aria-pressed={name === board.filter}
          onClick={() => setQuery({ show: name !== "all" && name })}
        >
          <strong class={size(board, name) ? "" : "soft"}>{size(board, name).toLocaleString(locale())}</strong> {label(name)}
        </button>
      ))}
      <p class="unseen" role="status">
        {news}
      </p>
    </fieldset>
  );
}

export function Outstanding({
  board: { outstanding: all, more_outstanding = 0, zone },
  nameOf,
}: {
  board: Board;
  nameOf(source: string): string;
}): VNode | null {
  const outstanding = all.filter(({ source }) => source !== restoreSource); // it has a notice of its own
  if (!outstanding.length) return null;
  const lines = outstanding
    .slice(0, 3)
    .map(
      ({ source, last_contact, complete_until, waiting }) =>
        t("silent", { source: nameOf(source), time: when(last_contact ?? complete_until, zone) }) +
        (waiting ? ` · ${t("holds", { n: waiting })}` : ""),
    );
  const n = outstanding.length - lines.length + more_outstanding;
  if (n) lines.push(t("more", { n }));
  return (
    <p id="outstanding" class="notice wait">
      {lines.join("; ")}
    </p>
  );
}

export function Freshness({ board: { asOf, complete, complete_until: until, zone } }: { board: Board }): VNode {
  return (
    <small id="complete">
      {t("updated", { time: when(asOf, zone) })} · {complete ? t("done") : until ? t("until", { time: when(until, zone) }) : t("none")}{" "}
      {t("phones")}
    </small>
  );
}

/** A night shift belongs to yesterday's date, so today's list lacks it. */
export function Yesterday({ today, team }: { today: string; team: string }): VNode | null {
  const [board, setBoard] = useState<Board>();
  const date = addDays(today, -1);
  useEffect(() => {
    readRows({ filter: "all", search: "", team, date }, 1).then(setBoard, () => {}); // the list reports an outage
  }, [date, useTick(60_000)]);
  if (board?.date !== date || !size(board, "inside")) return null;
  return (
    <Link class="notice info" to={address("/board", { date, show: "inside", team })}>
      {t("inside", { n: size(board, "inside") })}
    </Link>
  );
}
