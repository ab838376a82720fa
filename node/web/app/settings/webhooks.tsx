// The company's webhooks with their last results. Owners manage their own here, and only see the operator's.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, Refusal, refresh, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Copy, ShownOnce } from "../lib/copy";
import { Action, Field, Form, Message } from "../lib/form";
import { dateTime } from "../lib/format";
import { Card, Dialog, Loaded, toast } from "../lib/ui";
import { problem, word } from "../lib/words";
import { WaitNotice } from "./states";
import { t } from "./webhooks-texts";

type Webhook = Schemas["Webhook"];

const allKinds = ["day", "correction", "decision", "adjustment", "pay", "period", "erasure", "retention"];
/** Notices are chosen in groups. A new webhook asks for none. */
const noticeGroups = {
  notice_reminders: ["start_window_reminder", "clock_in_reminder", "clock_out_reminder"],
  notice_requests: ["correction_requested", "leave_pending", "rota_claimed"],
  notice_decisions: ["correction_accepted", "correction_refused", "leave_approved", "leave_declined", "leave_cancelled", "rota_declined"],
  notice_shifts: ["rota_changed"],
};
const choices: [string, string[]][] = [
  ...allKinds.map((kind): [string, string[]] => [kind, [kind]]),
  ...Object.entries(noticeGroups).map(([name, kinds]): [string, string[]] => [name, kinds.map((kind) => `notice.${kind}`)]),
];
const choiceOf = (kind: string): string => choices.find(([, kinds]) => kinds.includes(kind))?.[0] ?? kind;
const maxWebhooks = 5;

/** A newer node may name a kind or an outcome that this page has no text for. */
const label = (name: string): string => t.maybe(name) ?? name;

function Editor({ old, all = [], onClose }: { old?: Webhook; all?: Webhook[]; onClose(): void }): VNode {
  const { company } = useApp();
  const isOffered = (kind: string): boolean => kind !== "pay" || Boolean(company.features?.includes("pay_lists"));
  const [kinds, setKinds] = useState(old?.kinds ?? allKinds.filter(isOffered));
  const offered = choices.filter(([name]) => isOffered(name));
  const [secret, setSecret] = useState<string>();
  const save = async (value: (name: string) => string): Promise<void> => {
    if (!kinds.length) throw new Message(t("no_kinds"));
    const target = { url: value("url"), kinds };
    if (old) {
      await call("put", "/v1/webhooks/{webhook}", { webhook: old.webhook }, target).finally(refresh);
      toast(word("saved"));
      onClose();
      return;
    }
    const webhook = value("webhook");
    if (all.some((other) => other.webhook === webhook)) throw new Message(t("taken"));
    if (all.filter((other) => !other.operator).length >= maxWebhooks) throw new Message(t("limit"));
    const added = await call("post", "/v1/webhooks", {}, { webhook, ...target }).finally(refresh);
    setSecret(added.secret);
  };
  const isChosen = (group: string[]): boolean => group.some((kind) => kinds.includes(kind));
  const toggle = (group: string[]): void => setKinds(isChosen(group) ? kinds.filter((one) => !group.includes(one)) : [...kinds, ...group]);
  return (
    <Dialog title={old?.webhook ?? t("add")} onClose={onClose}>
      {secret ? (
        <ShownOnce warning={t("once")} text={secret} />
      ) : (
        <Form onSubmit={save} onCancel={onClose}>
          {!old && (
            <Field label={word("thingName")} hint={t("name_hint")}>
              <input name="webhook" required maxLength={64} autocomplete="off" dir="ltr" />
            </Field>
          )}
          <Field label={t("url")} hint={t("url_hint")}>
            <input name="url" type="url" required maxLength={2000} autocomplete="off" dir="ltr" defaultValue={old?.url} />
          </Field>
          <fieldset class="choices">
            <legend>{t("kinds")}</legend>
            {offered.map(([name, group]) => (
              <label key={name} class="check">
                <input type="checkbox" checked={isChosen(group)} onChange={() => toggle(group)} />
                {label(name)}
              </label>
            ))}
          </fieldset>
        </Form>
      )}
    </Dialog>
  );
}

