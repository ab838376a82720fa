// Each person's time outside the shifts that a run does not pay, including the minutes that are too few to flag a day.

import type { VNode } from "preact";
import { outside } from "../day/outside-words";
import { address, type Schemas, useGet } from "../lib/api";
import { duration } from "../lib/format";
import { Link } from "../lib/router";
import { Fold, Loaded, usePages } from "../lib/ui";
import { t } from "./texts";

/** The undecided time includes the minutes that flag no day, so it is not called waiting. */
function sumsOf(undecided = 0, declined = 0): string {
  const parts = [undecided && `${t("undecided")} ${duration(undecided)}`, declined && `${outside("declined")} ${duration(declined)}`];
  return parts.filter(Boolean).join(" · ");
}

export function Withheld({ from, to, state }: Schemas["PayRun"]): VNode {
  const { cursor, pager } = usePages(from);
  const page = useGet("/v1/totals", { from, to, cursor, limit: 200, fresh: true });
  return (
    <Fold card title={t("withheld")}>
      {state === "closed" && <p class="soft">{t("withheld_at_closing")}</p>}
      <Loaded from={page}>
        {({ employees, next }) => {
          const people = employees.filter((one) => one.unapproved_seconds || one.declined_seconds);
          return (
            <>
              {people.map(({ employee, name, unapproved_seconds, declined_seconds }) => (
                <p key={employee} class="heading">
                  <Link to={address("/board/timesheets", { from, to, person: employee })}>
                    <bdi>{name || employee}</bdi>
                  </Link>
                  {sumsOf(unapproved_seconds, declined_seconds)}
                </p>
              ))}
              {!people.length && <p class="soft">{t(cursor || next ? "none_withheld" : "nobody_withheld")}</p>}
              {pager(next)}
            </>
          );
        }}
      </Loaded>
    </Fold>
  );
}
