import { texts } from "../lib/text";

export const t = texts({
  seal: ["Seal", "Siegel", "Sello", "الختم"],
  sealed: ["Sealed on {time}", "Versiegelt am {time}", "Sellado el {time}", "خُتمت في {time}"],
  statements: ["1 statement|{n} statements", "1 Nachweis|{n} Nachweise", "1 registro|{n} registros", "الكشوف: {n}"],
  amendments: ["1 amendment|{n} amendments", "1 Nachtrag|{n} Nachträge", "1 rectificación|{n} rectificaciones", "التعديلات: {n}"],
  failing: [
    "Sealing has failed and will be tried again. If this lasts, tell whoever runs the server.",
    "Das Versiegeln ist fehlgeschlagen und wird wiederholt. Bleibt es dabei, informieren Sie den Betreiber des Servers.",
    "El sellado ha fallado y se volverá a intentar. Si sigue así, avisa a quien administra el servidor.",
    "تعذّر الختم وستُعاد المحاولة. إن استمر ذلك فأبلغ مشغّل الخادم.",
  ],
  no_key: [
    "The server has no key for seals. Whoever runs it can add one.",
    "Der Server hat keinen Schlüssel für Siegel. Sein Betreiber kann einen anlegen.",
    "El servidor no tiene clave para sellar. Quien lo administra puede añadirla.",
    "ليس لدى الخادم مفتاح للختم. يمكن لمشغّله إضافة مفتاح.",
  ],
  earlier: [
    "This run was closed before seals were in use. A seal would record it as it is today.",
    "Dieser Zeitraum wurde abgeschlossen, bevor es Siegel gab. Ein Siegel hält den heutigen Stand fest.",
    "Este periodo se cerró antes de que hubiera sellos. El sello lo recogerá tal como está hoy.",
    "أُغلقت هذه الفترة قبل استخدام الأختام. سيحفظها الختم كما هي اليوم.",
  ],
  seal_now: ["Seal now", "Jetzt versiegeln", "Sellar ahora", "اختم الآن"],
  confirmed: [
    "Confirmed by employees: {n} of {total}",
    "Von Beschäftigten bestätigt: {n} von {total}",
    "Confirmados por el personal: {n} de {total}",
    "أكّدها الموظفون: {n} من {total}",
  ],
  unconfirmed: ["Not yet confirmed:", "Noch nicht bestätigt:", "Sin confirmar:", "لم يؤكد بعد:"],
  one: ["One person’s file", "Datei einer Person", "Archivo de una persona", "ملف شخص واحد"],
  one_hint: [
    "Choose whose file to download. People who have left are listed too.",
    "Wählen Sie, wessen Datei Sie herunterladen. Ausgeschiedene sind auch aufgeführt.",
    "Elige de quién descargar el archivo. También aparecen quienes ya se han ido.",
    "اختر صاحب الملف لتنزيله. تشمل القائمة من غادروا العمل.",
  ],
  nobody: ["Nobody found.", "Niemand gefunden.", "No se encontró a nadie.", "لم يُعثر على أحد."],
  verify: [
    "With this key, anyone can check a sealed file and recompute its hours offline:",
    "Mit diesem Schlüssel kann jeder eine versiegelte Datei offline prüfen und ihre Stunden nachrechnen:",
    "Con esta clave, cualquiera puede comprobar un archivo sellado y recalcular sus horas sin conexión:",
    "بهذا المفتاح يمكن لأي شخص التحقق من ملف مختوم وإعادة حساب ساعاته دون اتصال:",
  ],
  reopen: [
    "A sealed record stays as it is, and the reopening is added to it.",
    "Ein versiegelter Stand bleibt erhalten, und das Wiederöffnen wird darin vermerkt.",
    "Lo ya sellado se conserva, y la reapertura se añade al registro.",
    "يبقى السجل المختوم كما هو، وتُضاف إليه إعادة الفتح.",
  ],
});