function Buttons({ hook }: { hook: Webhook }): VNode {
  const { webhook, url = "", kinds } = hook;
  const [editing, setEditing] = useState(false);
  const which = <span class="unseen"> {webhook}</span>;
  const test = (): Promise<unknown> => call("post", "/v1/webhooks/{webhook}/test", { webhook }, {}).finally(refresh);
  const resume = (): Promise<unknown> => call("put", "/v1/webhooks/{webhook}", { webhook }, { url, kinds }).finally(refresh);
  const remove = (): Promise<unknown> => call("delete", "/v1/webhooks/{webhook}", { webhook }).finally(refresh);
  return (
    <div class="row">
      {!hook.disabled && !hook.orphaned && (
        <Action run={test} explain={({ code }) => (code === "rate_limited" ? t("too_soon") : undefined)}>
          {t("send_test")}
          {which}
        </Action>
      )}
      {(hook.orphaned || hook.disabled || hook.waiting + hook.given_up > 0) && (
        <Action run={resume}>
          {t(hook.orphaned ? "keep" : "resume")}
          {which}
        </Action>
      )}
      <button type="button" onClick={() => setEditing(true)}>
        {word("edit")}
        {which}
      </button>
      <Action class="danger" run={() => confirm(t("sure", { name: webhook })) && remove()}>
        {word("remove")}
        {which}
      </Action>
      {editing && <Editor old={hook} onClose={() => setEditing(false)} />}
    </div>
  );
}

function Details({ hook }: { hook: Webhook }): VNode {
  const { zone } = useApp().company;
  const maker = hook.made_by_name ?? hook.made_by;
  const facts = [
    hook.operator && t("operator"),
    maker && t("made", { name: maker }),
    hook.made_at && dateTime(hook.made_at, zone),
    hook.waiting && t("waiting", { number: hook.waiting }),
    hook.given_up && t("given_up", { number: hook.given_up }),
  ];
  return (
    <Card title={hook.webhook}>
      <div class="stack">
        {hook.url && <Copy text={hook.url} />}
        <p>{[...new Set(hook.kinds.map(choiceOf))].map(label).join(" · ")}</p>
        <small>{facts.filter(Boolean).join(" · ")}</small>
        {hook.disabled && <p class="notice bad">{t("disabled")}</p>}
        {hook.orphaned && <p class="notice wait">{t("orphaned")}</p>}
        {!hook.operator && <Buttons hook={hook} />}
        {hook.testing && !hook.disabled && !hook.orphaned && <p role="status">{t("testing")}</p>}
        {hook.results.length > 0 && (
          <ol class="list" aria-label={t("results")}>
            {hook.results.map(({ at, seq, kind, outcome, status }) => (
              <li key={at + seq}>
                <span>{[label(kind), label(outcome), status && `HTTP ${status}`].filter(Boolean).join(" · ")}</span>
                <small>{dateTime(at, zone)}</small>
              </li>
            ))}
          </ol>
        )}
      </div>
    </Card>
  );
}

export function Webhooks(): VNode {
  const load = useGet("/v1/webhooks");
  const [adding, setAdding] = useState(false);
  const testing = load.data?.webhooks.some((hook) => hook.testing && !hook.disabled && !hook.orphaned);
  // A test is no change in the feed, so no event announces its result.
  useEffect(() => {
    const timer = testing ? setInterval(refresh, 2000) : undefined;
    return () => clearInterval(timer);
  }, [testing]);
  if (load.error instanceof Refusal && load.error.problem.status === 403) return <p class="card empty">{problem("forbidden")}</p>;
  const add = (
    <button type="button" class="primary" onClick={() => setAdding(true)}>
      {t("add")}
    </button>
  );
  return (
    <Loaded from={load}>
      {({ webhooks }) => (
        <>
          <WaitNotice />
          <Card title={t("title")} actions={add}>
            <p class="soft">{t("hint")}</p>
            {!webhooks.length && <p class="empty">{t("none")}</p>}
            {adding && <Editor all={webhooks} onClose={() => setAdding(false)} />}
          </Card>
          {webhooks.map((hook) => (
            <Details key={hook.webhook} hook={hook} />
          ))}
        </>
      )}
    </Loaded>
  );
}
