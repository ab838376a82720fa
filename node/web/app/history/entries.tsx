import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { type Params, Refusal, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Field } from "../lib/form";
import { dateTime } from "../lib/format";
import { locale } from "../lib/text";
import { Card, Dialog, Loaded, usePages } from "../lib/ui";
import { deviceName, type Names, withNames } from "./names";
import { describeOwnAccess } from "./sign-in";
import { kind, t } from "./texts";
import { authorOf, type Entry, kindOf, type Line, label, lines, nameOf, subjectOf } from "./wording";
import "./history.css";

export function HistoryCard({ employee }: { employee: string }): VNode {
  return (
    <Card title={t("history")}>
      <Entries filter={{ employee, limit: 5 }} />
    </Card>
  );
}

export function Entries({ filter }: { filter: Params }): VNode {
  const { cursor, pager } = usePages(JSON.stringify(filter));
  const load = useGet("/v1/history", { limit: 50, ...filter, cursor, fresh: true });
  const { workplace } = useApp().company;
  const devices = useGet("/v1/source-names", { fresh: true }).data?.names;
  if (load.error instanceof Refusal && load.error.problem.status === 403) return <p class="empty">{t("forbidden")}</p>;
  return (
    <Loaded from={load}>
      {({ entries, next }) => (
        <>
          {!entries.length && <p class="empty">{t("empty")}</p>}
          <ol class="list history">
            {entries.map((entry) => (
              <Item key={entry.id} entry={entry} named={!filter.employee} names={{ workplace, devices }} />
            ))}
          </ol>
          {pager(next)}
        </>
      )}
    </Loaded>
  );
}

function Item({ entry, named, names }: { entry: Entry; named: boolean; names: Names }): VNode {
  const { company } = useApp();
  const zone = entry.zone ?? company.zone;
  const subject = subjectOf(entry, names);
  const ownAccess = describeOwnAccess(entry);
  const author = entry.role === "kiosk" ? deviceName(names, entry.actor) : authorOf(entry);
  const told = ownAccess ? [] : entry.changes?.flatMap((change) => lines(kindOf(entry), withNames(names, change), zone));
  return (
    <li>
      <div>
        <strong>
          {named && entry.employee && (
            <>
              <bdi>{nameOf(entry.employee, entry.name)}</bdi> ·{" "}
            </>
          )}
          {ownAccess ?? kind.maybe(kindOf(entry)) ?? entry.kind}
        </strong>
        {subject && <Told label="" after={subject} />}
        {told?.map((line) => (
          <Told key={JSON.stringify(line)} {...line} />
        ))}
        <Bulk entry={entry} />
      </div>
      <small class="soft">
        <bdi title={entry.actor}>{t("by", { name: author })}</bdi> · <time dateTime={entry.at}>{dateTime(entry.at, zone)}</time>
      </small>
    </li>
  );
}

export function Told(line: Line): VNode {
  return (
    <p>
      {line.label && (
        <span class="soft">
          <bdi>{line.label}</bdi>:{" "}
        </span>
      )}
      {line.before && (
        <>
          <bdi>{line.before}</bdi>{" "}
          <span role="img" aria-label={t("becomes")}>
            {t("arrow")}
          </span>{" "}
        </>
      )}
      <bdi>{line.after}</bdi>
    </p>
  );
}

function Bulk({ entry: { counts, details } }: { entry: Entry }): VNode | null {
  const [field, setField] = useState<string>(); // undefined while the details are closed
  if (!counts) return null;
  const sum = (["created", "changed", "removed"] as const).flatMap((key) => (counts[key] ? t(key, { n: counts[key] }) : [])).join(" · ");
  const fields = Object.entries(counts.fields)
    .sort()
    .map(([name, n]) => [name, `${label(name)} (${n.toLocaleString(locale())})`]);
  return (
    <>
      <p>{sum}</p>
      <p class="soft">{fields.map(([, text]) => text).join(" · ")}</p>
      {details && (
        <button type="button" onClick={() => setField("")}>
          {t("details")}
        </button>
      )}
      {field !== undefined && (
        <Dialog wide title={sum} onClose={() => setField(undefined)}>
          {fields.length > 1 && (
            <Field label={t("what")}>
              <select value={field} onChange={(event) => setField(event.currentTarget.value)}>
                {[["", t("all")], ...fields].map(([name, text]) => (
                  <option key={name} value={name}>
                    {text}
                  </option>
                ))}
              </select>
            </Field>
          )}
          <Entries filter={{ details, field }} />
        </Dialog>
      )}
    </>
  );
}
