// The form with which a person requests overtime, before or after working it. The request is an approval that waits for a manager.

import { element, show } from "../../src/dom.js";
import type { Schemas } from "../lib/api";
import type { Text, Translate } from "../lib/text";

export const table = {
  hint: [
    "Outside your shift, only time that is both approved and worked is paid. So clock in and out as usual.",
    "Außerhalb der Schicht wird nur Zeit bezahlt, die genehmigt und gearbeitet ist. Stempeln Sie also wie gewohnt.",
    "Fuera del turno solo se paga el tiempo aprobado y trabajado, así que ficha como siempre.",
    "خارج الوردية لا يُدفع إلا الوقت المعتمد الذي عملته فعلًا، لذا سجّل الحضور والانصراف كالمعتاد.",
    "班次之外，只有已批准且实际工作的时间才计薪，请照常打卡。",
  ],
  from: ["From", "Von", "Desde", "من", "开始时间"],
  until: ["Until", "Bis", "Hasta", "إلى", "结束时间"],
  same: [
    "The start and the end must differ.",
    "Beginn und Ende müssen verschieden sein.",
    "El inicio y el fin deben ser distintos.",
    "يجب أن تختلف البداية عن النهاية.",
    "开始时间和结束时间不能相同。",
  ],
  clocks: [
    "The clocks change at this time. Choose an earlier start or a later end.",
    "Zu dieser Zeit wird die Uhr umgestellt. Wählen Sie einen früheren Beginn oder ein späteres Ende.",
    "A esta hora cambia el reloj. Elige un inicio anterior o un fin posterior.",
    "يتغير التوقيت في هذه الساعة. اختر بداية أبكر أو نهاية لاحقة.",
    "该时间正值时钟调整，请选择更早的开始时间或更晚的结束时间。",
  ],
  off: [
    "Your company takes no requests for overtime on this day.",
    "Für diesen Tag nimmt Ihr Unternehmen keine Anträge auf Überstunden an.",
    "Tu empresa no admite solicitudes de horas extra para este día.",
    "لا تقبل شركتك طلبات عمل إضافي لهذا اليوم.",
    "公司在这一天不接受加班申请。",
  ],
  paid: [
    "Overtime at this time is always paid, so it cannot become time off.",
    "Überstunden zu dieser Zeit werden immer bezahlt und können nicht zu Freizeit werden.",
    "Las horas extra en ese horario siempre se pagan, así que no pueden convertirse en descanso.",
    "يُدفع أجر العمل الإضافي في هذا الوقت دائمًا، فلا يمكن تحويله إلى إجازة.",
    "该时段的加班一律支付加班费，不能转为调休。",
  ],
  always: [
    "Overtime on {kinds} becomes time off.",
    "Überstunden an {kinds} werden zu Freizeit.",
    "Las horas extra en {kinds} se convierten en descanso.",
    "يتحول العمل الإضافي في {kinds} إلى إجازة.",
    "{kinds}加班将转为调休。",
  ],
  choice: [
    "Time off instead of pay (only on {kinds})",
    "Freizeit statt Bezahlung (nur an {kinds})",
    "Descanso en lugar de pago (solo en {kinds})",
    "إجازة بدل الأجر (في {kinds} فقط)",
    "转为调休，不要加班费（仅限{kinds}）",
  ],
  working_days: ["working days", "Arbeitstagen", "días laborables", "أيام العمل", "工作日"],
  rest_days: ["rest days", "Ruhetagen", "días de descanso", "أيام الراحة", "休息日"],
  holidays: ["public holidays", "Feiertagen", "festivos", "العطل الرسمية", "法定节假日"],
  close: ["Close", "Schließen", "Cerrar", "إغلاق", "关闭"],
} satisfies Record<string, Text>;

/** What the form gets from the page, so that both have one language and one list of endpoints. */
interface Page {
  title: string;
  today: string;
  bank?: Schemas["OvertimeBank"];
  say: Translate<keyof typeof table>;
  shared(key: string): string;
  newID(): string;
  send(body: object): Promise<{ status: number; data: { code?: string; field?: string; decision?: string } }>;
  /** Asks the server, because only it knows which kind of day a time lies on. The answer is undefined if it cannot say. */
  allowsTimeOff(times: Times): Promise<boolean | undefined>;
  sent(): void;
}

interface Times {
  from: string;
  until: string;
}

const day = 86_400_000;

