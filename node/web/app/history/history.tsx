import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useGet } from "../lib/api";
import { Field } from "../lib/form";
import { setQuery, useRoute } from "../lib/router";
import { Page, Search } from "../lib/ui";
import { word } from "../lib/words";
import { Entries } from "./entries";
import { kind, t } from "./texts";

/** The choices of the filter, each named after its first kind. */
const groups = [
  ["employees", "badges"],
  ["absences", "leave_requests", "leave_allowances", "balance_entries"],
  ["shifts", "assignments"],
  ["correction", "decision"],
  ["punches"],
  ["settings", "schedules", "holidays", "profile", "zone", "import_answers"],
  ["wages"],
  ["sign_offs"],
  ["period", "rebuild", "held_rows", "held_rows_dismissed"],
  ["export", "export_layouts", "employee export"],
  ["inspection"],
  ["api_key"],
  ["webhook"],
  ["roles"],
  ["sign-in", "sign-in code", "sign-out", "revocation", "self_approval", "restore_review", "restore", "restore_wait"],
  ["closing_request", "company closing"],
] as const;

function Choice(props: { name: string; label: string; any: string; options: string[][] }): VNode {
  const value = useRoute().query.get(props.name) ?? "";
  const options = [["", props.any], ...props.options];
  if (!options.some(([id]) => id === value)) options.push([value, value]);
  return (
    <Field label={props.label}>
      <select value={value} onChange={(event) => setQuery({ [props.name]: event.currentTarget.value })}>
        {options.map(([id, text]) => (
          <option key={id} value={id}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}

/** Offers a search as well where the people don't fit in one list. */
function PersonChoice({ name, label }: { name: string; label: string }): VNode {
  const [search, setSearch] = useState<string>();
  const { data } = useGet("/v1/employees", { state: "all", search });
  const options = data?.employees.map((person) => [person.employee, person.name || person.employee]) ?? [];
  return (
    <div class="field">
      <Choice name={name} label={label} any={t("anyone")} options={options} />
      {(data?.next || search !== undefined) && <Search initial={search ?? ""} onSearch={setSearch} />}
    </div>
  );
}

export function History(): VNode {
  const { query } = useRoute();
  const filter = Object.fromEntries(["employee", "author", "kind", "from", "to"].map((name) => [name, query.get(name) ?? ""]));
  return (
    <Page title={t("history")}>
      <div class="history-filters">
        <PersonChoice name="employee" label={t("person")} />
        <PersonChoice name="author" label={t("author")} />
        {(["from", "to"] as const).map((name) => (
          <Field key={name} label={word(name)}>
            <input type="date" value={filter[name]} onChange={(event) => setQuery({ [name]: event.currentTarget.value })} />
          </Field>
        ))}
        <Choice name="kind" label={t("what")} any={t("all")} options={groups.map((group) => [group.join(), kind(group[0])])} />
      </div>
      <div class="card stack">
        <Entries filter={filter} />
      </div>
    </Page>
  );
}
