import { texts } from "../lib/text";

export const t = texts({
  links: ["Links for inspectors", "Links für Prüfer", "Enlaces para la inspección", "روابط المفتشين"],
  hint: [
    "A link shows daily times, corrections and sealed files for the dates you choose, without notes, reasons or kinds of absence. It allows no changes, and each use is logged. Sealed files hold whole statements, so they also show other sites and some days around a period.",
    "Ein Link zeigt tägliche Zeiten, Korrekturen und versiegelte Dateien der gewählten Tage, ohne Notizen, Gründe und Abwesenheitsarten. Er erlaubt keine Änderungen, und jeder Zugriff wird protokolliert. Versiegelte Dateien enthalten ganze Nachweise, also auch andere Standorte und einige Tage um den Zeitraum.",
    "Un enlace muestra horarios diarios, correcciones y archivos sellados de las fechas que elijas, sin notas, motivos ni tipos de ausencia. No permite cambios y cada uso queda registrado. Los archivos sellados contienen registros completos, así que también muestran otros centros y algunos días en torno al periodo.",
    "يعرض الرابط الأوقات اليومية والتصحيحات والملفات المختومة للتواريخ التي تختارها، دون ملاحظات أو أسباب أو أنواع غياب. لا يسمح بأي تغيير، ويُسجَّل كل استخدام. تحتوي الملفات المختومة على كشوف كاملة، فتُظهر أيضًا مواقع أخرى وبعض الأيام حول الفترة.",
  ],
  none: ["No active links.", "Keine aktiven Links.", "No hay enlaces activos.", "لا توجد روابط سارية."],
  add: ["New link", "Neuer Link", "Nuevo enlace", "رابط جديد"],
  make: ["Create link", "Link erstellen", "Crear enlace", "إنشاء الرابط"],
  label: ["Who is it for?", "Für wen?", "¿Para quién es?", "لمن الرابط؟"],
  label_hint: ["The inspector sees this.", "Der Prüfer sieht diese Angabe.", "La inspección verá este texto.", "سيظهر هذا للمفتش."],
  sites: [
    "Sites (choose none for the whole company)",
    "Standorte (ohne Auswahl das ganze Unternehmen)",
    "Centros (ninguno para toda la empresa)",
    "المواقع (اتركها دون اختيار للشركة كلها)",
  ],
  days: ["Days until the link expires", "Gültigkeit in Tagen", "Días de validez", "مدة الصلاحية بالأيام"],
  once: [
    "Copy the link now, because it is shown only once. Anyone who has it can read these records.",
    "Kopieren Sie den Link jetzt, denn er wird nur einmal angezeigt. Wer ihn hat, kann diese Aufzeichnungen lesen.",
    "Copia el enlace ahora, porque solo se muestra una vez. Quien lo tenga podrá leer estos registros.",
    "انسخ الرابط الآن، فلن يظهر مرة أخرى. يمكن لكل من يملكه قراءة هذه السجلات.",
  ],
  limit: [
    "There are too many active links. End one first.",
    "Es gibt zu viele aktive Links. Beenden Sie zuerst einen.",
    "Hay demasiados enlaces activos. Anula uno primero.",
    "الروابط السارية كثيرة. أنهِ أحدها أولًا.",
  ],
  expires: ["Expires {time}", "Gültig bis {time}", "Caduca el {time}", "ينتهي في {time}"],
  end: ["End", "Beenden", "Anular", "إنهاء"],
  ended: ["Link ended", "Link beendet", "Enlace anulado", "أُنهي الرابط"],
  sure: [
    "End the link for {name}? It stops working at once.",
    "Den Link für {name} beenden? Er funktioniert sofort nicht mehr.",
    "¿Anular el enlace para {name}? Dejará de funcionar de inmediato.",
    "هل تريد إنهاء رابط {name}؟ سيتوقف فورًا.",
  ],
  log: ["Latest uses", "Letzte Zugriffe", "Últimos usos", "آخر الاستخدامات"],
  upgrading: [
    "Links will be available once Punchclock has been updated.",
    "Links sind verfügbar, sobald Punchclock aktualisiert ist.",
    "Los enlaces estarán disponibles cuando termine la actualización de Punchclock.",
    "ستتوفر الروابط بعد اكتمال تحديث Punchclock.",
  ],
});
