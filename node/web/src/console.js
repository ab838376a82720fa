// The console: regions, nodes and punches as they are this second, and the switches of an operator.

import { openChange, startChanges } from "./consolechanges.js";
import { follow } from "./consoleevents.js";
import { number, seconds } from "./consolemessages.js";
import { addPoints, drawPlots, startPlots } from "./consoleplots.js";
import { element, get, show } from "./dom.js";
import { choose, direction, language, languages, t } from "./messages.js";

const columns = ["node", "state", "load", "punches_s", "refused_s", "wait", "release"];

let state;
let silent = false; // the node that serves the page does not answer

// rows keeps an element for each key, in the order of the keys. A person can press a button in it while all texts change.
function rows(parent, keys, make) {
  const known = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  const wanted = keys.map((key) => known.get(key) ?? make(key));
  wanted.forEach((child, i) => {
    child.dataset.key = keys[i];
    if (parent.children[i] !== child) parent.insertBefore(child, parent.children[i] ?? null);
  });
  while (parent.children.length > wanted.length) parent.lastChild.remove();
  return wanted;
}

const set = (node, text) => { if (node.textContent !== text) node.textContent = text; };
const part = (name, tag = "span") => element(tag, { className: name });
const host = (node) => node.slice(0, node.lastIndexOf("-"));
const names = () => state.regions.map((region) => region.name);
const finding = (name) => state.findings.find((found) => found.region === name);
const dead = (name) => state.nodes.every((node) => node.region !== name || ["gone", "silent"].includes(condition(node)));
const time = (at) => new Intl.DateTimeFormat(language(), { timeStyle: "medium", timeZone: "UTC", hourCycle: "h23" }).format(new Date(at));
const until = (at) => (at ? t("until", { time: time(at) }) : "");

// upkeep returns a line for each thing that the node knows of PostgreSQL's backups and disk.
function upkeep() {
  const format = (at) => new Intl.DateTimeFormat(language(), { dateStyle: "medium", timeStyle: "short", timeZone: "UTC", hourCycle: "h23" }).format(new Date(at));
  return Object.entries(state.upkeep ?? {}).map(([name, { at, free, warning }]) => element("p", { className: warning ? "is-lost" : "is-fine" },
    t(`upkeep_${name}`, { time: at ? `${format(at)} UTC` : t("upkeep_never"), n: number(Math.round(100 * (free ?? 0))) }),
    warning ? ` ${t("upkeep_warning")}` : ""));
}

function renderTop() {
  const found = state.findings.map((one) => element("p", { className: `is-${one.kind}` },
    t(`finding_${one.kind}`, { region: one.region, ready: number(one.ready), nodes: number(one.nodes), n: number(one.share ?? 0) }),
    one.share && one.kind !== "shared" ? ` ${t("finding_shared", { region: one.region, n: number(one.share) })}` : "", one.practice ? ` ${t("practice_runs")}` : "",
    one.evacuated && one.kind !== "evacuated" ? ` ${t("finding_evacuated", { region: one.region })}` : "", one.around ? ` ${t("others_take")}` : ""));
  if (!found.length) found.push(element("p", { className: "is-fine" }, t("all_well", { n: number(state.regions.length) })));
  show(get("findings"), ...found, ...upkeep());
  const entries = Object.values(state.entries);
  const sum = (name) => entries.reduce((total, entry) => total + entry[name], 0);
  const totals = {
    punches_s: number(sum("punches")), refused_s: number(sum("refused")),
    answer: seconds(Math.max(0, ...entries.map((entry) => entry.slow))),
  };
  for (const [i, box] of rows(get("totals"), Object.keys(totals), () => element("div", {}, element("dt"), element("dd"))).entries()) {
    const [name, value] = Object.entries(totals)[i];
    box.className = `total-${name} ${name === "refused_s" && sum("refused") > 0 ? "bad" : ""}`;
    set(box.firstChild, t(name));
    set(box.lastChild, value);
  }
  renderSeen();
}

function renderSeen() {
  get("seen").dataset.state = silent ? "silent" : "live";
  set(get("seen"), state ? t(silent ? "silent" : "live", { time: time(state.at), node: host(state.node) }) : t("loading"));
}

function makeRegion(name) {
  const button = (kind) => element("button", { type: "button", className: kind, onclick: () => openChange(kind, name, names(), dead(name)) });
  return element("article", {}, element("h3", {}, element("bdi", {}, name)), part("badge"), part("dots"), part("nodes"), element("dl"),
    element("div", { className: "buttons" }, button("evacuate"), button("restore"), button("degrade")));
}

