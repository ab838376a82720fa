// The texts about punches that were imported with an outdated time zone table.

import { texts } from "../lib/text";

export const t = texts({
  heading: [
    "1 punch was imported with outdated time zone rules|{n} punches were imported with outdated time zone rules",
    "1 Buchung wurde mit veralteten Zeitzonenregeln importiert|{n} Buchungen wurden mit veralteten Zeitzonenregeln importiert",
    "1 fichaje se importó con reglas de zona horaria obsoletas|{n} fichajes se importaron con reglas de zona horaria obsoletas",
    "تسجيلات استُوردت بقواعد قديمة للمنطقة الزمنية: {n}",
    "{n} 条打卡是按过时的时区规则导入的",
  ],
  unchecked: [
    "Not all imported punches could be checked for outdated time zone rules",
    "Nicht alle importierten Buchungen konnten auf veraltete Zeitzonenregeln geprüft werden",
    "No se pudo comprobar si todos los fichajes importados usan las reglas de zona horaria actuales",
    "تعذّر فحص كل التسجيلات المستوردة بحثًا عن قواعد قديمة للمنطقة الزمنية",
    "未能检查全部导入的打卡是否使用了过时的时区规则",
  ],
  why: [
    "The law on clock changes has changed, so these punches now count at another time than their file or terminal showed.",
    "Die Zeitumstellung wurde gesetzlich geändert. Daher zählen diese Buchungen jetzt zu einer anderen Uhrzeit, als ihre Datei oder ihr Terminal zeigte.",
    "La ley del cambio de hora ha cambiado, así que estos fichajes cuentan ahora a una hora distinta de la que mostraba su archivo o terminal.",
    "تغيّر قانون تغيير الساعة، لذا تُحتسب هذه التسجيلات الآن في وقت يختلف عمّا أظهره ملفها أو جهازها.",
    "时间调整的法规已变更，因此这些打卡现在的计入时间与文件或考勤机显示的时间不同。",
  ],
  incomplete: [
    "There may be more than are listed here.",
    "Es kann mehr geben, als hier aufgeführt sind.",
    "Puede haber más de los que aparecen aquí.",
    "قد يوجد أكثر مما هو مدرج هنا.",
    "实际数量可能多于此处所列。",
  ],
  punches: ["1 punch|{n} punches", "1 Buchung|{n} Buchungen", "1 fichaje|{n} fichajes", "التسجيلات: {n}", "{n} 条打卡"],
  times: [
    "counts at {at}, recorded as {file}",
    "zählt um {at}, erfasst als {file}",
    "cuenta a las {at}, registrado como {file}",
    "يُحتسب في {at}، وسُجّل في {file}",
    "按 {at} 计入，记录为 {file}",
  ],
  by_day: [
    "Open each day and correct the times of its punches.",
    "Öffnen Sie jeden Tag und korrigieren Sie die Uhrzeiten seiner Buchungen.",
    "Abre cada día y corrige las horas de sus fichajes.",
    "افتح كل يوم وصحّح أوقات تسجيلاته.",
    "请逐日打开并更正打卡时间。",
  ],
  move: [
    "Move to the recorded times",
    "Auf die erfassten Zeiten verschieben",
    "Mover a las horas registradas",
    "النقل إلى الأوقات المسجّلة",
    "改为记录的时间",
  ],
  confirm: ["Keep them as they are", "Unverändert lassen", "Dejarlos como están", "إبقاؤها كما هي", "保持不变"],
  move_effect: [
    "Choose this if the recorded times were the true local times. All such punches from {source} get those times, and the hours are calculated again. Differences in closed runs become adjustments.",
    "Wählen Sie dies, wenn die erfassten Zeiten die wahre Ortszeit waren. Alle solchen Buchungen von {source} erhalten diese Zeiten, und die Stunden werden neu berechnet. Unterschiede in abgeschlossenen Zeiträumen werden zu Nachträgen.",
    "Elige esto si las horas registradas eran la hora local real. Todos esos fichajes de {source} reciben esas horas y las horas trabajadas se calculan de nuevo. Las diferencias en periodos cerrados pasan a ser ajustes.",
    "اختر هذا إذا كانت الأوقات المسجّلة هي التوقيت المحلي الصحيح. ستأخذ كل هذه التسجيلات من {source} تلك الأوقات، ويُعاد حساب الساعات. تصبح الفروق في الفترات المغلقة تسويات.",
    "如果记录的时间就是真实的当地时间，请选择此项。来自 {source} 的所有此类打卡都将改为记录的时间，并重新计算工时。已封账周期的差额将成为调整项。",
  ],
  confirm_effect: [
    "Choose this if the clock of {source} still followed the old law, so that it showed the wrong time. No hours change, and its punches leave this list.",
    "Wählen Sie dies, wenn die Uhr von {source} noch der alten Regel folgte und deshalb falsch ging. Die Stunden ändern sich nicht, und die Buchungen verschwinden aus dieser Liste.",
    "Elige esto si el reloj de {source} aún seguía la ley anterior y por eso mostraba una hora incorrecta. Las horas no cambian y sus fichajes salen de esta lista.",
    "اختر هذا إذا كانت ساعة {source} ما زالت تتبع القانون القديم فأظهرت وقتًا خاطئًا. لن تتغيّر الساعات، وستُزال تسجيلاته من هذه القائمة.",
    "如果 {source} 的时钟仍按旧法规走时，因而显示了错误的时间，请选择此项。工时不会改变，这些打卡将从列表中移除。",
  ],
  move_reason: [
    "Imported with outdated time zone rules",
    "Mit veralteten Zeitzonenregeln importiert",
    "Importado con reglas de zona horaria obsoletas",
    "استُورد بقواعد قديمة للمنطقة الزمنية",
    "按过时的时区规则导入",
  ],
  confirm_reason: [
    "The time is right, because the clock followed the old time zone rules",
    "Die Zeit stimmt, weil die Uhr den alten Zeitzonenregeln folgte",
    "La hora es correcta porque el reloj seguía las reglas de zona horaria anteriores",
    "الوقت صحيح لأن الساعة كانت تتبع القواعد القديمة للمنطقة الزمنية",
    "时间无误，因为时钟按旧的时区规则走时",
  ],
  decided: [
    "1 punch done|{n} punches done",
    "1 Buchung erledigt|{n} Buchungen erledigt",
    "1 fichaje resuelto|{n} fichajes resueltos",
    "التسجيلات المنجزة: {n}",
    "已处理 {n} 条打卡",
  ],
  own: [
    "Your own punches need another manager.",
    "Ihre eigenen Buchungen muss eine andere Führungskraft bearbeiten.",
    "Tus propios fichajes debe resolverlos otro responsable.",
    "تسجيلاتك الخاصة تحتاج إلى مدير آخر.",
    "您本人的打卡须由其他主管处理。",
  ],
});
