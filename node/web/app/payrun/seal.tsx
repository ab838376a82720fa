// The seal of a closed run, who has confirmed it, and its files.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, download, refresh, type Schemas, sourceOf, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action } from "../lib/form";
import { dateTime } from "../lib/format";
import { explainFile, fileName, PublicKeys, sealWord } from "../lib/sealed";
import { texts } from "../lib/text";
import { Card, Dialog, Loaded, Search, usePages } from "../lib/ui";
import { t } from "./seal-texts";
import { t as payrun } from "./texts";

type Status = Schemas["SealStatus"];

const folded = texts({
  check: [
    "How to check this seal",
    "So prüfen Sie dieses Siegel",
    "Cómo comprobar este sello",
    "كيفية التحقق من هذا الختم",
    "如何验证存证",
  ],
});

const save = (seal: Status, employee?: string): Promise<void> =>
  download("/v1/periods/{period}/statements", { period: seal.period, employee }, fileName(seal, employee));

export function Seal({ period }: { period: string }): VNode | null {
  const load = useGet("/v1/periods/{period}/seal", { period });
  const { data, error } = load;
  useEffect(() => {
    if (data?.state !== "sealing") return;
    const timer = setTimeout(sourceOf(data).reload, data.failing || error ? 10_000 : 1_000);
    return () => clearTimeout(timer);
  }, [load]);
  if (data ? data.state === "open" : !error) return null;
  return (
    <Card title={t("seal")}>
      <Loaded from={load}>
        {(seal) => (
          <>
            <div role="status" class="stack">
              <State {...seal} />
            </div>
            {seal.state === "sealed" && <Sealed seal={seal} />}
          </>
        )}
      </Loaded>
    </Card>
  );
}

function State({ period, from, to, state, sealed_at, people, amendments, failing, keys }: Status): VNode {
  const { zone } = useApp().company;
  if (state === "sealing") return failing ? <p class="notice wait">{t("failing")}</p> : <p>{sealWord("sealing")}</p>;
  if (state === "sealed")
    return (
      <p>
        <strong>{t("sealed", { time: sealed_at ? dateTime(sealed_at, zone) : "" })}</strong> · {t("statements", { n: people })}
        {amendments > 0 && ` · ${t("amendments", { n: amendments })}`}
      </p>
    );
  // The run is closed already, so there is nothing left that the check for missing punches could protect.
  const sealNow = (): Promise<unknown> =>
    call("put", "/v1/periods/{period}", { period }, { from, to, closed: true, accept_incomplete: true }).finally(refresh);
  return (
    <>
      <p>
        <strong>{sealWord("unsealed")}</strong> · {t(keys.length ? "earlier" : "no_key")}
      </p>
      {keys.length > 0 && (
        <div class="row">
          <Action run={sealNow}>{t("seal_now")}</Action>
        </div>
      )}
    </>
  );
}

function Sealed({ seal }: { seal: Status }): VNode {
  const { people, unconfirmed, first_unconfirmed: first } = seal;
  const [choosing, setChoosing] = useState(false);
  // Someone whose first statement is an amendment is not among the closing's people.
  const total = Math.max(people, unconfirmed);
  return (
    <>
      {total > 0 && <p>{t("confirmed", { n: total - unconfirmed, total })}</p>}
      {unconfirmed > 0 && (
        <p class="soft">
          {t("unconfirmed")}{" "}
          {first.map(({ employee, name }, i) => (
            <span key={employee}>
              {i > 0 && " · "}
              <bdi>{name || employee}</bdi>
            </span>
          ))}
          {unconfirmed > first.length && ` · ${payrun("more", { n: unconfirmed - first.length })}`}
        </p>
      )}
      <div class="row">
        <Action explain={explainFile} run={() => save(seal)}>
          {sealWord("download")}
        </Action>
        <button type="button" onClick={() => setChoosing(true)}>
          {t("one")}
        </button>
      </div>
      {seal.keys.length > 0 && (
        <details class="seal-keys">
          <summary>{folded("check")}</summary>
          <div class="stack">
            <PublicKeys keys={seal.keys} hint={t("verify")} />
          </div>
        </details>
      )}
      {choosing && <OnePerson seal={seal} onClose={() => setChoosing(false)} />}
    </>
  );
}

function OnePerson({ seal, onClose }: { seal: Status; onClose(): void }): VNode {
  const [search, setSearch] = useState("");
  const { cursor, pager } = usePages(search);
  const page = useGet("/v1/employees", { state: "all", search, cursor, limit: 8 });
  return (
    <Dialog title={t("one")} onClose={onClose}>
      <p class="soft">{t("one_hint")}</p>
      <Search initial={search} onSearch={setSearch} />
      <Loaded from={page}>
        {({ employees, next }) => (
          <>
            {!employees.length && <p class="empty">{t("nobody")}</p>}
            <ul class="list">
              {employees.map(({ employee, name }) => (
                <li key={employee}>
                  <Action class="quiet" explain={explainFile} run={() => save(seal, employee)}>
                    <bdi>{name || employee}</bdi>
                  </Action>
                  <small>{employee}</small>
                </li>
              ))}
            </ul>
            {pager(next)}
          </>
        )}
      </Loaded>
    </Dialog>
  );
}
