// Imports a spreadsheet. Every choice repeats a dry run, and nothing is stored until the person confirms.

import "./import.css";
import type { ComponentChildren, VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { call, type Params, Refusal, refresh, useLoad } from "../lib/api";
import { Form, Message } from "../lib/form";
import { locale } from "../lib/text";
import { Dialog, Loaded, toast } from "../lib/ui";
import { word } from "../lib/words";
import { MoveInControls } from "../movein/movein";
import { HolidayPreview } from "../settings/calendar";
import { Effect } from "../settings/effect";
import { ImpactNote } from "../settings/impact";
import { type Choices, Controls, type Fault, fields, type Kind, missingColumns, type Reading } from "./import_choices";
import { asBadges, badgeWord, hasManyPINs, partWord, storeInSmallParts, wholeOrInParts } from "./import_people";
import { Detail, faulty, label, Outcome, Preview, type Result } from "./import_result";
import { fault, t } from "./import_texts";
import { type FileProblem, readOrAsk } from "./import_trial";

export const maxBytes = 4 << 20; // no node takes more

interface Props {
  kind: Kind;
  /** Receives the holidays of a file that names no calendar. */
  calendar?: string;
  /** Replaces the review of a roster's file. */
  review?: typeof Review;
  /** Stands above the choice of the file. */
  children?: ComponentChildren;
  onClose(): void;
}

export function ImportDialog(props: Props): VNode {
  const [chosen, setChosen] = useState<{ file: File; key: number }>();
  const take = (input: HTMLInputElement): void => {
    const file = input.files?.[0];
    if (file) setChosen({ file, key: (chosen?.key ?? 0) + 1 });
    input.value = ""; // so that the same file can be chosen again once it is corrected
  };
  // People may have been stored although their badges have not.
  const dismiss = (): void => {
    props.onClose();
    if (chosen && props.kind === "employees") setTimeout(refresh);
  };
  const Step = props.review ?? Review;
  const columns = fields[props.kind]
    .slice(0, 4)
    .map((name) => label(name))
    .join(", ");
  return (
    <Dialog wide title={t("title")} onClose={dismiss}>
      {props.children}
      <label class={chosen ? "import-drop chosen" : "import-drop"}>
        <b>
          <bdi>{chosen?.file.name ?? t("drop")}</bdi>
        </b>
        <small>{chosen ? t("another") : t("formats", { columns })}</small>
        <input type="file" onChange={(event) => take(event.currentTarget)} />
      </label>
      {chosen && <Step key={`${props.kind} ${chosen.key}`} file={chosen.file} {...props} />}
    </Dialog>
  );
}

let lastUpload: Promise<unknown> = Promise.resolve();

/**
 * Sends a file once the earlier ones have been answered, because a node takes one file at a time from a company. The queue
 * belongs to the page, since a request can outlast its dialog.
 */
export function inTurn<T>(send: () => Promise<T>): Promise<T> {
  const next = lastUpload.then(send);
  lastUpload = next.catch(() => undefined);
  return next;
}

/** Asks for everything that is missing before a file can be read, or says why it cannot be. */
export function Question({ faults, choices }: { faults: Fault[]; choices: Choices }): VNode | null {
  const [cause] = faults;
  if (!cause || cause.code === "unknown_encoding") return null; // it is asked like a doubt
  const either = new Intl.ListFormat(locale(), { type: "disjunction" });
  const others = faults.flatMap(
    ({ code, column, value = "" }) => (code !== "missing_column" && fault.maybe(code, { field: label(column), value })) || [],
  );
  const missing = missingColumns(faults).map((group) =>
    fault("missing_column", { field: either.format(group.map((name) => label(name))) }),
  );
  const lines = [...new Set([...others, ...missing])];

  const isExact = lines.length > 0;
  if (!isExact && !cause.candidates && cause.code !== "bad_option") lines.push(fault("unreadable"));
  if (cause.sheets && cause.sheets.length > 1 && !choices.sheet) lines.unshift(fault("ambiguous_sheet"));
  return (
    <div role="alert" class={cause.candidates || cause.code === "needs_date" ? "notice info" : "notice bad"}>
      {lines.map((line) => (
        <div key={line}>{line}</div>
      ))}
      {(!isExact || (cause.code === "needs_date" && choices.date)) && <Detail text={cause.message} />}
    </div>
  );
}

const stored = (result: Result): { n: number } => ({ n: result.created + result.changed });

/** Names the button for a file that has nothing new, if confirming it still saves something. */
export function withoutRows({ held, file }: Result, { answer }: Choices): string | undefined {
  if (held) return t("hold", { n: held });
  // An answer that is never remembered still takes the rows that it skips off the checklist.
  return file?.learned || answer?.length ? t("saveAnswers") : undefined;
}

export const asQuery = (choices: Choices): Params => ({ ...choices, map: Object.entries(choices.map).map((pair) => pair.join("=")) });

/** A dry run, with the header of the column of badges if a file of people has one. */
type DryRun = Reading & { badges?: string };

/** Asks the node whether a file of people can also be read as a file of badges. */
async function findBadges({ file: report }: Result, choices: Choices, file?: Blob): Promise<string | undefined> {
  if (!report?.ignored?.length) return undefined;
  const query = { ...asQuery(asBadges(report, choices)), kind: "badges", dry_run: true };
  const result = await call("post", "/v1/roster/{kind}", query, file).catch((error: unknown) => {
    if (!(error instanceof Refusal)) throw error;
    return (error.problem as FileProblem).result;
  });
  return result?.file?.columns.find(({ column }) => column === "badge")?.header;
}

function Review({ kind, calendar, file, start, onClose }: Props & { file: File; start?: Choices }): VNode {
  const [choices, setChoices] = useState<Choices>(start ?? { map: {} });
  const [badgeStep, setBadgeStep] = useState<Choices>();
  const [done, setDone] = useState<Result>();
  const [progress, setProgress] = useState(0);
  const copy = useRef<Blob | undefined>(undefined); // what was previewed is what is imported, even if the file changes meanwhile
  const send = async (given: Choices, expected?: Result): Promise<Result> => {
    const dry = !expected;
    if (file.size > maxBytes) throw new Message(fault("too_large"));
    copy.current ??= new Blob([await file.arrayBuffer().catch(() => Promise.reject(new Message(fault("unreadable"))))]);
    const post = (more: Params): Promise<Result> => {
      const query = { ...asQuery(given), dry_run: dry, impact: dry && given === choices };
      if (kind === "shifts") return call("post", "/v1/shifts/import", query, copy.current);
      if (kind === "wages") return call("post", "/v1/wages/import", query, copy.current);
      if (kind === "balances") return call("post", "/v1/leave-balances/import", query, copy.current);
      return call("post", "/v1/roster/{kind}", { ...query, kind, calendar, ...more }, copy.current);
    };
    if (kind !== "employees") return post({});
    return expected && hasManyPINs(expected) ? storeInSmallParts(post, setProgress) : wholeOrInParts(post);
  };
  const dryRun = async (given: Choices): Promise<DryRun> => {
    const result = await send(given);
    return { result, badges: kind === "employees" ? await findBadges(result, given, copy.current) : undefined };
  };
  const loaded = useLoad(JSON.stringify(choices), (): Promise<DryRun> => inTurn(() => readOrAsk(kind, choices, dryRun)));
  const last = useRef<DryRun | undefined>(undefined); // stays on the screen during the next dry run, so that controls keep the focus
  last.current = loaded.data ?? last.current;
  const choose = (changes: Partial<Choices>): void => setChoices({ ...choices, ...changes });
  const close = (): void => {
    onClose();
    setTimeout(refresh); // once this dialog no longer listens
  };
  const badges = last.current?.badges;
  const proceed = (result: Result): void => (badges && result.file ? setBadgeStep(asBadges(result.file, choices, badges)) : close());
  const confirm = async (expected: Result): Promise<void> => {
    const result = await inTurn(() => send(choices, expected)).finally(() => setProgress(0));
    if (stored(result).n) toast(t("done", stored(result)));
    else if (!result.held) toast(t(result.file?.learned || choices.answer?.length ? "answersSaved" : "nothing"));
    if (!result.held && faulty(result).length === faulty(expected).length) return proceed(result);
    setDone(result);
    refresh();
  };
  const submit = (result: Result): string | undefined => (stored(result).n ? t("confirm", stored(result)) : withoutRows(result, choices));
  if (badgeStep)
    return (
      <>
        <p class="notice info">{badgeWord("now")}</p>
        <Review kind="badges" file={file} start={badgeStep} onClose={close} />
      </>
    );
  if (done)
    return (
      <Form submit={word(badges ? "nextStep" : "close")} onSubmit={() => proceed(done)}>
        <Outcome result={done} done />
      </Form>
    );
  return (
    <Loaded from={{ ...loaded, data: last.current }}>
      {({ result, faults, trial }) => (
        <div class="stack" aria-busy={!loaded.data && !loaded.error}>
          {faults && <Question faults={faults} choices={choices} />}
          {result?.file && <Preview file={result.file} />}
          {badges && <p class="notice info">{badgeWord("follow", { header: badges })}</p>}
          <Controls kind={kind} result={result} faults={faults} trial={trial} choices={choices} choose={choose} />
          <MoveInControls kind={kind} result={result ?? trial} faults={faults} choices={choices} choose={choose} />
          {result?.holidays && <HolidayPreview list={result.holidays} />}
          {result && <Outcome result={result} />}
          {kind === "holidays" ? <ImpactNote impact={result?.impact} /> : <Effect impact={result?.impact} />}
          {loaded.data &&
            result &&
            !faults &&
            (submit(result) ? (
              <Form submit={submit(result)} onSubmit={() => confirm(result)} onCancel={onClose}>
                <p role="status">{progress > 0 && partWord("progress", { n: progress, total: result.read })}</p>
              </Form>
            ) : (
              <p>
                {t("nothing")}{" "}
                {badges && (
                  <button type="button" onClick={() => proceed(result)}>
                    {word("nextStep")}
                  </button>
                )}
              </p>
            ))}
        </div>
      )}
    </Loaded>
  );
}
