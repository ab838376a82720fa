// The API keys, codes for payroll and webhooks of an owner who is being removed.

import type { VNode } from "preact";
import { call, type Schemas } from "../lib/api";
import { Field } from "../lib/form";
import { texts } from "../lib/text";

const t = texts({
  legend: [
    "Access that this owner has given",
    "Zugriffe, die dieser Inhaber vergeben hat",
    "Accesos que concedió este propietario",
    "الصلاحيات التي منحها هذا المالك",
    "此所有者授予的访问权限",
  ],
  hint: [
    "Each is paused until an owner keeps it, except that keys still record punches. A former owner may still know a key or a code, or control a webhook’s address.",
    "Jeder ruht, bis ein Inhaber ihn behält; nur Buchungen erfassen Schlüssel weiterhin. Ein früherer Inhaber kennt vielleicht noch einen Schlüssel oder Code oder kontrolliert die Adresse eines Webhooks.",
    "Cada uno queda en pausa hasta que un propietario lo conserve, aunque las claves siguen registrando fichajes. Un antiguo propietario puede conocer aún una clave o un código, o controlar la dirección de un webhook.",
    "يتوقف كل منها إلى أن يُبقيه أحد المالكين، غير أن المفاتيح تواصل تسجيل الحضور. قد يظل المالك السابق يعرف مفتاحًا أو رمزًا، أو يتحكم في عنوان خطاف ويب.",
    "在所有者确认保留之前，各项均会暂停，但密钥仍可记录打卡。前所有者可能仍知道密钥或登录码，或仍控制着 Webhook 的地址。",
  ],
  key: ["API key {name}", "API-Schlüssel {name}", "Clave de API {name}", "مفتاح API {name}", "API 密钥 {name}"],
  payroll: [
    "Payroll access for {name}",
    "Lohnzugriff für {name}",
    "Acceso a nóminas de {name}",
    "صلاحية الرواتب لـ {name}",
    "{name}的薪资权限",
  ],
  webhook: ["Webhook {name}", "Webhook {name}", "Webhook {name}", "خطاف الويب {name}", "Webhook {name}"],
  later: ["Decide later", "Später entscheiden", "Decidir más tarde", "قرّر لاحقًا", "稍后决定"],
  keep: ["Keep", "Behalten", "Conservar", "إبقاء", "保留"],
  end: ["End", "Beenden", "Anular", "إنهاء", "停用"],
});

export interface Connection {
  id: string;
  kind: "key" | "payroll" | "webhook";
  name: string;
  url?: string;
  keep(): Promise<unknown>;
  end(): Promise<unknown>;
}

const ofCredential = ({ id, label = "", for: holder }: Schemas["ListedCredential"]): Connection => ({
  id: `key-${id}`,
  kind: holder ? "payroll" : "key",
  name: holder ? (holder.name ?? holder.subject) : label,
  keep: () => call("put", "/v1/api-keys/{id}/keeper", { id }, {}),
  end: () => call("delete", "/v1/credentials/{id}", { id }),
});

const ofWebhook = ({ webhook, url = "", kinds }: Schemas["Webhook"]): Connection => ({
  id: `webhook-${webhook}`,
  kind: "webhook",
  name: webhook,
  url,
  keep: () => call("put", "/v1/webhooks/{webhook}", { webhook }, { url, kinds }),
  end: () => call("delete", "/v1/webhooks/{webhook}", { webhook }),
});

export async function connectionsOf(employee: string): Promise<Connection[]> {
  const [{ credentials }, { webhooks }] = await Promise.all([
    call("get", "/v1/credentials", { sponsor: employee }),
    call("get", "/v1/webhooks"),
  ]);
  return [...credentials.map(ofCredential), ...webhooks.filter((hook) => hook.made_by === employee).map(ofWebhook)];
}

/** Call it after the role is gone, so that a refused change ends nothing, and because only a waiting webhook changes hands. */
export async function decide(employee: string, choiceOf: (id: string) => string): Promise<void> {
  // The list is read again, so that a retry skips what has been decided, and nobody's newer address is overwritten.
  for (const connection of await connectionsOf(employee)) {
    const choice = choiceOf(connection.id);
    if (choice === "keep" || choice === "end") await connection[choice]();
  }
}

/** An owner who gives up her own role cannot answer for them any longer, so she only sees what will wait. */
export function Connections({ list, own }: { list: Connection[]; own: boolean }): VNode | null {
  if (!list.length) return null;
  return (
    <fieldset class="stack">
      <legend>{t("legend")}</legend>
      <p class="notice wait">{t("hint")}</p>
      {list.map(({ id, kind, name, url }) =>
        own ? (
          <p key={id}>{t(kind, { name })}</p>
        ) : (
          <Field key={id} label={t(kind, { name })} hint={url}>
            <select name={id}>
              {(["later", "keep", "end"] as const).map((choice) => (
                <option key={choice} value={choice}>
                  {t(choice)}
                </option>
              ))}
            </select>
          </Field>
        ),
      )}
    </fieldset>
  );
}
