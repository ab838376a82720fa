// The names on a kiosk, and their search.

import { personOrder } from "../app/lib/order";
import { element } from "./dom.js";
import { locale, t } from "./messages.js";

type Person = { employee: string; name: string; other_site?: boolean };

const most = 60; // buttons at once; a larger company searches

const label = (person: Person): string => person.name || person.employee;

// The letters that have no accent to remove, as in node/internal/text/names.
const spellings: Record<string, string> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  þ: "th",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  ħ: "h",
  ı: "i",
  ς: "σ",
  "’": "'",
};

// plain lets "jose" find "José".
const plain = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .replace(/[^ -~]/g, (letter) => spellings[letter] ?? letter);

let source: Person[] | undefined;
let index: { person: Person; key: string }[] = [];
let drawn: string | undefined;

function tile(person: Person, namesake: boolean, pick: (person: Person) => void): HTMLElement {
  const button = element("button", { type: "button", onclick: () => pick(person) }, element("bdi", {}, label(person)));
  button.dataset.initial = [...label(person)][0];
  if (namesake) button.append(" ", element("small", {}, person.employee));
  return element("li", {}, button);
}

// showNames redraws the list only when it has changed, so that no button is replaced under a finger.
export function showNames(list: HTMLElement, people: Person[], search: string, pick: (person: Person) => void): void {
  const wanted = `${locale()} ${search}`;
  if (people === source && wanted === drawn) return;
  if (people !== source) {
    const compare = personOrder();
    index = people.map((person) => ({ person, key: plain(`${person.name} ${person.employee}`) }));
    index.sort((a, b) => compare(label(a.person), label(b.person)));
  }
  source = people;
  drawn = wanted;
  const words = plain(search).split(/\s+/);
  const matching = index.filter(({ key }) => words.every((word) => key.includes(word))).map(({ person }) => person);
  // Someone who helps out from another site searches for their name.
  const found = search.trim() ? matching : matching.filter((person) => !person.other_site);
  const hasNamesake = (person: Person, i: number): boolean => [found[i - 1], found[i + 1]].some((other) => other?.name === person.name);
  list.replaceChildren(...found.slice(0, most).map((person, i) => tile(person, hasNamesake(person, i), pick)));
  const hasMore = matching.length > Math.min(found.length, most);
  if (hasMore || !found.length) list.append(element("li", { className: "hint" }, t(hasMore ? "more_names" : "no_names")));
}
