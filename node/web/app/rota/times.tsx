// The shifts of one date and their lunches, as the rota and work patterns edit them.

import { Fragment, type VNode } from "preact";
import type { Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import type { Explain } from "../lib/form";
import { placeWord } from "../lib/places";
import { word } from "../lib/words";
import { offered } from "../lib/workplace";
import { chain, postText, type Shift, shiftsOf, zoneName } from "./posts";
import { t } from "./texts";
import { viewText } from "./view_texts";

export { type Shift, shiftsOf, spanText } from "./posts";

type Span = Schemas["Lunch"];
type Post = Pick<Partial<Schemas["RotaDay"]>, "site" | "job" | "date" | "zone" | "planned">;

const maxShifts = 4;
const empty = { start: "", end: "" };
const asStandby: Partial<Shift> = {
  standby: true,
  lunch: undefined,
  flexible: undefined,
  target_minutes: undefined,
  start_window_minutes: undefined,
  instead_of: undefined,
};
const usualWindow = 30;

export const explainTimes: Explain = ({ field = "" }) =>
  field.endsWith(".lunch") ? t("badLunch") : field.includes(".next") ? t("badNext") : field === "shift.zone" ? t("twoZones") : undefined;

interface PostsProps extends Pick<Props, "usual"> {
  shift: Shift;
  name(label: string): string;
  put(change: Partial<Shift>): void;
}

/** The site and job of one shift, as far as the company has any. */
function Posts({ shift, usual: given, name, put }: PostsProps): VNode {
  const usual = given ?? {};
  const { workplace, zone: home, today } = useApp().company;
  const zoneOf = (id?: string): string => workplace?.sites?.find((one) => one.site === id)?.zone ?? home;
  const site = shift.site ?? usual.site;
  const zone = (site === (usual.planned?.site ?? usual.site) && usual.zone) || zoneOf(site); // a person can have her own
  const unchosen = (key: "site" | "job"): string =>
    usual[key] ? t("usual", { name: postText(workplace, { [key]: usual[key] }) }) : t(`${given ? "no" : "own"}_${key}`);
  const choice = (key: "site" | "job", entries: [string, string][]): VNode | false =>
    entries.length > 0 && (
      <select
        aria-label={name(placeWord(key))}
        value={shift[key] ?? ""}
        onChange={(e) => put({ [key]: e.currentTarget.value || undefined })}
      >
        <option value="">{unchosen(key)}</option>
        {entries.map(([id, label]) => (
          <option key={id} value={id}>
            {label}
          </option>
        ))}
      </select>
    );
  return (
    <div class="row shift-posts">
      {choice(
        "site",
        offered(workplace?.sites, shift.site).map((s) => [s.site, s.name]),
      )}
      {choice(
        "job",
        offered(workplace?.jobs, shift.job).map((j) => [j.job, j.name]),
      )}
      {workplace?.sites && (zone !== home || zone !== zoneOf(usual.site)) && (
        <small>{t("inZone", { zone: zoneName(usual.date ?? today, zone) ?? zone })}</small>
      )}
    </div>
  );
}

/** Returns the shift with which a form starts: eight hours from 09:00, around the company's usual lunch if that fits. */
export function useNewShift(): Shift {
  const { usual_lunch: lunch, deduct_lunch } = useApp().company;
  if (!deduct_lunch || !lunch || lunch.start <= "09:00" || lunch.end >= "17:00") return { start: "09:00", end: "17:00" };
  const at = (clock: string): number => Date.parse(`1970-01-01T${clock}Z`);
  const end = new Date(at("17:00") + at(lunch.end) - at(lunch.start)).toISOString().slice(11, 16);
  return { start: "09:00", end, lunch };
}

export function LunchHint({ days }: { days: (Shift | null)[] }): VNode | null {
  const { deduct_lunch } = useApp().company;
  const shifts = days.flatMap(shiftsOf).filter(({ standby }) => !standby);
  if (shifts.some(({ lunch }) => lunch)) return <small>{t(deduct_lunch ? "lunchDeducted" : "lunchPaid")}</small>;
  return deduct_lunch && shifts.length > 0 ? <small>{t("noLunchPlanned")}</small> : null;
}

interface Props {
  value: Shift | null;
  set(value: Shift): void;
  /** Tells the controls of several days apart. */
  day?: string;
  /** Replaces the title of the first row. */
  head?: VNode;
  /** The site and job that apply if none is chosen. A pattern does not know them. */
  usual?: Post;
  single?: boolean;
}

export function ShiftTimes({ value, set, day, head, usual, single }: Props): VNode {
  const shifts = shiftsOf(value);
  const replace = (i: number, ...others: Shift[]): void => set(chain(shifts.toSpliced(i, 1, ...others)) as Shift);
  const mayAdd = !single && shifts.length < maxShifts;
  // Only standby can share a date with a flexible shift, a stated target or a start window.
  const isAlone = shifts.filter(({ standby }) => !standby).length === 1;
  const added: Shift = shifts.some((one) => one.flexible || one.target_minutes || one.start_window_minutes)
    ? { ...empty, standby: true }
    : empty;
  const rows = (shift: Shift, i: number): VNode => {
    const title = shifts.length > 1 ? t("nth", { n: i + 1 }) : t("shift");
    const name = (label: string): string => (i ? `${title}: ` : "") + (day ? t("on", { label, day }) : label);
    const postName = day ? (label: string): string => `${label}, ${day}${i ? ` (${i + 1})` : ""}` : name;
    const put = (change: Partial<Shift>): void => replace(i, { ...shift, ...change });
    const slides = shift.start_window_minutes !== undefined;
    const inputs = (span: Span, labels: Span, change: (span: Span) => void): VNode[] =>
      (["start", "end"] as const).map((key) => (
        <input
          key={key}
          type="time"
          required
          aria-label={name(labels[key])}
          value={span[key].replace("24:", "00:")}
          onInput={(event) => change({ ...span, [key]: event.currentTarget.value })}
        />
      ));
    const button = (label: string, run: () => void): VNode => (
      <button type="button" class="quiet" aria-label={name(label)} onClick={run}>
        {label}
      </button>
    );
    return (
      <Fragment key={i}>
        <div class="shift-times">
          {(!i && head) || <span>{title}</span>}
          {inputs(shift, { start: t("start"), end: t("end") }, put)}
          <div>
            {shift.end && shift.end <= shift.start && <small>{t("overnight")}</small>}
            <label class="check">
              <input
                type="checkbox"
                aria-label={name(viewText("standby"))}
                checked={Boolean(shift.standby)}
                onChange={() => put(shift.standby ? { standby: undefined } : asStandby)}
              />
              {viewText("standby")}
            </label>
            {!shift.standby && button(t(shift.lunch ? "noLunch" : "addLunch"), () => put({ lunch: shift.lunch ? undefined : empty }))}
            {isAlone &&
              !shift.standby &&
              !shift.flexible &&
              button(t(slides ? "noWindow" : "addWindow"), () => put({ start_window_minutes: slides ? undefined : usualWindow }))}
            {shifts.length > 1 && button(word("remove"), () => replace(i))}
            {mayAdd && !shift.next && button(t("addShift"), () => replace(i, shift, added))}
          </div>
        </div>
        <Posts shift={shift} usual={usual} name={postName} put={put} />
        {slides && (
          <div class="shift-times">
            <span class="soft">{t("window")}</span>
            <input
              type="number"
              required
              min={1}
              max={240}
              aria-label={name(t("window"))}
              value={shift.start_window_minutes || ""}
              onInput={(event) => put({ start_window_minutes: Number(event.currentTarget.value) })}
            />
            <div>
              <small>{t("windowHint")}</small>
            </div>
          </div>
        )}
        {shift.lunch && (
          <div class="shift-times">
            <span class="soft">{t("lunch")}</span>
            {inputs(shift.lunch, { start: t("lunchStart"), end: t("lunchEnd") }, (lunch) => put({ lunch }))}
          </div>
        )}
      </Fragment>
    );
  };
  // A day off has the same key as a first shift, so that its checkbox keeps the focus.
  const off = (
    <Fragment key={0}>
      <div class="shift-times">
        {head}
        <span class="soft">{t("off")}</span>
      </div>
    </Fragment>
  );
  return <div>{value ? shifts.map(rows) : [off]}</div>;
}
