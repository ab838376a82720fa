import { texts } from "./text";

/** Words that many screens use. */
export const word = texts({
  save: ["Save", "Speichern", "Guardar", "حفظ"],
  saved: ["Saved", "Gespeichert", "Guardado", "تم الحفظ"],
  cancel: ["Cancel", "Abbrechen", "Cancelar", "إلغاء"],
  close: ["Close", "Schließen", "Cerrar", "إغلاق"],
  add: ["Add", "Hinzufügen", "Añadir", "إضافة"],
  edit: ["Edit", "Bearbeiten", "Editar", "تعديل"],
  remove: ["Remove", "Entfernen", "Quitar", "إزالة"],
  undo: ["Undo", "Rückgängig", "Deshacer", "تراجع"],
  print: ["Print", "Drucken", "Imprimir", "طباعة"],
  search: ["Search", "Suchen", "Buscar", "بحث"],
  name: ["Name", "Name", "Nombre", "الاسم"],
  team: ["Team", "Team", "Equipo", "الفريق"],
  date: ["Date", "Datum", "Fecha", "التاريخ"],
  from: ["From", "Von", "Desde", "من"],
  to: ["To", "Bis", "Hasta", "إلى"],
  previous: ["Previous", "Zurück", "Anterior", "السابق"],
  next: ["Next", "Weiter", "Siguiente", "التالي"],
  loading: ["Loading…", "Wird geladen …", "Cargando…", "جارٍ التحميل…"],
  retry: ["Try again", "Erneut versuchen", "Reintentar", "إعادة المحاولة"],
});

/** What a person reads for each error code of the API, unless the screen knows better. */
export const problem = texts({
  invalid: [
    "Check your entries and try again.",
    "Bitte prüfen Sie Ihre Eingaben.",
    "Revisa los datos e inténtalo de nuevo.",
    "راجع البيانات ثم حاول مجددًا.",
  ],
  field: ["Check “{field}” and try again.", "Bitte prüfen Sie „{field}“.", "Revisa «{field}».", "راجع «{field}»."],
  forbidden: [
    "You don’t have permission to do this.",
    "Dafür fehlt Ihnen die Berechtigung.",
    "No tienes permiso para hacer esto.",
    "ليست لديك صلاحية لذلك.",
  ],
  unauthenticated: ["Please sign in again.", "Bitte melden Sie sich erneut an.", "Vuelve a iniciar sesión.", "يرجى تسجيل الدخول مجددًا."],
  not_found: ["We couldn’t find that.", "Das wurde nicht gefunden.", "No se ha encontrado.", "تعذر العثور على ذلك."],
  conflict: [
    "This has changed in the meantime. Reload and try again.",
    "Das wurde inzwischen geändert. Bitte neu laden.",
    "Esto ha cambiado. Recarga la página.",
    "تغيّرت البيانات. أعد تحميل الصفحة.",
  ],
  overtaken: [
    "This changed while you were editing, so nothing was saved. Your entries are still here. Check these changes, then try again:",
    "Das wurde inzwischen geändert, daher wurde nichts gespeichert. Ihre Eingaben sind noch da. Prüfen Sie diese Änderungen und versuchen Sie es erneut:",
    "Esto cambió mientras editabas y no se ha guardado nada. Tus datos siguen aquí. Revisa estos cambios e inténtalo de nuevo:",
    "تغيّرت البيانات أثناء تعديلك فلم يُحفظ شيء. ما أدخلته ما زال هنا. راجع هذه التغييرات ثم حاول مجددًا:",
  ],
  too_large: ["That’s too much at once.", "Das ist zu viel auf einmal.", "Son demasiados datos a la vez.", "البيانات أكبر من المسموح."],
  unavailable: [
    "Can’t reach Punchclock right now. Try again in a moment.",
    "Punchclock ist gerade nicht erreichbar. Bitte gleich erneut versuchen.",
    "Punchclock no está disponible. Inténtalo en un momento.",
    "تعذر الاتصال بالخدمة. حاول بعد قليل.",
  ],
});

const rule = texts({
  own_pay: [
    "You can’t change your own paid hours, balances or employment, your own site, job or work pattern, or rules that only you have. Ask another manager or an owner. An owner can also allow it in Settings.",
    "Ihre eigenen bezahlten Stunden, Salden und Beschäftigungszeiten können Sie nicht ändern, ebenso wenig Ihren Standort, Ihre Tätigkeit, Ihr Arbeitszeitmodell oder Regeln, die nur für Sie gelten. Bitten Sie eine andere Führungskraft oder einen Inhaber. Inhaber können es auch in den Einstellungen erlauben.",
    "No puedes cambiar tus propias horas pagadas, saldos ni fechas de empleo, ni tu centro, puesto u horario, ni las reglas que solo se aplican a ti. Pídeselo a otro responsable o a un propietario. Un propietario también puede permitirlo en Ajustes.",
    "لا يمكنك تغيير ساعاتك المدفوعة أو أرصدتك أو فترة عملك، ولا موقعك أو وظيفتك أو نمط عملك، ولا القواعد التي تنطبق عليك وحدك. اطلب ذلك من مدير آخر أو من المالك. ويمكن للمالك أيضًا السماح بذلك في الإعدادات.",
  ],
  too_large_company: [
    "That’s more than your company can store of this kind. Add less, or remove entries you no longer need.",
    "So viele Einträge dieser Art kann Ihr Unternehmen nicht speichern. Fügen Sie weniger hinzu oder entfernen Sie nicht mehr benötigte.",
    "Tu empresa no puede guardar tantas entradas de este tipo. Añade menos o quita las que ya no necesites.",
    "هذا أكثر مما يمكن لشركتك تخزينه من هذا النوع. أضف عددًا أقل أو أزل ما لم تعد تحتاج إليه.",
  ],
  conflict_badge: [
    "One person’s ID can’t be someone else’s badge number, or their punches would get mixed up. Choose another.",
    "Die ID einer Person darf nicht die Ausweisnummer einer anderen sein, sonst werden Buchungen vertauscht. Wählen Sie eine andere.",
    "El ID de una persona no puede ser el número de tarjeta de otra, porque se mezclarían sus fichajes. Elige otro.",
    "لا يمكن أن يكون معرّف شخص رقم بطاقة شخص آخر، وإلا اختلطت تسجيلاتهما. اختر رقمًا آخر.",
  ],
  conflict_employee: [
    "This ID is in use, or belonged to someone whose data was erased. Choose another.",
    "Diese ID ist vergeben oder gehörte einer Person, deren Daten gelöscht wurden. Wählen Sie eine andere.",
    "Este ID está en uso o era de alguien cuyos datos se borraron. Elige otro.",
    "هذا المعرّف مستخدم أو كان لشخص مُحيت بياناته. اختر معرّفًا آخر.",
  ],
  conflict_email: [
    "Someone else has this email address.",
    "Diese E-Mail-Adresse ist bereits vergeben.",
    "Este correo ya está en uso.",
    "هذا البريد مستخدم بالفعل.",
  ],
  conflict_active_to: [
    "Remove this person’s owner role first.",
    "Entfernen Sie zuerst die Inhaberrolle.",
    "Quítale primero el rol de propietario.",
    "أزل دور المالك أولًا.",
  ],
});

/** Explains the refusals that forms and the lines of a file have in common. A line is never forbidden, only invalid. */
export const brokenRule = ({ code, field }: { code: string; field?: string }): string | undefined =>
  field === "self_approval" ? rule("own_pay") : rule.maybe(`${code}_${field}`);
