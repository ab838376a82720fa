// The ways to sign in and out, as both pages show them.

import { loadAccount } from "./account";
import { clockOffset } from "./api.js";
import { element, get, show } from "./dom.js";
import { extend, language, t } from "./messages.js";
import { enrol, issuer, leaveForIssuer, signOut, stored } from "./session.js";
import { read, write } from "./store.js";
import { longDate } from "./time.js";

export { openAccount, startAccount } from "./account";

const week = 7 * 24 * 3_600_000; // time to ask for a new code

extend({
  en: { sign_in_with: "Sign in with {name}", no_access: "This account doesn't have access. Ask your manager to check your email address.", provider_down: "Account sign-in isn't available right now. Try again later or use a one-time code." },
  de: { sign_in_with: "Mit {name} anmelden", no_access: "Dieses Konto hat keinen Zugriff. Bitten Sie Ihre Führungskraft, Ihre E-Mail-Adresse zu prüfen.", provider_down: "Die Anmeldung per Konto ist gerade nicht möglich. Versuchen Sie es später oder nutzen Sie einen Einmalcode." },
  es: { sign_in_with: "Iniciar sesión con {name}", no_access: "Esta cuenta no tiene acceso. Pida a su responsable que revise su correo electrónico.", provider_down: "Ahora no se puede iniciar sesión con la cuenta. Inténtelo más tarde o use un código de un solo uso." },
  ar: { sign_in_with: "تسجيل الدخول باستخدام {name}", no_access: "لا يملك هذا الحساب صلاحية الوصول. اطلب من مديرك التحقق من بريدك الإلكتروني.", provider_down: "تسجيل الدخول بالحساب غير متاح حاليًا. حاول لاحقًا أو استخدم رمزًا لمرة واحدة." },
  zh: { sign_in_with: "使用 {name} 登录", no_access: "此账号没有权限，请让主管核对您的邮箱。", provider_down: "账号登录暂不可用。请稍后重试或使用一次性登录码。" },
});

// A company's own link, /sign-in/ID, adds its provider to those that this browser offers.
const via = new URLSearchParams(location.search).get("via");
if (via) write("provider", via);

// accounts returns the id and label of each provider to offer. The issuer of --sign-in-client-id has neither.
function accounts() {
  if (!issuer) return [];
  const listed = issuer.providers ?? [];
  const own = read("provider");
  const all = [...(own && !listed.some(([id]) => id === own) ? [[own]] : []), ...listed, ...(issuer.client ? [[]] : [])];
  return all.map(([id, label]) => [id, label || (all.length > 1 && id)]);
}

// why says in words why a sign-in failed.
const why = (code) => t({ not_found: "once_wrong", invalid: "once_wrong", unavailable: "once_later", rate_limited: "once_later", has_left: code, no_access: code, provider_down: code }[code] ?? "sign_in_failed");

// how says how a person can sign in.
export const how = () => t(accounts().length ? "sign_in_where" : "sign_in_how");

// showWays shows how a person can sign in, or hides it. What the person types stays while the page changes around it. done
// is called after a code. failed is the code of an error before.
export function showWays(needed, done, failed) {
  const ways = get("ways");
  ways.hidden = !needed;
  const shown = `${language()} ${failed}`; // a failure can arrive after the first call
  if (!needed || ways.dataset.shown === shown) return;
  ways.dataset.shown = shown;
  const answer = element("p", { role: "alert" }, failed ? why(failed) : "");
  const code = element("input", {
    name: "code", required: true, maxLength: 40, autocomplete: "one-time-code", autocapitalize: "characters", spellcheck: false, placeholder: "XXXX-XXXX-XXXX", dir: "ltr",
  });
  const form = element("form", {}, element("label", {}, element("span", {}, t("once")), code), element("button", {}, t("once_use")));
  form.onsubmit = async (event) => {
    event.preventDefault();
    // A mailed code has 8 characters and a recovery code 20.
    if ([8, 20].includes(code.value.replace(/[\s-]/g, "").length)) return show(answer, t("once_other"));
    answer.textContent = t("loading");
    try {
      const session = await enrol(code.value);
      code.value = answer.textContent = "";
      if (session) done();
    } catch (error) {
      answer.textContent = why(error.code);
      code.select();
    }
  };
  const leave = (provider) => leaveForIssuer(provider).catch((error) => { answer.textContent = why(error.code); });
  const button = ([id, name]) => element("button", { type: "button", className: "main", onclick: () => leave(id) }, name ? t("sign_in_with", { name }) : t("sign_in_account"));
  const back = element("div");
  ways.replaceChildren(...accounts().map(button), form, answer, back);
  loadAccount().then((account) => account.showWaysBack(back, { enrol, done })).catch(() => {}); // offline
}

// endsSoon returns a warning before a session ends that no one renews.
export function endsSoon(session) {
  const left = session.ends - Date.now() - clockOffset();
  const soon = Math.min(week, (session.ends - session.begins) / 10);
  return !session.expired && left > 0 && left < soon && !accounts().length ? t("ends_soon", { date: longDate(session.ends) }) : "";
}

// signOutQuestion warns a session with a single role, because whatever it has added ends with it.
export function signOutQuestion() {
  const { token = "", roles } = stored() ?? {};
  return `${t(issuer ? "sign_out_account" : "sign_out_how")} ${token.startsWith("pcs_") && !roles ? t("sign_out_added") : ""}`;
}

// startSignOut makes the button at the end of the page ask before it signs out.
export function startSignOut() {
  get("sign-out").onclick = () => {
    const dialog = element("dialog", { className: "question", ariaLabel: t("sign_out") });
    const button = (text, properties) => element("button", { type: "button", ...properties }, t(text));
    dialog.append(element("p", {}, signOutQuestion()), element("div", { className: "buttons" },
      button("sign_out", { className: "main", onclick: () => signOut().then(() => location.reload()) }), button("stay", { onclick: () => dialog.close() })));
    dialog.onclose = () => dialog.remove();
    document.body.append(dialog);
    dialog.showModal();
  };
}