function renderRegions() {
  for (const card of rows(get("regions"), names(), makeRegion)) {
    const region = state.regions.find((one) => one.name === card.dataset.key);
    const kind = finding(region.name)?.kind ?? "fine";
    card.className = `is-${kind}`;
    const evacuated = region.evacuated && kind !== "evacuated" ? ` · ${t("region_evacuated")}` : "";
    set(card.querySelector(".badge"), `${t(`region_${kind}`)}${evacuated} ${until(region.until)}`.trim());
    const members = state.nodes.filter((node) => node.region === region.name);
    const dots = card.querySelector(".dots");
    for (const [i, dot] of rows(dots, members.map((node) => node.name), () => part("dot")).entries()) dot.className = `dot is-${condition(members[i])}`;
    set(card.querySelector(".nodes"), t("ready_of", { ready: number(region.ready), nodes: number(members.length) }));
    const entry = state.entries[region.name];
    const home = state.written[region.name];
    const stored = state.stored.homes?.[region.name];
    const lines = {
      enter: `${number(entry.punches)}/s`, refused: `${number(entry.refused)}/s`, answer: seconds(entry.slow),
      homes: stored ? number(stored.companies) : "?", writes: `${number(home.punches)}/s`, write_time: seconds(home.slow),
    };
    for (const [i, line] of rows(card.querySelector("dl"), Object.keys(lines), () => element("div", {}, element("dt"), element("dd"))).entries()) {
      set(line.firstChild, t(Object.keys(lines)[i]));
      set(line.lastChild, Object.values(lines)[i]);
    }
    card.querySelector(".evacuate").hidden = region.evacuated;
    card.querySelector(".restore").hidden = !region.evacuated && !region.share;
    for (const name of ["evacuate", "restore", "degrade"]) set(card.querySelector(`button.${name}`), t(name));
    if (region.level) set(card.querySelector(".degrade"), `${t("level")} ${region.level} ${until(region.level_until)}`.trim());
  }
}

// condition is the state of a node, as this second shows it.
function condition(node) {
  if (node.state !== "gone" && state.figures[node.name].silent) return "silent";
  return node.state;
}

// renderMatrix shows in each row what nodes of a region do with the punches of each home.
function renderMatrix() {
  const table = get("matrix");
  const all = names();
  if (table.dataset.regions !== all.join()) {
    table.dataset.regions = all.join();
    const head = (name, scope) => element("th", { scope }, element("bdi", {}, name));
    table.replaceChildren(
      element("thead", {}, element("tr", {}, element("td", {}, part("from"), part("to")), ...all.map((name) => head(name, "col")))),
      element("tbody", {}, ...all.map((name) => element("tr", {}, head(name, "row"), ...all.map(() => element("td", {}, element("strong"), part("way")))))));
  }
  set(table.querySelector(".from"), t("entered_in"));
  set(table.querySelector(".to"), t("home_in"));
  const cells = table.querySelectorAll("tbody td");
  for (const [i, flow] of state.flows.entries()) {
    cells[i].className = `is-${flow.way}`;
    set(cells[i].firstChild, flow.way === "closed" ? "–" : number(flow.punches));
    set(cells[i].lastChild, t(`way_${flow.way}`));
  }
}

function renderNodes() {
  for (const [i, cell] of rows(get("columns"), columns, () => element("th", { scope: "col" })).entries()) set(cell, t(columns[i]));
  const make = () => element("tr", {}, element("th", { scope: "row" }), ...columns.slice(1).map(() => element("td")));
  for (const [i, row] of rows(get("nodes"), state.nodes.map((node) => node.name), make).entries()) {
    const node = state.nodes[i];
    const figures = state.figures[node.name];
    const now = condition(node);
    row.className = `is-${now}`;
    const notes = [
      node.circuit_open && now !== "gone" && t("circuit_open"), node.database_away && t("database_away"), node.level && `${t("level")} ${node.level}`,
      figures.limit && t("limited", { n: number(figures.limit) }),
    ].filter(Boolean);
    const texts = [
      host(node.name), [figures.silent ? t("state_for", { state: t(`node_${now}`), time: seconds(figures.silent) }) : t(`node_${now}`), ...notes].join(", "),
      `${number(node.in_flight)} / ${number(node.capacity)}`, number(figures.punches), number(figures.refused), seconds(figures.wait), node.release ?? "",
    ];
    texts.forEach((text, cell) => set(row.children[cell], text));
  }
}

