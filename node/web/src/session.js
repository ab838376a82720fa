// Who is signed in: by the token of a link, a one-time code, or the issuer of the deployment. A browser has one session in
// use for a person, any number of parked ones (sessions.ts), and another for the kiosk.
// A link carries its token or code in the fragment, which browsers send to no server.

import { clockOffset, request } from "./api.js";
import { sendFor } from "./outbox.js";
import { agree, tellFailure } from "./questions";
import { add, affectedBy, amend, everyone, parked, samePerson, switchTo } from "./sessions";
import { forget, read, write, writeList } from "./store.js";
import { endPush } from "./subscription";
import { limit } from "./tempo.ts";

const early = 60_000; // a session is renewed this long before it ends

// page says what the node has told this page about the deployment. openid is undefined without an issuer.
const { employeeClaim, openid, openidSrc } = document.documentElement.dataset;
export const issuer = openid ? JSON.parse(openid) : undefined;
const library = () => import(openidSrc); // only people who sign in there need it

const atKiosk = location.pathname === "/kiosk";
const slot = (kiosk) => (kiosk ? "kiosk-session" : "session");
const keep = (session) => (session.role === "kiosk" ? write(slot(true), session) : add(session));
const failure = ({ code, field, detail }) => Object.assign(new Error(detail), { code: field === "active_to" ? "has_left" : code });

// Earlier releases kept a kiosk's session in the person's place. It is copied, so that it also survives a rollback.
if (read("session")?.role === "kiosk" && !read(slot(true))) keep(read("session"));

// stored returns the session that the browser has kept for this page.
export function stored() {
  const kept = read(slot(atKiosk));
  return (kept?.role === "kiosk") === atKiosk ? kept : undefined;
}

// identify asks the node whose token this is.
async function identify(token) {
  const { status, data } = await request(token, { path: "/v1/session" });
  if (status !== 200) throw failure(data);
  const { company, role, roles, subject, employee, team } = data;
  return { company, role, roles, subject, employee, team };
}

function claims(token) {
  const part = token.split(".")[1].replace(/-/g, "+").replace(/_/g, "/");
  return JSON.parse(new TextDecoder().decode(Uint8Array.from(atob(part), (c) => c.charCodeAt(0))));
}

function lifetime(token) {
  const { iat, exp } = claims(token);
  return { token, begins: iat * 1000, ends: exp * 1000 };
}

// ofToken returns what is kept of a link, which must open without a connection. The node verifies it.
function ofToken(token) {
  const { company, role, sub: subject, team, [employeeClaim]: employee } = claims(token);
  return { ...lifetime(token), company, role, subject, team, employee: role === "employee" ? employee : undefined };
}

let current; // the session of this page
let linked; // the session of a token link that redeemLink has yet to ask about

// take continues with a new token of the same person.
function take(kept) {
  Object.assign(current, kept, { expired: false });
  dispatchEvent(new Event("renewed"));
}

// expire ends the session if the service has refused its token. A refusal may come after the person has signed in again.
function expire(refused) {
  if (refused !== current?.token) return;
  current.expired = true;
  renew(current);
}

// follow takes over a change of the person's roles. The node enforces them whether or not the page knows.
// If another response has told the roles, it asks only when they differ.
export async function follow(token, told) {
  const same = ({ roles, team }) => String(roles) === String(current.roles) && team === current.team;
  if (!stored()?.roles || (told && same(told))) return;
  const now = await identify(token).catch(() => current); // the next look tries again
  if (stored()?.token !== token || same(now)) return;
  amend(token, now);
  if (location.pathname.startsWith("/board")) location.reload();
  else take(stored());
}

function look() {
  if (!current || document.hidden) return;
  if (current.ends - Date.now() - clockOffset() < early) renew(current);
  else if (location.pathname !== "/" || !current.employee) follow(current.token); // a phone's visit tells the roles
}

document.addEventListener("visibilitychange", look);
addEventListener("online", look);
addEventListener("storage", ({ key }) => key === `punchclock.${slot(atKiosk)}` && followOtherTabs());
addEventListener("pageshow", ({ persisted }) => persisted && followOtherTabs());

function followOtherTabs() {
  const kept = stored();
  if (!samePerson(kept, current) || kept?.role !== current?.role) location.reload(); // one person for all tabs
  else if (kept) take(kept);
}

// takeToken keeps the token of a link at once, unless that needs a question or the link is for another page.
function takeToken() {
  const link = new URLSearchParams(location.hash.slice(1)).get("token");
  if (link) history.replaceState(null, "", location.pathname + location.search); // before anything else can read or bookmark it
  const old = !read("session") && read("token"); // of the release before sessions
  for (const token of [old, link]) {
    try {
      const found = ofToken(token);
      if (token === link && (affectedBy(found).length || (found.role === "kiosk") !== atKiosk)) linked = found;
      else keep(found);
      write("token", undefined);
    } catch {
      // no token, or a damaged link
    }
  }
}

// signIn returns the session of a link, else the one that the device has kept.
export function signIn() {
  takeToken();
  const kept = stored();
  current = kept && { ...kept, roles: kept.roles ?? [kept.role], expired: false, expire };
  look();
  return current;
}

// renew gets a new token from the issuer, if it has permitted that, and returns the renewed session. Only one tab does so:
// each use ends the permission.
export async function renew(session) {
  const { refresh, token } = session;
  if (!refresh) return undefined;
  const find = (wanted) => everyone().find((held) => held.token === wanted);
  const ask = async () => {
    if (!find(token)) return undefined; // another tab was faster, or has signed out
    const got = await (await library()).renew(issuer, refresh);
    amend(token, { ...lifetime(got.token), refresh: got.refresh ?? refresh });
    if (current?.token === token && stored()?.token === got.token) take(stored());
    return find(got.token);
  };
  const alone = (work) => (navigator.locks ? navigator.locks.request("punchclock-session", work) : work());
  return alone(ask).catch(() => {}); // the person signs in again when the session has ended
}

