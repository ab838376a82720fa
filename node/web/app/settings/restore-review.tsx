// The owner's review of the access that a restore may have brought back.

import type { VNode } from "preact";
import { call, refresh, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Form } from "../lib/form";
import { dateTime } from "../lib/format";
import { Link } from "../lib/router";
import { texts } from "../lib/text";
import { Card } from "../lib/ui";

const t = texts({
  title: [
    "Review access after the restore of {time}",
    "Zugriffe nach der Wiederherstellung vom {time} prüfen",
    "Revisa los accesos tras la restauración del {time}",
    "راجع صلاحيات الوصول بعد الاستعادة في {time}",
    "请检查 {time} 恢复备份后的访问权限",
  ],
  why: [
    "Whatever was ended after the backup is back, and History does not show it. API keys, inspectors’ links and webhooks wait for the review. End it again in these places:",
    "Was nach der Sicherung beendet wurde, ist wieder da, und der Verlauf zeigt es nicht. API-Schlüssel, Prüferlinks und Webhooks warten auf die Prüfung. Beenden Sie es hier erneut:",
    "Lo que se revocó después de la copia ha vuelto y no aparece en el historial. Las claves de API, los enlaces de inspección y los webhooks esperan a la revisión. Revócalo de nuevo aquí:",
    "كل ما أُنهي بعد النسخة الاحتياطية عاد ولا يظهر في السجل. مفاتيح API وروابط المفتشين وخطافات الويب تنتظر المراجعة. أنهِه مرة أخرى في هذه الأماكن:",
    "备份之后终止的权限现已恢复，且历史记录中没有显示。API 密钥、检查链接和 Webhook 会等待检查完成。请在以下位置再次终止：",
  ],
  webhooks: [
    "Webhooks, which receive people's hours",
    "Webhooks, die Arbeitszeiten erhalten",
    "Webhooks, que reciben las horas del personal",
    "خطافات الويب التي تتلقى ساعات الموظفين",
    "接收员工工时的 Webhook",
  ],
  people: [
    "People: roles, last days, e-mail addresses, PINs and badges",
    "Personen: Rollen, letzte Arbeitstage, E-Mail-Adressen, PINs und Ausweise",
    "Personas: roles, últimos días, correos, PIN y tarjetas",
    "الموظفون: الأدوار وآخر يوم عمل وعناوين البريد والرموز السرية والبطاقات",
    "员工：角色、离职日期、电子邮箱、PIN 码和工卡",
  ],
  provider: [
    "Your account: whether work accounts are required, if you use them",
    "Ihr Konto: ob Firmenkonten Pflicht sind, falls Sie welche nutzen",
    "Tu cuenta: si se exigen cuentas de trabajo, en caso de que las uses",
    "حسابك: هل حسابات العمل إلزامية، إن كنت تستخدمها",
    "我的账号：是否要求使用企业账号（如有使用）",
  ],
  below: [
    "The list below: devices, invitations, passkeys, recovery codes, links and API keys",
    "Die Liste unten: Geräte, Einladungen, Passkeys, Wiederherstellungscodes, Links und API-Schlüssel",
    "La lista de abajo: dispositivos, invitaciones, llaves de acceso, códigos de recuperación, enlaces y claves de API",
    "القائمة أدناه: الأجهزة والدعوات ومفاتيح المرور ورموز الاسترداد والروابط ومفاتيح API",
    "下方列表：设备、邀请、通行密钥、恢复码、链接和 API 密钥",
  ],
  done: [
    "I have reviewed all access",
    "Ich habe alle Zugriffe geprüft",
    "He revisado todos los accesos",
    "راجعت كل الصلاحيات",
    "我已检查全部权限",
  ],
});

export function RestoreReview(): VNode | null {
  const { zone } = useApp().company;
  const restored_at = useGet("/v1/restore/review").data?.restored_at;
  if (!restored_at) return null;
  return (
    <Card title={t("title", { time: dateTime(restored_at, zone) })}>
      <Form submit={t("done")} onSubmit={() => call("put", "/v1/restore/review", {}, { restored_at }).finally(refresh)}>
        <p class="notice wait">{t("why")}</p>
        <ul class="stack">
          <li>
            <Link to="/board/settings/webhooks">{t("webhooks")}</Link>
          </li>
          <li>
            <Link to="/board/people">{t("people")}</Link>
          </li>
          <li>{t("provider")}</li>
          <li>{t("below")}</li>
        </ul>
      </Form>
    </Card>
  );
}
