// What upgrades have changed in a company's pay.

import { texts } from "../lib/text";

/** Has a sentence for each correction, under the name that the API gives it. {from} is the first date that it applies to. */
export const corrections = texts({
  rules_6: [
    "Punchclock was upgraded. The new version calculates your hours from {from} on. Closed pay runs and earlier hours stay as they are. " +
      "Approved overtime now counts as planned, so a long day keeps its clock-out. " +
      "A request for time off also covers overtime that arises later in its week, and is refused on a day that is always paid. " +
      "Time off for overtime is neither paid nor deducted as far as the person worked the shift after all. " +
      "Banked hours that were taken or paid out stay settled when rules change, and only the difference to a higher rate is paid. " +
      "Time off from before banking began is no longer deducted, and renewing a contract no longer pays out the balance. " +
      "After a change of the week’s first day, “Hours over 40 a week” uses the same weeks as overtime.",
    "Punchclock wurde aktualisiert. Die neue Version berechnet Ihre Stunden ab dem {from}. Abgeschlossene Abrechnungen und frühere Stunden bleiben, wie sie sind. " +
      "Genehmigte Überstunden gelten jetzt als geplant, sodass auch an einem langen Tag das Gehen zählt. " +
      "Ein Antrag auf Freizeit gilt auch für Überstunden, die später in seiner Woche entstehen, und wird an Tagen abgelehnt, die immer bezahlt werden. " +
      "Überstundenausgleich wird weder bezahlt noch abgezogen, soweit die Person die Schicht doch gearbeitet hat. " +
      "Genommene oder ausgezahlte Stunden bleiben bei Regeländerungen abgegolten; nur die Differenz zu einem höheren Satz wird bezahlt. " +
      "Freizeit aus der Zeit vor dem Konto wird nicht mehr abgezogen, und eine Vertragsverlängerung zahlt das Guthaben nicht mehr aus. " +
      "Nach einer Änderung des Wochenbeginns zählen die Stunden über 40 in denselben Wochen wie die Überstunden.",
    "Punchclock se ha actualizado. La nueva versión calcula tus horas a partir del {from}. Las nóminas cerradas y las horas anteriores no cambian. " +
      "Las horas extra aprobadas cuentan ahora como planificadas, así que una jornada larga conserva su salida. " +
      "Una solicitud de descanso cubre también las horas extra que surjan después en su semana, y se rechaza en los días que siempre se pagan. " +
      "El descanso por horas extra no se paga ni se descuenta en la medida en que la persona acabó trabajando el turno. " +
      "Las horas ya disfrutadas o pagadas siguen saldadas si cambian las reglas, y solo se paga la diferencia con una tarifa mayor. " +
      "Ya no se descuenta el descanso anterior a la bolsa de horas, y renovar un contrato ya no liquida el saldo. " +
      "Tras cambiar el primer día de la semana, las horas por encima de 40 usan las mismas semanas que las horas extra.",
    "تمت ترقية Punchclock. يحسب الإصدار الجديد ساعاتك ابتداءً من {from}. تبقى فترات الرواتب المغلقة والساعات السابقة كما هي. " +
      "يُعدّ العمل الإضافي المعتمد الآن مخططًا، فلا يضيع تسجيل الانصراف في اليوم الطويل. " +
      "يشمل طلب الإجازة أيضًا العمل الإضافي الذي ينشأ لاحقًا في أسبوعه، ويُرفض في الأيام التي يُدفع أجرها دائمًا. " +
      "لا تُدفع إجازة العمل الإضافي ولا تُخصم بقدر ما عمل الشخص من ورديته. " +
      "تبقى الساعات التي أُخذت أو صُرفت مسوّاة عند تغيير القواعد، ولا يُدفع إلا الفرق إن ارتفع المعدل. " +
      "لم تعد الإجازات السابقة لبدء الرصيد تُخصم منه، ولم يعد تجديد العقد يؤدي إلى صرف الرصيد. " +
      "بعد تغيير أول أيام الأسبوع، تُحسب الساعات التي تتجاوز 40 بالأسابيع نفسها التي يُحسب بها العمل الإضافي.",
    "Punchclock 已升级。自 {from} 起的工时由新版本计算。已封账的周期和此前的工时保持不变。" +
      "已批准的加班现在视同排班，工作时间很长的一天也不会丢失下班卡。" +
      "调休申请同样适用于当周之后产生的加班；在一律支付加班费的日子，调休申请会被拒绝。" +
      "调休时间内实际上了班的部分，不再按调休计薪，也不扣减余额。" +
      "已调休或已折算支付的时长在规则变更后仍视为已结清，只补发更高倍率的差额。" +
      "启用调休之前的休假不再扣减余额，续签合同也不再结清余额。" +
      "更改每周起始日后，超过 40 小时的工时与加班按相同的周计算。",
  ],
  rates_by_calendar: [
    "From {from} on, rest days and holidays follow the calendar. A planned rest day, a sixth working day and a night into a holiday now earn their overtime.",
    "Ab dem {from} folgen Ruhe- und Feiertage dem Kalender. Geplante Ruhetage, sechste Arbeitstage und Nächte in einen Feiertag erhalten jetzt ihre Zuschläge.",
    "Desde el {from}, los descansos y festivos siguen el calendario. Un descanso planificado, un sexto día de trabajo y una noche previa a un festivo generan ya sus horas extra.",
    "ابتداءً من {from} تتبع أيام الراحة والعطلات التقويم. صار يوم الراحة المخطَّط ويوم العمل السادس والليلة الممتدة إلى عطلة تُحتسب عملًا إضافيًا.",
    "自 {from} 起，休息日和节假日按日历计算。已排班的休息日、每周第六个工作日以及跨入法定节假日的夜班现在均计加班。",
  ],
  china_rest_days: [
    "From {from} on, the moved weekends in your list of China’s holidays count as rest days. They were paid as holidays, although their make-up days are paid too.",
    "Ab dem {from} gelten die verlegten Wochenenden in Ihrer Liste der chinesischen Feiertage als Ruhetage. Bisher wurden sie wie ihre Ausgleichstage bezahlt, also doppelt.",
    "Desde el {from}, los fines de semana trasladados de tu lista de festivos de China cuentan como descanso. Se pagaban como festivos, aunque sus días de recuperación también se pagan.",
    "ابتداءً من {from} تُعدّ عطلات نهاية الأسبوع المنقولة في قائمة عطلات الصين أيام راحة. كانت تُدفع كعطلات مع أن أيام تعويضها تُدفع أيضًا.",
    "自 {from} 起，中国节假日列表中的调休日按休息日处理。此前这些日期按节假日计薪，而补班日也已计薪。",
  ],
});

export const t = texts({
  unknown: [
    "Punchclock was upgraded, and has changed how it calculates hours from {from} on. Check your next pay run.",
    "Punchclock wurde aktualisiert und berechnet Stunden ab dem {from} anders. Prüfen Sie Ihre nächste Abrechnung.",
    "Punchclock se ha actualizado y calcula las horas de otra forma a partir del {from}. Revisa tu próxima nómina.",
    "تمت ترقية Punchclock وتغيّرت طريقة حساب الساعات ابتداءً من {from}. راجع فترة الرواتب التالية.",
    "Punchclock 已升级，自 {from} 起工时的计算方式有所改变。请核对下一期考勤结算。",
  ],
  title: ["Changes by upgrades", "Änderungen durch Updates", "Cambios por actualizaciones", "تغييرات الترقيات", "升级带来的变更"],
  dismiss: ["Got it", "Verstanden", "Entendido", "حسنًا", "知道了"],
});
