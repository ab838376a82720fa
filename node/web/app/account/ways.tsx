// The ways back on the sign-in form. Each ends in offers, whose one-time codes the page redeems like any other.

import { render, type VNode } from "preact";
import { useState } from "preact/hooks";
import { call, type Offer, page, type Ways } from "./page";
import { Action, focus, Question, type Reasons } from "./parts";
import { assertion, encode, passkeysWork } from "./passkey";
import { type Key, t } from "./texts";

interface Form {
  /** Returns the session, or undefined if the person declines to replace another. */
  enrol(code: string): Promise<unknown>;
  done(): void;
}

type Prove = (way: string, proof: object) => Promise<void>;

/** A request for a code. It is stored, because a phone may unload the page while its owner reads the mail. */
interface Asked {
  email: string;
  request: string;
  at: number;
}

const codeLifetime = 15 * 60_000;

function pending(): Asked | undefined {
  if (Date.now() - (page.read<Asked>("mailed")?.at ?? 0) > codeLifetime) page.write("mailed", undefined);
  return page.read("mailed");
}

const refused = (text: Key): Reasons => ({ not_found: text, invalid: text, forbidden: "provider_only" });

function ByMail({ prove }: { prove: Prove }): VNode {
  const [asked, setAsked] = useState(pending);
  const ask = async (email: string): Promise<void> => {
    const request = `pcs_${encode(crypto.getRandomValues(new Uint8Array(32)).buffer)}`;
    await call("POST /v1/sign-in/mail", undefined, { email, request, language: page.language() });
    page.write("mailed", { email, request, at: Date.now() });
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
        run={(code) => prove("mail/code", { request: asked.request, code })}
      />
    </>
  );
}

function WaysBack({ ways, form }: { ways: Ways; form: Form }): VNode {
  const [step, setStep] = useState<"mail" | "recovery" | Offer[] | undefined>(() => pending() && "mail");
  const [redeemed] = useState(new Set<string>()); // a retry after a failure must skip these
  const leave = (offers?: Offer[]): void => {
    page.write("mailed", undefined);
    setStep(offers);
  };
  const prove: Prove = async (way, proof) => leave((await call<{ offers: Offer[] }>(`POST /v1/sign-in/${way}`, undefined, proof)).offers);
  const redeem = async (codes: string[]): Promise<void> => {
    for (const code of codes) if (!redeemed.has(code) && (await form.enrol(code))) redeemed.add(code);
    if (!codes.some((code) => redeemed.has(code))) return;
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
            run={async () => prove("passkey", { credential: await assertion() })}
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
          run={(code) => prove("recovery", { code })}
        />
      )}
      {Array.isArray(step) && (
        <div class="account" tabIndex={-1} ref={focus}>
          {step.map(({ code, name, subject, company, company_name }) => (
            <Action
              key={code}
              main
              text={t("offer", { name: name || subject, company: company_name || company })}
              reasons={refused("code_wrong")}
              run={() => redeem([code])}
            />
          ))}
          {new Set(step.map(({ company }) => company)).size > 1 && (
            <Action text={t("all_offers")} reasons={refused("code_wrong")} run={() => redeem(step.map(({ code }) => code))} />
          )}
        </div>
      )}
      <Action text={t("back")} run={() => leave()} />
    </div>
  );
}

/** Fails without showing anything on a node of release 0.3. */
export async function showWaysBack(parent: HTMLElement, form: Form): Promise<void> {
  render(<WaysBack ways={await call<Ways>("GET /v1/sign-in")} form={form} />, parent);
}
