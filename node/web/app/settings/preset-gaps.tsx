// Says what a preset leaves out, wherever one is chosen.

import type { VNode } from "preact";
import { type Text, texts } from "../lib/text";
import type { Preset } from "./presets";

const t = texts({
  title: ["This preset leaves out:", "Diese Vorlage enthält nicht:", "Esta plantilla no incluye:", "لا يشمل هذا القالب:", "此预设不包含："],
});

/** The API has the English texts. One that this page does not know is shown as it comes. */
const gaps: Text[] = [
  [
    "all required breaks, overtime and legal limits",
    "alle Pflichtpausen, Überstunden und gesetzlichen Grenzen",
    "todas las pausas obligatorias, las horas extra y los límites legales",
    "جميع الاستراحات الإلزامية والعمل الإضافي والحدود القانونية",
    "所有法定休息、加班和工时上限",
  ],
  [
    "state law, exempt employees and minors",
    "Recht der Bundesstaaten, ausgenommene Beschäftigte und Minderjährige",
    "las leyes estatales, los empleados exentos y los menores",
    "قوانين الولايات والموظفين المعفَين والقاصرين",
    "各州法律、豁免员工和未成年人",
  ],
  [
    "the work periods of hospitals, police and fire services",
    "die Abrechnungszeiträume von Krankenhäusern, Polizei und Feuerwehr",
    "los periodos de trabajo de hospitales, policía y bomberos",
    "فترات العمل في المستشفيات والشرطة والإطفاء",
    "医院、警察和消防部门的工时周期",
  ],
  [
    "cutting a night shift where the workweek ends",
    "das Teilen einer Nachtschicht am Ende der Arbeitswoche",
    "dividir un turno de noche al final de la semana laboral",
    "تقسيم الوردية الليلية عند نهاية أسبوع العمل",
    "在工作周结束时拆分夜班",
  ],
  [
    "the extra hour of pay for a missed break, meal waivers, the timing and number of meal breaks, and missed rest breaks",
    "die zusätzliche Stunde Lohn für eine ausgefallene Pause, den Verzicht auf Essenspausen, deren Lage und Anzahl sowie ausgefallene Ruhepausen",
    "la hora extra de pago por una pausa omitida, las renuncias a la comida, el horario y el número de comidas, y los descansos omitidos",
    "أجر الساعة الإضافية عن استراحة فائتة، والتنازل عن الوجبات وتوقيتها وعددها، وفترات الراحة الفائتة",
    "未休息时补发的一小时工资、放弃用餐、用餐的时间和次数，以及未休的工间休息",
  ],
  [
    "alternative workweeks, collective agreements, exempt employees and minors",
    "abweichende Arbeitswochen, Tarifverträge, ausgenommene Beschäftigte und Minderjährige",
    "las semanas laborales alternativas, los convenios colectivos, los empleados exentos y los menores",
    "أسابيع العمل البديلة والاتفاقيات الجماعية والموظفين المعفَين والقاصرين",
    "替代工作周、集体协议、豁免员工和未成年人",
  ],
  [
    "cutting a night shift where the workday ends",
    "das Teilen einer Nachtschicht am Ende des Arbeitstags",
    "dividir un turno de noche al final del día laboral",
    "تقسيم الوردية الليلية عند نهاية يوم العمل",
    "在工作日结束时拆分夜班",
  ],
  [
    "deducting a break that was not recorded: the day is marked instead",
    "den Abzug einer nicht erfassten Pause: Der Tag wird stattdessen markiert",
    "descontar una pausa no registrada: en su lugar se marca el día",
    "خصم استراحة غير مسجَّلة: يُميَّز اليوم بدلًا من ذلك",
    "扣除未记录的休息：改为标记当天",
  ],
  [
    "averaging over six months, night and Sunday work, collective agreements and minors",
    "den Ausgleich über sechs Monate, Nacht- und Sonntagsarbeit, Tarifverträge und Minderjährige",
    "el promedio de seis meses, el trabajo nocturno y en domingo, los convenios colectivos y los menores",
    "احتساب المتوسط على ستة أشهر، والعمل الليلي ويوم الأحد، والاتفاقيات الجماعية والقاصرين",
    "六个月平均工时、夜班和周日工作、集体协议和未成年人",
  ],
  [
    "overtime pay, which contracts decide",
    "die Vergütung von Überstunden, die Verträge regeln",
    "el pago de horas extra, que fijan los contratos",
    "أجر العمل الإضافي الذي تحدده العقود",
    "由合同约定的加班费",
  ],
  [
    "time off in place of the pay for a rest day, unless the company turns on time off for overtime or pairs the two days in the rota",
    "Freizeit statt Bezahlung für einen Ruhetag, außer Sie schalten den Freizeitausgleich ein oder verknüpfen beide Tage im Dienstplan",
    "tiempo libre en lugar del pago de un día de descanso, salvo que actives el descanso por horas extra o vincules los dos días en el cuadrante",
    "إجازة بدل أجر يوم الراحة، إلا إذا فعّلت الإجازة بدل العمل الإضافي أو ربطت اليومين في جدول الورديات",
    "休息日加班转调休（可开启“加班调休”，或在排班表中将两天对调）",
  ],
  [
    "the limit of 36 hours of overtime a month",
    "die Grenze von 36 Überstunden im Monat",
    "el límite de 36 horas extra al mes",
    "حد 36 ساعة إضافية في الشهر",
    "每月加班不超过 36 小时的上限",
  ],
  [
    "comprehensive and irregular working hours, local rules and minors",
    "Gesamt- und unregelmäßige Arbeitszeitsysteme, örtliche Regeln und Minderjährige",
    "las jornadas acumuladas e irregulares, las normas locales y los menores",
    "ساعات العمل المجمَّعة وغير المنتظمة والقواعد المحلية والقاصرين",
    "综合计算工时制、不定时工作制、地方规定和未成年工",
  ],
];

const gap = texts(Object.fromEntries(gaps.map((text) => [text[0], text])));

export function PresetGaps({ preset }: { preset?: Preset }): VNode | null {
  if (!preset) return null;
  return (
    <div class="soft">
      <small>{t("title")}</small>
      <ul>
        {preset.leaves_out.map((text) => (
          <li key={text}>
            <small>{gap.maybe(text) ?? text}</small>
          </li>
        ))}
      </ul>
    </div>
  );
}