/** Reads a local time without its offset, so that times on the person's clock can be compared. */
const onClock = (time: string): number => Date.parse(`${time.slice(0, 16)}Z`);
const written = (time: number): string => new Date(time).toISOString().slice(0, 19);

const kinds = ["working_days", "rest_days", "holidays"] as const;

/** Says on which kinds of day overtime becomes time off, and offers the choice where there is one. */
function bankFields({ bank, say }: Page, timeOff: HTMLInputElement): HTMLElement[] {
  const named = (chosen: boolean): string =>
    kinds
      .filter((kind) => bank?.[kind] && Boolean(bank[kind].on_request) === chosen)
      .map((kind) => say(kind))
      .join(", ");
  const fields: HTMLElement[] = [];
  if (named(false)) fields.push(element("p", {}, say("always", { kinds: named(false) })));
  if (named(true)) fields.push(element("label", { className: "check" }, timeOff, say("choice", { kinds: named(true) })));
  return fields;
}

function refusal(page: Page, { code, field }: { code?: string; field?: string }): string {
  if (code === "conflict" && field === "source") return page.say("off");
  if (code === "conflict" && field === "overtime_bank") return page.say("paid");
  if (code === "conflict") return page.shared("request_conflict");
  if (field === "from" || field === "until") return page.say("clocks");
  return page.shared(field === "reason" ? "request_reason" : "request_other");
}

export function open(page: Page): void {
  const { say, shared } = page;
  const year = Number(page.today.slice(0, 4));
  const date: HTMLInputElement = element("input", {
    type: "date",
    value: page.today,
    min: `${year - 1}-01-01`,
    max: `${year + 1}-12-31`,
    required: true,
  });
  const from: HTMLInputElement = element("input", { type: "time", required: true });
  const until: HTMLInputElement = element("input", { type: "time", required: true });
  const reason: HTMLInputElement = element("input", { required: true, maxLength: 120, autocomplete: "off", dir: "auto" });
  const timeOff: HTMLInputElement = element("input", { type: "checkbox" });
  const answer: HTMLElement = element("p", { role: "status" });
  let draft = { id: "", content: "" }; // The same content keeps its id, so a second tap or a retry is a replay.

  function times(): Times {
    const start = onClock(`${date.value}T${from.value}`);
    const end = onClock(`${date.value}T${until.value}`) + (until.value < from.value ? day : 0);
    return { from: written(start), until: written(end) };
  }

  let questions = 0;
  async function offerTimeOff(): Promise<void> {
    if (!timeOff.isConnected || !date.value || !from.value || !until.value) return;
    const question = ++questions;
    const allowed = await page.allowsTimeOff(times()).catch(() => undefined);
    if (question !== questions) return;
    const wasRefused = timeOff.disabled;
    timeOff.disabled = allowed === false;
    if (timeOff.disabled) timeOff.checked = false;
    if (timeOff.disabled !== wasRefused) show(answer, timeOff.disabled ? say("paid") : "");
  }
  for (const input of [date, from, until]) input.oninput = offerTimeOff;

  async function submit(): Promise<string> {
    if (from.value === until.value) return say("same");
    const source = timeOff.checked ? "requested-time-off" : "requested-overtime";
    const body = { op: "note", source, reason: reason.value, ...times() };
    const content = JSON.stringify(body);
    if (draft.content !== content) draft = { id: page.newID(), content };
    const { status, data } = await page.send({ ...body, id: draft.id });
    if (status >= 300) return refusal(page, data);
    page.sent();
    return shared(data.decision === "accepted" ? "accepted" : "sent");
  }

  const labelled = (text: string, input: HTMLElement): HTMLElement => element("label", {}, element("span", {}, text), input);
  const close = element("button", { type: "button", onclick: () => dialog.close() }, say("close"));
  const onsubmit = async (event: Event): Promise<void> => {
    event.preventDefault();
    show(answer, await submit().catch(() => shared("not_sent")));
  };
  const form = element(
    "form",
    { onsubmit },
    element("h2", {}, page.title),
    element("p", {}, say("hint")),
    labelled(shared("date"), date),
    labelled(say("from"), from),
    labelled(say("until"), until),
    labelled(shared("reason"), reason),
    ...bankFields(page, timeOff),
    answer,
    element("div", { className: "buttons" }, element("button", {}, shared("send")), close),
  );
  const dialog: HTMLDialogElement = element(
    "dialog",
    { className: "question", ariaLabel: page.title, onclose: () => dialog.remove() },
    form,
  );
  document.body.appendChild(dialog).showModal();
}
