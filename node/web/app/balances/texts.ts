import type { Schemas } from "../lib/api";
import type { Explain } from "../lib/form";
import { date } from "../lib/format";
import { locale, texts } from "../lib/text";
import { kindName } from "../requests/kinds";
import { quantity } from "./statement";

export const t = texts({
  rules: ["Rules by year", "Regeln nach Jahr", "Reglas por año", "القواعد حسب السنة"],
  rulesHint: [
    "A rule sets the allowance, how it is earned and its carry-over from a year on. Earlier years stay as they are.",
    "Eine Regel legt Anspruch, Erwerb und Übertrag ab einem Jahr fest. Frühere Jahre bleiben unverändert.",
    "Una regla fija la asignación, su devengo y su traslado a partir de un año. Los años anteriores no cambian.",
    "تحدد القاعدة الاستحقاق وطريقة اكتسابه وترحيله ابتداءً من سنة معينة. لا تتغير السنوات السابقة.",
  ],
  allYears: [
    "Applies to every year without a rule, including past ones.",
    "Gilt für alle Jahre ohne Regel, auch für vergangene.",
    "Se aplica a todos los años sin regla, incluidos los pasados.",
    "يسري على كل سنة بلا قاعدة، بما فيها السنوات الماضية.",
  ],
  addRule: ["Add rule", "Regel hinzufügen", "Añadir regla", "إضافة قاعدة"],
  fromYear: ["From the year", "Ab dem Jahr", "Desde el año", "ابتداءً من سنة"],
  since: ["{kind} from {year}", "{kind} ab {year}", "{kind} desde {year}", "{kind} من {year}"],
  unit: ["Kept in", "Geführt in", "Unidad", "الوحدة"],
  yearly: ["In full each year", "Jährlich in voller Höhe", "Completo cada año", "كاملًا كل سنة"],
  prorated: [
    "Pro rata for joiners and leavers",
    "Anteilig bei Ein- und Austritt",
    "Proporcional en altas y bajas",
    "بالتناسب مع مدة التوظيف",
  ],
  monthly: ["Month by month", "Monatlich", "Mes a mes", "شهريًا"],
  worked: ["By hours worked", "Nach Arbeitsstunden", "Por horas trabajadas", "حسب ساعات العمل"],
  percent: ["Percent of hours worked", "Prozent der Arbeitsstunden", "Porcentaje de las horas trabajadas", "النسبة المئوية من ساعات العمل"],
  percentHint: ["Up to the allowance.", "Höchstens der Jahresanspruch.", "Hasta la asignación anual.", "بحد أقصى الاستحقاق السنوي."],
  rest: ["Unused leave", "Restanspruch", "Saldo no usado", "الرصيد غير المستخدم"],
  lapses: ["Ends with the year", "Verfällt am Jahresende", "Caduca a fin de año", "ينتهي بنهاية السنة"],
  carries: ["Carries over", "Wird übertragen", "Se traslada", "يُرحّل"],
  cap: ["At most", "Höchstens", "Como máximo", "بحد أقصى"],
  expires: ["Usable until", "Nutzbar bis", "Válido hasta", "صالح حتى"],
  inLieu: ["Uses flexitime from", "Verbraucht Gleitzeit ab", "Usa la bolsa de horas desde", "يُخصم من رصيد الساعات من"],
  inLieuHint: ["Only for time off in lieu.", "Nur für Freizeitausgleich.", "Solo para descansos compensatorios.", "للإجازة التعويضية فقط."],
  date: ["Date", "Datum", "Fecha", "التاريخ"],
  signHint: [
    "A negative number lowers the balance.",
    "Eine negative Zahl senkt den Saldo.",
    "Un número negativo reduce el saldo.",
    "الرقم السالب يخفض الرصيد.",
  ],
  leaveYear: ["Leave year", "Urlaubsjahr", "Año de vacaciones", "سنة الإجازات"],
  moveYear: ["Change start", "Beginn ändern", "Cambiar inicio", "تغيير البداية"],
  yearStarts: ["Starts on", "Beginnt am", "Empieza el", "تبدأ في"],
  yearHint: [
    "The balances of all years are recalculated.",
    "Die Salden aller Jahre werden neu berechnet.",
    "Se recalculan los saldos de todos los años.",
    "يُعاد حساب أرصدة جميع السنوات.",
  ],
  yearFixed: [
    "Leave is carried over from years whose records were deleted, so the start cannot change.",
    "Der Beginn ist nicht änderbar, weil Urlaub aus bereits gelöschten Jahren übertragen wird.",
    "El inicio no puede cambiar porque se traslada saldo de años ya eliminados.",
    "لا يمكن تغيير البداية لوجود رصيد مرحّل من سنوات حُذفت سجلاتها.",
  ],
  fromDate: ["Or from a date", "Oder ab einem Datum", "O desde una fecha", "أو ابتداءً من تاريخ"],
  fromDateHint: [
    "For a change during the year, such as to part-time.",
    "Für eine Änderung im Jahr, etwa auf Teilzeit.",
    "Para un cambio durante el año, por ejemplo a jornada parcial.",
    "لتغيير خلال السنة، كالانتقال إلى دوام جزئي.",
  ],
  highest: ["Highest balance", "Höchstsaldo", "Saldo máximo", "الحد الأقصى للرصيد"],
  highestHint: ["Nothing is earned above it.", "Darüber wird nichts erworben.", "Por encima no se devenga nada.", "لا يُكتسب شيء فوقه."],
  runHint: [
    "Selects the pay run. The entry belongs to the leave year {year}.",
    "Bestimmt die Abrechnung. Die Buchung gehört zum Urlaubsjahr {year}.",
    "Determina la nómina. El movimiento pertenece al año de vacaciones {year}.",
    "يحدد دورة الرواتب. يتبع القيد سنة الإجازات {year}.",
  ],
  openingHint: [
    "All that is left on that date, including what the year has earned. It replaces everything earlier.",
    "Der gesamte Rest an diesem Tag, mit dem im Jahr erworbenen Anspruch. Er ersetzt alles Frühere.",
    "Todo lo que queda en esa fecha, incluido lo devengado en el año. Sustituye todo lo anterior.",
    "كل المتبقي في ذلك التاريخ، بما فيه المكتسب خلال السنة. يحل محل كل ما سبقه.",
  ],
  carried: ["Of which carried over", "Davon Übertrag", "Parte trasladada", "منه رصيد مرحّل"],
  exceeds: [
    "This payout exceeds the available balance.",
    "Diese Auszahlung übersteigt den verfügbaren Saldo.",
    "Este pago supera el saldo disponible.",
    "هذا الصرف يتجاوز الرصيد المتاح.",
  ],
  overdraw: ["Allow a negative balance", "Negativen Saldo zulassen", "Permitir saldo negativo", "السماح برصيد سالب"],
  short: ["Exceeds the flexitime balance", "Übersteigt den Gleitzeitsaldo", "Supera la bolsa de horas", "يتجاوز رصيد الساعات"],
  unearned: [
    "Not yet earned by then: {amount}",
    "Bis dahin noch nicht erworben: {amount}",
    "Aún sin devengar para entonces: {amount}",
    "غير مكتسب حتى ذلك الحين: {amount}",
  ],
  payouts: ["Payouts", "Auszahlungen", "Pagos de saldos", "الأرصدة المصروفة"],
  payoutsHint: [
    "Pay these separately unless your export layout includes payouts.",
    "Gesondert auszahlen, falls das Exportlayout keine Auszahlungen enthält.",
    "Se pagan aparte si el formato de exportación no incluye los pagos de saldos.",
    "تُدفع منفصلة ما لم يتضمن تنسيق التصدير الأرصدة المصروفة.",
  ],
  closed: [
    "This would change a closed pay run. Use a later date, or reopen it.",
    "Das würde eine abgeschlossene Abrechnung ändern. Späteres Datum wählen oder sie wieder öffnen.",
    "Esto cambiaría una nómina cerrada. Usa una fecha posterior o reábrela.",
    "سيغيّر هذا دورة رواتب مغلقة. اختر تاريخًا لاحقًا أو أعد فتحها.",
  ],
});

