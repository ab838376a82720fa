import type { VNode } from "preact";
import { HistoryCard } from "../history/entries";
import { useGet } from "../lib/api";
import { allowed, useApp } from "../lib/context";
import { Link } from "../lib/router";
import { Card, Loaded, Page } from "../lib/ui";
import { word } from "../lib/words";
import { BalancesCard } from "../requests/allowances";
import { AccessCard } from "./access";
import { type Person, useSiteZone, zoneName } from "./data";
import { DetailsDialog } from "./edit";
import { EmploymentCard } from "./employment";
import { InviteDialog } from "./invite";
import { KioskCard } from "./kiosk";
import { Opens, State } from "./parts";
import { PatternCard } from "./pattern";
import { PhoneCard } from "./phone-card";
import { PostingCard } from "./posting";
import { t } from "./texts";
import { TimeOffCard } from "./timeoff";

export function Profile({ employee }: { employee: string }): VNode {
  const { may, me } = useApp();
  const load = useGet("/v1/employees/{employee}", { employee, fresh: true });
  const found = load.data;
  const invite = found && found.state !== "left" && (
    <Opens label={t("invite")} class="primary">
      {(close) => <InviteDialog person={found} onClose={close} />}
    </Opens>
  );
  return (
    <>
      <Link to="/board/people" class="staff-back">
        {t("people")}
      </Link>
      <Page title={found?.name ?? employee} actions={invite}>
        <Loaded from={load}>
          {(person) => (
            <div class="profile">
              <div class="stack">
                <DetailsCard person={person} />
                <PostingCard person={person} />
                <TimeOffCard person={person} />
                <BalancesCard employee={employee} />
                <PatternCard person={person} />
              </div>
              <div class="stack">
                {may.administer && <AccessCard employee={employee} left={person.state === "left"} />}
                {allowed(person, "correct") && !may.administer && employee !== me && <PhoneCard person={person} />}
                <KioskCard person={person} />
                <EmploymentCard person={person} />
                <HistoryCard employee={employee} />
              </div>
            </div>
          )}
        </Loaded>
      </Page>
    </>
  );
}

function DetailsCard({ person }: { person: Person }): VNode {
  return (
    <Card title={t("details")} actions={<Opens label={word("edit")}>{(close) => <DetailsDialog person={person} onClose={close} />}</Opens>}>
      <dl>
        <dt>{t("status")}</dt>
        <dd>
          <State person={person} />
        </dd>
        <dt>{t("id")}</dt>
        <dd>{person.employee}</dd>
        <dt>{word("team")}</dt>
        <dd>
          <bdi>{person.team ?? t("none")}</bdi>
        </dd>
        <dt>{t("email")}</dt>
        <dd>
          <bdi>{person.email ?? t("none")}</bdi>
        </dd>
        <dt>{t("zone")}</dt>
        <dd>{zoneName(person.zone, useApp().company.zone, useSiteZone(person.site))}</dd>
      </dl>
    </Card>
  );
}
