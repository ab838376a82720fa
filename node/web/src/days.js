// A person's own days and totals, and requests for corrections. Both are read when they are opened: in the morning rush
// the service is there for punches.

import { decisionText, withheld } from "../app/day/outside-words";
import { explainDay } from "../app/day/phone";
import { why } from "../app/day/question";
import { reasonText } from "../app/day/reasons";
import { texts } from "../app/lib/text";
import { readCorrections, request } from "./api.js";
import { element, get } from "./dom.js";
import { nameOfJob } from "./jobs";
import { direction, marksOf, t } from "./messages.js";
import { firstListed, monthSummary } from "./month";
import { newID } from "./outbox.js";
import { overtimeButton } from "./overtime";
import { isShown, showTab } from "./tabs";
import { duration, hour, instants, isoDate, shortDate, withOffset, zoneLabel } from "./time.js";

let session;
let zone;
let running; // returns the seconds by date, including the current session
let draft; // the id of the request in the form; it stays until the request is stored
let target; // the punch that is wrong, with its day; undefined for a missing punch
let shown; // the latest answers
let recorded = []; // the ids of the recorded punches
const awaited = new Set(); // the latest id of each delivery, which the days should come to include
let reads = 0; // counts the refreshes, so that a slow one does not replace a later one
let retry;

export function startDays(getSession, getZone, getRunning) {
  running = getRunning;
  session = getSession;
  zone = getZone;
  addEventListener("tab", () => refresh());
  get("corrections").ontoggle = () => get("corrections").open && refresh();
  const form = get("request");
  form.at.oninput = chooseInstant;
  form.op.onchange = renderForm;
  get("no-target").onclick = () => {
    aim();
    form.kind.focus();
  };
  form.onsubmit = (event) => {
    event.preventDefault();
    submit(form);
  };
}

// renderAll shows the latest answers in the present language.
export function renderAll() {
  renderForm();
  if (!shown) return;
  renderDays(shown.me);
  renderRequests(shown);
  if (shown.me.overtime_requests) get("sheet").prepend(overtimeButton(session, shown.me, refresh));
}

// followPunches updates an open timesheet when further punches have been recorded. ids begins with the latest punch, but
// an earlier one can be recorded after it.
export function followPunches(ids) {
  const added = ids.find((id) => !recorded.includes(id));
  if (!added) return;
  recorded = ids;
  awaited.add(added);
  if (session && isShown("hours")) refresh();
}

async function refresh(wait = 1_000) {
  clearTimeout(retry);
  if (!isShown("hours")) return;
  const read = ++reads;
  try {
    const from = firstListed(zone());
    const { status, data } = await request(session().token, { path: `/v1/me?from=${from}&fresh=1` });
    if (status !== 200) throw new Error(data.detail);
    const since = isoDate(Date.now() - 90 * 24 * 3_600_000, zone()); // longer than managers take
    const filter = `from=${since}&employee=${encodeURIComponent(session().employee)}`; // a manager could read everyone's
    const corrections = await readCorrections(async (path) => (await request(session().token, { path })).data, filter);
    if (read !== reads) return;
    shown = { me: data, ...corrections };
    renderAll();
    // Days follow punches after a moment. The retries end, because a repeated or removed punch never shows up.
    const days = JSON.stringify(data.days);
    const behind = data.latest_punches?.some(({ id, at }) => awaited.has(id) && Date.now() - Date.parse(at) < 24 * 3_600_000 && !days.includes(id));
    if (behind && wait <= 16_000 && isShown("hours")) retry = setTimeout(refresh, wait, wait * 2);
  } catch {
    if (read === reads) get("sheet").replaceChildren(element("p", {}, t("not_now")));
  }
}

const punchText = ({ kind, at }, day) => `${t(`kind_${kind}`)}, ${shortDate(Date.parse(at), day.zone)}, ${hour(Date.parse(at), day.zone)}`;