export const explainClosed: Explain = ({ code, field }) => {
  if (field === "overdraw") return t("exceeds");
  return code === "conflict" && field !== "id" ? t("closed") : undefined;
};

export type Rule = Schemas["LeaveRule"];

export const monthDay = (text: string): string => date(`2001-${text}`, { day: "numeric", month: "long" });

export const yearStart = (month = 1): string => monthDay(`${String(month).padStart(2, "0")}-01`);

export const ruleName = (rule: Rule): string =>
  t("since", {
    kind: kindName(rule.kind),
    year: rule.from ? date(rule.from, { day: "numeric", month: "short", year: "numeric" }) : String(rule.from_year),
  });

export const ruleText = ({ accrual, percent, carry_over: carry, ...rule }: Rule): string =>
  [
    (rule.days ?? rule.hours) !== undefined && quantity(rule),
    accrual && t(accrual),
    percent && `${percent.toLocaleString(locale())}%`,
    rule.max_balance && `${t("highest")} ${quantity(rule.max_balance)}`,
    carry && t("carries"),
    carry && (carry.days ?? carry.hours) !== undefined && `${t("cap")} ${quantity(carry)}`,
    carry?.expires && `${t("expires")} ${monthDay(carry.expires)}`,
  ]
    .filter(Boolean)
    .join(" · ");
