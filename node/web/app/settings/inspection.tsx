// An owner's read-only links for inspectors, and the log of their uses.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { describeUse } from "../history/inspection";
import { call, Refusal, refresh, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { ShownOnce } from "../lib/copy";
import { Action, Field, Form } from "../lib/form";
import { dateRange, dateTime } from "../lib/format";
import { placeWord } from "../lib/places";
import { Card, Dialog, Loaded, toast } from "../lib/ui";
import { problem, word } from "../lib/words";
import { siteName } from "../lib/workplace";
import { t as credentialWord } from "./credential-texts";
import { t } from "./inspection-texts";

function NewLink({ onClose }: { onClose(): void }): VNode {
  const { today, workplace, features } = useApp().company;
  const [sites, setSites] = useState<string[]>([]);
  const [path, setPath] = useState<string>();
  const make = async (value: (name: string) => string): Promise<void> => {
    const grant = { label: value("label"), from: value("from"), to: value("to"), sites, days: Number(value("days")) };
    const files = value("sealed_files") ? { sealed_files: true } : {};
    setPath((await call("post", "/v1/inspections", {}, { ...grant, ...files }).finally(refresh)).path);
  };
  return (
    <Dialog title={t("add")} onClose={onClose}>
      {path ? (
        <ShownOnce warning={t("once")} text={location.origin + path} />
      ) : (
        <Form submit={t("make")} onSubmit={make} onCancel={onClose} explain={({ code }) => (code === "conflict" ? t("limit") : undefined)}>
          <Field label={t("label")} hint={t("label_hint")}>
            <input name="label" required maxLength={100} autocomplete="off" dir="auto" />
          </Field>
          <div class="columns">
            <Field label={word("from")}>
              <input name="from" type="date" required defaultValue={`${today.slice(0, 4)}-01-01`} />
            </Field>
            <Field label={word("to")}>
              <input name="to" type="date" required defaultValue={today} />
            </Field>
          </div>
          {workplace?.sites?.length ? (
            <fieldset class="choices">
              <legend>{t("sites")}</legend>
              {workplace.sites.map(({ site, name }) => (
                <label key={site} class="check">
                  <input
                    type="checkbox"
                    checked={sites.includes(site)}
                    onChange={() => setSites((old) => (old.includes(site) ? old.filter((one) => one !== site) : [...old, site]))}
                  />
                  <bdi>{name}</bdi>
                </label>
              ))}
            </fieldset>
          ) : null}
          {features?.includes("sealed_files") && (
            <label class="check">
              <input type="checkbox" name="sealed_files" />
              <span>
                {t("files")}
                <br />
                <small>{t("files_hint")}</small>
              </span>
            </label>
          )}
          <Field label={t("days")}>
            <input name="days" type="number" required min={1} max={90} defaultValue="14" />
          </Field>
        </Form>
      )}
    </Dialog>
  );
}

function Row({ link }: { link: Schemas["InspectionLink"] }): VNode {
  const { id, label, from, to, sites = [], sealed_files, expires_at, waits } = link;
  const { zone, workplace } = useApp().company;
  const places = sites.map((site) => siteName(workplace, site)).join(", ") || (workplace?.sites?.length && placeWord("sites"));
  const facts = [dateRange(from, to), places, sealed_files && t("with_files"), t("expires", { time: dateTime(expires_at, zone) })];
  const end = async (): Promise<void> => {
    await call("delete", "/v1/inspections/{id}", { id }).finally(refresh);
    toast(t("ended"));
  };
  return (
    <li>
      <div>
        <p>
          <strong>
            <bdi>{label}</bdi>
          </strong>
        </p>
        <small>{facts.filter(Boolean).join(" · ")}</small>
        {waits && <p class="notice wait">{credentialWord("restored")}</p>}
      </div>
      <Action class="danger" run={() => confirm(t("sure", { name: label })) && end()}>
        {t("end")}
        <span class="unseen"> {label}</span>
      </Action>
    </li>
  );
}

export function Inspection(): VNode {
  const { zone } = useApp().company;
  const load = useGet("/v1/inspections");
  const [adding, setAdding] = useState(false);
  if (load.error instanceof Refusal && load.error.problem.status === 403) return <p class="card empty">{problem("forbidden")}</p>;
  const add = (
    <button type="button" class="primary" onClick={() => setAdding(true)}>
      {t("add")}
    </button>
  );
  return (
    <Loaded from={load}>
      {({ links, log }) => (
        <>
          <Card title={t("links")} actions={add}>
            <p class="soft">{t("hint")}</p>
            {!links.length && <p class="empty">{t("none")}</p>}
            <ul class="list">
              {links.map((link) => (
                <Row key={link.id} link={link} />
              ))}
            </ul>
            {adding && <NewLink onClose={() => setAdding(false)} />}
          </Card>
          {log.length > 0 && (
            <Card title={t("log")}>
              <ol class="list">
                {log.map((use) => (
                  <li key={use.id + use.at}>
                    <span>
                      <bdi>{use.label}</bdi> · {describeUse(use)}
                    </span>
                    <small>{dateTime(use.at, zone)}</small>
                  </li>
                ))}
              </ol>
            </Card>
          )}
        </>
      )}
    </Loaded>
  );
}
