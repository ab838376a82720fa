// The board: who is in, late, absent or not known yet, and up to when that is complete.

import { learnEndpoints } from "./api.js";
import { apart, count, minutes, number } from "./boardmessages.js";
import { refreshDesk, startDesk } from "./desk.js";
import { element, get, show } from "./dom.js";
import { isLive, watch } from "./live.js";
import { choose, direction, language, languages, marksOf, t } from "./messages.js";
import { openPerson, startPerson } from "./person.js";
import { may, names, query, read, Refusal, use } from "./reads.js";
import { redeemLink, signIn } from "./session.js";
import { how, showWays, startSignOut } from "./signin.js";
import { duration, hour, isoDate, longDate, second, shortDate } from "./time.js";

const pause = 5_000; // between two looks
const livePause = 60_000; // while events tell of changes; names and the time of completeness change without one
const settled = 600; // after an event: a node rounds the age of its answer to a second
const longestPause = 60_000;
const newsPause = 60_000; // a screen reader hears of changes once a minute
const pageSize = 100;
const printed = 5_000; // rows; a browser needs seconds for more
const mostReads = 6; // for a page of the list
const quiet = 5 * 60_000; // a source that reported since is not silent

// A filter has one status or several. The API answers one status at a time.
const filters = {
  inside: ["working", "on_break"], late: [""], expected: ["expected"], absent: ["absent"],
  not_known_yet: ["not_known_yet"], missing_out: ["missing_out"],
  left: ["present", "late", "left_early"], away: ["leave", "holiday", "off", "not_employed"], all: [""],
};
const large = 6;

let session;
let filter = "all";
const start = { status: 0, cursor: "" };
let places = [start]; // where each page begins, up to the present one
let board; // the latest answer with the rows of the page
let asOf; // when it was right
let failures = 0;
let timer;
let looking = false;
let looked = 0; // when the latest look began
let changed = 0; // when the latest event came
let round = 0;
let told = { at: 0 };

const form = () => get("filter");

// readRows reads a page of a filter that begins at a place.
async function readRows(filter, place, limit, reads) {
  const { search, team, date } = form();
  const statuses = filters[filter];
  const rows = [];
  let oldest = 0;
  let first;
  let next = place;
  let i = 0;
  for (; next && rows.length < limit && i < reads; i++) {
    const { data, age } = await read(`/v1/days?${query({
      status: statuses[next.status], cursor: next.cursor, limit: Math.min(limit - rows.length, 500),
      late: filter === "late" ? "1" : "",
      search: search.value.trim(), team: team.value.trim(), date: date.dataset.chosen,
    })}`);
    first ??= data;
    oldest = Math.max(oldest, age);
    rows.push(...data.employees);
    let status = next.status;
    while (!data.next && ++status < statuses.length && !first.counts[statuses[status]]); // no employee has this status
    next = status < statuses.length && { status, cursor: data.next ?? "" };
  }
  return { ...first, employees: rows, next, age: oldest, reads: i };
}

function plan(wait) {
  clearTimeout(timer);
  timer = setTimeout(refresh, wait);
}

// soon plans a look for news. Many changes in a row cost a look every few seconds.
function soon() {
  if (!looking) plan(Math.max(settled, looked + pause - Date.now()));
}

// refresh reads the page again and plans the next look.
async function refresh() {
  clearTimeout(timer);
  const mine = ++round;
  if (document.hidden || session.expired) return;
  let wait = pause;
  looking = true;
  looked = Date.now();
  const began = looked;
  try {
    const found = await readRows(filter, places.at(-1), pageSize, mostReads);
    if (mine !== round) return; // another filter was chosen since
    failures = 0;
    wait *= Math.max(1, found.reads - 1); // a filter that needs many reads is read less often
    if (isLive()) {
      const isOld = began - (found.age + 0.5) * 1000 < changed; // an answer may be some seconds older than the change
      if (!isOld) wait = livePause;
    }
    board = found;
    asOf = Date.now() - found.age * 1000;
    render();
    refreshDesk(board.zone);
  } catch (error) {
    if (mine !== round) return;
    if (error instanceof Refusal) {
      looking = false;
      return renderRefusal(error);
    }
    wait = Math.max(error.wait ?? 0, Math.min(longestPause, pause * 2 ** failures++));
    renderAge(error.code === "unavailable" ? "no_connection" : "busy");
    if (renderSignIn() && !board && !session.expired) note(t("not_now"));
  }
  looking = false;
  plan(wait * (0.8 + 0.4 * Math.random()));
}

