import { dateRange } from "../lib/format";
import { texts } from "../lib/text";

const t = texts({
  made: ["Link created", "Link erstellt", "Enlace creado", "أُنشئ الرابط"],
  ended: ["Link ended", "Link beendet", "Enlace anulado", "أُنهي الرابط"],
  opened: ["Link opened", "Link geöffnet", "Enlace abierto", "فُتح الرابط"],
  days: ["Times viewed", "Zeiten angesehen", "Horarios consultados", "عُرضت الأوقات"],
  file: ["Sealed file downloaded", "Versiegelte Datei geladen", "Archivo sellado descargado", "نُزّل الملف المختوم"],
});

/** Puts an entry in the log of an inspector's link into words, for Settings and the history. */
export function describeUse({ what = "", from, to }: { what?: string; from?: string; to?: string }): string {
  return (t.maybe(what) ?? what) + (from && to ? ` · ${dateRange(from, to)}` : "");
}
