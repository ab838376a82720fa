// After a restore of the database: what was lost, what has come back, and the owner's way to stop waiting.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { call, useGet } from "../lib/api";
import { Form } from "../lib/form";
import { dateTime } from "../lib/format";
import { Link } from "../lib/router";
import { texts } from "../lib/text";
import { Dialog, Loaded } from "../lib/ui";
import { word } from "../lib/words";
import type { Board } from "./rows";

/** The source that stands for the lost punches. */
export const restoreSource = "restored-backup";

const t = texts({
  title: [
    "Restored from a backup",
    "Aus einer Sicherung wiederhergestellt",
    "Restaurado desde una copia",
    "استعادة من نسخة احتياطية",
    "已从备份恢复",
  ],
  notice: [
    "Punchclock was restored from a backup. Punches and changes since {from} may be missing.",
    "Punchclock wurde aus einer Sicherung wiederhergestellt. Buchungen und Änderungen seit {from} können fehlen.",
    "Punchclock se restauró desde una copia. Pueden faltar fichajes y cambios desde {from}.",
    "تمت استعادة Punchclock من نسخة احتياطية. قد تنقص تسجيلات وتغييرات منذ {from}.",
    "Punchclock 已从备份恢复，{from} 之后的打卡和更改可能缺失。",
  ],
  revived: [
    "A restore from a backup may have brought back access that was ended.",
    "Eine Wiederherstellung kann beendete Zugriffe zurückgebracht haben.",
    "Una restauración puede haber reactivado accesos revocados.",
    "ربما أعادت الاستعادة من نسخة احتياطية صلاحيات وصول أُنهيت.",
    "恢复备份后，已终止的访问权限可能重新生效。",
  ],
  access: ["Check who has access", "Zugriffe prüfen", "Comprobar quién tiene acceso", "تحقق ممن لديه صلاحية الوصول", "检查谁有访问权限"],
  review: ["Review", "Prüfen", "Revisar", "مراجعة", "查看"],
  span: [
    "What happened between {from} and {until} may be lost.",
    "Was zwischen {from} und {until} geschah, kann verloren sein.",
    "Puede haberse perdido lo ocurrido entre {from} y {until}.",
    "قد يكون ما جرى بين {from} و{until} مفقودًا.",
    "{from} 至 {until} 之间的数据可能已丢失。",
  ],
  reopen: [
    "If a closed pay run was reopened after the backup, reopen it again before anyone repeats its corrections. Otherwise the next run has them as adjustments, which you must leave out if you have already paid them.",
    "Wurde ein abgeschlossener Lauf nach der Sicherung wieder geöffnet, öffnen Sie ihn erneut, bevor jemand seine Korrekturen wiederholt. Sonst enthält der nächste Lauf sie als Nachträge, die Sie weglassen müssen, wenn sie schon bezahlt sind.",
    "Si se reabrió una nómina cerrada después de la copia, vuelve a abrirla antes de que alguien repita sus correcciones. Si no, la siguiente las incluye como ajustes, que debes omitir si ya los pagaste.",
    "إذا أُعيد فتح دورة رواتب مغلقة بعد النسخة الاحتياطية، فأعد فتحها قبل أن يكرر أحد تصحيحاتها. وإلا ظهرت في الدورة التالية كتسويات يجب استبعادها إن كنت قد دفعتها.",
    "如果备份之后曾对某个薪资期取消封账，请先再次取消封账，再重做其中的更正。否则这些更正会作为调整计入下一期，已发放的须予以剔除。",
  ],
  repeat: [
    "Repeat the sign-outs, erasures, invitations and edits of that time. A phone that was signed out then works again.",
    "Wiederholen Sie Abmeldungen, Löschungen, Einladungen und Änderungen aus dieser Zeit. Damals abgemeldete Handys funktionieren wieder.",
    "Repite los cierres de sesión, borrados, invitaciones y cambios de ese periodo. Un móvil desconectado entonces vuelve a funcionar.",
    "كرّر عمليات تسجيل الخروج والمحو والدعوات والتعديلات في تلك الفترة. الهاتف الذي سُجّل خروجه حينها يعمل من جديد.",
    "请重做那段时间的退出登录、数据清除、邀请和编辑。当时已退出的手机现在又能使用。",
  ],
  hired: [
    "People who were hired after the backup are missing. Add them again with the same employee ID and invite them again, so that their punches can return.",
    "Wer nach der Sicherung eingestellt wurde, fehlt. Legen Sie diese Personen mit derselben Personalnummer neu an und laden Sie sie erneut ein, damit ihre Buchungen zurückkommen.",
    "Faltan las personas contratadas después de la copia. Añádelas con el mismo ID de empleado e invítalas de nuevo para recuperar sus fichajes.",
    "الأشخاص الذين عُيّنوا بعد النسخة الاحتياطية غير موجودين. أضفهم بمعرّف الموظف نفسه وادعُهم من جديد لتعود تسجيلاتهم.",
    "备份之后入职的员工已丢失。请用相同的工号重新添加并邀请，以便找回他们的打卡。",
  ],
  payroll: [
    "If a payroll program is connected to Punchclock, tell whoever runs it: the program must read the change feed again from the beginning.",
    "Ist ein Lohnprogramm mit Punchclock verbunden, informieren Sie die zuständige Person: Das Programm muss alle Änderungen noch einmal von Anfang an abrufen.",
    "Si hay un programa de nóminas conectado a Punchclock, avisa a quien lo gestiona: el programa debe volver a leer todos los cambios desde el principio.",
    "إذا كان برنامج رواتب متصلًا بـ Punchclock فأبلغ المسؤول عنه: يجب أن يقرأ البرنامج كل التغييرات من البداية مرة أخرى.",
    "如有薪资软件接入 Punchclock，请告知其负责人：该软件须从头重新读取变更流。",
  ],
  resend: [
    "Ask everyone who worked then to open Punchclock: phones and kiosks resend the last two weeks. Ask your administrator to check time clocks.",
    "Wer damals gearbeitet hat, sollte Punchclock öffnen: Handys und Kioske senden die letzten zwei Wochen erneut. Lassen Sie Stempeluhren von Ihrem Administrator prüfen.",
    "Pide a quienes trabajaron que abran Punchclock: móviles y quioscos reenvían las últimas dos semanas. Pide a tu administrador que revise los relojes de fichar.",
    "اطلب ممن عملوا حينها فتح Punchclock: تعيد الهواتف والأكشاك إرسال آخر أسبوعين. اطلب من مسؤول النظام فحص أجهزة الدوام.",
    "请让当时上班的员工打开 Punchclock，手机和打卡终端会重传最近两周的打卡。考勤机请管理员检查。",
  ],
  resent: ["Punches resent", "Erneut gesendete Buchungen", "Fichajes reenviados", "التسجيلات المعاد إرسالها", "已重传的打卡"],
  none: ["None yet", "Noch keine", "Aún ninguno", "لا شيء بعد", "暂无"],
  more: [
    "The list shows only the first.",
    "Die Liste zeigt nur die ersten.",
    "La lista solo muestra los primeros.",
    "تعرض القائمة الأوائل فقط.",
    "列表只显示前面的部分。",
  ],
  effect: [
    "Totals are incomplete until you stop waiting. Add the hours of a device that never returns by hand. Later punches still count.",
    "Summen sind unvollständig, bis Sie das Warten beenden. Tragen Sie Zeiten verlorener Geräte von Hand nach. Spätere Buchungen zählen weiterhin.",
    "Los totales están incompletos hasta que dejes de esperar. Añade a mano las horas de un dispositivo que no vuelva. Los fichajes tardíos siguen contando.",
    "تبقى الإجماليات ناقصة حتى توقف الانتظار. أضف يدويًا ساعات أي جهاز لن يعود. تُحتسب التسجيلات المتأخرة أيضًا.",
    "停止等待之前，合计均标为不完整。无法恢复的设备，其工时请手动补录。之后收到的打卡仍会计入。",
  ],
  stop: ["Stop waiting", "Nicht mehr warten", "Dejar de esperar", "إيقاف الانتظار", "停止等待"],
});

