// The phone page loads a day's explanation on demand, because its wording is large and it needs a connection anyway.
// This bundle has its own copy of the texts, so the page tells it the language.

export { speak } from "../../src/messages.js";
export { Why } from "./why";
