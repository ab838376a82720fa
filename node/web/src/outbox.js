// The outbox: each press makes one punch with one id, which is stored before it is sent and stays until it is settled.

import { clockOffset, request, resendSince, Trouble, uploadsIn } from "./api.js";
import * as store from "./store.js";
import { limit } from "./tempo.ts";

// pause is how long one press counts.
export const pause = 3_000;

const farAhead = 15 * 60_000; // a punch this far ahead would be recorded with a wrong hour
const keepFor = 14 * 24 * 3_600_000; // settled punches, so that the page knows them offline
const witnessFor = 400 * 24 * 3_600_000; // a phone's receipts whose period it has not verified: a year, and time to close it
const atOnce = 4; // punches sent one by one: a browser has six connections to a node. Others follow as a batch
const batch = 500; // punches of one request
const liveFor = 5 * 60_000; // a younger press is retried like its first attempt, without waiting for the upload slot
export const choiceFor = limit(8_000); // a kiosk keeps a punch back for this long while its person chooses a job
const mostLive = 20; // more recent presses than this are a backlog, which is cheaper as a batch

const channel = new BroadcastChannel("punchclock");
const sending = new Set(); // ids under way in this tab
let retries = 0;
let late = false; // punches were made while too many were under way
let timer;
let slot = Infinity; // the upload time that stored punches wait for, by performance.now()
let slotTimer;
let held = 0; // until when the service wants no retry, by performance.now()
let changed = () => {};
let session = () => undefined;

// newID returns a UUID of version 7 from the present time. It follows a clock that was set back.
export function newID(now) {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  new DataView(bytes.buffer).setUint16(0, Math.floor(now / 2 ** 32));
  new DataView(bytes.buffer).setUint32(2, now % 2 ** 32);
  bytes[6] = 0x70 | (bytes[6] & 0x0f);
  bytes[8] = 0x80 | (bytes[8] & 0x3f);
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/(.{8})(.{4})(.{4})(.{4})(.{12})/, "$1-$2-$3-$4-$5");
}

const waits = (punch) => punch.state === "waiting";

// A punch that is kept back is on disk, and no tab sends it. The time limit frees it if its page is closed meanwhile.
const heldFor = choiceFor + 2_000;
const isHeld = (punch) => punch.choosing && Math.abs(Date.now() - punch.at) < heldFor;

// waitingOf returns the oldest punches that wait and that the session may send: a kiosk sends those of everybody.
async function waitingOf({ company, employee, role }, most, from) {
  if (role === "kiosk") return (await store.punches("state", ["waiting", company], most, from)).filter((punch) => !isHeld(punch));
  if (!employee) return []; // a refusal of another role would set good punches aside
  return (await store.punches("person", [company, employee], undefined, from)).filter(waits);
}

// start begins to empty the outbox. getSession returns who is signed in, onChange hears of every change in any tab.
export function start(getSession, onChange) {
  session = getSession;
  changed = onChange;
  channel.onmessage = () => {
    changed();
    if (!timer) again(0); // the tab that sends may close
  };
  for (const name of ["online", "renewed", "restored"]) addEventListener(name, () => flush());
  document.addEventListener("visibilitychange", () => document.hidden || flush());
  flush();
  if (session()?.role === "kiosk") setTimeout(flush, heldFor); // the page before may have kept a punch back
}

function tell() {
  changed();
  channel.postMessage("changed");
}

// press makes a punch of an employee, or finds the one that was made just before, such as by another tab. It returns it
// when it is on disk. more has the kind, and what else the punch says.
export async function press(employee, more, newest = 0) {
  const who = session();
  const { company } = who;
  const at = Date.now();
  // The newest press is the last thing that the person did, also after the clock was set back.
  const order = Math.max(at, newest + 1);
  const made = { id: newID(at), company, employee, ...more, at, order, state: "waiting" };
  const punch = await store.add(made, pause);
  tell();
  if (punch === made && !punch.choosing) sendNow(who, punch);
  return punch;
}

function sendNow(who, punch) {
  if (who.expired) return;
  if (sending.size < atOnce) send(who, [punch], false);
  else late = true;
}

// release sends a punch that was kept back, and returns it. The choice counts only while no tab can have sent the punch.
export async function release(held, choice) {
  let next;
  const stored = await store.change([held.id], (old) => (next = { ...old, ...(isHeld(old) && choice), choosing: undefined }));
  const punch = (stored && next) || { ...held, choosing: undefined }; // what is sent must be what a retry reads from the disk
  tell();
  sendNow(session(), punch);
  return punch;
}

// amend changes what does not identify a punch.
export async function amend(id, more) {
  if (await store.change([id], (old) => ({ ...old, ...more }))) tell();
}

