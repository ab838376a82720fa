import type { Explain } from "../lib/form";
import { texts } from "../lib/text";
import { term } from "./kinds";

export const t = texts({
  requests: ["Requests", "Anträge", "Solicitudes", "الطلبات"],
  tab_pending: ["Waiting", "Offen", "Pendientes", "قيد الانتظار"],
  tab_approved: ["Booked leave", "Genehmigte Abwesenheiten", "Ausencias aprobadas", "الإجازات المقبولة"],
  tab_all: ["Leave history", "Verlauf", "Historial", "السجل"],
  corrections: ["Time corrections", "Zeitkorrekturen", "Correcciones de fichajes", "تصحيحات الوقت"],
  empty: ["No requests are waiting.", "Keine offenen Anträge.", "No hay solicitudes pendientes.", "لا توجد طلبات معلّقة."],
  noLeave: ["No leave yet.", "Noch keine Abwesenheiten.", "Aún no hay ausencias.", "لا توجد إجازات بعد."],
  approve: ["Approve", "Genehmigen", "Aprobar", "قبول"],
  decline: ["Decline", "Ablehnen", "Rechazar", "رفض"],
  reason: ["Reason", "Grund", "Motivo", "السبب"],
  reasonHint: ["The employee will see this.", "Die Person sieht diese Begründung.", "La persona verá este motivo.", "سيظهر هذا للموظف."],
  own: [
    "Another manager must approve your own request.",
    "Eigene Anträge muss eine andere Führungskraft genehmigen.",
    "Otro responsable debe aprobar tu solicitud.",
    "يجب أن يوافق مدير آخر على طلبك.",
  ],
  over: ["Exceeds the allowance", "Anspruch überschritten", "Supera el saldo", "يتجاوز الرصيد"],
  op_retime: ["Wrong time", "Falsche Uhrzeit", "Hora incorrecta", "وقت خاطئ"],
  op_rekind: ["Wrong type", "Falsche Buchungsart", "Tipo incorrecto", "نوع خاطئ"],
  op_void: ["Remove this punch", "Buchung entfernen", "Quitar este fichaje", "إزالة هذا التسجيل"],
  op_add: ["Missed punch", "Fehlende Buchung", "Fichaje olvidado", "تسجيل ناقص"],
  dispute: ["Disputes a sealed day", "Einspruch gegen einen versiegelten Tag", "Reclama un día sellado", "اعتراض على يوم مختوم"],
  disputeHint: [
    "Accepting changes no hours. If the day is wrong, open it and correct it.",
    "Das Annehmen ändert keine Stunden. Ist der Tag falsch, öffnen und korrigieren Sie ihn.",
    "Aceptarla no cambia las horas. Si el día está mal, ábrelo y corrígelo.",
    "القبول لا يغيّر الساعات. إن كان اليوم خاطئًا فافتحه وصحّحه.",
  ],
  accept: ["Accept dispute", "Einspruch annehmen", "Aceptar reclamación", "قبول الاعتراض"],
  reject: ["Reject dispute", "Einspruch zurückweisen", "Rechazar reclamación", "رفض الاعتراض"],
  accepted: ["Dispute accepted", "Einspruch angenommen", "Reclamación aceptada", "قُبل الاعتراض"],
  rejected: ["Dispute rejected", "Einspruch zurückgewiesen", "Reclamación rechazada", "رُفض الاعتراض"],
  other: ["Correction", "Korrektur", "Corrección", "تصحيح"],
  recorded: ["Recorded: {punch}", "Erfasst: {punch}", "Registrado: {punch}", "المسجّل: {punch}"],
  viewDay: ["View day", "Tag ansehen", "Ver día", "عرض اليوم"],
  sick: ["Mark sick", "Krankmelden", "Registrar baja", "تسجيل إجازة مرضية"],
  allowances: ["Leave allowances", "Ansprüche", "Días por año", "أرصدة الإجازات"],
  allowancesHint: [
    "Employees can request these types. Allowances are working days per calendar year, and you can override them on a person’s profile.",
    "Diese Arten können beantragt werden. Der Anspruch gilt in Arbeitstagen pro Kalenderjahr und lässt sich im Profil anpassen.",
    "El personal puede solicitar estos tipos. Son días laborables por año natural y se pueden ajustar en cada perfil.",
    "يمكن للموظفين طلب هذه الأنواع. الرصيد بأيام العمل لكل سنة ميلادية، ويمكن تعديله في ملف الموظف.",
  ],
  addType: ["Add leave type", "Art hinzufügen", "Añadir tipo", "إضافة نوع"],
  perYear: ["Days per year", "Tage pro Jahr", "Días al año", "الأيام في السنة"],
  yearly: [
    "{n} day a year|{n} days a year",
    "{n} Tag pro Jahr|{n} Tage pro Jahr",
    "{n} día al año|{n} días al año",
    "الأيام في السنة: {n}",
  ],
  noLimit: ["No limit", "Unbegrenzt", "Sin límite", "بلا حد"],
  balances: ["Leave balances", "Abwesenheitskonto", "Saldos", "أرصدة الإجازات"],
  override: ["Set allowances", "Anspruch ändern", "Ajustar días", "تعديل الرصيد"],
  standard: ["Company default", "Wie im Unternehmen", "Valor de la empresa", "افتراضي الشركة"],
  year: ["Year", "Jahr", "Año", "السنة"],
});

export const explain: Explain = ({ code, field }) => {
  if (code === "forbidden" && field === "id") return t("own");
  return code === "conflict" && field === "from" ? term("overlap") : undefined;
};
