// Translations. Each screen declares its own texts, so the type checker finds a missing key or language.

import { direction, language, locale } from "../../src/messages.js";

/**
 * A text in every language. A translation can hold plural forms, of which the value named n chooses one: either "one|other",
 * or for Arabic all six categories.
 */
export type Text = readonly [en: string, de: string, es: string, ar: string, zh: string];
export type Values = Record<string, string | number>;

const order = ["en", "de", "es", "ar", "zh"];

export { locale };

const categories = ["zero", "one", "two", "few", "many", "other"];

function pluralForm(translation: string, n: Values[string] | undefined): string {
  const forms = translation.split("|");
  if (forms.length === 1) return translation;
  const category = typeof n === "number" ? new Intl.PluralRules(language()).select(n) : "other";
  const listed = forms.length === categories.length ? categories : ["one", "other"];
  return forms.at(listed.indexOf(category)) ?? translation; // a category that is not listed takes the last form
}

function fill(text: Text, values: Values = {}): string {
  return pluralForm(text[order.indexOf(language())] ?? text[0], values.n).replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = (values[name] ?? "").toLocaleString(locale());
    return direction() === "rtl" ? `\u2068${value}\u2069` : value;
  });
}

export interface Translate<K> {
  (key: K, values?: Values): string;
  /** Translates a key that comes from the API, which may be newer than this page. */
  maybe(key: string, values?: Values): string | undefined;
}

export function texts<K extends string>(table: Record<K, Text>): Translate<K> {
  const t = (key: K, values?: Values): string => fill(table[key], values);
  t.maybe = (key: string, values?: Values): string | undefined => (Object.hasOwn(table, key) ? t(key as K, values) : undefined);
  return t;
}