// restart begins the list again, for another filter, search or date.
function restart() {
  places = [start];
  refresh();
}

const when = (text) => {
  const at = Date.parse(text);
  const today = isoDate(at, board.zone) === isoDate(Date.now(), board.zone);
  return today ? hour(at, board.zone) : `${shortDate(at, board.zone)}, ${hour(at, board.zone)}`;
};

function source({ source: name, last_contact: contact, waiting, oldest }) {
  const held = waiting ? count("holds", waiting) : "";
  if (held && asOf - Date.parse(contact) < quiet) return t("sends", { source: apart(name), held, time: when(oldest) });
  return [t("silent", { source: apart(name), time: when(contact) }), held].filter(Boolean).join(", ");
}

function completeness({ complete, complete_until: until, complete_until_apart_from_outstanding: others, outstanding, more_outstanding: more }) {
  if (complete) return t("done");
  if (!until) return t("no_source");
  if (!outstanding.length) return t("until", { time: when(until) });
  const sources = outstanding.slice(0, 3).map(source);
  const hidden = outstanding.length - sources.length + (more ?? 0);
  if (hidden) sources.push(t("more_sources", { n: number(hidden) }));
  return t("until_except", { time: when(others ?? until), sources: sources.join("; ") });
}

function size(name) {
  if (name === "late") return number(board.late ?? 0);
  if (name === "all") return number(board.total);
  const known = filters[name].reduce((sum, status) => sum + (board.counts[status] ?? 0), 0);
  return number(name === "not_known_yet" ? known + board.not_folded : known);
}

function renderCounts() {
  const narrowed = form().search.value.trim();
  get("counts").classList.toggle("narrowed", Boolean(narrowed));
  for (const [i, name] of Object.keys(filters).entries()) {
    const button = get("counts").children[i];
    button.ariaPressed = String(name === filter);
    show(button, element("strong", {}, size(name)), element("span", {}, t(name)));
  }
}

function news() {
  const text = ["inside", "absent", "not_known_yet"].map((name) => `${t(name)}: ${size(name)}`).join(". ");
  if (text === told.text || Date.now() - told.at < newsPause) return;
  told = { text, at: Date.now() };
  get("news").textContent = text;
}

function row(person) {
  const { employee, name, team = "", status, since, until, worked_seconds: worked, late_seconds: lateBy, silent } = person;
  names.set(employee, name);
  const button = element("button", { type: "button", onclick: () => openPerson(person, board) }, element("bdi", {}, name || employee));
  button.dataset.employee = employee;
  const state = element("span", { className: "state" }, (status !== "late" && t(status)) || t("left"));
  const cell = (className, ...children) => element("td", { className }, ...children);
  return element("tr", { className: `is-${status}` },
    element("th", { scope: "row" }, button, name ? element("small", {}, element("bdi", {}, employee)) : ""),
    cell("team", element("bdi", {}, team)),
    cell("", state, lateBy ? element("small", { className: "late" }, t("late_by", { time: minutes(lateBy) })) : "",
      silent?.length ? element("small", {}, silent.map(apart).join(", ")) : "",
      ...marksOf(person).map((text) => element("small", { className: "mark" }, text))),
    cell("times", element("bdi", {}, since ? `${hour(Date.parse(since), board.zone)} – ${until ? hour(Date.parse(until), board.zone) : ""}` : "")),
    cell("worked", worked ? duration(worked) : ""));
}

let drawn;
let failed; // why the sign-in did not work that has led here

function renderPeople() {
  const { employees } = board;
  const now = JSON.stringify([language(), employees]);
  if (now === drawn) return; // what a person reads or has selected stays
  drawn = now;
  const focused = document.activeElement.dataset.employee;
  const rows = employees.map(row);
  get("people").replaceChildren(...(rows.length ? rows : [element("tr", {}, element("td", { colSpan: 5, className: "empty" }, t("nobody")))]));
  if (focused) get("people").querySelector(`[data-employee="${CSS.escape(focused)}"]`)?.focus();
  const known = new Set([...get("teams").children].map((option) => option.value));
  for (const { team } of employees) if (team) known.add(team);
  get("teams").replaceChildren(...[...known].sort().slice(0, 100).map((value) => element("option", { value })));
}

