// The counts above the list, and what the list may be missing.

import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { isoDate } from "../../src/time.js";
import { dateTime, zonedTime } from "../lib/format";
import { setQuery } from "../lib/router";
import { locale } from "../lib/text";
import { useTick } from "./live";
import { type Board, size } from "./rows";
import { silentDevices } from "./sources";
import { label, t } from "./texts";

/** The other filters are in the list of statuses. */
const counters = ["all", "absent", "late", "inside", "due"] as const;

const when = (at: string | number, zone: string): string =>
  (isoDate(new Date(at), zone) === isoDate(Date.now(), zone) ? zonedTime : dateTime)(at, zone);

export function Counts({ board }: { board: Board }): VNode {
  const news = useMemo(
    () => (["inside", "absent", "due"] as const).map((name) => `${label(name)}: ${size(board, name)}`).join(". "),
    [useTick(60_000), locale()], // a screen reader hears of changes once a minute
  );
  return (
    <fieldset id="counts" aria-label={t("status")}>
      {counters.map((name) => (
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

export function Outstanding({ board, nameOf }: { board: Board; nameOf(source: string): string }): VNode | null {
  const text = silentDevices(board, nameOf, (at) => when(at, board.zone));
  return text ? (
    <p id="outstanding" class="notice wait">
      {text}
    </p>
  ) : null;
}

export function Freshness({ board: { asOf, complete, complete_until: until, zone, counts } }: { board: Board }): VNode {
  const synced = until && (complete ? t("done") : t("until", { time: when(until, zone) }));
  // An offline phone matters only where a punch is missing.
  const phones = Boolean(counts.absent || counts.missing_out) && t("phones");
  return <small id="complete">{[t("updated", { time: when(asOf, zone) }), synced, phones].filter(Boolean).join(" · ")}</small>;
}
