// The choice of a job at a kiosk. The punch is on disk before the question appears, so someone who walks away loses
// nothing: it is sent as it is when the time is up or the next person comes.

import { element, get } from "./dom.js";
import { t } from "./messages.js";
import { choiceFor, release } from "./outbox.js";
import { jobName } from "./people.js";

type Punch = { id: string; kind: string; at: number; choosing?: boolean };
type Choice = { kind: string; job?: string };

let open: { punch: Punch; done(punch: Punch, chosen: boolean): void } | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

export const isChoosing = (): boolean => Boolean(open);

export const hasChoice = (person: { jobs?: string[] } | undefined, kind: string): boolean =>
  Boolean(person?.jobs) && (kind === "auto" || kind === "in");

/** Sends the punch that waits for a choice, if there is one. */
export function endChoice(choice?: Choice): void {
  if (!open) return;
  const { punch, done } = open;
  open = undefined;
  clearTimeout(timer);
  void release(punch, choice).then((sent) => done(sent, Boolean(choice)));
}

/** Follows every press. It ends the choice of the person before, and offers the jobs if this punch is kept back. */
export function offerChoice(punch: Punch, jobs: string[] | undefined, done: (punch: Punch, chosen: boolean) => void): void {
  if (punch.id === open?.punch.id) return; // a badge was read twice
  endChoice();
  if (!punch.choosing) return;
  open = { punch, done };
  timer = setTimeout(endChoice, punch.at + choiceFor - Date.now());
  const button = (label: string, choice: Choice): HTMLElement =>
    element("button", { type: "button", dir: "auto", value: choice.kind, onclick: () => endChoice(choice) }, label);
  const buttons = (jobs ?? []).map((job) => button(jobName(job), { kind: "in", job }));
  get("choice")?.replaceChildren(...buttons, ...(punch.kind === "auto" ? [button(t("do_out"), { kind: "out" })] : []));
}
