// What the cells of the rota show.

import type { VNode } from "preact";
import { allowed, useApp } from "../lib/context";
import { clock, date } from "../lib/format";
import { jobColor } from "../lib/workplace";
import { dayPartOf } from "./dayparts";
import type { Offer } from "./open";
import { join, postText, type Shift, shiftsOf, spanText, zoneName } from "./posts";
import { type Cell, nameOf, type Row, standing, warningsOf } from "./shift";
import { t } from "./texts";
import { viewText } from "./view_texts";

/** A day on which the person works at her own site, and so in her own zone. */
export const homeDay = ({ days }: Row): Cell["day"] | undefined => days.find(({ planned, site }) => (planned?.site ?? site) === site);

function moveFocus(event: KeyboardEvent): void {
  const cell = (event.currentTarget as HTMLElement).closest("td");
  const right = document.dir === "rtl" ? -1 : 1;
  const steps: Record<string, [number, number]> = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -right], ArrowRight: [0, right] };
  const step = steps[event.key];
  if (!cell || !step || event.altKey) return;
  event.preventDefault();
  // The keys skip the teams' headings, and the people whom this manager does not plan.
  const rows = [...(cell.closest("table")?.rows ?? [])].filter((row) => row.querySelector("td button"));
  const row = rows[rows.indexOf(cell.parentElement as HTMLTableRowElement) + step[0]];
  row?.cells[cell.cellIndex + step[1]]?.querySelector("button")?.focus();
}

/** Shortens 7:00 AM to 7 AM, so that most shifts fit on one line. Times of a 24-hour clock stay as they are. */
const shortClock = (at: string): string =>
  clock(at)
    .replace(/:00(?=\s)/, "")
    .replace(/\s/g, "\u202f");

/** One shift, marked with its part of the day. Its job is named in the job's colour. */
function Block({ shift, zone }: { shift: Shift; zone?: string | false }): VNode {
  const { workplace } = useApp().company;
  const post = join(postText(workplace, shift), zone);
  const part = dayPartOf(shift);
  return (
    <span class="rota-block" data-part={part} title={viewText(part)}>
      <span aria-hidden="true">
        {shortClock(shift.start)}–{shortClock(shift.end)}
      </span>
      <span class="unseen">{`${viewText(part)} ${spanText({ ...shift, standby: false })} `}</span>
      {shift.standby && <small aria-hidden="true">{viewText(part)} </small>}
      {post && (
        <small>
          <bdi class="job-tag" data-color={jobColor(workplace, shift.job)}>
            {post}
          </bdi>{" "}
        </small>
      )}
    </span>
  );
}

export function ShiftCell({ row, day, offered, onOpen }: Cell & { offered: boolean; onOpen(cell: Cell): void }): VNode {
  const { company } = useApp();
  const warnings = warningsOf(day);
  const reasons = [day.holiday, day.absences && t("away")].filter(Boolean);
  const origin = [day.planned && day.pattern && day.changed && !day.draft && t("changed")].filter(Boolean);
  const notes = [...([warnings, reasons].find((list) => list.length) ?? origin), offered && t("onOffer"), day.draft && t("draft")];
  const tone = warnings.length ? "wait" : day.cancelled || day.absences ? "away" : "";
  const zone = day.zone !== (homeDay(row)?.zone ?? company.zone) && zoneName(day.date, day.zone);
  const shifts = shiftsOf(standing(day)).map((shift) => (
    <Block
      key={shift.start}
      shift={{ ...shift, job: shift.job ?? day.job, site: shift.site === day.site ? undefined : shift.site }}
      zone={zone}
    />
  ));
  const content = (
    <>
      {shifts.length ? shifts : <span class={day.draft ? undefined : "unseen"}>{t("off")}</span>}
      {notes.filter(Boolean).map((note) => (
        <small key={note}>
          <bdi>{note}</bdi>{" "}
        </small>
      ))}
    </>
  );
  const look = `rota-shift ${tone} ${day.draft ? "draft" : ""}`;
  if (!allowed(row, "plan")) return <div class={look}>{content}</div>;
  return (
    <button type="button" class={look} data-date={day.date} onClick={() => onOpen({ row, day })} onKeyDown={moveFocus}>
      <span class="unseen">
        {nameOf(row)}, {date(day.date)}:{" "}
      </span>
      {content}
    </button>
  );
}

export function OpenCell({ day, offers, onOpen }: { day: string; offers: Offer[]; onOpen(what: Offer | { post: string }): void }): VNode {
  const { today, zone } = useApp().company;
  return (
    <>
      {offers.map((offer) => (
        <button key={offer.id} type="button" class="rota-shift" onClick={() => onOpen(offer)} onKeyDown={moveFocus}>
          <span class="unseen">
            {t("openShift")}, {date(day)}:{" "}
          </span>
          {offer.shift && <Block shift={offer.shift} zone={offer.zone !== zone && zoneName(day, offer.zone)} />}
          <small>
            <bdi>{join(offer.team, offer.claim && t("claimed"))}</bdi>
          </small>
        </button>
      ))}
      {day >= today && (
        <button
          type="button"
          class="quiet rota-post no-print"
          aria-label={`${t("post")}: ${date(day)}`}
          onClick={() => onOpen({ post: day })}
          onKeyDown={moveFocus}
        >
          +
        </button>
      )}
    </>
  );
}
