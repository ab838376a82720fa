// The entry point of the manager's application.

import "./lib/base.css";
import { render } from "preact";
import { learnEndpoints } from "../src/api.js";
import { startBacklog } from "../src/backlog";
import { watch } from "../src/live.js";
import { use } from "../src/reads.js";
import { redeemLink, signIn } from "../src/session.js";
import { everyone } from "../src/sessions";
import { startAccount } from "../src/signin.js";
import { authorize } from "./lib/api";
import { restoreAddress, type Session } from "./shell/account";
import { Shell } from "./shell/shell";

addEventListener("hashchange", () => location.hash && location.reload()); // another sign-in link in the same tab
const failed: string | undefined = await redeemLink();
const session: Session | undefined = signIn();

if (session?.role === "employee") location.replace("/");
else {
  if (session) {
    const { expire } = session;
    session.expire = (token: string): void => {
      expire(token);
      dispatchEvent(new Event("expired"));
    };
    authorize(session);
    use(session);
    restoreAddress(session);
    startBacklog(everyone);
    const changed = (): boolean => dispatchEvent(new Event("days")); // any screen may listen
    watch(session, changed, changed);
    learnEndpoints(session.token).catch(() => {}); // the stored ones stay
  }
  document.getElementById("splash")?.remove();
  render(<Shell session={session} failed={failed} />, document.getElementById("app") as HTMLElement);
  startAccount(session);
}