const base64url = (bytes) => btoa(String.fromCharCode(...bytes)).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");

const plain = (code) => code.toUpperCase().replace(/[^0-9A-Z]/g, "");

// admit puts a new session in use, after asking if it affects others. It returns whether it did.
async function admit(session, agreed) {
  const kiosk = session.role === "kiosk";
  if (atKiosk && !kiosk) throw failure({ code: "not_kiosk" });
  if (!agreed && affectedBy(session).length && !await agree(session)) return false;
  const ended = kiosk ? affectedBy(session) : [];
  keep(session);
  for (const name of ["token", "enrolling"]) write(name, undefined);
  if (ended.length) {
    switchTo(undefined, ended);
    await Promise.all(ended.map((who) => briefly(sendFor(who)).then(() => end(who))));
  }
  if (kiosk && !atKiosk) await new Promise(() => location.assign("/kiosk")); // the caller must not navigate elsewhere
  return true;
}

// preview returns whose code this is without spending it, or undefined if no node can tell.
async function preview(code) {
  const { status, data } = await request(undefined, { method: "POST", path: "/v1/sign-in/preview", body: { code } }).catch(() => ({}));
  if (status === 200) return data;
  const retry = read("enrolling")?.code === code; // this browser may have spent it and missed the response
  if (status && !retry) throw failure(data);
  return undefined;
}

async function redeem(code, fromLink, known) {
  const offer = known?.offer ?? await preview(code);
  const expected = offer ?? (atKiosk ? { role: "kiosk" } : {});
  if (atKiosk && expected.role !== "kiosk") throw failure({ code: "not_kiosk" });
  const asks = fromLink || (expected.role && affectedBy(expected).length);
  if (asks && !await agree(expected, fromLink && code)) return false;
  let mine = known?.token ? { code, token: known.token } : read("enrolling");
  if (mine?.code !== code) mine = { code, token: `pcs_${base64url(crypto.getRandomValues(new Uint8Array(32)))}` };
  write("enrolling", mine);
  const { status, data } = await request(undefined, { method: "POST", path: "/v1/session", body: mine });
  if (status !== 200) throw failure(data);
  const { company, role, roles, subject, team } = data;
  return admit({
    ...mine, company, role, roles, subject, team, name: offer?.name, company_name: offer?.company_name,
    begins: Date.now(), ends: Date.parse(data.ends_at), employee: roles || role === "employee" ? subject : undefined,
  }, asks && (role !== "kiosk" || expected.role === role));
}

// enrol exchanges a one-time code for a session and puts it in use. It asks first if that affects someone else, and returns
// undefined if the person declines. After an error whose code is not "not_found" or "invalid", the code still works: the
// same code is sent with the same token again.
export const enrol = async (text, known) => (await redeem(plain(text), false, known) ? signIn() : undefined);

// openCodeLink leaves the code in the address until the person has decided, so that a mail app's "Open in browser" works.
async function openCodeLink(code) {
  const held = (atKiosk ? [stored()] : everyone()).find((session) => session?.code === code); // people open the same link each morning
  try {
    if (!held) await redeem(code, true);
    else if (!atKiosk) switchTo(held);
  } finally {
    history.replaceState(null, "", location.pathname + location.search);
  }
}

async function returnFromIssuer(begun) {
  const { href } = location;
  history.replaceState(null, "", location.pathname);
  write("login", undefined);
  const { token, refresh } = await (await library()).finish(issuer, begun, href);
  if (await admit({ ...lifetime(token), ...(await identify(token)), refresh })) write("left", undefined);
}

// redeemLink completes a sign-in that has led to this address: a link, or the answer of the issuer. It returns why it failed,
// as the code of an error.
export async function redeemLink() {
  takeToken();
  const code = plain(new URLSearchParams(location.hash.slice(1)).get("code") ?? "");
  try {
    if (linked) await admit(linked);
    else if (code) await openCodeLink(code);
    else if (issuer && read("login") && new URLSearchParams(location.search).has("state")) await returnFromIssuer(read("login"));
    return undefined;
  } catch (error) {
    if (stored() && !atKiosk) tellFailure(error.code);
    return error.code ?? "unavailable";
  }
}

// leaveForIssuer opens the page of the issuer, which leads back to this page.
export async function leaveForIssuer(provider) {
  const { url, login } = await (await library()).begin(issuer, location.origin + location.pathname, read("left"), provider);
  write("login", login);
  location.assign(url);
}

const briefly = (work) => Promise.race([work.catch(() => {}), new Promise((done) => setTimeout(done, limit(3_000)))]); // the person waits

// end removes a session's receipts and statements, and ends it on the server if that answers. Punches that wait stay on the device.
async function end({ token, company, employee }) {
  write("left", true); // the issuer must ask for the password again
  if (employee) {
    await forget("recorded", company, Infinity, (punch) => punch.employee === employee);
    await forget("archived", company, Infinity, (punch) => punch.receipt.employee === employee);
    await writeList(`records ${company} ${employee}`, undefined);
    await briefly(endPush(token));
  }
  if (token.startsWith("pcs_")) await briefly(request(token, { method: "DELETE", path: "/v1/session" }));
}

// signOut ends the session in use. A parked one takes its place, so that the browser never looks signed out while it is not.
export async function signOut() {
  const session = stored();
  if (!session) return;
  switchTo(parked()[0], [session]);
  write("token", undefined);
  await end(session);
}
