// The dialogs in which a person agrees to a sign-in or switches company. All three pages share them.

import { texts } from "../app/lib/text";
import { element } from "./dom.js";
import { direction, language, t as shared } from "./messages.js";
import { affectedBy, everyone, firstScreen, type Held, inUse, type Person, rolesOf, switchTo } from "./sessions";
import { read, write } from "./store.js";

const t = texts({
  signIn: ["Sign in", "Anmelden", "Iniciar sesión", "تسجيل الدخول", "登录"],
  here: [
    "Sign in on this device",
    "Auf diesem Gerät anmelden",
    "Iniciar sesión en este dispositivo",
    "تسجيل الدخول على هذا الجهاز",
    "在本设备登录",
  ],
  as: ["Sign in as {who}", "Anmelden als {who}", "Iniciar sesión como {who}", "تسجيل الدخول باسم {who}", "以{who}的身份登录"],
  once: [
    "This link works once. Continue only if it is meant for you and this device.",
    "Dieser Link gilt einmal. Fahren Sie nur fort, wenn er für Sie und dieses Gerät bestimmt ist.",
    "Este enlace funciona una vez. Continúe solo si es para usted y este dispositivo.",
    "يعمل هذا الرابط مرة واحدة. تابع فقط إذا كان مخصصًا لك ولهذا الجهاز.",
    "此链接限用一次。请确认它是给您本人在本设备使用的。",
  ],
  stays: [
    "{who} stays signed in too. Anyone using this browser can go back with “Switch company”.",
    "{who} bleibt ebenfalls angemeldet. Wer diesen Browser nutzt, kommt mit „Firma wechseln“ zurück.",
    "{who} también mantiene su sesión. Quien use este navegador puede volver con «Cambiar de empresa».",
    "تبقى جلسة {who} مفتوحة أيضًا. يمكن لأي مستخدم لهذا المتصفح العودة عبر «تبديل الشركة».",
    "{who}也会保持登录。使用此浏览器的人都能通过“切换公司”返回。",
  ],
  kiosk: [
    "Turn this device into a kiosk",
    "Dieses Gerät als Terminal einrichten",
    "Convertir este dispositivo en terminal",
    "تحويل هذا الجهاز إلى كشك",
    "将本设备设为打卡终端",
  ],
  start: ["Start kiosk {who}", "Terminal {who} starten", "Iniciar el terminal {who}", "تشغيل الكشك {who}", "启动打卡终端 {who}"],
  ends: [
    "This signs everyone out of this browser: {who}. Make sure you can sign in on another device. Unsent punches are kept.",
    "Damit werden alle in diesem Browser abgemeldet: {who}. Stellen Sie sicher, dass Sie sich auf einem anderen Gerät anmelden können. Nicht gesendete Buchungen bleiben erhalten.",
    "Se cerrarán todas las sesiones de este navegador: {who}. Asegúrese de poder entrar en otro dispositivo. Los fichajes sin enviar se conservan.",
    "سيتم تسجيل خروج الجميع من هذا المتصفح: {who}. تأكد من إمكانية الدخول على جهاز آخر. تبقى التسجيلات غير المرسلة محفوظة.",
    "此浏览器中的所有账号都将退出：{who}。请确保您能在其他设备登录。未发送的打卡会保留。",
  ],
  install: ["Install the app first", "Zuerst die App installieren", "Instale primero la aplicación", "ثبّت التطبيق أولًا", "请先安装应用"],
  steps: [
    "Copy this code. In Safari, tap Share, then Add to Home Screen. Open Punchclock from your home screen and paste the code there.",
    "Kopieren Sie diesen Code. Tippen Sie in Safari auf „Teilen“ und „Zum Home-Bildschirm“. Öffnen Sie Punchclock von dort und fügen Sie den Code ein.",
    "Copie este código. En Safari, toque Compartir y Añadir a pantalla de inicio. Abra Punchclock desde allí y pegue el código.",
    "انسخ هذا الرمز. في Safari اضغط «مشاركة» ثم «إضافة إلى الشاشة الرئيسية». افتح Punchclock من هناك والصق الرمز.",
    "复制此登录码。在 Safari 中点“共享”，再点“添加到主屏幕”。从主屏幕打开 Punchclock 并粘贴登录码。",
  ],
  browser: [
    "Or stay in this browser. The app will then need a new code.",
    "Oder bleiben Sie in diesem Browser. Die App braucht dann einen neuen Code.",
    "O siga en este navegador. La aplicación necesitará otro código.",
    "أو تابع في هذا المتصفح. سيحتاج التطبيق حينها إلى رمز جديد.",
    "也可以继续使用浏览器，之后应用需要新的登录码。",
  ],
  copy: ["Copy code", "Code kopieren", "Copiar código", "نسخ الرمز", "复制登录码"],
  copied: ["Copied", "Kopiert", "Copiado", "تم النسخ", "已复制"],
  cancel: ["Cancel", "Abbrechen", "Cancelar", "إلغاء", "取消"],
  close: ["Close", "Schließen", "Cerrar", "إغلاق", "关闭"],
  add: ["Add a company", "Firma hinzufügen", "Añadir una empresa", "إضافة شركة", "添加公司"],
  owner: ["Owner", "Inhaber", "Propietario", "المالك", "所有者"],
  manager: ["Manager", "Führungskraft", "Responsable", "مدير", "主管"],
  payroll: ["Payroll", "Lohnbuchhaltung", "Nóminas", "الرواتب", "薪资专员"],
});

