import { texts } from "./text";

/** Words that many screens use. */
export const word = texts({
  save: ["Save", "Speichern", "Guardar", "حفظ", "保存"],
  saved: ["Saved", "Gespeichert", "Guardado", "تم الحفظ", "已保存"],
  cancel: ["Cancel", "Abbrechen", "Cancelar", "إلغاء", "取消"],
  close: ["Close", "Schließen", "Cerrar", "إغلاق", "关闭"],
  add: ["Add", "Hinzufügen", "Añadir", "إضافة", "添加"],
  edit: ["Edit", "Bearbeiten", "Editar", "تعديل", "编辑"],
  remove: ["Remove", "Entfernen", "Quitar", "إزالة", "移除"],
  undo: ["Undo", "Rückgängig", "Deshacer", "تراجع", "撤销"],
  print: ["Print", "Drucken", "Imprimir", "طباعة", "打印"],
  search: ["Search", "Suchen", "Buscar", "بحث", "搜索"],
  name: ["Name", "Name", "Nombre", "الاسم", "姓名"],
  thingName: ["Name", "Name", "Nombre", "الاسم", "名称"],
  team: ["Team", "Team", "Equipo", "الفريق", "部门"],
  date: ["Date", "Datum", "Fecha", "التاريخ", "日期"],
  from: ["From", "Von", "Desde", "من", "从"],
  to: ["To", "Bis", "Hasta", "إلى", "至"],
  previous: ["Previous", "Zurück", "Anterior", "السابق", "上一页"],
  next: ["Next", "Weiter", "Siguiente", "التالي", "下一页"],
  nextStep: ["Next", "Weiter", "Siguiente", "التالي", "下一步"],
  loading: ["Loading…", "Wird geladen …", "Cargando…", "جارٍ التحميل…", "加载中…"],
  retry: ["Try again", "Erneut versuchen", "Reintentar", "إعادة المحاولة", "重试"],
});

/** What a person reads for each error code of the API, unless the screen knows better. */
export const problem = texts({
  awaits_review: [
    "Your access is paused. Ask an owner to keep it under Settings, Access.",
    "Ihr Zugriff ruht. Bitten Sie einen Inhaber, ihn in den Einstellungen zu behalten.",
    "Tu acceso está en pausa. Pide a un propietario que lo conserve en Ajustes.",
    "صلاحيتك متوقفة. اطلب من أحد المالكين إبقاءها من الإعدادات.",
    "您的权限已暂停。请让所有者在“设置”中确认保留。",
  ],
  invalid: [
    "Check your entries and try again.",
    "Bitte prüfen Sie Ihre Eingaben.",
    "Revisa los datos e inténtalo de nuevo.",
    "راجع البيانات ثم حاول مجددًا.",
    "请检查填写的内容后重试。",
  ],
  field: [
    "Check “{field}” and try again.",
    "Bitte prüfen Sie „{field}“.",
    "Revisa «{field}».",
    "راجع «{field}».",
    "请检查“{field}”后重试。",
  ],
  forbidden: [
    "You don’t have permission to do this.",
    "Dafür fehlt Ihnen die Berechtigung.",
    "No tienes permiso para hacer esto.",
    "ليست لديك صلاحية لذلك.",
    "您无权执行此操作。",
  ],
  unauthenticated: [
    "Please sign in again.",
    "Bitte melden Sie sich erneut an.",
    "Vuelve a iniciar sesión.",
    "يرجى تسجيل الدخول مجددًا.",
    "请重新登录。",
  ],
  not_found: ["We couldn’t find that.", "Das wurde nicht gefunden.", "No se ha encontrado.", "تعذر العثور على ذلك.", "未找到该内容。"],
  conflict: [
    "This has changed in the meantime. Reload and try again.",
    "Das wurde inzwischen geändert. Bitte neu laden.",
    "Esto ha cambiado. Recarga la página.",
    "تغيّرت البيانات. أعد تحميل الصفحة.",
    "内容已被更改，请刷新后重试。",
  ],
  overtaken: [
    "This changed while you were editing, so nothing was saved. Your entries are still here. Check these changes, then try again:",
    "Das wurde inzwischen geändert, daher wurde nichts gespeichert. Ihre Eingaben sind noch da. Prüfen Sie diese Änderungen und versuchen Sie es erneut:",
    "Esto cambió mientras editabas y no se ha guardado nada. Tus datos siguen aquí. Revisa estos cambios e inténtalo de nuevo:",
    "تغيّرت البيانات أثناء تعديلك فلم يُحفظ شيء. ما أدخلته ما زال هنا. راجع هذه التغييرات ثم حاول مجددًا:",
    "您编辑期间内容已被更改，因此未保存。您填写的内容仍在。请查看以下更改后重试：",
  ],
  too_large: [
    "That’s too much at once.",
    "Das ist zu viel auf einmal.",
    "Son demasiados datos a la vez.",
    "البيانات أكبر من المسموح.",
    "一次提交的内容过多。",
  ],
  suspended: [
    "Your company is suspended or closed, so this can’t be done. Ask the operator of this service.",
    "Ihre Firma ist gesperrt oder geschlossen, daher ist das nicht möglich. Wenden Sie sich an den Betreiber dieses Dienstes.",
    "Tu empresa está suspendida o cerrada, así que no se puede hacer. Consulta al operador de este servicio.",
    "شركتك معلّقة أو مغلقة، لذا لا يمكن تنفيذ ذلك. تواصل مع مشغّل الخدمة.",
    "贵公司已被暂停或关闭，因此无法执行此操作。请联系本服务的运营方。",
  ],
  unavailable: [
    "Can’t reach Punchclock right now. Try again in a moment.",
    "Punchclock ist gerade nicht erreichbar. Bitte gleich erneut versuchen.",
    "Punchclock no está disponible. Inténtalo en un momento.",
    "تعذر الاتصال بالخدمة. حاول بعد قليل.",
    "暂时无法连接 Punchclock，请稍后重试。",
  ],
});

