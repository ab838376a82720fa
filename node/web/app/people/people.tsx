import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { address, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { SiteFilter, useSite } from "../lib/places";
import { Link, navigate, setQuery, useRoute } from "../lib/router";
import { title } from "../lib/titles";
import { Loaded, Page, Search, usePages } from "../lib/ui";
import { word } from "../lib/words";
import { siteName } from "../lib/workplace";
import { Choice } from "../settings/controls";
import { t as settings } from "../settings/texts";
import { type Person, pageOf } from "./data";
import { PersonDialog } from "./edit";
import { ImportDialog } from "./import";
import { InviteSheet } from "./invite";
import { Opens, State, TeamFilter } from "./parts";
import { Profile } from "./profile";
import { t } from "./texts";
import "./people.css";

export function People(): VNode {
  const { path, query } = useRoute();
  const { may } = useApp();
  const site = useSite();
  const { person, team = "", search = "", state = "" } = Object.fromEntries(query);
  if (person) return <Profile key={person} employee={person} />;
  if (path[1] === "invite" && may.administer) return <InviteSheet team={team} />;
  return <List team={team} site={site} search={search} state={state} />;
}

const contents = ["employees", "absences", "balances", "badges"] as const;

function Import({ onClose }: { onClose(): void }): VNode {
  const [kind, setKind] = useState<(typeof contents)[number]>("employees");
  return (
    <ImportDialog kind={kind} onClose={onClose}>
      <Choice<typeof kind> label={t("fileHas")} options={contents} text={(one) => t(`file_${one}`)} value={kind} set={setKind} />
    </ImportDialog>
  );
}

function List({ team, site, search, state }: Record<"team" | "site" | "search" | "state", string>): VNode {
  const { may } = useApp();
  const { cursor, pager } = usePages(JSON.stringify([team, site, search, state]));
  const page = useGet("/v1/employees", { team, site, search, state, cursor, limit: 50, fresh: true });
  const changes = may.administer && (
    <>
      <Opens label={t("import")} class="button">
        {(close) => <Import onClose={close} />}
      </Opens>
      <Link to="/board/people/invite" class="button">
        {t("inviteAll")}
      </Link>
      <Opens label={t("add")} class="primary">
        {(close) => <PersonDialog onClose={close} onAdded={(id) => navigate(pageOf(id))} />}
      </Opens>
    </>
  );
  const actions = (may.wages || changes) && (
    <>
      {may.wages && (
        <Link to="/board/wages" class="button">
          {title("wages")}
        </Link>
      )}
      {changes}
    </>
  );
  return (
    <Page title={t("people")} actions={actions}>
      <div class="row filters">
        <Search initial={search} onSearch={(text) => setQuery({ search: text })} />
        <TeamFilter team={team} />
        <SiteFilter />
      </div>
      <nav class="tabs" aria-label={t("status")}>
        <Link to={address("/board/people", { team, site, search })} current={!state}>
          {t("current")}
        </Link>
        <Link to={address("/board/people", { team, site, search, state: "left" })} current={state === "left"}>
          {t("former")}
        </Link>
      </nav>
      <Loaded from={page}>
        {({ employees, next }) => (
          <>
            <div class="card flush">
              {employees.length ? (
                <Table people={employees} />
              ) : (
                <p class="empty">{t(team || site || search || state || !may.administer ? "noMatch" : "nobody")}</p>
              )}
            </div>
            {pager(next)}
          </>
        )}
      </Loaded>
    </Page>
  );
}

const initials = (name: string): string =>
  (name.match(/\p{L}\S*/gu) ?? [])
    .slice(0, 2)
    .map(([letter]) => letter)
    .join("\u200c");

function Table({ people }: { people: Person[] }): VNode {
  const { workplace } = useApp().company;
  return (
    <table class="staff">
      <thead>
        <tr>
          <th scope="col">{word("name")}</th>
          <th scope="col" class="desktop">
            {t("id")}
          </th>
          <th scope="col">{word("team")}</th>
          {workplace?.sites && <th scope="col">{settings("site")}</th>}
          <th scope="col" class="desktop">
            {t("email")}
          </th>
          <th scope="col" class="desktop">
            {t("pin")}
          </th>
        </tr>
      </thead>
      <tbody>
        {people.map((person) => (
          <tr key={person.employee}>
            <th scope="row">
              <Link to={pageOf(person.employee)}>
                <span data-initials={initials(person.name)} aria-hidden="true" />
                <span>
                  <bdi>{person.name}</bdi> {person.state !== "active" && <State person={person} />}
                </span>
              </Link>
            </th>
            <td class="desktop soft">{person.employee}</td>
            <td>
              <bdi>{person.team}</bdi>
            </td>
            {workplace?.sites && (
              <td>
                <bdi>{person.site && siteName(workplace, person.site)}</bdi>
              </td>
            )}
            <td class="desktop soft">
              <bdi>{person.email}</bdi>
            </td>
            <td class="desktop">
              <span class={person.has_pin ? "badge good" : "badge"}>{t(person.has_pin ? "pinSet" : "noPin")}</span>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
