// Removes a device that is gone, so that totals stop waiting for it.

import type { VNode } from "preact";
import { call, refresh, useGet } from "../lib/api";
import { type Explain, Form } from "../lib/form";
import { texts } from "../lib/text";
import { Dialog, Loaded } from "../lib/ui";

export const retiring = texts({
  retire: ["Retire device", "Gerät stilllegen", "Dar de baja", "إخراج الجهاز من الخدمة", "停用设备"],
  anyway: ["Retire anyway", "Trotzdem stilllegen", "Dar de baja igualmente", "إخراجه على أي حال", "仍然停用"],
  effect: [
    "This device will be removed, and totals will stop waiting for it. Punches it has already sent are kept.",
    "Das Gerät wird entfernt und hält keine Summen mehr auf. Bereits gesendete Buchungen bleiben erhalten.",
    "Se quitará el dispositivo y los totales dejarán de esperarlo. Los fichajes ya enviados se conservan.",
    "ستتم إزالة الجهاز ولن تنتظره الإجماليات بعد الآن. تبقى التسجيلات التي أرسلها محفوظة.",
    "此设备将被移除，统计不再等待它。已上传的打卡会保留。",
  ],
  holds: [
    "It still holds 1 punch that will be missing from timesheets.|It still holds {n} punches that will be missing from timesheets.",
    "1 Buchung wurde noch nicht gesendet und wird fehlen.|{n} Buchungen wurden noch nicht gesendet und werden fehlen.",
    "Aún guarda 1 fichaje que faltará en el registro.|Aún guarda {n} fichajes que faltarán en el registro.",
    "ما زالت عليه تسجيلات لن تظهر في كشوف الدوام، وعددها {n}.",
    "设备上还有 {n} 条打卡，考勤表将缺少这些记录。",
  ],
  offline: [
    "If it has been used offline, reconnect it first so that no punches are lost.",
    "Falls es offline genutzt wurde, verbinden Sie es zuerst, damit keine Buchungen verloren gehen.",
    "Si se ha usado sin conexión, conéctalo antes para no perder fichajes.",
    "إذا استُخدم دون اتصال، فأعد توصيله أولًا حتى لا تضيع أي تسجيلات.",
    "如果设备曾离线使用，请先联网，以免丢失打卡。",
  ],
  changed: [
    "The device has just reported unsent punches.",
    "Das Gerät hat soeben ausstehende Buchungen gemeldet.",
    "El dispositivo acaba de notificar fichajes sin enviar.",
    "أبلغ الجهاز للتو عن تسجيلات غير مرسلة.",
    "设备刚刚报告有未上传的打卡。",
  ],
});

const explain: Explain = ({ code }) => {
  if (code !== "conflict") return undefined;
  refresh(); // brings up the warning
  return retiring("changed");
};

export function Retire({ source, name, onDone, onClose }: { source: string; name: string; onDone(): void; onClose(): void }): VNode {
  const reports = useGet("/v1/sources", { fresh: true });
  const waiting = reports.data?.sources.find((one) => one.source === source)?.waiting ?? 0;
  const submit = async (): Promise<void> => {
    // This comes first, so that after a refusal the kiosk can still send its punches.
    await call("delete", "/v1/sources/{source}", { source, discard_waiting: waiting > 0 });
    await call("delete", "/v1/sessions/{role}/{subject}", { role: "kiosk", subject: source });
    await call("delete", "/v1/source-names/{source}", { source });
    onDone();
  };
  return (
    <Dialog title={name} onClose={onClose}>
      <Loaded from={reports}>
        {() => (
          <Form submit={retiring(waiting ? "anyway" : "retire")} onSubmit={submit} onCancel={onClose} explain={explain}>
            <p>{retiring("effect")}</p>
            <p class="notice wait">
              {waiting > 0 && <strong>{retiring("holds", { n: waiting })}</strong>} {retiring("offline")}
            </p>
          </Form>
        )}
      </Loaded>
    </Dialog>
  );
}
