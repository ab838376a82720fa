import { texts } from "../lib/text";

/** The scopes of a key, and what can happen to a key. */
export const keyWord = texts({
  scopes: ["The key may", "Der Schlüssel darf", "La clave puede", "صلاحيات المفتاح"],
  read_hours: ["Read hours", "Zeiten lesen", "Leer horas", "قراءة الساعات"],
  manage_people: ["Manage people", "Personen verwalten", "Gestionar personas", "إدارة الأشخاص"],
  manage_shifts: ["Manage shifts", "Schichten verwalten", "Gestionar turnos", "إدارة الورديات"],
  record_punches: ["Record punches", "Buchungen erfassen", "Registrar fichajes", "تسجيل الحضور"],
  close_pay_runs: ["Close pay runs", "Abrechnungen abschließen", "Cerrar nóminas", "إغلاق دورات الرواتب"],
  made: ["Created", "Erstellt", "Creada", "أُنشئ"],
  kept: ["Kept", "Behalten", "Conservada", "أُبقي"],
  ended: ["Ended", "Beendet", "Anulado", "أُنهي"],
});
