import { texts } from "../lib/text";

export const t = texts({
  all: ["Who has access", "Wer Zugang hat", "Quién tiene acceso", "من يملك صلاحية الدخول"],
  all_hint: [
    "Every device, invitation, passkey, link and key that opens this company. Work accounts, and sign-in links from your administrator, are not listed.",
    "Alle Geräte, Einladungen, Passkeys, Links und Schlüssel für dieses Unternehmen. Arbeitskonten und Anmeldelinks Ihrer Administration fehlen hier.",
    "Todos los dispositivos, invitaciones, llaves de acceso, enlaces y claves de esta empresa. No aparecen las cuentas de trabajo ni los enlaces de tu administrador.",
    "كل الأجهزة والدعوات ومفاتيح المرور والروابط والمفاتيح الخاصة بهذه الشركة. لا تظهر حسابات العمل ولا روابط الدخول من مسؤول النظام.",
  ],
  none: ["Nothing found.", "Nichts gefunden.", "No se encontró nada.", "لم يُعثر على شيء."],
  keys: ["API keys", "API-Schlüssel", "Claves de API", "مفاتيح API"],
  keys_hint: [
    "A key lets a program, such as your HR or payroll system, use Punchclock. It belongs to the company, so it keeps working when you sign out.",
    "Mit einem Schlüssel kann ein Programm wie Ihr Personal- oder Lohnsystem Punchclock nutzen. Er gehört dem Unternehmen und funktioniert weiter, wenn Sie sich abmelden.",
    "Una clave permite que un programa, como el de personal o nóminas, use Punchclock. Pertenece a la empresa, así que sigue funcionando cuando cierras sesión.",
    "يتيح المفتاح لبرنامج مثل نظام الموارد البشرية أو الرواتب استخدام Punchclock. وهو ملك للشركة، فيبقى ساريًا بعد تسجيل خروجك.",
  ],
  no_keys: ["No API keys yet.", "Noch keine API-Schlüssel.", "Aún no hay claves de API.", "لا توجد مفاتيح API بعد."],
  add: ["New key", "Neuer Schlüssel", "Nueva clave", "مفتاح جديد"],
  make: ["Create key", "Schlüssel erstellen", "Crear clave", "إنشاء المفتاح"],
  name: ["Name of the program", "Name des Programms", "Nombre del programa", "اسم البرنامج"],
  name_hint: [
    "History shows its changes under this name.",
    "Der Verlauf zeigt seine Änderungen unter diesem Namen.",
    "El historial muestra sus cambios con este nombre.",
    "يعرض السجل تغييراته بهذا الاسم.",
  ],
  days: ["Days until the key expires", "Gültigkeit in Tagen", "Días de validez", "مدة الصلاحية بالأيام"],
  days_hint: [
    "Leave this empty for a key that does not expire.",
    "Ohne Angabe läuft der Schlüssel nicht ab.",
    "Déjalo vacío para que la clave no caduque.",
    "اتركه فارغًا لمفتاح لا تنتهي صلاحيته.",
  ],
  choose: [
    "Choose at least one thing that the key may do.",
    "Wählen Sie mindestens eine Berechtigung.",
    "Elige al menos un permiso.",
    "اختر صلاحية واحدة على الأقل.",
  ],
  once: [
    "Copy the key now, because it is shown only once. Keep it as secret as a password.",
    "Kopieren Sie den Schlüssel jetzt, denn er wird nur einmal angezeigt. Halten Sie ihn geheim wie ein Passwort.",
    "Copia la clave ahora, porque solo se muestra una vez. Guárdala como una contraseña.",
    "انسخ المفتاح الآن، فلن يظهر مرة أخرى. احفظه سريًا مثل كلمة المرور.",
  ],
  limit: [
    "There are too many keys. End one first.",
    "Es gibt zu viele Schlüssel. Beenden Sie zuerst einen.",
    "Hay demasiadas claves. Anula una primero.",
    "المفاتيح كثيرة. أنهِ أحدها أولًا.",
  ],
  made_by: ["Made by {name}", "Erstellt von {name}", "Creado por {name}", "أنشأه {name}"],
  by_operator: ["Made by an administrator", "Von der Administration erstellt", "Creado por un administrador", "أنشأه مسؤول النظام"],
  invited_by: ["Invited by {name}", "Eingeladen von {name}", "Invitación de {name}", "بدعوة من {name}"],
  kept_by: ["Kept by {name}", "Behalten von {name}", "Conservada por {name}", "أبقاه {name}"],
  expires: ["Expires {time}", "Gültig bis {time}", "Caduca el {time}", "ينتهي في {time}"],
  used: ["Last used around {time}", "Zuletzt genutzt etwa {time}", "Último uso hacia el {time}", "آخر استخدام نحو {time}"],
  unused: ["Never used", "Nie genutzt", "Sin usar", "لم يُستخدم"],
  orphaned: [
    "{name} is no longer an owner, and may still know this key. Keep it, or end it and create a new one.",
    "{name} ist nicht mehr Inhaber und kennt diesen Schlüssel vielleicht noch. Behalten Sie ihn, oder beenden Sie ihn und erstellen Sie einen neuen.",
    "{name} ya no es propietario y puede conocer aún esta clave. Consérvala, o anúlala y crea otra.",
    "لم يعد {name} مالكًا وقد يعرف هذا المفتاح. أبقِه، أو أنهِه وأنشئ غيره.",
  ],
  end: ["End", "Beenden", "Anular", "إنهاء"],
  keep: ["Keep", "Behalten", "Conservar", "إبقاء"],
  sure: [
    "End this? It stops working within seconds: {name}",
    "Beenden? Dieser Zugang funktioniert in wenigen Sekunden nicht mehr: {name}",
    "¿Anular este acceso? Dejará de funcionar en segundos: {name}",
    "هل تريد الإنهاء؟ سيتوقف خلال ثوانٍ: {name}",
  ],
  upgrading: [
    "This will be available once Punchclock has been updated.",
    "Das ist verfügbar, sobald Punchclock aktualisiert ist.",
    "Estará disponible cuando termine la actualización de Punchclock.",
    "سيتوفر هذا بعد اكتمال تحديث Punchclock.",
  ],
});

