import assert from "node:assert/strict";
import { test } from "node:test";

// The pages' modules use these as soon as they load.
globalThis.addEventListener = () => {};
Object.defineProperty(globalThis, "navigator", { value: { languages: [] } });
const { speak } = await import("../../src/messages.js");
const { texts } = await import("../../app/lib/text");

const t = texts({
  days: ["{n} day|{n} days", "{n} Tag|{n} Tage", "{n} día|{n} días", "zero|one|two|few|many|other", "{n} 天"],
  twoForms: ["one|other", "one|other", "one|other", "one|other", "other"],
});

for (const [language, key, n, want] of [
  ["ar", "days", 0, "zero"],
  ["ar", "days", 1, "one"],
  ["ar", "days", 2, "two"],
  ["ar", "days", 3, "few"],
  ["ar", "days", 11, "many"],
  ["ar", "days", 100, "other"],
  ["ar", "days", 103, "few"],
  ["ar", "twoForms", 1, "one"],
  ["ar", "twoForms", 2, "other"],
  ["en", "days", 0, "0 days"],
  ["en", "days", 1, "1 day"],
  ["en", "days", -1, "-1 day"],
  ["en", "days", 1.0001, "1 day"],
  ["en", "days", "1:30", "1:30 days"],
  ["de", "days", 1.5, "1,5 Tage"],
  ["es", "twoForms", 1_000_000, "other"],
  ["zh", "days", 1, "1 天"],
]) {
  test(`${key} for ${n} in ${language}`, () => {
    speak(language);
    assert.equal(t(key, { n }), want);
  });
}
