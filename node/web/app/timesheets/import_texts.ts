import { texts } from "../lib/text";

export const t = texts({
  open: ["Import punches", "Buchungen importieren", "Importar fichajes", "استيراد التسجيلات"],
  confirm: [
    "Import 1 punch|Import {n} punches",
    "1 Buchung importieren|{n} Buchungen importieren",
    "Importar 1 fichaje|Importar {n} fichajes",
    "استيراد التسجيلات ({n})",
  ],
  stopped: [
    "Some punches weren’t imported. Try again; nothing is counted twice.",
    "Einige Buchungen fehlen noch. Versuchen Sie es erneut; nichts zählt doppelt.",
    "Faltan algunos fichajes. Vuelve a intentarlo; nada se cuenta dos veces.",
    "لم تُستورد بعض التسجيلات. حاول مجددًا؛ لن يُحتسب شيء مرتين.",
  ],
  ownZone: ["Each person’s own", "Die der jeweiligen Person", "La de cada persona", "منطقة كل شخص"],
  source: ["Serial number", "Seriennummer", "Número de serie", "الرقم التسلسلي"],
  repeated: ["Repeated hour", "Doppelte Stunde", "Hora repetida", "الساعة المكررة"],
  first: ["Before the clocks went back", "Vor der Zeitumstellung", "Antes del cambio de hora", "قبل تأخير الساعة"],
  second: ["After the clocks went back", "Nach der Zeitumstellung", "Después del cambio de hora", "بعد تأخير الساعة"],
  overlaps: [
    "1 shift differs from what was imported earlier.|{n} shifts differ from what was imported earlier.",
    "1 Schicht weicht von einem früheren Import ab.|{n} Schichten weichen von einem früheren Import ab.",
    "1 turno difiere de lo importado antes.|{n} turnos difieren de lo importado antes.",
    "ورديات تختلف عمّا استُورد سابقًا: {n}.",
  ],
  before: ["Imported earlier", "Früher importiert", "Importado antes", "المستورد سابقًا"],
  after: ["In this file", "In dieser Datei", "En este archivo", "في هذا الملف"],
  notWork: ["Not work", "Keine Arbeitszeit", "No es trabajo", "ليس عملًا"],
  replace: ["Replace the earlier shifts", "Frühere Schichten ersetzen", "Sustituir los turnos anteriores", "استبدال الورديات السابقة"],
  undo: ["Undo this import", "Diesen Import zurücknehmen", "Deshacer esta importación", "التراجع عن هذا الاستيراد"],
  takeBack: [
    "Take back 1 punch|Take back {n} punches",
    "1 Buchung zurücknehmen|{n} Buchungen zurücknehmen",
    "Anular 1 fichaje|Anular {n} fichajes",
    "إلغاء التسجيلات ({n})",
  ],
  undone: [
    "The import is undone. To restore it, import the file again.",
    "Der Import ist zurückgenommen. Ein erneuter Import der Datei stellt ihn wieder her.",
    "La importación se ha deshecho. Para restaurarla, importa el archivo de nuevo.",
    "تم التراجع عن الاستيراد. لاستعادته، استورد الملف مجددًا.",
  ],
  unlabelled: [
    "Some shifts were imported earlier without their job or site.",
    "Einige Schichten wurden früher ohne Tätigkeit oder Standort importiert.",
    "Algunos turnos se importaron antes sin su puesto o centro.",
    "استُوردت بعض الورديات سابقًا دون الوظيفة أو الموقع.",
  ],
  besideLive: [
    "Punches from devices are never replaced. Check the days of these rows, which overlap some: {rows}",
    "Buchungen von Geräten werden nie ersetzt. Prüfen Sie die Tage dieser Zeilen, die sich damit überschneiden: {rows}",
    "Los fichajes de dispositivos nunca se sustituyen. Revisa los días de estas filas, que se solapan con algunos: {rows}",
    "لا تُستبدل تسجيلات الأجهزة أبدًا. راجع أيام هذه الصفوف المتداخلة معها: {rows}",
  ],
  undecided: [
    "Some corrections concern their author’s own days, so another manager must approve them.",
    "Einige Korrekturen betreffen eigene Tage, deshalb muss eine andere Führungskraft sie genehmigen.",
    "Algunas correcciones afectan a días propios, así que otro responsable debe aprobarlas.",
    "بعض التصحيحات تخص أيام صاحبها، لذا يجب أن يوافق عليها مدير آخر.",
  ],
  auto: ["In or out", "Kommen oder Gehen", "Entrada o salida", "حضور أو انصراف"],
});
