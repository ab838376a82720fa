import type { VNode } from "preact";
import { zoneLabel } from "../../src/time.js";
import { allowed, useApp } from "../lib/context";
import { date, duration } from "../lib/format";
import { useSite } from "../lib/places";
import { word } from "../lib/words";
import { siteName } from "../lib/workplace";
import { homeDay, OpenCell, ShiftCell } from "./cells";
import { DayPartCounts } from "./dayparts";
import type { Offer } from "./open";
import { join, type Shift, shiftsOf, zoneName } from "./posts";
import { type Cell, type Day, nameOf, type Row } from "./shift";
import { t } from "./texts";
import { viewText } from "./view_texts";

/** What a click in the grid opens: a day, a person's limits, an open shift, or a new one. */
export type Opened = Cell | Row | Offer | { post: string };

interface GridProps {
  /** In the order of their teams. */
  rows: Row[];
  /** Whether other pages or a search leave people out, so that the totals are not everybody's. */
  partial: boolean;
  /** Undefined unless the company trades shifts. */
  offers?: Offer[];
  /** The only date that a narrow screen shows. */
  shown: string;
  selected: string[];
  onSelect(employees: string[]): void;
  onOpen(what: Opened): void;
}

const hoursOf = (days: Day[]): string => t("hours", { time: duration(days.reduce((sum, day) => sum + day.target_seconds, 0)) });

const shiftsAt = (day: Day, site: string): Shift[] =>
  shiftsOf(day.planned)
    .filter(({ standby }) => (standby ? day.standby : day.shifts.length))
    .filter((shift) => !site || (shift.site ?? day.site) === site);

/** Cells name a site or a zone only if it is not the person's own, so this names her own where it is not obvious. */
function OwnPlace({ row }: { row: Row }): VNode | null {
  const { workplace, zone } = useApp().company;
  const sites = useSite() ? [] : [...new Set(row.days.flatMap(({ site }) => site ?? []))];
  const home = homeDay(row);
  const text = join(...sites.map((id) => siteName(workplace, id)), home && home.zone !== zone && zoneName(home.date, home.zone));
  if (!text) return null;
  return (
    <small>
      <bdi>{text}</bdi>
    </small>
  );
}

export function Grid({ rows, partial, offers, shown, selected, onSelect, onOpen }: GridProps): VNode {
  const { company } = useApp();
  const planned = (row: Row): boolean => allowed(row, "plan");
  const site = useSite();
  const dates = rows[0]?.days.map((day) => day.date) ?? [];
  const teams = [...new Set(rows.map((row) => row.team))];
  const zone = zoneLabel(Date.parse(`${shown}T12:00Z`), company.zone);
  const column = (day: string): string | undefined => (day === shown ? undefined : "rota-other");
  const box = (label: string, people: Row[]): VNode | false => {
    const ids = people.filter(planned).map((row) => row.employee);
    return (
      ids.length > 0 && (
        <input
          type="checkbox"
          aria-label={label}
          checked={ids.every((id) => selected.includes(id))}
          onChange={(event) => onSelect([...selected.filter((id) => !ids.includes(id)), ...(event.currentTarget.checked ? ids : [])])}
        />
      )
    );
  };
  const person = (row: Row): VNode => (
    <tr key={row.employee}>
      <th scope="row">
        <div class="check">
          {box(nameOf(row), [row])}
          <span class="rota-person">
            {planned(row) && company.rota?.limits ? (
              <button type="button" class="rota-name" aria-label={t("limitsOf", { name: nameOf(row) })} onClick={() => onOpen(row)}>
                <bdi>{nameOf(row)}</bdi>
              </button>
            ) : (
              <bdi>{nameOf(row)}</bdi>
            )}
            <small>{hoursOf(row.days)}</small>
            <OwnPlace row={row} />
          </span>
        </div>
      </th>
      {row.days.map((day) => {
        const offered = offers?.some((offer) => offer.employee === row.employee && offer.date === day.date) ?? false;
        return (
          <td key={day.date} class={column(day.date)}>
            {day.employed && <ShiftCell row={row} day={day} offered={offered} onOpen={onOpen} />}
          </td>
        );
      })}
    </tr>
  );
  return (
    <section class="card flush" aria-label={t("rota")} tabIndex={rows.some(planned) ? undefined : 0}>
      <table class="rota">
        {zone && <caption>{t("inZone", { zone })}</caption>}
        <thead>
          <tr>
            <th scope="col">
              <div class="check">
                {box(t("all"), rows)}
                {word("name")}
              </div>
            </th>
            {dates.map((day) => (
              <th key={day} scope="col" class={column(day)} aria-current={day === company.today ? "date" : undefined}>
                {date(day)}
              </th>
            ))}
          </tr>
        </thead>
        {offers && (
          <tbody class={offers.some((offer) => !offer.employee && dates.includes(offer.date)) ? undefined : "no-print"}>
            <tr>
              <th scope="row">{t("openShifts")}</th>
              {dates.map((day) => (
                <td key={day} class={column(day)}>
                  <OpenCell day={day} offers={offers.filter((offer) => !offer.employee && offer.date === day)} onOpen={onOpen} />
                </td>
              ))}
            </tr>
          </tbody>
        )}
        {teams.map((team) => (
          <tbody key={team}>
            {teams.length > 1 && (
              <tr class="rota-team">
                <th scope="rowgroup" colSpan={dates.length + 1}>
                  <bdi>{team || t("noTeam")}</bdi>
                </th>
              </tr>
            )}
            {rows.filter((row) => row.team === team).map(person)}
          </tbody>
        ))}
        <tbody class="rota-totals">
          <tr>
            <th scope="row">
              {t("working")} {partial && <small>{viewText("partial")}</small>}
            </th>
            {dates.map((on) => {
              const all = rows.flatMap(({ days }) => days.filter((day) => day.date === on));
              const working = all.filter((day) => shiftsAt(day, site).some(({ standby }) => !standby));
              return (
                <td key={on} class={column(on)}>
                  {t("people", { n: working.length })} <small>{hoursOf(working)}</small>
                  <DayPartCounts shifts={all.flatMap((day) => shiftsAt(day, site))} />
                </td>
              );
            })}
          </tr>
        </tbody>
      </table>
    </section>
  );
}
