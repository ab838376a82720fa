import type { VNode } from "preact";
import { call, refresh } from "../lib/api";
import { Action, type Explain } from "../lib/form";
import { Link } from "../lib/router";
import { pageOf } from "../people/data";
import { type Offer, useOfferText } from "../rota/open";
import { warningsOf } from "../rota/shift";
import { t as rota } from "../rota/texts";
import { decided } from "./rows";
import { t } from "./texts";

const explain: Explain = ({ field }) => rota.maybe(`claim_${field}`);

export function ClaimRow({ offer }: { offer: Offer }): VNode {
  const { employee = "", name, unfit, warnings } = offer.claim ?? {};
  const decide = async (state: "approved" | "declined"): Promise<void> => {
    await call("post", "/v1/shift-offers/{date}/{id}/decision", { date: offer.date, id: offer.id }, { employee, state });
    decided(state);
    refresh();
  };
  return (
    <li>
      <Link to={pageOf(employee)}>
        <bdi>{name || employee}</bdi>
      </Link>
      <div class="inbox-what">
        <strong>{offer.name ? rota("shiftOf", { name: offer.name }) : rota("openShift")}</strong>
        <bdi>{useOfferText()(offer)}</bdi>
        {(unfit ? [rota("claim_employee")] : warningsOf({ exceeds: warnings })).map((text) => (
          <span key={text} class="badge wait">
            {text}
          </span>
        ))}
        <Link to={`/board/rota?week=${offer.date}`}>{rota("rota")}</Link>
      </div>
      <div class="row">
        <Action explain={explain} run={() => decide("declined")}>
          {t("decline")}
        </Action>
        {!unfit && (
          <Action class="primary" explain={explain} run={() => decide("approved")}>
            {t("approve")}
          </Action>
        )}
      </div>
    </li>
  );
}
