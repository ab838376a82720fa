// Registers the clock-in page's service worker, and decides whether the browser may check it against its HTTP cache
// instead of the node. "Updates" in DESIGN.md gives the reasons.

import { read, write } from "./store.js";

/** Registering with the current options does nothing, and registering with others makes the browser check at once. */
export function registerWorker(): void {
  const isCurrent = read("served") === document.documentElement.dataset.version;
  const options: RegistrationOptions = { updateViaCache: isCurrent ? "all" : "none" };
  navigator.serviceWorker?.register("/sw.js", options).catch(() => {}); // Without a worker, the page needs a network.
}

/** Takes the version of the pages that this origin serves. */
export function followVersion(served: string): void {
  if (served === read("served")) return;
  write("served", served);
  registerWorker();
}
