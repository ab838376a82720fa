// The people whom a kiosk greets. The list stays on the device, so a kiosk knows them offline. No punch needs it: what the
// list does not know is recorded all the same.

import { request } from "./api.js";
import { readList, writeList } from "./store.js";
import { zoneLabel } from "./time.js";

let kept; // { company, pages }, each page as the service sent it
let people = [];
let zones = []; // that people have
let keys = new Map(); // people by badge and by id, in lower case
let numbers = new Map(); // by the digits of their id; undefined if two have the same

function use(list) {
  kept = list;
  keys = new Map();
  numbers = new Map();
  people = list.pages.flatMap((page) => page.people);
  zones = [...new Set(people.map(zoneOf))];
  for (const person of people) {
    keys.set(person.employee.toLowerCase(), { ...person, id: person.employee });
    const digits = person.employee.replace(/\D/g, "");
    numbers.set(digits, numbers.has(digits) ? undefined : person.employee.toLowerCase());
  }
  // A badge comes before an employee with the same id, as when days are counted.
  for (const person of people) for (const badge of person.badges ?? []) keys.set(badge.toLowerCase(), { ...person, id: badge });
}

// isKnown reports whether the list has ever been read. Without it no badge is unknown.
export const isKnown = () => Boolean(kept);

// mayBePIN reports whether typed text could be somebody's PIN, or a mistyped one.
export const mayBePIN = (text) => /^\d+$/.test(text) && (!kept || kept.pages.some((page) => page.people.some((person) => person.pin)));

export const everyone = () => people;

export const deviceName = () => kept?.pages[0].device_name;

export const jobName = (id) => kept?.pages.find((page) => Object.hasOwn(page.jobs ?? {}, id))?.jobs[id] ?? id;

// zone is that of the kiosk's clock. Without a site, the device's own setting counts only if someone works in that zone,
// because tablets are often left in the wrong one.
export const zone = () => kept?.pages[0].site_zone ?? zones.find((name) => !zoneLabel(Date.now(), name)) ?? kept?.pages[0].zone;

export const zoneOf = (person) => (person ? kept.pages[0].site_zone ?? person.zone ?? kept.pages[0].zone : zone());

// find returns who has a badge or an id. The id of the result is what a punch must say.
export const find = (key) => keys.get(key.toLowerCase());

// findNumber also finds e1042 by 1042, for a pad without letters.
export const findNumber = (text) => find(text) ?? keys.get(numbers.get(text));

// loadPeople reads the list of this device.
export async function loadPeople({ company }) {
  const list = await readList("people");
  if (list?.company === company) use(list);
}

// refreshPeople reads the list of the service. Pages that have not changed come without a body.
export async function refreshPeople({ token, company }) {
  const pages = [];
  for (let cursor = ""; cursor !== undefined;) {
    const old = kept?.pages.find((page) => page.cursor === cursor);
    const path = `/v1/people?limit=2000${cursor && `&cursor=${cursor}`}`;
    const { status, data, etag } = await request(token, { path, etag: old?.etag });
    if (status >= 400) return; // the kiosk works without names
    const page = status === 304 ? old : { ...data, cursor, etag };
    pages.push(page);
    cursor = page.next;
  }
  if (pages.length === kept?.pages.length && pages.every((page, i) => page === kept.pages[i])) return;
  use({ company, pages });
  await writeList("people", kept);
}
