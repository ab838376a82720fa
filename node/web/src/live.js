// The board's stream of events. Each event says that the company's days have changed, and its id lets any node continue.

import { endpoints } from "./api.js";
import { readEvents, seen } from "./events.js";

const patience = 12_000; // a node gives a sign of life every 5 s
const shortestPause = 1_000;
const longestPause = 60_000; // a proxy that holds events back will go on to do so

let live = false;

// isLive reports whether the page hears of changes. Otherwise it must look for them.
export const isLive = () => live;

// watch calls onChange for each event, and onSilence when a stream ends.
export async function watch(session, onChange, onSilence) {
  let last; // id of the latest event
  let failures = 0;
  // Reads change the order of the endpoints, so a position in that list could lead to the same lost node again and again.
  const failed = new Set();
  for (;;) {
    await seen();
    const list = endpoints();
    if (list.every((one) => failed.has(one))) failed.clear();
    const endpoint = list.find((one) => !failed.has(one));
    const { status, broken } = await readEvents(`${endpoint}/v1/days/events`, {
      token: session.token, last, patience, onEvent: (event, id) => {
        live = true;
        failures = 0;
        failed.clear();
        if (!event) return;
        last = id;
        onChange();
      },
    });
    if (status === 403) return;
    const wasLive = live;
    live = false;
    if (document.hidden) continue;
    if (wasLive) onSilence();
    if (status || broken) {
      failures++;
      failed.add(endpoint);
    }
    const wait = Math.min(longestPause, shortestPause * 2 ** failures);
    await new Promise((done) => { setTimeout(done, wait * (0.5 + Math.random() / 2)); });
  }
}
