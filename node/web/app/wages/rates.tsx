// Everyone's wage rates. People without one have a field in their row, so that a small company needs only this one form.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Form } from "../lib/form";
import { setQuery, useRoute } from "../lib/router";
import { title } from "../lib/titles";
import { Loaded, Page, Search, usePages } from "../lib/ui";
import { word } from "../lib/words";
import { ImportDialog } from "../people/import";
import { saved, TeamFilter } from "../people/parts";
import { t as people } from "../people/texts";
import { AmountInput } from "./amount";
import { amountsOf, currencyOf, type Rate, rateText, times } from "./money";
import { OptionsDialog } from "./options";
import { explainOwnRate, PersonDialog } from "./person";
import { t } from "./texts";
import "./wages.css";

type Person = Schemas["PersonWages"];

export function Wages(): VNode {
  const { team = "", search = "", state = "" } = Object.fromEntries(useRoute().query);
  const { cursor, pager } = usePages(JSON.stringify([team, search, state]));
  const load = useGet("/v1/wages", { team, search, state, cursor, limit: 50 });
  const [open, setOpen] = useState<"import" | "options" | Person>();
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
            <Everyone wages={wages} onOpen={setOpen} />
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

function Everyone({ wages, onOpen }: { wages: Schemas["Wages"]; onOpen(person: Person): void }): VNode {
  const list = wages.employees;
  const { currency } = wages.options;
  const { workplace, today } = useApp().company;
  const unrated = list.filter(({ rates }) => !rates.length);
  const save = async (value: (name: string) => string): Promise<void> => {
    const filled = unrated.filter(({ employee }) => value(`amount ${employee}`));
    const changes = filled.map(({ employee }) => ({ employee, ...amountsOf(value(`amount ${employee}`), value(`per ${employee}`)) }));
    await call("post", "/v1/wages", {}, { changes });
    saved();
  };
  if (!list.length) return <p class="card empty">{people("noMatch")}</p>;
  const table = (
    <div class="card flush">
      <table>
        <thead>
          <tr>
            <th scope="col">{word("name")}</th>
            <th scope="col">{currency ? `${t("rate")} (${currency})` : t("rate")}</th>
            <td />
          </tr>
        </thead>
        <tbody>
          {list.map((person) => (
            <tr key={person.employee}>
              <th scope="row">
                <bdi>{person.name || person.employee}</bdi>
              </th>
              <td>
                {current(person.rates, today).map((rate) => (
                  <div key={`${rate.from} ${rate.job}`}>{rateText(rate, currencyOf(wages), workplace)}</div>
                ))}
                {!person.rates.length && <FirstRate person={person} />}
              </td>
              <td>
                <button
                  type="button"
                  class="quiet"
                  aria-label={t("detailsOf", { name: person.name || person.employee })}
                  onClick={() => onOpen(person)}
                >
                  {t("details")}
                </button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
  if (!unrated.length) return table;
  return (
    <Form submit={t("saveRates")} onSubmit={save} explain={explainOwnRate}>
      {table}
      <p class="soft">
        {t("firstRate")} {!currency && t("noCurrency")}
      </p>
    </Form>
  );
}

function FirstRate({ person: { employee, name = employee } }: { person: Person }): VNode {
  return (
    <div class="row first-rate">
      <AmountInput name={`amount ${employee}`} aria-label={t("rateOf", { name })} />
      <select name={`per ${employee}`} aria-label={t("perOf", { name })}>
        {times.map((per) => (
          <option key={per} value={per}>
            {t(per)}
          </option>
        ))}
      </select>
    </div>
  );
}
