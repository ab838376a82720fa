// Switches of regions and companies. Each says in a sentence what will happen, and changes nothing before it is confirmed.

import { refusalText } from "./consolerefusals";
import { element, get } from "./dom.js";
import { t } from "./messages.js";
import { limit } from "./tempo.ts";

const hour = 3600e9; // nanoseconds
const durations = { until_back: 0, minutes_15: hour / 4, hour_1: hour, hours_4: 4 * hour };
const gossipOnly = { for_nanoseconds: hour / 6, gossip_only: true };

let token;
let mayChangeCompanies = false; // `punchclock console` serves the page
let change; // the open one
let gossip = false; // the database did not answer, and the operator may do without it

const form = () => get("change").querySelector("form");

const choice = (name, label, options) => element("label", {}, element("span", {}, t(label)),
  element("select", { name }, ...Object.entries(options).map(([value, text]) => element("option", { value }, text))));
const texts = (keys) => Object.fromEntries(keys.map((key) => [key, t(key)]));
const duration = () => choice("duration", "how_long", texts(Object.keys(durations)));
const company = () => element("label", {}, element("span", {}, t("company")),
  element("input", { name: "company", required: true, maxLength: 64, autocomplete: "off", spellcheck: false }));

// id keeps what no id has out of a command.
const id = ({ company: typed }) => typed.replace(/[^\w.-]/g, "") || "COMPANY";

const account = '--database-url "$MIGRATOR"'; // as RUNBOOK sets it

const path = (...parts) => `/${parts.map(encodeURIComponent).join("/")}`;
const bounded = (values) => (gossip ? gossipOnly : { for_nanoseconds: durations[values.duration] });

// The changes: what the operator chooses, what will happen, and the request. A node has no right to change companies, so
// its console shows a command for these.
const changes = {
  evacuate: {
    fields: duration,
    says: ({ duration: long }) => [t(change.dead ? "evacuate_dead_says" : "evacuate_says"), t(gossip || long !== "until_back" ? "ends_itself" : "ends_restore")],
    call: (values) => ["PUT", path("regions", values.region, "evacuation"), bounded(values)],
  },
  restore: {
    says: () => [t(change.dead ? "restore_dead_says" : "restore_says")],
    call: ({ region }) => ["DELETE", path("regions", region, "evacuation") + (gossip ? "?gossip_only" : "")],
  },
  degrade: {
    fields: () => [choice("level", "level", Object.fromEntries([0, 1, 2, 3].map((n) => [n, t(`level_${n}`)]))), duration()],
    says: ({ level }) => [t(`level_${level}_says`)],
    call: (values) => ["PUT", "/degradation", { level: Number(values.level), region: values.region, ...bounded(values) }],
  },
  suspend: {
    fields: company,
    says: () => [t("suspend_says")],
    call: (values) => ["PUT", path("companies", values.company.trim(), "suspension")],
    command: (values) => `punchclock company suspend ${id(values)} ${account}`,
  },
  resume: {
    fields: company,
    says: () => [t("resume_says")],
    call: (values) => ["DELETE", path("companies", values.company.trim(), "suspension")],
    command: (values) => `punchclock company resume ${id(values)} ${account}`,
  },
  move: {
    fields: (_, regions) => [company(), choice("to", "new_home", Object.fromEntries(regions.map((name) => [name, name])))],
    says: () => [t("move_says")],
    call: (values) => ["PUT", path("companies", values.company.trim(), "home", values.to)],
    command: (values) => `punchclock company move ${id(values)} --to ${values.to} ${account}`,
  },
};

const values = () => ({ region: change.region, ...Object.fromEntries(new FormData(form())) });

const commandInstead = () => !mayChangeCompanies && changes[change.kind].command;

const send = (method, url, body) => fetch(url, {
  method, headers: { Authorization: `Bearer ${token}` }, body: body && JSON.stringify(body), credentials: "omit", signal: AbortSignal.timeout(limit(20_000)),
}).catch(() => undefined);

function explain() {
  const command = commandInstead();
  get("change-says").textContent = [...changes[change.kind].says(values()), ...(command ? [t("run_command")] : [])].join(" ");
  get("change-do").textContent = gossip ? t("by_gossip") : t(change.kind);
  get("change-do").hidden = Boolean(command);
  get("change-command").hidden = !command;
  if (command) get("change-command").textContent = command(values());
  get("change-cancel").textContent = t(command ? "close_window" : "cancel");
}

export function openChange(kind, region, regions, dead) {
  change = { kind, region, dead };
  gossip = false;
  get("change-title").textContent = region ? `${t(kind)}: ${region}` : t(kind);
  get("change-fields").replaceChildren(...[changes[kind].fields?.(region, regions) ?? []].flat());
  get("change-answer").textContent = "";
  explain();
  get("change").showModal();
}

async function confirm(event) {
  event.preventDefault();
  if (commandInstead()) return undefined;
  get("change-do").disabled = true;
  get("change-answer").textContent = t("loading");
  const answer = await send(...changes[change.kind].call(values()));
  get("change-do").disabled = false;
  if (answer?.ok) return get("change").close();
  const { code } = (await answer?.json().catch(() => undefined)) ?? {};
  gossip = answer?.status === 503 && code !== "starting";
  get("change-answer").textContent = refusalText(answer?.status, code, change.kind, values().company);
  return explain();
}

export async function startChanges(operator) {
  token = operator;
  form().onsubmit = confirm;
  form().oninput = explain;
  get("change-cancel").onclick = () => get("change").close();
  mayChangeCompanies = Boolean((await send("GET", "/companies"))?.ok);
}
