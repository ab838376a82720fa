import type { VNode } from "preact";
import { choose, language, languages, t as shared } from "../../src/messages.js";

export function Language(): VNode {
  const change = (tag: string): void => {
    choose(tag);
    dispatchEvent(new Event("languagechange"));
  };
  return (
    <select id="language" aria-label={shared("language")} value={language()} onChange={(event) => change(event.currentTarget.value)}>
      {Object.entries(languages).map(([tag, name]) => (
        <option key={tag} value={tag} lang={tag}>
          {name}
        </option>
      ))}
    </select>
  );
}
