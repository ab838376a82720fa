import { texts } from "../lib/text";

/** The words of the tabs and folds that group the settings. */
export const tabWord = texts({
  time_off: ["Holidays and leave", "Feiertage und Urlaub", "Festivos y ausencias", "العطلات والإجازات", "节假日与假期"],
  workplace: [
    "Kiosks, sites and jobs",
    "Kioske, Standorte, Tätigkeiten",
    "Quioscos, centros y puestos",
    "الأكشاك والمواقع والوظائف",
    "终端、地点与岗位",
  ],
  advanced: ["Advanced", "Erweitert", "Avanzado", "متقدم", "高级"],
  rules: ["{n} rule|{n} rules", "{n} Regel|{n} Regeln", "{n} regla|{n} reglas", "القواعد: {n}", "{n} 条规则"],
  used: ["In use", "Aktiv", "En uso", "قيد الاستخدام", "已启用"],
  more_breaks: [
    "Lunches and short breaks",
    "Mittagspausen und kurze Pausen",
    "Comidas y pausas cortas",
    "الغداء والاستراحات القصيرة",
    "午休与短时休息",
  ],
  leave_pay: ["How leave is paid", "Bezahlung von Abwesenheiten", "Cómo se pagan las ausencias", "طريقة دفع الإجازات", "假期如何计薪"],
  paid: ["Paid", "Bezahlt", "Pagada", "مدفوعة", "带薪"],
  unpaid: ["Unpaid", "Unbezahlt", "Sin sueldo", "غير مدفوعة", "无薪"],
  worked: [
    "Counts as work, like a business trip",
    "Zählt als Arbeit, wie eine Dienstreise",
    "Cuenta como trabajo, como un viaje",
    "تُحتسب عملًا، مثل رحلة عمل",
    "视同出勤，如出差",
  ],
});

/** Says beside a closed fold that it holds rules which apply. */
export const ifUsed = (used: unknown): string | false => Boolean(used) && tabWord("used");
export const ruleCount = (rules: unknown[] = []): string | false => rules.length > 0 && tabWord("rules", { n: rules.length });
