// Asks an owner about self-approval once somebody else could approve.

import type { VNode } from "preact";
import { call, refresh, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action } from "../lib/form";
import { locale, texts } from "../lib/text";

const t = texts({
  asks: [
    "Self-approval is paused wherever a second person can decide. Should {names} each approve their own hours, and set their own wage rate if they have payroll access?",
    "Die Selbstgenehmigung ruht, wo eine zweite Person entscheiden kann. Sollen {names} jeweils die eigenen Zeiten genehmigen und mit Zugriff auf die Lohnabrechnung den eigenen Lohnsatz festlegen dürfen?",
    "La autoaprobación está en pausa donde otra persona puede decidir. ¿Deben {names} poder aprobar sus propias horas y, si tienen acceso a nóminas, fijar su propia tarifa?",
    "الاعتماد الذاتي متوقف حيثما يمكن لشخص آخر أن يقرر. هل يُسمح لكل من {names} باعتماد ساعاته، وبتحديد أجره إن كانت لديه صلاحية الرواتب؟",
    "凡是可由他人审批的事项，自我审批均已暂停。是否允许{names}审批本人的工时，并在拥有薪资权限时设置本人的工资标准？",
  ],
  limited: [
    "This applies only to someone whose changes nobody else could approve.",
    "Dies gilt nur für Personen, deren Änderungen sonst niemand genehmigen könnte.",
    "Solo se aplica a quien no tiene a nadie más que pueda aprobar sus cambios.",
    "ينطبق هذا فقط على من لا يوجد غيره لاعتماد تغييراته.",
    "此设置仅适用于没有其他人可以为其审批的人。",
  ],
  confirm: ["Allow self-approval", "Selbstgenehmigung erlauben", "Permitir la autoaprobación", "السماح بالاعتماد الذاتي", "允许自我审批"],
  decline: ["Require a second person", "Zweite Person verlangen", "Exigir otra persona", "اشتراط شخص آخر", "须由他人审批"],
  upgrading: [
    "You can answer once the current upgrade is final.",
    "Sie können antworten, sobald das laufende Upgrade abgeschlossen ist.",
    "Podrás responder cuando termine la actualización en curso.",
    "يمكنك الإجابة بعد اكتمال الترقية الحالية.",
    "当前升级完成后即可作答。",
  ],
});

/** Today shows only an open question. With `always`, an owner can also change an earlier answer. */
export function SelfApproval({ always }: { always?: boolean }): VNode | null {
  const { features } = useApp().company;
  const { state = "off", people = [] } = useGet("/v1/company/self-approval").data ?? {};
  if (state === "off" || (state !== "asks" && !always)) return null;
  const names = new Intl.ListFormat(locale()).format(people.map(({ subject, name }) => name ?? subject));
  const answer = (confirmed: boolean): Promise<unknown> =>
    call("put", "/v1/company/self-approval", {}, { people: people.map(({ subject }) => subject), confirmed }).finally(refresh);
  return (
    <div class={`stack no-print ${state === "asks" ? "notice wait" : ""}`}>
      {state !== "confirmed" && <p>{state === "asks" ? t("asks", { names }) : t("limited")}</p>}
      {features?.includes("self_approval") ? (
        <div class="row">
          {(state === "asks" || state === "confirmed") && <Action run={() => answer(false)}>{t("decline")}</Action>}
          {state !== "confirmed" && <Action run={() => answer(true)}>{t("confirm")}</Action>}
        </div>
      ) : (
        state === "asks" && <p>{t("upgrading")}</p>
      )}
    </div>
  );
}
