// What a file of people needs beyond one request: many PINs, and a column of badges.

import { type Params, Refusal } from "../lib/api";
import { texts } from "../lib/text";
import type { Choices, Reading } from "./import_choices";
import type { Result } from "./import_result";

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

const rowsPerPart = 100; // as the API defines its parameter part

function sum(a: Result, b: Result): Result {
  return {
    ...a,
    read: a.read + b.read,
    created: a.created + b.created,
    changed: a.changed + b.changed,
    unchanged: a.unchanged + b.unchanged,
    refused: [...a.refused, ...b.refused],
    skipped: [...(a.skipped ?? []), ...(b.skipped ?? [])],
    warnings: [...(a.warnings ?? []), ...(b.warnings ?? [])],
    impact: a.impact && { ...a.impact, exact: false }, // it covers only the first part
  };
}

/** Imports a file in parts if it has more PINs than one request may hash. A file that is too large otherwise fails again. */
export async function wholeOrInParts(send: (params: Params) => Promise<Result>): Promise<Result> {
  try {
    return await send({});
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== "too_large" || (error.problem as Reading).result) throw error;
  }
  let total = await send({ part: 1 });
  for (let done = 1; total.read === done * rowsPerPart; done++) total = sum(total, await send({ part: done + 1 }));
  return total;
}

/** Returns the choices that read a file of people as a file of badges. Its dates and status concern employment, so they are left out. */
export function asBadges({ sheet, columns, questions = [] }: NonNullable<Result["file"]>): Choices {
  const identifying = columns.some(({ column }) => column === "employee") ? ["employee"] : ["name", "first_name", "last_name"];
  const map: Choices["map"] = { employee: "", from: "", to: "", remove: "" };
  for (const { column, header } of columns) if (identifying.includes(column)) map[column] = header;
  const others = [...columns.filter(({ column }) => !identifying.includes(column)), ...questions];
  return { sheet, map, ignore: [...new Set(others.map(({ header }) => header))] };
}