function renderCompanies() {
  const { homes, canaries = {}, switched = [], unknown } = state.stored;
  if (!homes && !unknown) return; // the node has not asked the database yet
  const moving = Object.values(homes ?? {}).reduce((total, home) => total + home.arriving, 0);
  set(get("moves"), unknown ? t("companies_unknown") : t(moving ? "moving" : "none_moving", { n: number(moving) }));
  const heard = Object.entries(canaries).sort(([a], [b]) => (a < b ? -1 : 1));
  show(get("canaries"), ...(heard.length ? heard : [[]]).map(([home, at]) => element("li", {}, home ? t("canary", { home, time: time(at) }) : t("no_canary"))));
  show(get("switched"), ...switched.map((one) => element("li", {}, element("bdi", {}, one.id),
    [one.suspended && `${t("suspended")} ${until(one.until)}`.trim(), one.rate_limit && t("rate", { n: number(one.rate_limit) })].filter(Boolean).join(", "))));
}

function renderDrills() {
  const { homes, drills = [] } = state.stored;
  const date = (at) => new Intl.DateTimeFormat(language(), { dateStyle: "medium", timeZone: "UTC" }).format(new Date(at));
  get("no-drill").hidden = !homes || drills.length > 0;
  show(get("drills"), ...drills.map((drill) => element("li", { className: drill.passed ? "passed" : "failed" },
    element("strong", {}, element("bdi", {}, `${drill.scenario}, ${drill.region}`)),
    t(drill.scenario === "practice" ? (drill.passed ? "practice_passed" : "practice_failed") : drill.passed ? "drill_passed" : "drill_failed",
      { date: date(drill.at), n: number(drill.acknowledged), lost: number(drill.lost) }))));
}

function render() {
  get("live").hidden = false;
  renderTop();
  renderRegions();
  renderMatrix();
  drawLines();
  renderNodes();
  renderCompanies();
  renderDrills();
}

function drawLines() {
  drawPlots(names());
  for (const [i, item] of rows(get("legend"), names(), (name) => element("li", {}, part("key"), element("bdi", {}, name))).entries()) {
    item.firstChild.className = `key s${i % 8}`;
  }
}

function translate() {
  document.documentElement.lang = language();
  document.documentElement.dir = direction();
  document.title = `${t("console")} · Punchclock`;
  for (const node of document.querySelectorAll("[data-text]")) node.textContent = t(node.dataset.text);
  for (const node of document.querySelectorAll("[data-label]")) node.ariaLabel = t(node.dataset.label);
  get("language").value = language();
  if (state) render();
}

// The token opens every switch, so it ends with the tab.
const kept = "punchclock.operator";

async function watch(token) {
  get("sign-in").hidden = true;
  renderSeen();
  await startChanges(token);
  const refusal = await follow(token, (event) => {
    if (!state) sessionStorage.setItem(kept, token);
    ({ state } = event);
    silent = false;
    addPoints(event.points);
    render();
  }, () => {
    silent = true;
    renderSeen();
  });
  sessionStorage.removeItem(kept);
  state = undefined;
  get("live").hidden = true;
  get("seen").textContent = "";
  askToken(refusal);
}

function askToken(why) {
  get("sign-in").hidden = false;
  get("sign-in-why").textContent = why;
  get("sign-in").token.focus();
}

function begin() {
  const link = new URLSearchParams(location.hash.slice(1)).get("token");
  if (link) history.replaceState(null, "", location.pathname); // before anything else can read or bookmark it
  get("language").append(...Object.entries(languages).map(([value, name]) => element("option", { value, lang: value }, name)));
  get("language").onchange = (event) => {
    choose(event.target.value);
    translate();
  };
  get("sign-in").onsubmit = (event) => {
    event.preventDefault();
    watch(event.target.token.value.trim());
    event.target.reset();
  };
  for (const button of document.querySelectorAll("[data-company]")) button.onclick = () => openChange(button.dataset.company, undefined, names());
  startPlots(drawLines);
  translate();
  const token = link ?? sessionStorage.getItem(kept);
  if (token) watch(token);
  else askToken(t("token_how"));
}

addEventListener("hashchange", () => location.hash && location.reload()); // another link in the same tab
begin();
