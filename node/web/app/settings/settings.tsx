import type { VNode } from "preact";
import { Link, useRoute } from "../lib/router";
import { Loaded, Page } from "../lib/ui";
import { Allowances } from "../requests/allowances";
import { Company } from "./company";
import { Devices } from "./devices";
import { Holidays } from "./holidays";
import { Jobs } from "./jobs";
import { Patterns } from "./patterns";
import { PayRules } from "./rules";
import { Sites } from "./sites";
import { t } from "./texts";
import { useAll } from "./versions";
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
] as const;

export function Settings(): VNode {
  const { path } = useRoute();
  const settings = useAll("settings");
  const [current, View] = tabs.find(([name]) => name === path[1]) ?? tabs[0];
  return (
    <Page title={t("settings")}>
      <div class="stack settings">
        <nav class="tabs" aria-label={t("settings")}>
          {tabs.map(([name]) => (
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
