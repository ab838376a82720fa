// Posting and withdrawing open shifts.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, type Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { Field } from "../lib/form";
import { date, zoneSuffix } from "../lib/format";
import { word } from "../lib/words";
import { FormDialog } from "../people/parts";
import { join, offerId, postText, type Shift, spanText } from "./posts";
import { t } from "./texts";
import { explainTimes, LunchHint, ShiftTimes, useNewShift } from "./times";

export type Offer = Schemas["ShiftOffer"];

export function useOfferText(): (offer: Offer) => string {
  const { workplace } = useApp().company;
  return ({ shift, ...offer }) => join(date(offer.date), shift && spanText(shift), shift && postText(workplace, shift)) + zoneSuffix(offer);
}

interface PostProps {
  day: string;
  /** Those of the people in view. */
  teams: string[];
  team: string;
  site: string;
  onClose(): void;
}

export function PostDialog({ day, teams, team, site, onClose }: PostProps): VNode {
  const [id] = useState(offerId);
  const [shift, setShift] = useState<Shift>({ ...useNewShift(), site: site || undefined });
  const save = (value: (name: string) => string): Promise<unknown> =>
    call("put", "/v1/shift-offers/{date}/{id}", { date: day, id }, { shift, team: value("team") });
  return (
    <FormDialog
      title={join(t("openShift"), date(day))}
      onClose={onClose}
      onSubmit={save}
      explain={(problem) => explainTimes(problem) ?? t.maybe(`open_${problem.field}`)}
    >
      <ShiftTimes single value={shift} set={setShift} usual={{}} />
      <LunchHint days={[shift]} />
      {teams.length > 0 && (
        <Field label={word("team")} hint={t("openHow")}>
          <select name="team">
            {["", ...teams].map((name) => (
              <option key={name} value={name} selected={name === team}>
                {name || t("any")}
              </option>
            ))}
          </select>
        </Field>
      )}
    </FormDialog>
  );
}

export function WithdrawDialog({ offer, onClose }: { offer: Offer; onClose(): void }): VNode {
  const withdraw = (): Promise<unknown> => call("delete", "/v1/shift-offers/{date}/{id}", { date: offer.date, id: offer.id });
  return (
    <FormDialog title={t("openShift")} submit={word("remove")} onClose={onClose} onSubmit={withdraw}>
      <p>{join(useOfferText()(offer), offer.team)}</p>
      {offer.claim && <p class="notice wait">{t("claimedBy", { name: offer.claim.name || (offer.claim.employee ?? "") })}</p>}
    </FormDialog>
  );
}
