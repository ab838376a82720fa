// Asks where people belong who have changed teams between two files of one run.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Refusal } from "../lib/api";
import { Action } from "../lib/form";
import { texts } from "../lib/text";
import { Dialog } from "../lib/ui";

const t = texts({
  title: [
    "People have changed teams",
    "Personen haben das Team gewechselt",
    "Hay personas que han cambiado de equipo",
    "غيّر موظفون فرقهم",
    "有人更换了部门",
  ],
  hint: [
    "These people have changed teams since an earlier file of this run, so the files could pay them twice, or not at all: {ids}",
    "Diese Personen haben seit einer früheren Datei dieser Abrechnung das Team gewechselt und könnten doppelt oder gar nicht bezahlt werden: {ids}",
    "Estas personas han cambiado de equipo desde un archivo anterior de esta nómina, y podrían cobrar dos veces o no cobrar: {ids}",
    "غيّر هؤلاء فرقهم منذ ملف سابق لهذه الدورة، فقد يُدفع لهم مرتين أو لا يُدفع لهم: {ids}",
    "自本周期较早的文件导出后，以下人员更换了部门，可能被重复计薪或漏计：{ids}",
  ],
  earlier: [
    "Use the same teams as the first file",
    "Dieselben Teams wie in der ersten Datei",
    "Usar los mismos equipos que el primer archivo",
    "استخدم فرق الملف الأول نفسها",
    "沿用第一份文件的部门",
  ],
  current: [
    "Use today’s teams; I will replace the earlier files",
    "Heutige Teams; ich ersetze die früheren Dateien",
    "Usar los equipos de hoy; sustituiré los archivos anteriores",
    "استخدم فرق اليوم، وسأستبدل الملفات السابقة",
    "使用当前部门，我会替换之前的文件",
  ],
});

export type Moved = "earlier" | "current";
type Download = (moved?: Moved) => Promise<void>;

export function useMoved(): { attempt(download: Download): Promise<void>; question?: VNode } {
  const [asked, setAsked] = useState<{ download: Download; ids: string }>();
  const close = (): void => setAsked(undefined);
  const attempt = (download: Download): Promise<void> =>
    download().catch((error) => {
      const { field, detail = "" } = error instanceof Refusal ? error.problem : {};
      if (field !== "moved") throw error;
      setAsked({ download, ids: /\((.*)\)/.exec(detail)?.[1] ?? "" });
    });
  const question = asked && (
    <Dialog title={t("title")} onClose={close}>
      <p>{t("hint", { ids: asked.ids })}</p>
      {(["earlier", "current"] as const).map((moved) => (
        <Action key={moved} run={() => asked.download(moved).then(close)}>
          {t(moved)}
        </Action>
      ))}
    </Dialog>
  );
  return { attempt, question };
}
