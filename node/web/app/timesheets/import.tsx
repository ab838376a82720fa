// Imports a file of punches. The node reads it and compares it with earlier imports, once for the preview and again when the
// person confirms. The page then has the node store the corrections, and sends the punches in ordinary batches.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { call, type Params, Refusal, type Schemas, sendPunches, useLoad } from "../lib/api";
import { Field, Form, Message } from "../lib/form";
import { dateTime } from "../lib/format";
import { Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { asQuery, ImportDialog, inTurn, maxBytes, Question, withoutRows } from "../people/import";
import { type Choices, Controls, faultOf, type Reading, Select } from "../people/import_choices";
import { Outcome, Preview, type Result } from "../people/import_result";
import { column, fault, t as shared } from "../people/import_texts";
import { readOrAsk } from "../people/import_trial";
import { Effect } from "../settings/effect";
import { Earlier, type KindOf, type Mode, useKindOf, whyNotUndone } from "./import_earlier";
import { ImportList } from "./import_list";
import { t } from "./import_texts";

type PunchFile = Schemas["PunchFile"];
type Clock = { source?: string; zone?: string; repeated_hour?: string };
type Options = Clock & { mode?: Mode };
type Done = Result & { corrections: number; undecided: boolean; outdated?: boolean };

const batchSize = 500; // fits a request even with long notes
const mostCorrections = 1000; // in one request
const maxStalls = 5; // batches in a row that settle nothing

/** Faults whose usual words are about rosters. */
const reworded: Record<string, string> = { too_large: "too_many_punches" };

export function PunchesDialog({ onClose }: { onClose(): void }): VNode {
  return (
    <ImportDialog kind="punches" onClose={onClose} review={Review}>
      <ImportList carryOut={(plan) => carryOut(plan, () => undefined)} />
    </ImportDialog>
  );
}

/** Returns what importing a file would do. A punch that was taken back earlier is new, because it will count again. */
function expected({ file, refused, causes, doubts, held, punches, counting = 0 }: PunchFile): Result {
  const unchanged = Math.min(counting, punches.length); // an undo has no punches
  return { file, causes, doubts, held, refused, read: 0, created: punches.length - unchanged, changed: 0, unchanged };
}

const isConflict = (error: unknown): boolean => error instanceof Refusal && error.code === "conflict";

const steps = ({ punches, corrections = [] }: PunchFile): number => punches.length + corrections.length;

/** Sends the corrections before the punches, so that an interruption never leaves old and new shifts mixed. */
async function carryOut(read: PunchFile, progress: (settled: number) => void): Promise<Done> {
  const done: Done = { ...expected(read), refused: [...read.refused], corrections: 0, undecided: Boolean(read.undecided) };
  progress(0);
  if (read.file?.learned) await call("post", "/v1/import-answers", {}, { answers: read.file.learned });
  const changed = await sendParts(read.parts ?? [], done, progress);
  done.outdated = changed.size > 0;
  await record({ ...read, punches: read.punches.filter(({ punch }) => !changed.has(punch.employee ?? "")) }, done, progress);
  return done;
}

/** Returns the people whose punches someone has changed meanwhile. */
async function sendParts(parts: Schemas["ImportPart"][], done: Done, progress: (settled: number) => void): Promise<Set<string>> {
  const changed = new Set<string>();
  const queue = [...parts];
  for (let sent = 0; queue.length; ) {
    let size = 0;
    const count = queue.findIndex(({ corrections = [] }) => {
      size += Math.max(1, corrections.length);
      return size > mostCorrections;
    });
    const group = queue.splice(0, count < 0 ? queue.length : count);
    const response = await call("post", "/v1/imports/parts", {}, { parts: group });
    for (const [i, { employee, corrections = [] }] of group.entries()) {
      if (response.outcomes[i] === "accepted") done.corrections += corrections.length;
      else if (response.outcomes[i] === "requested") done.undecided = true;
      else changed.add(employee);
      sent += corrections.length;
    }
    progress(sent);
  }
  return changed;
}

/** Sends the punches, and moves those that the node refuses from the new ones to the faults. */
async function record(read: PunchFile, result: Result, progress: (settled: number) => void): Promise<void> {
  const queue = [...read.punches];
  for (let stalls = 0; queue.length; ) {
    const batch = queue.splice(0, batchSize);
    const punches = batch.map((item) => item.punch);
    const { results } = await sendPunches(punches, read.waiting);
    const again: typeof batch = []; // such as those beyond one person's rate
    for (const [i, item] of batch.entries()) {
      const answer = results[i];
      if (answer && "receipt" in answer) continue;
      if (answer?.problem.final) {
        const cause = answer.problem.code === "conflict" ? { code: "recorded_otherwise", message: "" } : undefined;
        result.created = Math.max(0, result.created - 1);
        result.refused.push({ number: item.line, code: "invalid", detail: answer.problem.detail, fault: cause });
      } else again.push(item);
    }
    queue.push(...again);
    progress(steps(read) - queue.length);
    stalls = again.length === batch.length ? stalls + 1 : 0;
    if (stalls === maxStalls) throw new Message(t("stopped"));
    if (again.length) await new Promise((done) => setTimeout(done, 1_000 << stalls));
  }
}

/** Shows punches instead of cells, so that a wrong person, date or zone is noticed. */
function preview({ file, punches }: PunchFile, kindOf: KindOf): Schemas["FileReport"] {
  const columns = (["name", "kind", "time", "zone"] as const).map((name) => ({
    column: name,
    header: column(name),
    position: 0,
    by: "name" as const,
  }));
  const rows = punches
    .slice(0, 6)
    .map(({ name, zone, punch }) => [name ?? punch.employee, kindOf(punch), dateTime(punch.at ?? 0, zone), zone]);
  return { format: "", header_line: 0, rows: 0, ignored: file?.ignored, columns, preview: rows };
}

function ClockControls({ clock, set, result, faults, trial }: Reading & { clock: Clock; set(changes: Clock): void }): VNode {
  return (
    <div class="columns">
      <Select
        label={column("zone")}
        value={clock.zone ?? ""}
        options={["", "UTC", ...Intl.supportedValuesOf("timeZone")]}
        name={(zone) => zone || t("ownZone")}
        pick={(zone) => set({ zone })}
      />
      {(clock.source || faultOf(faults, "needs_terminal")) && (
        <Field label={t("source")}>
          <input
            defaultValue={clock.source}
            pattern="[\w.\-]{1,60}"
            onChange={(event) => event.currentTarget.reportValidity() && set({ source: event.currentTarget.value })}
          />
        </Field>
      )}
      {(clock.repeated_hour || (result ?? trial)?.refused.some((line) => line.fault?.code === "repeated_hour")) && (
        <Select
          label={t("repeated")}
          value={clock.repeated_hour}
          options={["first", "second"]}
          name={(which) => t.maybe(which) ?? which}
          pick={(which) => set({ repeated_hour: which })}
        />
      )}
    </div>
  );
}

function Review({ file, onClose }: { file: File; onClose(): void }): VNode {
  const [choices, setChoices] = useState<Choices & Options>({ map: {} });
  const [settled, setSettled] = useState<number>();
  const [done, setDone] = useState<Done>();
  const kindOf = useKindOf();
  const { mode = "add" } = choices;
  const choose = (changes: Partial<Choices> & Options): void => setChoices({ ...choices, ...changes });
  const [conflicts, setConflicts] = useState(0);
  const copy = useRef<Blob | undefined>(undefined); // what was previewed is what is imported, even if the file changes meanwhile
  const compare = async (more: Params, given: Choices = choices): Promise<PunchFile> => {
    if (file.size > maxBytes) throw new Message(fault("too_many_punches"));
    copy.current ??= new Blob([await file.arrayBuffer().catch(() => Promise.reject(new Message(fault("unreadable"))))]);
    return inTurn(() => call("post", "/v1/punch-files", { ...asQuery(given), ...more }, copy.current));
  };
  const loaded = useLoad(
    JSON.stringify([choices, conflicts]),
    (): Promise<Reading & { read?: PunchFile }> =>
      readOrAsk("punches", choices, (given) =>
        compare({ impact: given === choices }, given).then(
          (read) => ({ read, result: expected(read) }),
          (error: unknown) => Promise.reject(isConflict(error) ? whyNotUndone(error) : error),
        ),
      ),
  );
  // A retry after an interruption sends the same again. A new comparison would differ, because a part is stored by then.
  const confirmed = useRef<PunchFile | undefined>(undefined);
  const confirm = async ({ digest }: PunchFile): Promise<void> => {
    // Confirming an undo would mark its import as undone before any correction is stored.
    const undoes = mode === "undo";
    const again = (): void => {
      confirmed.current = undefined;
      setSettled(undefined);
      setConflicts(conflicts + 1);
    };
    try {
      if (confirmed.current?.digest !== digest) confirmed.current = await compare(undoes ? {} : { confirm: digest });
    } catch (error) {
      if (!isConflict(error)) throw error;
      return again();
    }
    if (confirmed.current.digest !== digest) return again();
    const result = await carryOut(confirmed.current, setSettled);
    return result.outdated ? again() : setDone(result);
  };
  const last = useRef(loaded.data); // stays on the screen during the next reading, so that controls keep the focus
  last.current = loaded.data ?? last.current;
  const undo = (): void => {
    setDone(undefined);
    setSettled(undefined);
    choose({ mode: "undo" });
  };
  const submit = (read: PunchFile): string | undefined => {
    const result = expected(read);
    if (mode === "undo") return steps(read) ? t("takeBack") : undefined;
    if (result.created) return t("confirm", { n: result.created });
    return read.corrections?.length ? shared("saveCorrections") : withoutRows(result, choices);
  };
  if (done)
    return (
      <Form submit={word("close")} onSubmit={onClose}>
        <Outcome result={done} done inPunches />
        {mode !== "undo" && done.corrections > 0 && <p>{shared("corrections", { n: done.corrections })}</p>}
        {done.file?.learned && <p>{shared("answersSaved")}</p>}
        {done.undecided ? <p class="notice wait">{t("undecided")}</p> : mode === "undo" && <p>{t("undone")}</p>}
        {mode !== "undo" && done.created > 0 && (
          <button type="button" onClick={undo}>
            {t("undo")}
          </button>
        )}
      </Form>
    );
  return (
    <Loaded from={{ ...loaded, data: last.current }}>
      {({ read, result, faults, trial }) => (
        <div class="stack" aria-busy={!loaded.data && !loaded.error}>
          {faults && <Question faults={faults.map((each) => ({ ...each, code: reworded[each.code] ?? each.code }))} choices={choices} />}
          {conflicts > 0 && (
            <p role="alert" class="notice bad">
              {t("outdated")}
            </p>
          )}
          {read && read.punches.length > 0 && <Preview file={preview(read, kindOf)} />}
          {/* The controls are only hidden while the punches are sent, because they know the doubts that are already answered. */}
          <div class="stack" hidden={settled !== undefined}>
            <Controls kind="punches" result={result} faults={faults} trial={trial} choices={choices} choose={choose} />
            <ClockControls result={result} faults={faults} trial={trial} clock={choices} set={choose} />
            {read && <Earlier read={read} mode={mode} set={(next) => choose({ mode: next })} />}
          </div>
          {result && <Outcome result={result} inPunches />}
          <Effect impact={read?.impact} />
          {loaded.data &&
            read &&
            (submit(read) ? (
              <Form submit={submit(read)} onSubmit={() => confirm(read)}>
                {settled !== undefined && <progress aria-label={t("open")} value={settled} max={steps(read)} />}
              </Form>
            ) : (
              <p>{shared("nothing")}</p>
            ))}
        </div>
      )}
    </Loaded>
  );
}
