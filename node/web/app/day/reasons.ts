import { texts } from "../lib/text";

/** The reasons that imports store with their corrections, as node/internal/punchfile/undo/voids.go has them. */
const ofImports = texts({
  "import taken back with punches import --undo": [
    "The import was undone",
    "Der Import wurde zurückgenommen",
    "Se deshizo la importación",
    "تم التراجع عن الاستيراد",
    "导入已撤销",
  ],
  // Both a new import and the undo of a replacement store this one.
  "imported again after punches import --undo": [
    "The imported punch counts again",
    "Die importierte Buchung zählt wieder",
    "El fichaje importado vuelve a contar",
    "عاد احتساب التسجيل المستورد",
    "导入的打卡已恢复",
  ],
  "replaced by a row of a later import": [
    "Replaced by a later import",
    "Durch einen späteren Import ersetzt",
    "Sustituido por una importación posterior",
    "حلّ محله استيراد لاحق",
    "已被之后的导入替换",
  ],
});

/** Translates a correction's reason, unless a person has written it. */
export const reasonText = (reason?: string): string | undefined => ofImports.maybe(reason ?? "") ?? reason;
