// The entry point of the inspector's page. It has no session and stores no records: the link's key stays in the
// fragment, so that a reload works, and leaves the browser only as the bearer token.

import "../lib/base.css";
import "./inspect.css";
import { render, type VNode } from "preact";
import { direction, language } from "../../src/messages.js";
import { authorize, call, download, Refusal, refresh, type Schemas, useLoad } from "../lib/api";
import { Action } from "../lib/form";
import { dateRange } from "../lib/format";
import { HelpLink } from "../lib/help";
import { Language } from "../lib/language";
import { explainFile, fileName, PublicKeys, sealWord } from "../lib/sealed";
import { Card, Loaded, Page } from "../lib/ui";
import { Check } from "./check";
import { t as checkWord } from "./check-texts";
import { Months } from "./months";
import { t } from "./texts";
import { siteNames, withOffset } from "./wording";

type Link = Schemas["Inspection"];

const fragment = new URLSearchParams(location.hash.slice(1));
const company = fragment.get("company") ?? "";
// A mangled key may be illegal in a header, which would look like a failure of the network.
authorize({ token: encodeURIComponent(fragment.get("key") ?? ""), expire: () => {} });

const isGone = (error: unknown): boolean => error instanceof Refusal && error.problem.status === 404;

/** The link may end while the page is open. Reading it again tells that apart from a missing file. */
function recheck(error: unknown): never {
  if (isGone(error)) refresh();
  throw error;
}

function Inspect(): VNode {
  const actions = (
    <>
      <HelpLink page="seals" />
      <Language />
    </>
  );
  return (
    <Page title={t("title")} actions={actions}>
      {location.hash ? <Records /> : <p class="soft">{checkWord("no_link")}</p>}
      <Check />
    </Page>
  );
}

function Records(): VNode {
  const load = useLoad("link", () => call("get", "/v1/inspection", { company }));
  const waits = load.error instanceof Refusal && load.error.problem.code === "awaits_review";
  return isGone(load.error) || waits ? (
    <p role="alert" class="notice bad">
      {t(waits ? "waits" : "gone")}
    </p>
  ) : (
    <Loaded from={load}>
      {(link) => (
        <>
          <Grant link={link} />
          <Months link={link} read={(query) => call("get", "/v1/inspection/days", { company, ...query }).catch(recheck)} />
          {link.sealed_files && <Files link={link} />}
        </>
      )}
    </Loaded>
  );
}

function Grant({ link }: { link: Link }): VNode {
  const facts = [
    [t("label"), link.label],
    [t("dates"), dateRange(link.from, link.to)],
    [t("sites"), siteNames(link, link.sites) || t("everywhere")],
    [t("expires"), withOffset(link.expires_at)],
  ];
  return (
    <Card title={link.company}>
      <dl class="columns">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt class="soft">{name}</dt>
            <dd>
              <bdi>{value}</bdi>
            </dd>
          </div>
        ))}
      </dl>
    </Card>
  );
}

function Files({ link: { periods, keys } }: { link: Link }): VNode {
  const save = (seal: Schemas["PeriodSeal"]): Promise<void> =>
    download("/v1/inspection/statements/{period}", { company, period: seal.period }, fileName(seal)).catch(recheck);
  return (
    <Card title={t("files")}>
      {!periods.length && <p class="soft">{t("no_files")}</p>}
      <ul class="list">
        {periods.map((seal) => (
          <li key={seal.period}>
            <span>
              {dateRange(seal.from, seal.to)} ·{" "}
              <span class="soft">{seal.sealed_at ? t("sealed", { time: withOffset(seal.sealed_at) }) : sealWord.maybe(seal.state)}</span>
            </span>
            {seal.state === "sealed" && (
              <Action class="no-print" explain={explainFile} run={() => save(seal)}>
                {sealWord("download")}
                <span class="unseen"> {dateRange(seal.from, seal.to)}</span>
              </Action>
            )}
          </li>
        ))}
      </ul>
      {periods.length > 0 && <PublicKeys keys={keys} hint={t("verify")} />}
    </Card>
  );
}

function draw(): void {
  Object.assign(document.documentElement, { lang: language(), dir: direction() });
  render(<Inspect />, document.getElementById("app") as HTMLElement);
}

addEventListener("hashchange", () => location.reload()); // another link in the same tab
addEventListener("languagechange", draw);
draw();
