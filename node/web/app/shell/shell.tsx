// The frame around every screen: a sidebar on a desktop, and a tab bar on a phone.

import "./choice.css";
import "./shell.css";
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { direction, language } from "../../src/messages.js";
import { amend } from "../../src/sessions";
import { useGet } from "../lib/api";
import { type App, AppContext, useApp } from "../lib/context";
import { HelpLink } from "../lib/help";
import { Language } from "../lib/language";
import { reachName } from "../lib/reach";
import { Link, navigate, useRoute } from "../lib/router";
import { texts } from "../lib/text";
import { title } from "../lib/titles";
import { Loaded, Page } from "../lib/ui";
import { problem } from "../lib/words";
import { RequestCount } from "../requests/count";
import { Account, type Session, SignIn, SignOut, Switch } from "./account";
import { loadRare, onDemand } from "./demand";
import { helpFor, screens } from "./screens";

const t = texts({
  menu: ["Main menu", "Hauptmenü", "Menú principal", "القائمة الرئيسية", "主菜单"],
  skip: ["Skip to content", "Zum Inhalt springen", "Saltar al contenido", "الانتقال إلى المحتوى", "跳到主要内容"],
  more: ["More", "Mehr", "Más", "المزيد", "更多"],
  mine: ["My time clock", "Meine Stempeluhr", "Mi fichaje", "تسجيل دوامي", "我的打卡"],
  missing: ["Page not found", "Seite nicht gefunden", "Página no encontrada", "الصفحة غير موجودة", "页面不存在"],
  ended: ["Your session has expired.", "Ihre Sitzung ist abgelaufen.", "Tu sesión ha caducado.", "انتهت جلستك.", "登录已过期。"],
  otherRole: [
    "This page is for managers and payroll staff.",
    "Diese Seite ist für Führungskräfte und die Lohnbuchhaltung.",
    "Esta página es para responsables y personal de nóminas.",
    "هذه الصفحة للمديرين وموظفي الرواتب.",
    "本页仅供主管和薪资专员使用。",
  ],
});

const Setup = onDemand("Setup");

let guided = false;

const holds = (session: Session, ...roles: string[]): boolean => (session.roles ?? [session.role]).some((role) => roles.includes(role));

export function Shell({ session, failed }: { session?: Session; failed?: string }): VNode {
  const [, redraw] = useState<Event>();
  useLayoutEffect(() => {
    for (const name of ["expired", "renewed", "languagechange"]) addEventListener(name, redraw);
  }, []);
  Object.assign(document.documentElement, { lang: language(), dir: direction() });
  if (session && holds(session, "manager", "payroll", "operator")) return <SignedIn session={session} failed={failed} />;
  return (
    <Plain signedIn={Boolean(session)} help="employee#sign-in">
      <SignIn why={session && t("otherRole")} failed={failed} />
    </Plain>
  );
}

function SignedIn({ session, failed }: { session: Session; failed?: string }): VNode {
  const loaded = useGet("/v1/company", { fresh: true });
  const [name = "today"] = useRoute().path;
  const company = loaded.data;
  if (name === "setup") guided = true;
  const [addingAt, setAddingAt] = useState<string>();
  useLayoutEffect(() => {
    const add = (): void => setAddingAt(name);
    setAddingAt(undefined);
    addEventListener("adding", add);
    return () => removeEventListener("adding", add);
  }, [name]);
  useEffect(() => {
    if (company?.name) amend(session.token, { company_name: company.name }); // for the switcher
  }, [session, company?.name]);
  // Above the screen, which keeps unsaved input.
  const again = (session.expired || addingAt === name) && <SignIn why={session.expired ? t("ended") : undefined} failed={failed} />;
  if (!company)
    return (
      <Plain signedIn help="employee#sign-in">
        {again || <Loaded from={loaded}>{() => null}</Loaded>}
      </Plain>
    );
  const correct = holds(session, "manager", "operator");
  const govern = holds(session, "owner", "operator");
  const wages = govern || holds(session, "payroll");
  const may = { correct, administer: correct && !session.team, pay: !session.team, govern, wages, costs: Boolean(company.costs) };
  const app: App = { company, me: session.employee ?? session.subject, team: session.team, may };
  return (
    <AppContext.Provider value={app}>
      {name === "setup" && may.administer ? (
        <Plain signedIn help="owner">
          {again}
          <Setup />
        </Plain>
      ) : (
        <div class="shell">
          <Navigation current={name} session={session} />
          <main id="content" tabIndex={-1}>
            {again}
            <Content name={name} />
          </main>
        </div>
      )}
    </AppContext.Provider>
  );
}

function Content({ name }: { name: string }): VNode | null {
  const { company, may } = useApp();
  // Once per page load, because the guide returns here before the company has been read again.
  const guide = may.administer && !company.setup_done && !guided;
  useEffect(() => {
    if (guide) navigate("/board/setup", true);
  }, [guide]);
  useEffect(() => {
    loadRare().catch(() => {}); // the screen reports that when it opens
  }, []);
  if (guide) return null;
  const screen = screens.find((entry) => entry.name === name);
  if (!screen) return <Page title={t("missing")} />;
  if (screen.needs && !may[screen.needs]) return <Page title={title(screen.name)}>{problem("forbidden")}</Page>;
  return <screen.View />;
}

function Plain({ signedIn, help, children }: { signedIn: boolean; help: string; children: ComponentChildren }): VNode {
  return (
    <div class="shell-plain">
      <header class="row no-print">
        <Brand name="Punchclock" />
        <Language />
        <HelpLink page={help} />
        <Switch />
        {signedIn && <SignOut />}
      </header>
      <main>{children}</main>
    </div>
  );
}

function Brand({ name }: { name: string }): VNode {
  return (
    <div class="shell-brand">
      <img src="/icon.svg" alt="" />
      <bdi id="who">{name}</bdi>
    </div>
  );
}

function Icon({ path }: { path: string }): VNode {
  return (
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}

function Navigation({ current, session }: { current: string; session: Session }): VNode {
  const { company, team, may } = useApp();
  const { path } = useRoute();
  const [open, setOpen] = useState(false);
  useLayoutEffect(() => setOpen(false), [current]);
  useEffect(() => addEventListener("adding", () => setOpen(false)), []);
  const links = screens
    .filter(({ needs, icon }) => icon && (!needs || may[needs]))
    .map(({ name, icon }) => (
      <Link key={name} to={name === "today" ? "/board" : `/board/${name}`} current={name === current}>
        <Icon path={icon} />
        {title(name)}
        {name === "requests" && <RequestCount />}
      </Link>
    ));
  return (
    <header>
      <button type="button" class="skip" onClick={() => document.getElementById("content")?.focus()}>
        {t("skip")}
      </button>
      <Brand name={[company.name || company.company, reachName(company.workplace, team)].filter(Boolean).join(" · ")} />
      <nav id="menu" aria-label={t("menu")}>
        {links.slice(0, 4)}
        <button id="more" type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
          <Icon path="M4 12h1m6.5 0h1m6.5 0h1" />
          {t("more")}
        </button>
        <div class="shell-more">
          {links.slice(4)}
          <div class="shell-account">
            {session.employee && (
              <a href="/">
                <Icon path="M7 3h10v18H7zM11 17h2" />
                {t("mine")}
              </a>
            )}
            <HelpLink page={helpFor(path)} />
            <Language />
            <Account session={session} />
            <Switch />
            <SignOut />
          </div>
        </div>
      </nav>
    </header>
  );
}
