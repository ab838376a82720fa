// The checklist's question about a saved layout that lacks amounts of the run.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { LayoutDialog } from "../exports/layout";
import { AmountList, ExcludeButton } from "../exports/unanswered";
import { t } from "../exports/unanswered-texts";
import { type Schemas, useGet } from "../lib/api";

type List = Schemas["PayRunChecklist"];
type Question = NonNullable<List["unanswered"]>["layouts"][number];

export function LayoutQuestion({ layout: id, name, amounts, run }: Question & { run: List["run"] }): VNode {
  const all = useGet("/v1/payroll/layouts").data;
  const [editing, setEditing] = useState(false);
  const layout = all?.layouts[id];
  return (
    <>
      <AmountList amounts={amounts} layout={layout} />
      <p class="soft">{t("advice")}</p>
      <div class="row">
        <button type="button" onClick={() => setEditing(true)}>
          {t("editLayout")} <span class="unseen">{name}</span>
        </button>
        <ExcludeButton id={id} name={name} amounts={amounts} />
      </div>
      {editing && all && layout && (
        <LayoutDialog all={all} id={id} layout={layout} run={run} unanswered={amounts} onClose={() => setEditing(false)} />
      )}
    </>
  );
}
