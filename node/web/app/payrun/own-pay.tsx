// What people did alone that raises their own pay, for whoever closes the run.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { describeOwnPay } from "../history/own-pay";
import { address, type Schemas } from "../lib/api";
import { addDays, dateRange } from "../lib/format";
import { Link } from "../lib/router";
import { t } from "./texts";

type Item = Schemas["OwnPayItem"];
type Items = NonNullable<Schemas["PayRunChecklist"]["own_pay"]>;

const shownAtFirst = 5;

/** A change can reach back for years, so the link opens at most its last month. */
function timesheetOf({ employee, from, to }: Item): string {
  const monthBefore = addDays(to, -30);
  return address("/board/timesheets", { employee, from: from < monthBefore ? monthBefore : from, to });
}

/** Leaves out a sole manager's items while she herself is looking, because nobody else could have made those changes. */
export function ownPayToReview({ own_pay: items }: Schemas["PayRunChecklist"], me?: string): Items | undefined {
  if (!items) return undefined;
  const first = items.first.filter(({ employee }) => employee !== items.sole_manager || employee !== me);
  const count = items.count - (items.first.length - first.length);
  return count || items.incomplete ? { ...items, count, first } : undefined;
}

export const ownPayHeading = ({ count, incomplete }: Items): string => (incomplete ? t("own_pay_incomplete") : t("own_pay", { n: count }));

export function OwnPay({ count, first }: Items): VNode {
  const [expanded, setExpanded] = useState(false);
  const shown = expanded ? first : first.slice(0, shownAtFirst);
  const more = count > shown.length && t("more", { n: count - shown.length });
  return (
    <>
      {shown.map((item) => (
        <p key={`${item.employee} ${item.what}`}>
          <Link to={timesheetOf(item)}>
            <bdi>{item.name || item.employee}</bdi> · {dateRange(item.from, item.to)}
          </Link>{" "}
          · {describeOwnPay(item)}
        </p>
      ))}
      {more && expanded && <p>{more}</p>}
      {more && !expanded && (
        <button type="button" onClick={() => setExpanded(true)}>
          {more}
        </button>
      )}
      <p class="soft">{t("own_pay_advice")}</p>
    </>
  );
}
