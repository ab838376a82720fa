import type { VNode } from "preact";
import { useGet } from "../lib/api";
import { Link, useRoute } from "../lib/router";
import { Loaded, Page } from "../lib/ui";
import { Allowances } from "../requests/allowances";
import { Company } from "./company";
import { Credentials } from "./credentials";
import { Devices } from "./devices";
import { Holidays } from "./holidays";
import { Inspection } from "./inspection";
import { Jobs } from "./jobs";
import { Keys } from "./keys";
import { Patterns } from "./patterns";
import { PayRules } from "./rules";
import { Sites } from "./sites";
import { t } from "./texts";
import { useAll } from "./versions";
import { Webhooks } from "./webhooks";
import "./settings.css";

const tabs = [
  ["company", Company],
  ["sites", Sites],
  ["jobs", Jobs],
  ["patterns", Patterns],
  ["rules", PayRules],
  ["holidays", Holidays],
  ["leave", Allowances],
  ["devices", Devices],
  ["inspection", Inspection],
  ["access", Credentials],
  ["keys", Keys],
  ["webhooks", Webhooks],
] as const;

const forOwners = ["inspection", "access", "keys", "webhooks"];

export function Settings(): VNode {
  const { path } = useRoute();
  const settings = useAll("settings");
  const owner = useGet("/v1/session").data?.roles.some((role) => role === "owner" || role === "operator");
  const [current, View] = tabs.find(([name]) => name === path[1]) ?? tabs[0];
  return (
    <Page title={t("settings")}>
      <div class="stack settings">
        <nav class="tabs" aria-label={t("settings")}>
          {tabs
            .filter(([name]) => owner || !forOwners.includes(name))
            .map(([name]) => (
              <Link key={name} to={`/board/settings/${name}`} current={name === current}>
                {t(name)}
              </Link>
            ))}
        </nav>
        <Loaded from={settings}>{(versions) => <View versions={versions} />}</Loaded>
      </div>
    </Page>
  );
}
