// Puts a person's roles into words. The teams and sites of such an entry are those that she manages, and not those that she belongs to.

import { t } from "../people/access-texts";

export function describeRoles({ roles, team, teams, sites }: Record<string, unknown>): string {
  const has = (role: string): boolean => String(roles).includes(role);
  if (has("owner")) return t("owner");
  const managed = [team, teams, sites].flat().filter(Boolean).join(", ");
  const manager = managed ? `${t("lead")} (${managed})` : t("manager");
  return [has("manager") ? manager : t("employee"), has("payroll") && t("payroll")].filter(Boolean).join(" · ");
}
