// Tells owners what upgrades have changed in their company's pay.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { read, write } from "../../src/store.js";
import { useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { date, dateTime } from "../lib/format";
import { Card } from "../lib/ui";
import { corrections, t } from "./upgrade-texts";

interface Notice {
  correction: string;
  from: string;
  made_at: string;
}

/** After three monthly pay runs a change is no longer news, even to an owner who opens another browser. */
const newsFor = 90 * 86_400_000;

/** A failed read shows no notices, because a node of the previous release does not have the route. */
const useNotices = (): Notice[] => useGet("/v1/company/upgrades").data?.notices ?? [];

function sentence({ correction, from }: Notice): string {
  const values = { from: date(from, { dateStyle: "long" }) };
  return corrections.maybe(correction, values) ?? t("unknown", values);
}

/** Each owner dismisses them for herself, even if several share a browser. */
export function UpgradeNotices(): VNode {
  const { company, me } = useApp();
  const key = `upgrades.${company.company}.${me}`;
  const [, redraw] = useState<string>();
  const dismissed: string[] = read(key) ?? [];
  const dismiss = ({ correction }: Notice): void => {
    write(key, [...dismissed, correction]);
    redraw(correction);
  };
  const news = useNotices().filter(
    ({ correction, made_at }) => !dismissed.includes(correction) && Date.now() - Date.parse(made_at) < newsFor,
  );
  return (
    <>
      {news.map((notice) => (
        <p key={notice.correction} class="notice info row today-upgrade no-print">
          {sentence(notice)}
          <button type="button" onClick={() => dismiss(notice)}>
            {t("dismiss")}
          </button>
        </p>
      ))}
    </>
  );
}

export function Upgrades(): VNode | null {
  const { zone } = useApp().company;
  const notices = useNotices();
  if (!notices.length) return null;
  return (
    <Card title={t("title")}>
      {notices.map((notice) => (
        <p key={notice.correction}>
          <span class="soft">{dateTime(notice.made_at, zone)}</span> · {sentence(notice)}
        </p>
      ))}
    </Card>
  );
}
