// The form in which anyone checks a sealed file, and its result. The file never leaves the browser.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { t as shared } from "../../src/messages.js";
import { reasonText } from "../day/reasons";
import { Field, Form, Message } from "../lib/form";
import { dateRange, dateTime, duration } from "../lib/format";
import { sealWord } from "../lib/sealed";
import { Card } from "../lib/ui";
import { amendment, type Correction, editsOf } from "../record/changes";
import { type Entry, type Punch, reveal } from "../record/file";
import { canVerify } from "../record/proof";
import { t as record } from "../record/texts";
import { amendmentLines, figures, type Names, people, workedOf } from "../record/wording";
import { type Audit, audit, maxMegabytes, type Person } from "./audit";
import { t } from "./check-texts";
import { t as inspect } from "./texts";
import { withOffset } from "./wording";

export function Check(): VNode {
  const input = useRef<HTMLInputElement>(null);
  const inputs = useRef(0); // counts changes of the form, so that a result is never shown under another file or key
  const [result, setResult] = useState<Audit>();
  const clear = (): void => {
    inputs.current++;
    setResult(undefined);
  };
  async function check(value: (name: string) => string): Promise<void> {
    clear();
    const checked = inputs.current;
    const file = input.current?.files?.[0];
    if (!file) return;
    if (!(await canVerify())) throw new Message(t("old_browser"));
    if (file.size > maxMegabytes * 1e6) throw new Message(t("too_large", { n: maxMegabytes }));
    const found = await audit(await file.text().catch(() => ""), value("key"), Date.now());
    if (checked !== inputs.current) return;
    if (typeof found === "string") throw new Message(`${t("failed")} ${t(found)}`);
    setResult(found);
  }
  return (
    <Card title={t("title")}>
      <Form submit={t("check")} onSubmit={check}>
        <Field label={t("file")} hint={t("file_hint", { n: maxMegabytes })}>
          <input ref={input} type="file" required onChange={clear} />
        </Field>
        <Field label={sealWord("key")} hint={t("key_hint")}>
          <input name="key" required dir="ltr" autocomplete="off" autocapitalize="off" spellcheck={false} onInput={clear} />
        </Field>
      </Form>
      <div role="status">{result && <p class="notice good">{t("intact")}</p>}</div>
      {result && <Result {...result} />}
    </Card>
  );
}

function Lines({ lines }: { lines: (string | false | undefined)[] }): VNode {
  return <ul>{lines.map((line) => line && <li key={line}>{line}</li>)}</ul>;
}

function Result({ about, isWholePeriod, isReopened, people: everyone, events, absent, withheldValues }: Audit): VNode {
  const names = Object.fromEntries(everyone.map(({ id, name }) => [id, name]));
  const changed = everyone.map((person) => ({ id: person.id, lines: changesOf(person, names) })).filter(({ lines }) => lines.length);
  const eventText = (entry: Entry): string => {
    const what = record(entry.kind === "closing" ? "entry_statement" : "entry_reopening", { date: withOffset(entry.sealed_at) });
    return entry.by ? `${what} · ${who(entry, entry.by, names)}` : what;
  };
  const gaps = [...absent].map(([why, n]) => t.maybe(`absent_${why}`, { n }));
  return (
    <div class="stack audit">
      <p>{t(isWholePeriod ? "about" : "about_one", { company: about.company, dates: dateRange(about.from, about.to) })}</p>
      {isReopened && <p class="notice wait">{t("reopened")}</p>}
      {gaps.length > 0 && <p class="notice wait">{[...gaps, t("unsigned")].join(" ")}</p>}
      <h3>{t("final")}</h3>
      <table>
        <thead>
          <tr>
            <th scope="col">{t("person")}</th>
            <th scope="col" class="number">
              {shared("worked")}
            </th>
          </tr>
        </thead>
        <tbody>
          {everyone.map(({ id, latest, superseded }) => (
            <tr key={id}>
              <th scope="row">
                <bdi>{people([id], names)}</bdi>
                <small class="soft">
                  {superseded ? t("superseded") : [...figures(latest)].map(([name, seconds]) => `${name} ${duration(seconds)}`).join(" · ")}
                </small>
              </th>
              <td class="number">{superseded ? `(${duration(workedOf(latest))})` : duration(workedOf(latest))}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <h3>{t("changes")}</h3>
      {!changed.length && <p>{t("no_changes")}</p>}
      {changed.map(({ id, lines }) => (
        <div key={id}>
          <h4>
            <bdi>{people([id], names)}</bdi>
          </h4>
          <Lines lines={lines} />
        </div>
      ))}
      {events.length > 0 && (
        <div>
          <h4>{t("period")}</h4>
          <Lines lines={events.map(eventText)} />
        </div>
      )}
      <h3>{t("limits")}</h3>
      <Lines lines={[withheldValues > 0 && t("withheld", { n: withheldValues }), t("not_recomputed"), t("not_latest"), t("own_page")]} />
    </div>
  );
}

const who = (entry: Entry, reference: string, names: Names): string => people([reveal(entry, reference) ?? ""], names);

/** Returns the person's own zone, or else the company's. A time names its zone unless that is the reader's. */
function zoneOf({ statement, to }: Entry): string {
  const settings = statement?.rules.settings ?? [];
  const timeZone = statement?.plan.zone ?? (settings.findLast((s) => (s.effective_from ?? "") <= to) ?? settings[0])?.zone;
  try {
    return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  } catch {
    return "UTC"; // the zone is newer than this browser
  }
}

function changesOf({ versions, latest }: Person, names: Names): string[] {
  const zone = zoneOf(latest);
  const punchText = ({ kind, at }: Punch): string => `${shared(`kind_${kind}`)}, ${dateTime(at, zone)}`;
  const authorship = (c: Correction): (string | undefined)[] => {
    const author = who(latest, c.author, names);
    const by = c.decided_by ? inspect("approved_by", { author, decider: who(latest, c.decided_by, names) }) : inspect("by", { author });
    return [by, dateTime(c.made_at, zone), reasonText(reveal(latest, c.reason))];
  };
  const edits = editsOf(latest, zone).map(({ what, was, is, corrections }) => {
    const change = inspect(what === "added" ? "add" : what === "cancelled" ? "void" : "changed", {
      was: punchText(was),
      is: punchText(is),
    });
    return [change, ...corrections.flatMap(authorship)].filter(Boolean).join(" · ");
  });
  const amendments = versions.flatMap((after, i) => {
    const before = versions[i - 1];
    const found = before && amendment(before, after);
    return found
      ? `${record("entry_amendment", { date: dateTime(after.sealed_at, zone) })} · ${amendmentLines(found, names).join(" ")}`
      : [];
  });
  return [...edits, ...amendments];
}
