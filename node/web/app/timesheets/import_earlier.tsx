// What a file of punches means for earlier imports.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Refusal, type Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { Message } from "../lib/form";
import { dateTime, time } from "../lib/format";
import { column, t as shared } from "../people/import_texts";
import { t } from "./import_texts";

type PunchFile = Schemas["PunchFile"];
export type Mode = "add" | "replace" | "undo";
export type KindOf = (punch: { kind?: string; job?: string | null; source?: string | null }) => string;

/** Returns a function that names a punch's kind, with its job and its site. */
export function useKindOf(): KindOf {
  const { workplace } = useApp().company;
  return ({ kind = "", job, source }) =>
    [
      column.maybe(kind) ?? t("auto"),
      workplace?.jobs?.find((other) => other.job === job)?.name,
      workplace?.sites?.find(({ site }) => source?.endsWith(`.at.${site}`))?.name,
    ]
      .filter(Boolean)
      .join(" · ");
}

function Overlaps({ list }: { list: NonNullable<PunchFile["overlaps"]> }): VNode {
  const kindOf = useKindOf();
  const [shown, setShown] = useState(8);
  return (
    <>
      <p class="notice wait">{t("overlaps", { n: list.length })}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section class="card flush import-preview" aria-label={t("before")} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th>{column("name")}</th>
              <th>{t("before")}</th>
              <th>{t("after")}</th>
            </tr>
          </thead>
          <tbody>
            {list.slice(0, shown).map(({ name, employee, zone, before, after, more_before: more }, row) => (
              <tr key={row}>
                <td>
                  <bdi>{name ?? employee}</bdi>
                </td>
                {[before, after].map((punches, side) => (
                  <td key={side}>
                    {punches.length === 0 && t("notWork")}
                    {punches.map((punch, i) => (
                      <div key={i}>
                        {(i ? time : dateTime)(punch.at, zone)} <span class="soft">{kindOf(punch)}</span>
                        {punch.corrected_at && <b> {t("corrected", { time: time(punch.corrected_at, zone) })}</b>}
                      </div>
                    ))}
                    {side === 0 && more && <div>…</div>}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {list.length > shown && (
        <button type="button" onClick={() => setShown(list.length)}>
          {shared("more", { n: list.length - shown })}
        </button>
      )}
    </>
  );
}

function Lacking({ read: { lacking = [], more_lacking: more = 0 } }: { read: PunchFile }): VNode | null {
  if (!lacking.length) return null;
  return (
    <details class="notice wait" open={lacking.length <= 8}>
      <summary>{t("lacking", { n: lacking.length + more })}</summary>
      {lacking.map(({ name, employee, zone, punches }, row) => (
        <div key={row}>
          <bdi>{name ?? employee}</bdi>: {punches.map((punch, i) => (i ? time : dateTime)(punch.at, zone)).join(" – ")}
        </div>
      ))}
    </details>
  );
}

/** Edits carry the offset of their file's zone, so their own digits are the local time. */
const asShown = (at: string): string => `${at.slice(0, 19)}Z`;

function Edits({ read: { edits = [], impact } }: { read: PunchFile }): VNode | null {
  if (!edits.length) return null;
  return (
    <details class="notice wait" open={edits.length <= 8}>
      <summary>{t("edits", { n: edits.length })}</summary>
      {edits.map(({ employee, id, at, corrected_at: corrected = at, removed }) => (
        <div key={id}>
          <bdi>{impact?.changes?.find((change) => change.employee === employee)?.name ?? employee}</bdi>: {dateTime(asShown(at), "UTC")}{" "}
          <b>{removed ? t("removed") : corrected !== at && t("corrected", { time: time(asShown(corrected), "UTC") })}</b>
        </div>
      ))}
    </details>
  );
}

/** Puts the node's refusal of an undo into words. Imports are named by the beginning of their ids, as in their list. */
export function whyNotUndone(error: unknown): unknown {
  if (!(error instanceof Refusal) || error.code !== "conflict") return error;
  const ids = error.problem.detail?.match(/\b[0-9a-f]{8}(?=[0-9a-f]{16}\b)/g) ?? [];
  return new Message(error.problem.field === "undo" ? t("edited", { ids: ids.join(", ") }) : t("buried"));
}

/** Without set, it offers no choice of the mode. */
export function Earlier({ read, mode, set }: { read: PunchFile; mode?: Mode; set?(mode: Mode): void }): VNode {
  const offer = (which: "replace" | "undo", applies: unknown): VNode | null =>
    set && (applies || mode === which) ? (
      <label class="check">
        <input type="checkbox" checked={mode === which} onChange={(event) => set(event.currentTarget.checked ? which : "add")} />
        {t(which)}
      </label>
    ) : null;
  return (
    <>
      {read.overlaps && <Overlaps list={read.overlaps} />}
      <Lacking read={read} />
      <Edits read={read} />
      {read.kept && <p class="notice info">{t("kept", { n: read.kept })}</p>}
      {read.unrecorded && <p class="notice wait">{t("unrecorded")}</p>}
      {read.unlabelled && <p class="notice wait">{t("unlabelled")}</p>}
      {read.undecided && <p class="notice wait">{t("undecided")}</p>}
      {!read.overlaps && offer("replace", read.unlabelled)}
      {offer("undo", read.counting && !read.overlaps)}
    </>
  );
}
