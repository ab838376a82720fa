// The ways back on the sign-in form. Each ends in offers, whose one-time codes the page redeems like any other.

import { render, type VNode } from "preact";
import { useState } from "preact/hooks";
import { call, type Offer, page, type Ways } from "./page";
import { Action, focus, Question, type Reasons } from "./parts";
import { assertion, encode, passkeysWork } from "./passkey";
import { type Key, t } from "./texts";

interface Form {
  /** Returns the session, or undefined if the person declines to replace another. */
  enrol(code: string, known: { offer: Offer; token?: string }): Promise<unknown>;
  done(): void;
}

/** With a token, the proof's session begins in the same commit. A repeated proof must carry the same token. */
type Prove = (way: string, proof: object, token?: string) => Promise<void>;

/** A request for a code. It is stored, because a phone may unload the page while its owner reads the mail. */
interface Asked {
  email: string;
  request: string;
  token?: string;
  at: number;
}

const codeLifetime = 15 * 60_000;
const offerLifetime = 5 * 60_000;

function pending(): Asked | undefined {
  if (Date.now() - (page.read<Asked>("mailed")?.at ?? 0) > codeLifetime) page.write("mailed", undefined);
  return page.read("mailed");
}

const newToken = (): string => `pcs_${encode(crypto.getRandomValues(new Uint8Array(32)).buffer)}`;

const refused = (text: Key): Reasons => ({ not_found: text, invalid: text, forbidden: "provider_only" });

function ByMail({ prove }: { prove: Prove }): VNode {
  const [asked, setAsked] = useState(pending);
  const ask = async (email: string): Promise<void> => {
    const request = newToken();
    await call("POST /v1/sign-in/mail", undefined, { email, request, language: page.language() });
    page.write("mailed", { email, request, token: newToken(), at: Date.now() });
    setAsked(pending());
  };
  if (!asked)
    return (
      <Question
        label="email"
        submit="send"
        input={{ type: "email", autocomplete: "email", maxLength: 254 }}
        reasons={{ invalid: "email_wrong" }}
        run={ask}
      />
    );
  return (
    <>
      <p role="status">{t("sent", { email: asked.email })}</p>
      <Question
        key="code"
        label="mail_code"
        submit="check"
        input={{ inputMode: "numeric", autocomplete: "one-time-code" }}
        reasons={refused("code_wrong")}
        run={(code) => prove("mail/code", { request: asked.request, code }, asked.token)}
      />
    </>
  );
}

function WaysBack({ ways, form }: { ways: Ways; form: Form }): VNode {
  const [step, setStep] = useState<"mail" | "recovery" | Offer[] | undefined>(() => pending() && "mail");
  const [redeemed] = useState(new Set<string>()); // a retry after a failure must skip these
  const [begun] = useState<{ token?: string; at: number }>({ at: 0 }); // the session of a single offer
  const leave = (offers?: Offer[]): void => {
    page.write("mailed", undefined);
    setStep(offers);
  };
  const endBegun = async (): Promise<void> => {
    if (begun.token) await call("DELETE /v1/session", { token: begun.token, subject: "" });
    begun.token = undefined;
  };
  const giveUp = (): void => {
    endBegun().catch(() => {}); // the page forgets the token either way
    begun.token = undefined;
    leave();
  };
  const prove: Prove = async (way, proof, proposed) => {
    const token = ways.takes_token ? proposed : undefined;
    const { offers } = await call<{ offers: Offer[] }>(`POST /v1/sign-in/${way}`, undefined, { ...proof, token });
    begun.token = offers.length === 1 ? token : undefined;
    begun.at = Date.now();
    leave(offers);
  };
  const redeem = async (offers: Offer[]): Promise<void> => {
    // An offer that was left on the screen must not sign in the next person who comes to this browser.
    if (Date.now() - begun.at > offerLifetime) await endBegun();
    for (const offer of offers) {
      if (!redeemed.has(offer.code) && (await form.enrol(offer.code, { offer, token: begun.token }))) redeemed.add(offer.code);
    }
    if (!offers.some(({ code }) => redeemed.has(code))) return;
    begun.token = undefined;
    leave();
    form.done();
  };
  if (!step)
    return (
      <div key="choice" class="account">
        {passkeysWork(ways) && (
          <Action
            text={t("by_passkey")}
            reasons={refused("passkey_wrong")}
            run={async () => prove("passkey", { credential: await assertion() }, newToken())}
          />
        )}
        {ways.mail && <Action text={t("by_mail")} run={() => setStep("mail")} />}
        <Action text={t("by_recovery")} run={() => setStep("recovery")} />
      </div>
    );
  return (
    <div class="account account-step">
      {step === "mail" && <ByMail prove={prove} />}
      {step === "recovery" && (
        <Question
          label="recovery_code"
          submit="check"
          input={{ autocomplete: "off", autocapitalize: "characters", placeholder: "XXXX-XXXX-XXXX-XXXX-XXXX" }}
          reasons={refused("code_wrong")}
          // Without a token the code is spent only when its offer is accepted, so "Back" costs an owner none of her codes.
          run={(code) => prove("recovery", { code })}
        />
      )}
      {Array.isArray(step) && (
        <div class="account" tabIndex={-1} ref={focus}>
          {step.map((offer) => (
            <Action
              key={offer.code}
              main
              text={t("offer", { name: offer.name || offer.subject, company: offer.company_name || offer.company })}
              reasons={refused("code_wrong")}
              run={() => redeem([offer])}
            />
          ))}
          {new Set(step.map(({ company }) => company)).size > 1 && (
            <Action text={t("all_offers")} reasons={refused("code_wrong")} run={() => redeem(step)} />
          )}
        </div>
      )}
      <Action text={t("back")} run={giveUp} />
    </div>
  );
}

export async function showWaysBack(parent: HTMLElement, form: Form): Promise<void> {
  render(<WaysBack ways={await call<Ways>("GET /v1/sign-in")} form={form} />, parent);
}
