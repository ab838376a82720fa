import type { ComponentType } from "preact";
import type { App } from "../lib/context";
import type { title } from "../lib/titles";
import { Requests } from "../requests/requests";
import { Timesheets } from "../timesheets/timesheets";
import { Today } from "../today/today";
import { onDemand } from "./demand";

export interface Screen {
  /** The path segment after /board, and the key of the title. */
  name: Parameters<typeof title>[0];
  View: ComponentType;
  /** An SVG path that is stroked on a 24 by 24 grid. It is empty for a screen that the navigation does not list. */
  icon: string;
  /** The page of docs/using that explains the screen. */
  help: string;
  needs?: keyof App["may"];
}

/** The navigation, in order. A phone shows the first four as tabs, and the rest under "More". */
export const screens: Screen[] = [
  { name: "today", View: Today, help: "manager#see-who-is-in", icon: "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M12 7v5l3 2" },
  { name: "timesheets", View: Timesheets, help: "manager#read-the-timesheet", icon: "M3 4h18v16H3zM3 9h18M3 14.5h18M9 4v16" },
  { name: "rota", View: onDemand("Rota"), help: "rota", icon: "M4 5h16v16H4zM4 10h16M8 3v4m8-4v4M8 15h4" },
  { name: "requests", View: Requests, help: "leave", icon: "M3 13l3-8h12l3 8v6H3zM3 13h5l1 3h6l1-3h5" },
  { name: "attendance", View: onDemand("Attendance"), help: "manager#the-attendance-report", icon: "M3 20h18M6 20v-7m6 7V4m6 16V9" },
  { name: "payrun", View: onDemand("PayRuns"), help: "payroll", icon: "M2 6h20v12H2zM9 12a3 3 0 1 0 6 0a3 3 0 1 0-6 0", needs: "pay" },
  { name: "costs", View: onDemand("Costs"), help: "costs", icon: "M3 4v16h18M7 15l4-5 4 3 5-7", needs: "costs" },
  { name: "wages", View: onDemand("Wages"), help: "costs", icon: "", needs: "wages" },
  {
    name: "people",
    View: onDemand("People"),
    help: "people",
    icon: "M5 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M2 21c0-8 14-8 14 0M16 4c4 1 4 7 0 8m2 3q4 1 4 6",
  },
  {
    name: "history",
    View: onDemand("History"),
    help: "owner#history",
    icon: "M3 12a9 9 0 1 0 3-6.7L3 8m0-5v5h5m4 0v5h4",
    needs: "administer",
  },
  {
    name: "settings",
    View: onDemand("Settings"),
    help: "settings",
    icon: "M3 6h18M3 12h18M3 18h18M8 4v4m8 2v4m-6 2v4",
    needs: "administer",
  },
];

/** The tabs of Settings that have a help page of their own. */
const settingsHelp = new Map([
  ["sites", "sites"],
  ["jobs", "sites"],
  ["rules", "rules"],
  ["holidays", "holidays"],
  ["leave", "leave"],
  ["devices", "kiosk"],
  ["inspection", "owner#inspections"],
  ["access", "owner#who-has-access"],
  ["keys", "owner#api-keys"],
  ["webhooks", "settings#webhooks"],
]);

/** Returns the help page for the path segments after /board. */
export function helpFor([name = "today", tab = ""]: string[]): string {
  const ofTab = name === "settings" ? settingsHelp.get(tab) : undefined;
  return ofTab ?? screens.find((screen) => screen.name === name)?.help ?? "manager";
}
