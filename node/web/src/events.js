// Streams of server-sent events. EventSource cannot send a token, so the pages read the streams themselves.

import { limit } from "./tempo.ts";
import { traceHeaders } from "./trace.ts";

// readEvents reads a stream until it ends, is silent for longer than patience, or the page is hidden. It
// returns the node's refusal if there was one. onEvent gets the data and the id of an event, and nothing for a comment.
export async function readEvents(url, { token, last, patience, onEvent }) {
  const stop = new AbortController();
  const rest = () => document.hidden && stop.abort();
  document.addEventListener("visibilitychange", rest);
  let watchdog = setTimeout(() => stop.abort(), limit(patience));
  try {
    const response = await fetch(url, {
      headers: { Authorization: `Bearer ${token}`, ...(last && { "Last-Event-ID": last }), ...traceHeaders(url) },
      signal: stop.signal, cache: "no-store", credentials: "omit", redirect: "error",
    });
    if (!response.ok) return { status: response.status, data: await response.json().catch(() => ({})) };
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let text = "";
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return {}; // the node wants to see the token again, or stops
      text += value;
      const events = text.split("\n\n");
      text = events.pop();
      for (const event of events) {
        clearTimeout(watchdog);
        watchdog = setTimeout(() => stop.abort(), limit(patience));
        const [id, data] = event.split("\n").map((line) => line.slice(line.indexOf(": ") + 2));
        try {
          if (data) onEvent(JSON.parse(data), id);
          else onEvent();
        } catch (error) {
          reportError(error); // a mistake of the page is no silence of the node
        }
      }
    }
  } catch {
    return { broken: true };
  } finally {
    clearTimeout(watchdog);
    document.removeEventListener("visibilitychange", rest);
  }
}

// seen waits until a person sees the page.
export async function seen() {
  if (document.hidden) await new Promise((done) => { document.addEventListener("visibilitychange", done, { once: true }); });
}
