import { siteName, type Workplace } from "./workplace";

/** Names what a manager is limited to. The team of a session is one name, or a list in the form of access.Grant.Team. */
export function reachName(w: Workplace | undefined, team = ""): string {
  const [name = "", ...items] = team.split("\u001f");
  return name || items.map((item) => (item.startsWith("s") ? siteName(w, item.slice(1)) : item.slice(1))).join(", ");
}
