// The guide for a new company. Each step saves at once and has its own address, so a reload loses nothing.

import "./setup.css";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, refresh, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action } from "../lib/form";
import { Link, navigate, useRoute } from "../lib/router";
import { Loaded, Page, usePages } from "../lib/ui";
import { PersonDialog } from "../people/edit";
import { ImportDialog } from "../people/import";
import { CompanyStep, type StepProps } from "./company";
import { RulesStep } from "./rules";
import { t } from "./texts";

const steps = ["company", "rules", "people", "done"] as const;

export function Setup(): VNode {
  const { path } = useRoute();
  const step = steps.find((name) => name === path[1]) ?? "company";
  const at = steps.indexOf(step);
  const View = { company: CompanyStep, rules: RulesStep, people: PeopleStep, done: NextSteps }[step];
  const next = (): void => {
    refresh();
    navigate(`/board/setup/${steps[at + 1]}`);
  };
  return (
    <div class="setup stack">
      <ol class="setup-steps">
        {steps.map((name, i) => (
          <li key={name} aria-current={i === at ? "step" : undefined}>
            {i < at ? <Link to={`/board/setup/${name}`}>{t(name)}</Link> : t(name)}
          </li>
        ))}
      </ol>
      <div class="card">
        <Page title={t(`${step}Title`)}>
          <View next={next} />
        </Page>
      </div>
    </div>
  );
}

function PeopleStep({ next }: StepProps): VNode {
  const { me } = useApp();
  const [dialog, setDialog] = useState<"add" | "import">();
  const { cursor, pager } = usePages("");
  const people = useGet("/v1/employees", { cursor, limit: 30, fresh: true });
  const close = (): void => setDialog(undefined);
  return (
    <>
      <div class="row">
        <button type="button" onClick={() => setDialog("add")}>
          {t("add")}
        </button>
        <button type="button" onClick={() => setDialog("import")}>
          {t("import")}
        </button>
      </div>
      <Loaded from={people}>
        {(page) => (
          <>
            <ul class="list">
              {page.employees.map(({ employee, name, team }) => (
                <li key={employee}>
                  <div>
                    <bdi>{name}</bdi>
                  </div>
                  {employee === me ? <span class="badge good">{t("me")}</span> : <bdi class="soft">{team}</bdi>}
                </li>
              ))}
            </ul>
            {pager(page.next)}
          </>
        )}
      </Loaded>
      <div class="row">
        <Action class="primary" run={() => call("put", "/v1/company", {}, { setup_done: true }).then(next)}>
          {t("finish")}
        </Action>
      </div>
      {dialog === "add" && <PersonDialog onClose={close} />}
      {dialog === "import" && <ImportDialog kind="employees" onClose={close} />}
    </>
  );
}

const suggestions = [
  ["invite", "/board/people/invite"],
  ["kiosk", "/board/settings/devices"],
  ["pattern", "/board/settings/patterns"],
] as const;

function NextSteps(): VNode {
  return (
    <>
      <ul class="list">
        {suggestions.map(([name, to]) => (
          <li key={name}>
            <div>{t(`${name}Hint`)}</div>
            <Link class={name === "invite" ? "button primary" : "button"} to={to}>
              {t(name)}
            </Link>
          </li>
        ))}
      </ul>
      <Link to="/board">{t("today")}</Link>
    </>
  );
}
