// Sends the waiting punches of people who are signed in but not on the screen. It retries apart from the outbox, so that
// a suspended company or an ended session never delays the person in front of the page.

import { uploadsIn } from "./api.js";
import { sendFor } from "./outbox.js";
import { renew } from "./session.js";
import type { Held } from "./sessions";

const retryEvery = 60_000;

export function startBacklog(sessions: () => Held[]): void {
  const due = new Map<string, number>(); // by token and performance.now()
  let timer: number | undefined;

  async function send(who: Held): Promise<void> {
    if ((due.get(who.token) ?? 0) > performance.now()) return;
    due.set(who.token, Infinity);
    const { wait = 0, code } = await sendFor(who);
    const refused = code === "unauthenticated";
    due.set(who.token, performance.now() + (refused ? 15 * retryEvery : wait));
    const renewed = refused && (await renew(who));
    if (renewed) await sendFor(renewed);
  }

  function pass(): void {
    for (const who of sessions()) void send(who);
    clearTimeout(timer);
    timer = setTimeout(atSlot, retryEvery * (0.5 + Math.random()));
  }

  function atSlot(): void {
    clearTimeout(timer);
    timer = setTimeout(pass, uploadsIn());
  }

  for (const name of ["online", "restored"]) addEventListener(name, atSlot);
  pass();
}