interface Props {
  board: Board;
  nameOf(source: string): string;
}

/** Says what a restore may have lost, while the list still waits for it. */
export function restoreNotice({ outstanding, zone }: Pick<Board, "outstanding" | "zone">): string | undefined {
  const lost = outstanding.find(({ source }) => source === restoreSource);
  return lost && t("notice", { from: dateTime(lost.complete_until, zone) });
}

export function Restored(props: Props): VNode | null {
  const text = restoreNotice(props.board);
  return text ? <Notice {...props} text={text} /> : null;
}

/** Leads an owner to the review of access. It outlasts the wait for punches, which an operator can end for everyone. */
export function RevivedAccess(): VNode | null {
  if (!useGet("/v1/restore/review").data?.restored_at) return null;
  return (
    <p id="revived" class="notice wait no-print">
      {t("revived")} <Link to="/board/settings/access">{t("access")}</Link>
    </p>
  );
}

/** A restore loses the record of a reopening, so only the people who made it can keep its corrections from being paid twice. */
export function ReopenAdvice(): VNode {
  return <p>{t("reopen")}</p>;
}

function Notice({ text, ...props }: Props & { text: string }): VNode {
  const [open, setOpen] = useState(false);
  const owner = useGet("/v1/session").data?.roles.some((role) => role === "owner" || role === "operator");
  return (
    <>
      <div id="restored" class="notice wait row">
        {text}
        {owner && (
          <button type="button" class="quiet no-print" onClick={() => setOpen(true)}>
            {t("review")}
          </button>
        )}
      </div>
      {open && <Review {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

function Review({ board: { zone }, nameOf, onClose }: Props & { onClose(): void }): VNode {
  const restore = useGet("/v1/restore");
  const stop = async (): Promise<void> => {
    await call("delete", "/v1/sources/{source}", { source: restoreSource });
    onClose();
  };
  return (
    <Dialog title={t("title")} onClose={onClose}>
      <Loaded from={restore}>
        {({ lost_from, lost_until, senders, more }) => (
          <>
            {lost_from && lost_until && <p>{t("span", { from: dateTime(lost_from, zone), until: dateTime(lost_until, zone) })}</p>}
            <ReopenAdvice />
            <p class="notice wait">{t("repeat")}</p>
            <p>{t("hired")}</p>
            <p>{t("payroll")}</p>
            <p>{t("resend")}</p>
            {senders.length > 0 && (
              <table>
                <thead>
                  <tr>
                    <th scope="col">{word("name")}</th>
                    <th scope="col">{t("resent")}</th>
                  </tr>
                </thead>
                <tbody>
                  {senders.map(({ subject, kiosk, name, punches }) => (
                    <tr key={`${kiosk} ${subject}`}>
                      <td>
                        <bdi>{kiosk ? nameOf(subject) : name || subject}</bdi>
                      </td>
                      <td>{punches || t("none")}</td>
                    </tr>
                  ))}
                </tbody>
              </table>
            )}
            {more && <small>{t("more")}</small>}
          </>
        )}
      </Loaded>
      <Form submit={t("stop")} onSubmit={stop} onCancel={onClose}>
        <p>{t("effect")}</p>
      </Form>
    </Dialog>
  );
}