// flush sends what waits. One tab at a time does it.
export async function flush() {
  if (performance.now() < held) return; // the timer comes later
  clearTimeout(timer);
  timer = undefined;
  const alone = (work) => (navigator.locks ? navigator.locks.request("punchclock-outbox", { ifAvailable: true }, work) : work(true));
  await alone(async (lock) => {
    const who = session();
    if (!who || who.expired) return;
    if (!lock) return void again(0); // the other tab may close before it is done
    await waitAgain(who);
    await store.forget("recorded", who.company, Date.now() - keepFor, undefined, who.role === "kiosk" ? undefined : archived);
    await store.forget("archived", who.company, Date.now() - witnessFor);
    // The time of a refused punch may be years ahead, and the clock may have been set right since a person saw it.
    await store.forget("refused", who.company, Infinity, ({ seen }) => seen && Math.abs(Date.now() - seen) > keepFor);
    if (await sendLive(who)) while (await sendOldest(who));
  });
}

// archived returns what stays of a phone's punch until app/record has found it in a sealed statement. It has no employee, so
// it leaves the index that a visit reads, and its state keeps it from being sent again after a restore.
const archived = ({ id, company, at, receipt, source, verified }) => !source && !verified && { id, company, at, receipt, state: "archived" };

// waitAgain lets punches wait again that a restored database has lost. It does so once for each restore.
async function waitAgain({ company }, mark = "resent") {
  const since = resendSince();
  const done = `${company} ${since}`;
  if (!since || store.read(mark) === done) return;
  const recorded = await store.punches("state", ["recorded", company]);
  const lost = recorded.filter(({ receipt }) => Date.parse(receipt.recorded_at) >= Date.parse(since));
  if (await store.change(lost.map(({ id }) => id), (old) => ({ ...old, state: "waiting" }))) store.write(mark, done);
}

// sendLive retries the latest presses one by one. It stops and returns false at the first that the service leaves undecided.
async function sendLive(who) {
  const recent = await waitingOf(who, batch, Date.now() - liveFor);
  const live = recent.filter((punch) => !sending.has(punch.id) && !punch.receipt && punch.problem?.code !== "clock_ahead");
  if (live.length > mostLive && !uploadsIn()) return true;
  for (const punch of live.slice(-mostLive)) if (!await send(who, [punch], false)) return false;
  return true;
}

// takeSlot reports whether a batch may be sent now, and otherwise plans it. A slot that has come stays valid until it is
// used, because at a busy gate the next response names a new one within seconds.
function takeSlot() {
  slot = Math.min(slot, performance.now() + Math.min(uploadsIn(), 30 * 60_000));
  const wait = slot - performance.now();
  clearTimeout(slotTimer);
  if (wait > 0) slotTimer = setTimeout(flush, wait + 1_000 * Math.random());
  else slot = Infinity;
  return wait <= 0;
}

// sendOldest sends the oldest punches that wait. It returns whether the next ones may follow at once.
async function sendOldest(who) {
  const list = (await waitingOf(who, batch)).filter((punch) => !sending.has(punch.id)).slice(0, batch);
  if (!list.length) slot = Infinity;
  if (!list.length || !takeSlot()) return false;
  const doubted = list.filter((punch) => punch.problem?.code === "clock_ahead" && isFarAhead(punch));
  const others = list.filter((punch) => !doubted.includes(punch));
  const decided = !others.length || await send(who, others, true);
  return await sendEach(who, doubted) && decided && list.length >= batch - atOnce; // alone, they are shown to two nodes
}

async function sendEach(who, list) {
  let decided = true;
  for (const punch of list) decided = await send(who, [punch], false) && decided;
  return decided;
}

// again flushes after the wait that the service asked for, and at least after a back-off. Both have jitter.
function again(wait) {
  const backOff = Math.min(60_000, 1_000 * 2 ** retries++);
  const least = Math.min(wait, 30 * 60_000);
  held = performance.now() + least;
  clearTimeout(timer);
  timer = setTimeout(() => {
    held = 0;
    flush();
  }, least + Math.random() * Math.max(backOff, least / 2));
}

// stillHeld says what a kiosk holds besides the punches of a request, for the header Punchclock-Waiting.
async function stillHeld({ company, source }, list = []) {
  if (!source) return undefined; // a phone in a pocket is no source that others wait for
  const part = ["waiting", company];
  const number = (await store.count("state", part)) - list.length;
  const oldest = number > 0 && (await store.punches("state", part, list.length + 1)).find((punch) => !list.includes(punch.id));
  const time = (at) => new Date(at).toISOString();
  return `${oldest ? `${number}; oldest=${time(oldest.at)}` : 0}; now=${time(Date.now())}; source=${source}`;
}

// report tells the service that this kiosk works, and how many punches wait. It returns whether the service heard it.
export async function report() {
  const { token, source } = session();
  try {
    await request(token, { method: "POST", path: `/v1/sources/${source}/contact`, waiting: await stillHeld(session()) });
    return true;
  } catch (error) {
    if (error.code === "unauthenticated") session().expire(token);
    return false;
  }
}

