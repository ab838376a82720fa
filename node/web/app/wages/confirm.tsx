// Saves changes of rates, and asks about each one that the node wants confirmed.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, Refusal, type Schemas } from "../lib/api";
import { type Explain, Form } from "../lib/form";
import { Dialog } from "../lib/ui";
import { saved } from "../people/parts";
import { t } from "./texts";

export type Change = Schemas["RateChange"];
type Confirmation = "confirm_amount" | "confirm_closed";

export const explainOwnRate: Explain = ({ field }) => (field === "self_approval" ? t("ownRate") : undefined);

interface Saving {
  save(changes: Change[]): Promise<void>;
  /** Saves a change only after asking, even if the node would not. */
  remove(change: Change): void;
  question?: VNode;
}

/** describe names the person and the rate of a change. */
export function useSaveRates(describe: (change: Change) => string, onSaved?: () => void): Saving {
  const [asked, setAsked] = useState<{ changes: Change[]; change: Change; about?: Confirmation }>();
  const close = (): void => setAsked(undefined);
  const save = async (changes: Change[]): Promise<void> => {
    try {
      await call("post", "/v1/wages", {}, { changes });
    } catch (error) {
      const field = error instanceof Refusal ? error.problem.field : undefined;
      const [, index, about] = /^changes\[(\d+)\]\.(confirm_amount|confirm_closed)$/.exec(field ?? "") ?? [];
      const change = changes[Number(index)];
      if (!change) throw error;
      return setAsked({ changes, change, about: about as Confirmation });
    }
    close();
    onSaved?.();
    saved();
  };
  const remove = (change: Change): void => setAsked({ changes: [change], change });
  if (!asked) return { save, remove };

  const { changes, change, about } = asked;
  const confirmed = changes.map((each) => (each === change && about ? { ...each, [about]: true } : each));
  const question = (
    <Dialog title={describe(change)} onClose={close}>
      <Form submit={t(`${about ?? "remove"}_yes`)} onSubmit={() => save(confirmed)} onCancel={close} explain={explainOwnRate}>
        <p>{t(about ?? "remove")}</p>
      </Form>
    </Dialog>
  );
  return { save, remove, question };
}
