// What a file of people needs beyond one request: many PINs, and a column of badges.

import { type Params, Refusal, type Schemas } from "../lib/api";
import { describe, Message } from "../lib/form";
import { texts } from "../lib/text";
import type { Choices } from "./import_choices";
import { recalled } from "./import_doubts";
import type { Result } from "./import_result";
import type { FileProblem } from "./import_trial";

export const badgeWord = texts({
  follow: [
    "The badges in “{header}” follow in a second step.",
    "Die Ausweise in „{header}“ folgen in einem zweiten Schritt.",
    "Las tarjetas de «{header}» se importan en un segundo paso.",
    "تُستورد البطاقات في «{header}» في خطوة ثانية.",
    "“{header}”列中的工卡将在下一步导入。",
  ],
  now: [
    "Now check the badges. Rows without a badge are left out.",
    "Prüfen Sie nun die Ausweise. Zeilen ohne Ausweis werden ausgelassen.",
    "Ahora revisa las tarjetas. Las filas sin tarjeta se omiten.",
    "راجع البطاقات الآن. تُستبعد الصفوف التي بلا بطاقة.",
    "请核对工卡。没有卡号的行不会导入。",
  ],
});

export const partWord = texts({
  progress: [
    "{n} of {total} rows saved",
    "{n} von {total} Zeilen gespeichert",
    "{n} de {total} filas guardadas",
    "حُفظ {n} من {total} صفًا",
    "已保存 {n} 行，共 {total} 行",
  ],
  stopped: [
    "The import stopped after the first {n} rows, which are saved. Import the file again to save the rest.",
    "Der Import brach nach den ersten {n} Zeilen ab, die gespeichert sind. Importieren Sie die Datei erneut, um den Rest zu speichern.",
    "La importación se detuvo tras las primeras {n} filas, que están guardadas. Importa el archivo de nuevo para guardar el resto.",
    "توقف الاستيراد بعد أول {n} من الصفوف، وقد حُفظت. استورد الملف مرة أخرى لحفظ الباقي.",
    "导入在前 {n} 行之后中断，这些行已保存。请再次导入该文件以保存其余各行。",
  ],
});

const rowsPerPart = 100; // as the API defines its parameter part
/** A PIN is slow to hash on purpose. So few of them fit into a request's 30 seconds even if each takes over a second. */
const rowsWithPINs = 20;

type Send = (params: Params) => Promise<Result>;

/** Joins the notes or the doubts that several parts have in common. */
function sumCauses(list: Schemas["WarningCause"][]): Schemas["WarningCause"][] {
  const byKey = new Map<string, Schemas["WarningCause"]>();
  for (const cause of list) {
    const key = JSON.stringify([cause.code, cause.column, cause.answer]);
    const { rows, hours = 0, days = 0, lines, examples } = byKey.get(key) ?? { rows: 0, lines: [], examples: cause.examples };
    const stakes = { hours: hours + (cause.hours ?? 0), days: days + (cause.days ?? 0) };
    byKey.set(key, { ...cause, ...stakes, examples, rows: rows + cause.rows, lines: [...lines, ...cause.lines] });
  }
  return [...byKey.values()];
}

function sum(a: Result, b: Result): Result {
  return {
    ...a,
    read: a.read + b.read,
    created: a.created + b.created,
    changed: a.changed + b.changed,
    unchanged: a.unchanged + b.unchanged,
    refused: [...a.refused, ...b.refused],
    skipped: [...(a.skipped ?? []), ...(b.skipped ?? [])],
    held: (a.held ?? 0) + (b.held ?? 0),
    doubts: sumCauses([...(a.doubts ?? []), ...(b.doubts ?? [])]),
    causes: sumCauses([...(a.causes ?? []), ...(b.causes ?? [])]),
    file: a.file && { ...a.file, learned: a.file.learned ?? b.file?.learned },
    impact: a.impact && { ...a.impact, exact: false }, // it covers only the first part
  };
}

/** Sends the whole file once for each of its parts, and reports the rows that are done. */
async function inParts(send: Send, rows: number, onProgress?: (done: number) => void): Promise<Result> {
  let total = await send({ part: 1, part_rows: rows });
  for (let done = 1; total.read === done * rows; done++) {
    onProgress?.(total.read);
    total = sum(total, await send({ part: done + 1, part_rows: rows }));
  }
  return total;
}

/** Reads a file in parts if it has more PINs than one request may hash. A file that is too large otherwise fails again. */
export async function wholeOrInParts(send: Send): Promise<Result> {
  try {
    return await send({});
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== "too_large" || (error.problem as FileProblem).result) throw error;
  }
  return inParts(send, rowsPerPart);
}

export const hasManyPINs = ({ read, file }: Result): boolean =>
  read > rowsWithPINs && Boolean(file?.columns.some(({ column }) => column === "pin"));

/** Stores a file with many PINs. If it fails midway, the error says what is stored, because the preview no longer holds. */
export async function storeInSmallParts(send: Send, onProgress: (done: number) => void): Promise<Result> {
  let stored = 0;
  const note = (done: number): void => {
    stored = done;
    onProgress(done);
  };
  try {
    return await inParts(send, rowsWithPINs, note);
  } catch (error) {
    throw stored ? new Message(`${partWord("stopped", { n: stored })} ${describe(error)}`) : error;
  }
}

/** Returns the choices that read a file of people as a file of badges. Its dates and status concern employment, so they are left out. */
export function asBadges(file: Schemas["FileReport"], { encoding = recalled(file, "encoding") }: Choices, badges?: string): Choices {
  const { sheet, columns, questions = [], ignored = [] } = file;
  const identifying = columns.some(({ column }) => column === "employee") ? ["employee"] : ["name", "first_name", "last_name"];
  const map: Choices["map"] = { employee: "", from: "", to: "", remove: "" };
  for (const { column, header } of columns) if (identifying.includes(column)) map[column] = header;
  const others = [...columns.filter(({ column }) => !identifying.includes(column)), ...questions].map(({ header }) => header);
  // Once the column of badges is known, the columns that the people did not need would only be asked about again.
  const ignore = badges ? [...others, ...ignored].filter((header) => header !== badges) : others;
  return { sheet, encoding, map, ignore: [...new Set(ignore)] };
}
