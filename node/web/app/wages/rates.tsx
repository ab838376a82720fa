// Everyone's wage rates. People without one have a field in their row, so that a small company needs only this one form.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Form } from "../lib/form";
import { setQuery, useRoute } from "../lib/router";
import { title } from "../lib/titles";
import { Loaded, Page, Search, usePages } from "../lib/ui";
import { word } from "../lib/words";
import { ImportDialog } from "../people/import";
import { TeamFilter } from "../people/parts";
import { t as people } from "../people/texts";
import { AmountInput } from "./amount";
import { type Change, explainOwnRate, useSaveRates } from "./confirm";
import { amountsOf, currencyOf, type Rate, rateText, times } from "./money";
import { OptionsDialog } from "./options";
import { PersonDialog } from "./person";
import { t } from "./texts";
import "./wages.css";

type Person = Schemas["PersonWages"];

/** A first rate that is not saved yet. It outlasts its row, which a search, a filter or another page takes away. */
interface Typed {
  person: Person;
  amount: string;
  per: string;
}

export function Wages(): VNode {
  const { team = "", search = "", state = "" } = Object.fromEntries(useRoute().query);
  const { cursor, pager } = usePages(JSON.stringify([team, search, state]));
  const load = useGet("/v1/wages", { team, search, state, cursor, limit: 50 });
  const [open, setOpen] = useState<"import" | "options" | Person>();
  const [typed, setTyped] = useState<Typed[]>([]);
  const close = (): void => setOpen(undefined);
  const actions = (["options", "import"] as const).map((what) => (
    <button key={what} type="button" onClick={() => setOpen(what)}>
      {t(what)}
    </button>
  ));
  return (
    <Page title={title("wages")} actions={actions}>
      <p class="soft">{t("intro")}</p>
      <div class="row filters">
        <Search initial={search} onSearch={(text) => setQuery({ search: text })} />
        <TeamFilter team={team} />
        <label class="check">
          <input type="checkbox" checked={Boolean(state)} onChange={() => setQuery({ state: state ? "" : "left" })} />
          {people("former")}
        </label>
      </div>
      <Loaded from={load}>
        {(wages) => (
          <>
            <Everyone wages={wages} typed={typed} setTyped={setTyped} onOpen={setOpen} />
            {pager(wages.next)}
            {open === "options" && <OptionsDialog options={wages.options} onClose={close} />}
          </>
        )}
      </Loaded>
      {open === "import" && <ImportDialog kind="wages" onClose={close} />}
      {typeof open === "object" && <PersonDialog person={open} onClose={close} />}
    </Page>
  );
}

/** Leaves out the rates that a later one has replaced. */
const current = (rates: Rate[], today: string): Rate[] =>
  rates.filter((rate, i) => !rates.slice(i + 1).some((later) => later.job === rate.job && (later.from ?? "") <= today));

interface EveryoneProps {
  wages: Schemas["Wages"];
  typed: Typed[];
  setTyped(update: (old: Typed[]) => Typed[]): void;
  onOpen(person: Person): void;
}

function Everyone({ wages, typed, setTyped, onOpen }: EveryoneProps): VNode {
  const list = wages.employees;
  const { currency } = wages.options;
  const { workplace, today } = useApp().company;
  const listed = new Map(list.map((person) => [person.employee, person]));
  // A typed rate must never replace one that the person has got meanwhile.
  const isOpen = ({ person }: Typed): boolean => !listed.get(person.employee)?.rates.length;
  useEffect(() => setTyped((old) => old.filter(isOpen)), [wages]);
  const filled = typed.filter((entry) => isOpen(entry) && entry.amount.trim());
  const elsewhere = typed.filter(({ person }) => !listed.has(person.employee));
  const entryOf = (employee: string): Typed | undefined => typed.find(({ person }) => person.employee === employee);
  const describe = (change: Change): string =>
    `${entryOf(change.employee)?.person.name || change.employee}: ${rateText(change, currencyOf(wages))}`;
  const { save, question } = useSaveRates(describe, () => setTyped(() => []));
  const saveFilled = (): Promise<void> =>
    save(filled.map(({ person, amount, per }) => ({ employee: person.employee, ...amountsOf(amount.trim(), per) })));
  const enter = (entry: Typed): void =>
    setTyped((old) => [...old.filter(({ person }) => person.employee !== entry.person.employee), entry]);
  const row = (person: Person): VNode => (
    <tr key={person.employee}>
      <th scope="row">
        <bdi>{person.name || person.employee}</bdi>
      </th>
      <td>
        {current(person.rates, today).map((rate) => (
          <div key={`${rate.from} ${rate.job}`}>{rateText(rate, currencyOf(wages), workplace)}</div>
        ))}
        {!person.rates.length && <FirstRate entry={entryOf(person.employee) ?? { person, amount: "", per: "hour" }} onChange={enter} />}
      </td>
      <td>
        {listed.has(person.employee) && (
          <button
            type="button"
            class="quiet"
            aria-label={t("detailsOf", { name: person.name || person.employee })}
            onClick={() => onOpen(person)}
          >
            {t("details")}
          </button>
        )}
      </td>
    </tr>
  );

  if (!list.length && !elsewhere.length) return <p class="card empty">{people("noMatch")}</p>;
  const table = (
    <div class="card flush">
      <table class="rates">
        <thead>
          <tr>
            <th scope="col">{word("name")}</th>
            <th scope="col">{currency ? `${t("rate")} (${currency})` : t("rate")}</th>
            <td />
          </tr>
        </thead>
        <tbody>{list.map(row)}</tbody>
        {elsewhere.length > 0 && (
          <tbody>
            <tr>
              <th colSpan={3} scope="rowgroup" class="soft">
                {t("unsaved")}
              </th>
            </tr>
            {elsewhere.toSorted((a, b) => a.person.employee.localeCompare(b.person.employee)).map(({ person }) => row(person))}
          </tbody>
        )}
      </table>
    </div>
  );
  if (!elsewhere.length && list.every(({ rates }) => rates.length)) return table;
  return (
    <>
      <Form submit={t("saveRates")} onSubmit={saveFilled} explain={explainOwnRate}>
        {table}
        <p class="soft">
          {t("firstRate")} {!currency && t("noCurrency")}
        </p>
      </Form>
      {question}
    </>
  );
}

function FirstRate({ entry, onChange }: { entry: Typed; onChange(entry: Typed): void }): VNode {
  const { employee, name = employee } = entry.person;
  return (
    <div class="row first-rate">
      <AmountInput
        name={`amount ${employee}`}
        aria-label={t("rateOf", { name })}
        value={entry.amount}
        onInput={(event) => onChange({ ...entry, amount: event.currentTarget.value })}
      />
      <select
        aria-label={t("perOf", { name })}
        value={entry.per}
        onChange={(event) => onChange({ ...entry, per: event.currentTarget.value })}
      >
        {times.map((per) => (
          <option key={per} value={per}>
            {t(per)}
          </option>
        ))}
      </select>
    </div>
  );
}