export const kindWord = texts({
  device: ["Device", "Gerät", "Dispositivo", "جهاز"],
  invitation: ["Unused invitation", "Ungenutzte Einladung", "Invitación sin usar", "دعوة غير مستخدمة"],
  passkey: ["Passkey", "Passkey", "Llave de acceso", "مفتاح مرور"],
  recovery: ["Recovery codes", "Wiederherstellungscodes", "Códigos de recuperación", "رموز الاسترداد"],
  calendar: ["Calendar link", "Kalenderlink", "Enlace de calendario", "رابط التقويم"],
  inspection: ["Inspector’s link", "Link für Prüfer", "Enlace de inspección", "رابط مفتش"],
  key: ["API key", "API-Schlüssel", "Clave de API", "مفتاح API"],
});

export const proofWord = texts({
  command: ["with a command", "per Befehl", "con un comando", "بأمر"],
  session: ["on a signed-in device", "auf einem angemeldeten Gerät", "en un dispositivo con sesión", "من جهاز مسجَّل"],
  token: ["with a work account or link", "per Arbeitskonto oder Link", "con una cuenta de trabajo o un enlace", "بحساب عمل أو رابط"],
  own_device: ["on their own device", "auf dem eigenen Gerät", "en su propio dispositivo", "من جهازه"],
  mail: ["with a code by email", "per E-Mail-Code", "con un código por correo", "برمز عبر البريد"],
  passkey: ["with a passkey", "per Passkey", "con una llave de acceso", "بمفتاح مرور"],
  recovery: ["with a recovery code", "per Wiederherstellungscode", "con un código de recuperación", "برمز استرداد"],
});