const rule = texts({
  own_pay: [
    "You can’t change your own paid hours, balances or employment, your own site, job or work pattern, or rules that only you have. Ask another manager or an owner. An owner can also allow it in Settings.",
    "Ihre eigenen bezahlten Stunden, Salden und Beschäftigungszeiten können Sie nicht ändern, ebenso wenig Ihren Standort, Ihre Tätigkeit, Ihr Arbeitszeitmodell oder Regeln, die nur für Sie gelten. Bitten Sie eine andere Führungskraft oder einen Inhaber. Inhaber können es auch in den Einstellungen erlauben.",
    "No puedes cambiar tus propias horas pagadas, saldos ni fechas de empleo, ni tu centro, puesto u horario, ni las reglas que solo se aplican a ti. Pídeselo a otro responsable o a un propietario. Un propietario también puede permitirlo en Ajustes.",
    "لا يمكنك تغيير ساعاتك المدفوعة أو أرصدتك أو فترة عملك، ولا موقعك أو وظيفتك أو نمط عملك، ولا القواعد التي تنطبق عليك وحدك. اطلب ذلك من مدير آخر أو من المالك. ويمكن للمالك أيضًا السماح بذلك في الإعدادات.",
    "您不能更改本人的计薪工时、余额、在职信息、地点、岗位、班制，或只适用于您的规则。请联系其他主管或所有者。所有者也可以在“设置”中允许此操作。",
  ],
  too_large_company: [
    "That’s more than your company can store of this kind. Add less, or remove entries you no longer need.",
    "So viele Einträge dieser Art kann Ihr Unternehmen nicht speichern. Fügen Sie weniger hinzu oder entfernen Sie nicht mehr benötigte.",
    "Tu empresa no puede guardar tantas entradas de este tipo. Añade menos o quita las que ya no necesites.",
    "هذا أكثر مما يمكن لشركتك تخزينه من هذا النوع. أضف عددًا أقل أو أزل ما لم تعد تحتاج إليه.",
    "此类数据已超出公司的存储上限。请少添加一些，或删除不再需要的记录。",
  ],
  conflict_badge: [
    "One person’s ID can’t be someone else’s badge number, or their punches would get mixed up. Choose another.",
    "Die ID einer Person darf nicht die Ausweisnummer einer anderen sein, sonst werden Buchungen vertauscht. Wählen Sie eine andere.",
    "El ID de una persona no puede ser el número de tarjeta de otra, porque se mezclarían sus fichajes. Elige otro.",
    "لا يمكن أن يكون معرّف شخص رقم بطاقة شخص آخر، وإلا اختلطت تسجيلاتهما. اختر رقمًا آخر.",
    "工号不能与他人的卡号相同，否则打卡会混淆。请换一个。",
  ],
  conflict_employee: [
    "This ID is in use, or belonged to someone whose data was erased. Choose another.",
    "Diese ID ist vergeben oder gehörte einer Person, deren Daten gelöscht wurden. Wählen Sie eine andere.",
    "Este ID está en uso o era de alguien cuyos datos se borraron. Elige otro.",
    "هذا المعرّف مستخدم أو كان لشخص مُحيت بياناته. اختر معرّفًا آخر.",
    "此工号已被使用，或属于数据已清除的员工。请换一个。",
  ],
  conflict_email: [
    "Someone else has this email address.",
    "Diese E-Mail-Adresse ist bereits vergeben.",
    "Este correo ya está en uso.",
    "هذا البريد مستخدم بالفعل.",
    "此邮箱已被他人使用。",
  ],
  conflict_active_to: [
    "Remove this person’s owner role first.",
    "Entfernen Sie zuerst die Inhaberrolle.",
    "Quítale primero el rol de propietario.",
    "أزل دور المالك أولًا.",
    "请先移除此人的所有者角色。",
  ],
});

/** Explains the refusals that forms and the lines of a file have in common. A line is never forbidden, only invalid. */
export const brokenRule = ({ code, field }: { code: string; field?: string }): string | undefined =>
  field === "self_approval" ? rule("own_pay") : rule.maybe(`${code}_${field}`);