const wire = ({ id, employee, kind, source, note, job, place }) => ({ id, employee, kind, source, note, job, place });

// send returns whether the service has decided about all of the punches.
async function send(who, list, stored) {
  const ids = list.map(({ id }) => id);
  for (const id of ids) sending.add(id);
  const { token } = who; // not session(), which may be someone else's by now
  let wait = -1;
  try {
    const waiting = await stillHeld(who, ids);
    const { status, data } = await request(token, stored
      ? { method: "POST", path: "/v1/punches/batch", body: { punches: list.map(wire) }, waiting, punch: ids[0] }
      : { method: "POST", path: "/v1/punches", body: wire(list[0]), waiting, punch: ids[0] });
    if (stored && !data.results) return await sendEach(who, list); // one bad punch must not set the others aside
    wait = await settle(list, data.results ?? list.map(() => (status < 300 ? { receipt: data } : { problem: data })));
  } catch (error) {
    if (!(error instanceof Trouble)) throw error;
    if (error.code === "unauthenticated") session().expire(token);
    wait = Math.max(error.wait, await settle(list, list.map(() => ({ problem: { code: error.code } })), error.agreed));
  } finally {
    for (const id of ids) sending.delete(id);
  }
  if (wait < 0) retries = 0;
  else again(wait);
  tell();
  if (late && !sending.size) {
    late = false;
    flush();
  }
  return wait < 0;
}

// sendFor makes one attempt to send the waiting punches of a session that this page does not show. It returns how long the
// next attempt must wait, and the code of a failure.
export async function sendFor(who) {
  await waitAgain(who, `resent.${who.company}`);
  const post = async (list) => {
    const { data } = await request(who.token, { method: "POST", path: "/v1/punches/batch", body: { punches: list.map(wire) } });
    if (data.results || list.length === 1) return settle(list, data.results ?? [{ problem: data }]);
    let wait = -1;
    for (const punch of list) wait = Math.max(wait, await post([punch])); // one bad punch must not hold the others
    return wait;
  };
  const list = (await waitingOf(who, batch)).slice(0, batch);
  if (!list.length) return { wait: 0 };
  return post(list).then((wait) => ({ wait }), (error) => error).finally(tell);
}

const farTime = () => Date.now() + clockOffset() + farAhead;
const isFarAhead = (punch) => punch.at > farTime();

// needsPerson reports whether a person must hear that a punch was not recorded. A punch that only one node calls far ahead
// still waits, because that node's clock may be wrong. Where there is no second node, a person sets it aside.
export const needsPerson = (punch) => !punch.seen
  && (punch.state === "refused" || (waits(punch) && punch.problem?.code === "clock_ahead" && isFarAhead(punch)));

// settle notes what the service said about the punches. It returns how long some of them wait, and -1 if all are settled.
async function settle(list, results, agreed) {
  let wait = -1;
  const news = new Map();
  for (const [i, punch] of list.entries()) {
    const { receipt, problem } = results[i] ?? {};
    if (receipt?.id === punch.id && receipt.employee === punch.employee) {
      news.set(punch.id, { state: "recorded", receipt });
    } else if (problem?.final || (agreed && problem.code === "clock_ahead" && isFarAhead(punch))) {
      news.set(punch.id, { state: "refused", problem });
    } else {
      news.set(punch.id, { problem });
      wait = Math.max(wait, 1000 * (problem?.retry_after ?? 0));
    }
  }
  const noted = await store.change([...news.keys()], (old) => (waits(old) || news.get(old.id).receipt ? { ...old, ...news.get(old.id) } : old));
  return noted ? wait : Math.max(wait, 0); // on a full disk the punches still wait, and must not be sent in a loop
}

// seen hides the warning about a punch, which is not sent again. It stays for keepFor, so that a manager can enter it.
export async function seen(id) {
  await store.change([id], (old) => (old.state === "recorded" ? old : { ...old, state: "refused", seen: Date.now() }));
  tell();
}

// local returns the punches of the person on this device, and how many of other people wait here.
export async function local({ company, employee }) {
  const punches = employee ? await store.punches("person", [company, employee]) : [];
  return { punches, others: (await store.count("state", ["waiting"])) - punches.filter(waits).length };
}

// heldHere returns how many punches wait on this kiosk and since when, and the punches that need a person.
export async function heldHere({ company }) {
  const [oldest] = await store.punches("state", ["waiting", company], 1);
  const ahead = await store.punches("state", ["waiting", company], batch, farTime());
  const refused = [...await store.punches("state", ["refused", company]), ...ahead].filter(needsPerson);
  return { waiting: await store.count("state", ["waiting"]), since: oldest?.at ?? Infinity, refused };
}