const paragraph = (text: string): HTMLElement => element("p", {}, text);

/** Shows a dialog, and returns the value of the button that closed it. */
function ask(title: string, content: HTMLElement[], dismiss = t("cancel")): Promise<string> {
  const form = element("form", { method: "dialog" }, element("h2", {}, title), ...content, element("button", {}, dismiss));
  const dialog: HTMLDialogElement = element(
    "dialog",
    { className: "question choice", ariaLabel: title, lang: language(), dir: direction() },
    form,
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    const answer = (value = ""): boolean => {
      dialog.close();
      dialog.remove();
      resolve(value);
      return false;
    };
    form.onsubmit = ({ submitter }: SubmitEvent) => answer((submitter as HTMLButtonElement).value);
    dialog.onclose = () => answer();
  });
}

/** Names a person and their company. An ended session names no one, because the phone may be lost. */
function label(who: Partial<Held>): string {
  const used = who.token && who.token === inUse()?.token;
  const cache = used ? { name: read("name"), summary: read("summary"), refused: read("refused") } : who.cache;
  const company = cache?.summary?.company?.name || who.company_name || who.company || "";
  if (!company || (who.token && cache?.refused?.token === who.token)) return company;
  return `${cache?.name || who.name || who.employee || who.subject} · ${company}`;
}

/** A home screen app on iOS has storage of its own, so a code that is spent in the browser leaves it signed out. */
function shouldInstall(): boolean {
  const ios = /iPhone|iPad/.test(navigator.userAgent) || (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);
  return ios && !(navigator as { standalone?: boolean }).standalone;
}

function installation(code: string): HTMLElement[] {
  const grouped = code.replace(/(.{4})(?=.)/g, "$1-");
  const shown = element("code", { dir: "ltr" }, grouped);
  const copy = element("button", { type: "button", className: "main", ariaLive: "polite" }, t("copy"));
  copy.onclick = async () => {
    try {
      await navigator.clipboard.writeText(grouped);
      copy.textContent = t("copied");
    } catch {
      getSelection()?.selectAllChildren(shown); // there is no clipboard without HTTPS
    }
  };
  return [paragraph(t("steps")), shown, copy, paragraph(t("browser"))];
}

const firstVisit = texts({
  owner: [
    "Sign in as the owner",
    "Als Inhaber anmelden",
    "Iniciar sesión como propietario",
    "تسجيل الدخول بصفة المالك",
    "以所有者身份登录",
  ],
});

/** Until the first owner has entered their name and the company's, both have only ids. */
const isUnnamed = (who: Partial<Person>): boolean => who.name === "owner" && (!who.company_name || who.company_name === who.company);

/** Asks whether to sign in, and says what happens to other sessions. next lacks whatever no node has told yet. */
export async function agree(next: Partial<Person>, linkCode?: string): Promise<boolean> {
  const kiosk = next.role === "kiosk";
  const install = linkCode && !kiosk && shouldInstall();
  const content = install ? installation(linkCode) : [];
  if (linkCode && !install) content.push(paragraph(t("once")));
  const others = affectedBy(next).map(label).join("; ");
  if (others) content.push(paragraph(t(kiosk ? "ends" : "stays", { who: others })));
  const who = label(next);
  const yes = !kiosk && isUnnamed(next) ? firstVisit("owner") : t(kiosk ? "start" : who ? "as" : "here", { who });
  content.push(element("button", { id: "agree", value: "yes", className: install ? "" : "main" }, yes));
  return Boolean(await ask(t(kiosk ? "kiosk" : install ? "install" : "signIn"), content));
}

/** Reports a failed sign-in on a page that shows another session, which could be mistaken for the new one. */
export function tellFailure(code: string): void {
  const reasons: Record<string, string> = { not_found: "once_wrong", invalid: "once_wrong", has_left: "has_left" };
  void ask(t("signIn"), [paragraph(shared(reasons[code] ?? "sign_in_failed"))], t("close"));
}

/** Lets the person choose among this browser's sessions. To add one, it fires "adding", and the page shows the sign-in. */
export async function openSwitcher(): Promise<void> {
  const list = everyone().sort((a, b) => a.company.localeCompare(b.company) || a.subject.localeCompare(b.subject));
  const buttons = list.map((who, value) => {
    const role = (["owner", "manager", "payroll"] as const).find((name) => rolesOf(who).includes(name));
    const current = who.token === inUse()?.token && { className: "main", ariaCurrent: "true" };
    return element("button", { value, ...current }, label(who), role ? ` (${t(role)})` : "");
  });
  const answer = await ask(shared("switch_company"), [...buttons, element("button", { value: "add" }, t("add"))]);
  if (answer === "add") {
    write("left", true); // a provider must ask which account
    dispatchEvent(new Event("adding"));
    scrollTo(0, 0);
  }
  const chosen = answer && everyone().find(({ token }) => token === list[Number(answer)]?.token);
  if (!chosen) return;
  switchTo(chosen);
  location.assign(navigator.onLine ? firstScreen(chosen) : "/"); // only the clock-in page opens offline
}