// aim makes the form one for a punch, or for a missing one.
function aim(stamp, day) {
  const form = get("request");
  form.reset();
  get("answer").textContent = "";
  draft = undefined;
  target = stamp && { ...stamp, day };
  get("corrections").open = true;
  if (stamp) {
    form.at.value = withOffset(Date.parse(stamp.at), zone()).slice(0, 16);
    form.kind.value = stamp.kind === "in" ? "out" : "in";
  }
  renderForm();
  if (stamp) form.op.focus();
}

// addMissing opens the form for a forgotten punch. For a day without a clock-out it suggests the end that the server assumed.
export function addMissing(kind, day) {
  aim();
  const end = day?.sessions.find((part) => part.state === "missing_out")?.end;
  get("request").kind.value = kind;
  suggest(end ? Date.parse(end) : Date.now());
}

// proposeTime opens the form to move a punch.
export function proposeTime(stamp, day, at, reason) {
  aim(stamp, day);
  get("request").reason.value = reason;
  suggest(at);
}

function suggest(at) {
  const form = get("request");
  form.at.value = withOffset(at, zone()).slice(0, 16);
  chooseInstant();
  showTab("hours");
  form.scrollIntoView({ block: "center" });
  form.at.focus();
}

// renderForm shows the fields that the request needs.
function renderForm() {
  const form = get("request");
  const op = target ? form.op.value : "add";
  const offer = (field, wanted) => {
    field.disabled = !wanted;
    field.parentElement.hidden = !wanted;
  };
  offer(form.op, target);
  offer(form.kind, op === "add" || op === "rekind");
  offer(form.at, op === "add" || op === "retime");
  get("missing").hidden = target;
  get("target").hidden = get("no-target").hidden = !target;
  get("target").textContent = target ? t("correct", { punch: punchText(target, target.day) }) : "";
  chooseInstant();
}

// correctable is the time of a punch, as a button that asks for its correction.
function correctable(stamp, day) {
  if (!stamp) return "…";
  const ariaLabel = t("correct", { punch: punchText(stamp, day) });
  return element("button", { type: "button", className: "time", ariaLabel, onclick: () => aim(stamp, day) }, hour(Date.parse(stamp.at), day.zone));
}

// explainable is a day's hours, as a button that explains them.
function explainable(date, hours) {
  const onclick = () => explainDay(session(), date);
  return element("button", { type: "button", className: "why-open", value: date, ariaLabel: `${hours} ${texts({ why })("why")}`, onclick }, hours);
}

function statusOf(day) {
  if (!day.marks?.includes("missing_out")) return t(day.status);
  return element("button", { type: "button", className: "link", onclick: () => addMissing("out", day) }, t("missing_out"));
}

function renderDays({ days, to, complete, complete_until: until, not_folded: missing }) {
  const worked = running(days);
  const total = days.reduce((seconds, day) => seconds + worked.get(day.date), 0);
  const cell = (name, text) => element(name, {}, text);
  const row = (day) => {
    const times = (day.sessions ?? []).map((s) => element("span", { className: "span" }, correctable(s.in, day), "\u00a0–\u00a0", correctable(s.out, day)));
    const others = [...(day.breaks ?? []).flatMap((b) => [b.from, b.to]), ...(day.unpaired ?? [])].filter(Boolean)
      .map((stamp) => element("span", { className: "span" }, `${t(`kind_${stamp.kind}`)} `, correctable(stamp, day)));
    const switches = (day.switches ?? []).map((stamp) => element("span", { className: "span" }, `${nameOfJob(stamp.job)} `, correctable(stamp, day)));
    return element("tr", {}, element("th", { scope: "row" }, shortDate(Date.parse(`${day.date}T12:00Z`), "UTC")),
      element("td", {}, element("bdi", {}, ...times), element("em", {}, statusOf(day)), element("em", {}, ...switches, ...others),
        ...withheld(day.totals).map(([name, seconds]) => element("em", {}, `${name} ${duration(seconds)}`)),
        ...marksOf(day).map((text) => element("em", {}, text))),
      cell("td", explainable(day.date, duration(worked.get(day.date)))));
  };
  const head = element("tr", {}, ...["date", "times", "worked"].map((key) => element("th", { scope: "col" }, t(key))));
  const sum = element("tr", {}, element("th", { scope: "row", colSpan: 2 }, t("total")), cell("td", duration(total)));
  const table = element("table", {}, element("thead", {}, head), element("tbody", {}, ...days.toReversed().map(row)), element("tfoot", {}, sum));
  const note = !complete && until ? [element("p", {}, t("complete_until", { time: `${shortDate(Date.parse(until), zone())}, ${hour(Date.parse(until), zone())}` }))] : [];
  if (missing.includes(to)) note.push(element("p", {}, t("not_counted")));
  get("sheet").replaceChildren(element("p", { id: "month" }, monthSummary(days, to, worked)), table, ...note);
}

