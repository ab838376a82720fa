// What upgrades have changed in a company's pay.

import { texts } from "../lib/text";

/** Has a sentence for each correction, under the name that the API gives it. {from} is the first date that it applies to. */
export const corrections = texts({
  rules_6: [
    "Punchclock was upgraded. The new version calculates your hours from {from} on. Closed pay runs and earlier hours stay as they are.",
    "Punchclock wurde aktualisiert. Die neue Version berechnet Ihre Stunden ab dem {from}. Abgeschlossene Abrechnungen und frühere Stunden bleiben, wie sie sind.",
    "Punchclock se ha actualizado. La nueva versión calcula tus horas a partir del {from}. Las nóminas cerradas y las horas anteriores no cambian.",
    "تمت ترقية Punchclock. يحسب الإصدار الجديد ساعاتك ابتداءً من {from}. تبقى فترات الرواتب المغلقة والساعات السابقة كما هي.",
    "Punchclock 已升级。自 {from} 起的工时由新版本计算。已封账的周期和此前的工时保持不变。",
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
