import { texts } from "../lib/text";

/** What a manager reads while correcting a day. */
export const t = texts({
  add: ["Add punch", "Buchung nachtragen", "Añadir fichaje", "إضافة تسجيل"],
  edit: ["Edit punch", "Buchung bearbeiten", "Editar fichaje", "تعديل التسجيل"],
  remove: ["Remove punch", "Buchung entfernen", "Eliminar fichaje", "حذف التسجيل"],
  job: ["Change job", "Tätigkeit ändern", "Cambiar puesto", "تغيير الوظيفة"],
  jobField: ["Job", "Tätigkeit", "Puesto", "الوظيفة"],
  planned: ["As planned", "Wie geplant", "Según lo previsto", "حسب الخطة"],
  kind: ["Type", "Art", "Tipo", "النوع"],
  time: ["Time", "Zeit", "Hora", "الوقت"],
  reason: ["Reason", "Grund", "Motivo", "السبب"],
  visible: ["The employee can see this.", "Die Person kann den Grund sehen.", "El empleado puede verlo.", "يمكن للموظف رؤيته."],
  missing: ["No clock-out after {time}.", "Nach {time} fehlt das Gehen.", "Falta la salida (entrada: {time}).", "لا انصراف بعد {time}."],
  shiftEnd: ["End of shift, {time}", "Schichtende, {time}", "Fin del turno, {time}", "نهاية الوردية، {time}"],
  fullShift: ["After a full shift, {time}", "Nach voller Schicht, {time}", "Tras un turno completo, {time}", "بعد وردية كاملة، {time}"],
  eightHours: ["After 8 hours, {time}", "Nach 8 Stunden, {time}", "Tras 8 horas, {time}", "بعد 8 ساعات، {time}"],
  otherTime: ["Choose a time", "Zeit wählen", "Elegir hora", "اختيار وقت"],
  forgot: ["Forgot to clock out", "Ausstempeln vergessen", "Olvidó fichar la salida", "نسي تسجيل الانصراف"],
  mistake: ["Changed by mistake", "Versehentlich geändert", "Cambio hecho por error", "تعديل بالخطأ"],
  own: [
    "Another manager must approve changes to your own hours.",
    "Änderungen an eigenen Zeiten muss eine andere Führungskraft genehmigen.",
    "Otro responsable debe aprobar los cambios en tus horas.",
    "يجب أن يعتمد مدير آخر تعديل ساعاتك.",
  ],
  review: ["Review", "Prüfen", "Revisar", "مراجعة"],
  previous: ["Previous day", "Vorheriger Tag", "Día anterior", "اليوم السابق"],
  next: ["Next day", "Nächster Tag", "Día siguiente", "اليوم التالي"],
});
