// Saves allowances, after asking if that would change leave years that are over.

import { useRef } from "preact/hooks";
import { Refusal } from "../lib/api";
import { Message } from "../lib/form";
import { texts } from "../lib/text";

const t = texts({
  days: [
    "This would also change past leave years and what they carry over. To change only from this year on, add a rule instead. Save again to change all years.",
    "Das würde auch vergangene Urlaubsjahre und ihren Übertrag ändern. Soll es erst ab diesem Jahr gelten, fügen Sie stattdessen eine Regel hinzu. Speichern Sie erneut, um alle Jahre zu ändern.",
    "Esto cambiaría también los años anteriores y lo que arrastran. Para cambiarlo solo desde este año, añade una regla. Guarda de nuevo para cambiar todos los años.",
    "سيغيّر هذا أيضًا سنوات الإجازة الماضية وما رُحّل منها. لتغييره من هذه السنة فقط أضف قاعدة بدلًا من ذلك. احفظ مرة أخرى لتغيير كل السنوات.",
    "这也会更改以往的假期年度及其结转。如只想从本年度起更改，请改为添加规则。再次保存将更改所有年度。",
  ],
  start: [
    "This recalculates everybody’s balances, including past ones. Save again to go ahead.",
    "Dadurch werden alle Salden neu berechnet, auch vergangene. Speichern Sie erneut, um fortzufahren.",
    "Esto recalcula los saldos de todos, también los pasados. Guarda de nuevo para continuar.",
    "سيعيد هذا حساب أرصدة الجميع، بما فيها الماضية. احفظ مرة أخرى للمتابعة.",
    "这会重新计算所有人的余额，包括以往的余额。再次保存即可继续。",
  ],
});

type Send = (rebuild: boolean) => Promise<unknown>;

/** The first refusal becomes a question, and saving again answers it. */
export function usePastYears(question: "days" | "start"): (send: Send) => Promise<unknown> {
  const asked = useRef(false);
  return (send) =>
    send(asked.current).catch((error: unknown) => {
      if (!(error instanceof Refusal) || error.problem.field !== "rebuild") throw error;
      asked.current = true;
      throw new Message(t(question));
    });
}