function render() {
  renderSignIn();
  get("board").hidden = get("overview").hidden = false;
  const { date } = form();
  if (document.activeElement !== date) date.value = board.date;
  show(get("day"), longDate(Date.parse(`${board.date}T12:00Z`), "UTC"));
  show(get("complete"), completeness(board));
  get("complete").dataset.state = board.outstanding.length || !board.complete_until ? "held" : "whole";
  renderAge("as_of");
  renderCounts();
  renderPeople();
  news();
  const before = (places.length - 1) * pageSize;
  const rows = board.employees.length;
  const searched = form().search.value.trim();
  const range = { from: number(before + Math.min(1, rows)), to: number(before + rows), n: size(filter) };
  show(get("range"), searched ? t("shown", { n: number(rows) }) : t("range", range),
    ...(filter === "not_known_yet" && board.not_folded ? [` ${t("unfolded", { n: number(board.not_folded) })}`] : []));
  get("range").hidden = !rows && !board.not_folded;
  get("back").hidden = places.length === 1;
  get("next").hidden = !board.next;
}

function renderAge(key) {
  get("age").dataset.state = key;
  show(get("age"), asOf ? t(key, { time: second(asOf, board.zone) }) : t("loading"));
}

function note(...texts) {
  get("sign-in").hidden = !texts.length;
  show(get("why"), ...texts.map((text) => element("p", {}, text)));
}

function renderRefusal(error) {
  for (const id of ["overview", "board", "desk"]) get(id).hidden = true;
  note(error.status === 403 ? t("forbidden_board") : error.message);
}

// renderSignIn says what is missing, and returns whether the board may be read.
function renderSignIn() {
  const who = [session?.company, session?.team].filter(Boolean).join(" · ");
  show(get("who"), who);
  get("sign-out").hidden = !session;
  showWays(!session || !may.board() || session.expired, () => location.reload(), failed);
  if (!session) note(t("sign_in"), how());
  else if (!may.board()) note(t("other_role"));
  else if (session.expired) note(t("sign_in"), t("ended"));
  else note();
  return session && may.board();
}

// printAll prints the whole list and not a page of it: who is in must be complete when a building is evacuated.
async function printAll() {
  clearTimeout(timer);
  round++;
  try {
    board = await readRows(filter, start, printed, Infinity);
    places = places.slice(0, 1);
    render();
  } catch {
    // the latest page is printed with its time
  }
  window.print();
  refresh();
}

function translate() {
  document.documentElement.lang = language();
  document.documentElement.dir = direction();
  document.title = `${t("title")} · Punchclock`;
  for (const node of document.querySelectorAll("[data-text]")) node.textContent = t(node.dataset.text);
  for (const node of document.querySelectorAll("[data-label]")) node.ariaLabel = t(node.dataset.label);
  get("language").value = language();
}

function listen() {
  get("counts").append(...Object.keys(filters).map((name, i) => element("button", {
    type: "button", className: `count is-${name} ${i < large ? "large" : ""}`, onclick: () => { filter = name; restart(); },
  })));
  let typing;
  form().search.oninput = () => {
    clearTimeout(typing);
    typing = setTimeout(restart, 300);
  };
  form().team.onchange = restart;
  form().team.parentElement.hidden = Boolean(session.team);
  form().date.onchange = ({ target }) => {
    target.dataset.chosen = target.value;
    restart();
  };
  form().onsubmit = (event) => event.preventDefault();
  get("print").onclick = printAll;
  get("next").onclick = () => { places.push(board.next); refresh(); };
  get("back").onclick = () => { places.pop(); refresh(); };
  for (const name of ["online", "offline"]) addEventListener(name, refresh);
  document.addEventListener("visibilitychange", refresh);
}

function begin() {
  session = signIn();
  if (session?.role === "employee") return location.replace("/");
  use(session);
  get("language").append(...Object.entries(languages).map(([value, name]) => element("option", { value, lang: value }, name)));
  translate();
  get("language").onchange = (event) => {
    choose(event.target.value);
    translate();
    if (board) render();
    startDesk();
  };
  if (!renderSignIn()) return undefined;
  listen();
  startDesk();
  startPerson(refresh, () => refreshDesk(board.zone, true));
  learnEndpoints(session.token).catch(() => {}); // the stored ones stay
  watch(session, () => {
    changed = Date.now();
    soon();
  }, soon);
  return refresh();
}

addEventListener("hashchange", () => location.hash && location.reload()); // another sign-in link in the same tab
addEventListener("renewed", () => board && refresh());
startSignOut();
failed = await redeemLink();
begin();
