// Signing in and out.

import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { t as shared } from "../../src/messages.js";
import { openSwitcher } from "../../src/questions";
import { issuer, signOut } from "../../src/session.js";
import { everyone, firstScreen, inUse, type Person, samePerson } from "../../src/sessions";
import { how, openAccount, showWays, signOutQuestion } from "../../src/signin.js";
import { read, write } from "../../src/store.js";
import type { Credentials } from "../lib/api";
import { Form } from "../lib/form";
import { Dialog } from "../lib/ui";

export interface Session extends Credentials, Person {
  expired: boolean;
}

/** Providers know only /board as a redirect URI, so a deeper address is stored until the person is back. */
function storeAddress(): void {
  const here = location.pathname + location.search;
  if (!issuer || here === "/board") return;
  write("return", here);
  history.replaceState(null, "", "/board");
}

/** Leads from /board to the stored address, or else to the role's first screen. A reload stays on Today. */
export function restoreAddress(session: Session): void {
  const stored = read("return");
  write("return", undefined);
  if (location.pathname !== "/board") return;
  const [load] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const lands = !location.search && load?.type === "navigate" && firstScreen(session).startsWith("/board");
  if (stored || lands) history.replaceState(null, "", stored ?? firstScreen(session));
}

/** Follows a sign-in. A deeper address is kept, unless it was another person's. */
function arrive(previous?: Person): void {
  const next = inUse();
  const changed = previous && !samePerson(previous, next);
  if (changed) write("return", undefined);
  if (next && (changed || (location.pathname + location.search === "/board" && !read("return")))) location.replace(firstScreen(next));
  else location.reload();
}

export function SignIn({ why, failed }: { why?: string; failed?: string }): VNode {
  const [previous] = useState(inUse);
  useLayoutEffect(() => showWays(true, () => arrive(previous), failed));
  return (
    <div id="sign-in" class="card stack">
      <div id="why" role="status">
        <h1>{shared("sign_in")}</h1>
        <p class="soft">{why ?? how()}</p>
      </div>
      <div id="ways" onClickCapture={storeAddress} />
    </div>
  );
}

export function Account({ session }: { session: Session }): VNode {
  return (
    <button id="account" type="button" class="quiet" hidden={!session.employee} onClick={() => openAccount(session)}>
      {shared("your_account")}
    </button>
  );
}

export function Switch(): VNode {
  return (
    <button id="switch" type="button" class="quiet" hidden={!everyone().length} onClick={openSwitcher}>
      {shared("switch_company")}
    </button>
  );
}

export function SignOut(): VNode {
  const [asking, setAsking] = useState(false);
  const close = (): void => setAsking(false);
  return (
    <>
      <button id="sign-out" type="button" class="quiet" onClick={() => setAsking(true)}>
        {shared("sign_out")}
      </button>
      {asking && (
        <Dialog title={shared("sign_out")} onClose={close}>
          <Form submit={shared("sign_out")} onCancel={close} onSubmit={() => signOut().then(() => location.reload())}>
            <p>{signOutQuestion()}</p>
          </Form>
        </Dialog>
      )}
    </>
  );
}
