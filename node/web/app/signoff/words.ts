// The words for sign-off that Settings and the history share.

import { texts } from "../lib/text";

export const signOffWord = texts({
  sign_off: [
    "Managers sign off their team’s hours for each pay period",
    "Führungskräfte geben die Stunden ihres Teams für jeden Abrechnungszeitraum frei",
    "Los responsables dan el visto bueno a las horas de su equipo en cada periodo de pago",
    "يعتمد المديرون ساعات فرقهم في كل فترة رواتب",
    "每个结算周期由主管签核本部门的工时",
  ],
  hours_signed: [
    "Signed off with {hours} worked",
    "Mit {hours} Arbeitszeit freigegeben",
    "Visto bueno con {hours} trabajadas",
    "اعتُمدت بساعات عمل {hours}",
    "已签核，工时 {hours}",
  ],
  sign_off_withdrawn: ["Withdrawn", "Zurückgezogen", "Retirado", "مسحوب", "已撤回"],
  sign_off_refused: [
    "Only an owner can turn sign-off on or off.",
    "Nur Inhaber können die Freigabe ein- oder ausschalten.",
    "Solo un propietario puede activar o desactivar el visto bueno.",
    "المالك وحده يمكنه تشغيل الاعتماد أو إيقافه.",
    "只有所有者可以开启或关闭主管签核。",
  ],
});