function renderRequests({ corrections, more }) {
  const states = { requested: "requested", accepted: "accepted", refused: "declined" };
  get("requests").replaceChildren(...corrections.toReversed().map((r) => {
    const at = r.at ? `${shortDate(Date.parse(r.at), zone())}, ${hour(Date.parse(r.at), zone())}` : shortDate(Date.parse(`${r.work_date}T12:00Z`), "UTC");
    const op = decisionText(r, (time) => hour(Date.parse(time), shown.me.days.find((day) => day.date === r.work_date)?.zone ?? zone())) || t(`op_${r.op}`);
    const what = [r.op !== "add" && !r.job && op, r.kind && t(`kind_${r.kind}`), r.job && nameOfJob(r.job), at].filter(Boolean).join(", ");
    return element("li", { className: r.decision }, element("strong", {}, what),
      element("span", { className: "state" }, t(states[r.decision])), element("q", { dir: "auto" }, reasonText(r.reason)),
      ...(r.decided?.reason ? [element("q", { dir: "auto" }, r.decided.reason)] : []));
  }));
  if (more) get("requests").append(element("li", {}, t("more_requests")));
}

// chooseInstant asks which 02:30 is meant in the night in which it comes twice.
function chooseInstant() {
  const form = get("request");
  const found = form.at.value && !form.at.disabled ? instants(form.at.value, zone()) : [0];
  get("at-zone").textContent = zoneLabel(found[0] || Date.now(), zone());
  const twice = get("twice");
  twice.hidden = twice.disabled = found.length < 2;
  if (!twice.hidden) {
    ["before", "after"].forEach((key, i) => {
      const radio = form.which[i];
      radio.required = true;
      const mark = direction() === "rtl" ? "\u200e" : ""; // keeps the sign in front of the offset
      radio.nextSibling.textContent = t(key, { time: `${hour(found[i], zone())} (${mark}${withOffset(found[i], zone()).slice(-6)})` });
    });
  }
  form.at.setCustomValidity(found.length ? "" : t("never"));
  return found;
}

function refusalText({ code, field }) {
  if (code === "conflict") return t("request_conflict");
  return t({ at: "request_at", reason: "request_reason" }[field] ?? "request_other");
}

async function submit(form) {
  const found = chooseInstant();
  const at = found[found.length > 1 ? Number(form.which.value) : 0];
  draft ??= newID(Date.now());
  const body = {
    id: draft, employee: session().employee, op: target ? form.op.value : "add", reason: form.reason.value,
    ...(target && { target: target.id, work_date: target.day.date }),
    ...(!form.kind.disabled && { kind: form.kind.value }),
    ...(!form.at.disabled && { at: withOffset(at, zone()) }),
  };
  const answer = get("answer");
  answer.textContent = "";
  try {
    const { status, data } = await request(session().token, { method: "POST", path: "/v1/corrections", body });
    draft = undefined; // stored or refused for good
    if (status < 300) aim();
    answer.textContent = status < 300 ? t(data.decision === "accepted" ? "accepted" : "sent") : refusalText(data);
    dispatchEvent(new Event("requested"));
  } catch {
    answer.textContent = t("not_sent");
  }
  refresh();
}
