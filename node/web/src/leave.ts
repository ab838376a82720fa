// A person's leave: balances, requests and decisions. It is read when opened, and never stored on the device.

import { showBank, showFlexitime, showStatement } from "../app/balances/phone";
import type { Schemas } from "../app/lib/api";
import { texts } from "../app/lib/text";
import { type Balance, balanceText, kindName, type Leave, leaveYearOf, period, term, yearName, yearOf } from "../app/requests/kinds";
import { request } from "./api.js";
import { element, get, show } from "./dom.js";
import { t } from "./messages.js";
import { newID } from "./outbox.js";
import { oneAtATime } from "./serial";
import { isShown } from "./tabs";

const say = texts({
  ask: ["Request time off", "Abwesenheit beantragen", "Solicitar ausencia", "طلب إجازة", "申请请假"],
  hours: ["Hours per day", "Stunden pro Tag", "Horas por día", "الساعات في اليوم", "每天小时数"],
  note: ["Note (optional)", "Notiz (optional)", "Nota (opcional)", "ملاحظة (اختياري)", "备注（选填）"],
  sure: ["Tap again to confirm", "Zum Bestätigen erneut tippen", "Toca de nuevo para confirmar", "اضغط مجددًا للتأكيد", "再点一次确认"],
  offline: [
    "Can’t load your time off right now.",
    "Abwesenheiten sind gerade nicht abrufbar.",
    "Ahora no se pueden cargar tus ausencias.",
    "تعذر تحميل إجازاتك الآن.",
    "暂时无法加载请假记录。",
  ],
  dates: [
    "Choose at most a year, starting within two years.",
    "Höchstens ein Jahr, mit Beginn innerhalb von zwei Jahren.",
    "Elige un año como máximo, con inicio en un plazo de dos años.",
    "اختر مدة لا تتجاوز سنة وتبدأ خلال سنتين.",
    "最长一年，且须在两年内开始。",
  ],
});

interface Session {
  token: string;
  employee: string;
  expire(token: string): void;
}

const listed = 100;
const pastShown = 5;

const part = (id: string): HTMLElement => get(id) as HTMLElement;
const section = part("leave");
const form = part("leave-form") as HTMLFormElement;
const field = (name: string): HTMLInputElement => form.elements.namedItem(name) as HTMLInputElement;
const tell = (text: string): void => show(part("leave-answer"), text);

let session: () => Session;
let today: () => string;
let shown: (Schemas["LeaveBalances"] & Schemas["LeaveRequests"]) | undefined;
let draft = { id: "", content: "" }; // the same content keeps its id until it is answered, so a retry is a replay
let wantedYear = 0;
let reads = 0; // only the latest read is shown

const own = (): string => encodeURIComponent(session().employee);

function ask(call: object): ReturnType<typeof request> {
  const who = session();
  const { token } = who;
  return request(token, call).catch((error: { code?: string }) => {
    if (error.code === "unauthenticated") who.expire(token);
    throw error;
  });
}

async function read<T = object>(path: string): Promise<T | undefined> {
  const answer = await ask({ path }).catch(() => undefined);
  return answer?.status === 200 ? answer.data : undefined;
}

export const explainFlexitime = (): void =>
  showFlexitime(today(), (date) => read(`/v1/flexitime?employee=${own()}&date=${date}&statement=1`));

function explainBank(title: string): void {
  showBank(title, today(), async ({ from, to }) => {
    const query = `employee=${own()}&from=${from}&to=${to}`;
    const bank = await read<Schemas["BankAccounts"]>(`/v1/overtime-bank?${query}`);
    return bank && { bank, report: await read(`/v1/attendance-report?${query}`) };
  });
}

const chosenYear = (): number => leaveYearOf(field("from").value, shown?.from);

const readInTurn: () => Promise<void> = oneAtATime(readLeave);

/** The year is taken now, because a request clears the form before a read that has to wait for its turn begins. */
function load(): Promise<void> {
  wantedYear = chosenYear();
  return readInTurn();
}

async function readLeave(): Promise<void> {
  if (!isShown("leave") || document.hidden) return;
  const mine = ++reads;
  const query = Math.abs(wantedYear - yearOf(today())) <= 3 ? `?year=${wantedYear}` : "";
  const balances = await read(`/v1/employees/${own()}/leave-balances${query}`);
  const requests = balances && (await read(`/v1/leave-requests?employee=${own()}&limit=${listed}`));
  if (mine !== reads) return;
  part("leave-offline").hidden = Boolean(requests);
  if (requests) shown = { ...balances, ...requests } as typeof shown;
  renderLeave();
}

function refusal({ code, field: name }: Schemas["Problem"]): string {
  if (code === "conflict" && name === "from") return term("overlap");
  if (code === "conflict" && name === "flexitime_from") return term("noAccount");
  return code === "invalid" && (name === "from" || name === "to") ? say("dates") : t("request_other");
}

/** Sends a change, shows its outcome, and returns whether it was stored. */
async function post(path: string, body: object): Promise<boolean> {
  tell("");
  const answer = await ask({ method: "POST", path, body }).catch(() => undefined);
  const stored = answer !== undefined && answer.status < 300;
  if (stored) tell(answer.data.state === "pending" ? t("sent") : term(answer.data.state));
  else tell(answer ? refusal(answer.data) : t("not_sent"));
  load();
  return stored;
}

async function submit(event: Event): Promise<void> {
  event.preventDefault();
  const { hours, ...values } = Object.fromEntries(new FormData(form));
  const body = { ...values, employee: session().employee, minutes: hours ? Math.round(Number(hours) * 60) : undefined };
  const content = JSON.stringify(body);
  if (draft.content !== content) draft = { id: newID(Date.now()), content };
  if (!(await post("/v1/leave-requests", { ...body, id: draft.id }))) return;
  draft.content = "";
  form.reset();
  adjustForm();
}

function adjustForm(): void {
  field("to").min = field("from").value;
  (field("hours").parentElement as HTMLElement).hidden = field("hours").disabled = field("part").value !== "minutes";
}

/** Approved leave takes a second tap, because only a manager can give it back. */
function cancelButton({ id, state }: Leave): HTMLElement {
  const button = element("button", { type: "button", className: "link" }, term("cancel"));
  button.onclick = (): void => {
    if (state === "approved" && button.textContent !== say("sure")) button.textContent = say("sure");
    else post(`/v1/employees/${own()}/leave-requests/${id}/decision`, { state: "cancelled" }).then(() => part("leave-answer").focus());
  };
  return button;
}

function requestItem(leave: Leave): HTMLElement {
  const { state, reason } = leave;
  return element(
    "li",
    { className: state },
    element("bdi", {}, kindName(leave.kind)),
    element("span", { className: "state" }, term(state)),
    element("p", {}, period(leave)),
    reason ? element("p", {}, element("q", { dir: "auto" }, reason)) : "",
    state === "pending" || (state === "approved" && leave.from > today()) ? cancelButton(leave) : "",
  );
}

function balanceItem(balance: Balance): HTMLElement {
  const { kind, statement, banked } = balance;
  const title = banked ? kindName(kind) : `${kindName(kind)} ${shown && yearName(shown)}`;
  const text = element("strong", {}, balanceText(balance));
  // The button outlives a read that leaves its text unchanged.
  const latest = (): Balance["statement"] => shown?.balances.find((one) => one.kind === kind)?.statement;
  const onclick = (): void => (statement ? showStatement(title, latest() ?? statement) : explainBank(title));
  const button = (statement ?? banked) && element("button", { type: "button", className: "why-open", onclick }, text);
  return element("li", {}, element("bdi", {}, title), button ?? text);
}

export function renderLeave(): void {
  for (const node of section.querySelectorAll<HTMLElement>("[data-leave]")) {
    const key = node.dataset.leave ?? "";
    show(node, say.maybe(key) ?? term.maybe(key));
  }
  const { balances = [], requests = [] } = shown ?? {};
  const counted = balances.filter((b) => b.allowance !== undefined || b.used || b.pending || b.in_lieu?.account || b.banked);
  show(part("leave-balances"), ...counted.map(balanceItem));
  const current = requests.filter((r, i) => i < pastShown || r.state === "pending" || (r.state !== "cancelled" && r.to >= today()));
  show(part("leave-requests"), ...current.map(requestItem));
  const offered = balances.filter((b) => b.offered);
  show(field("kind"), ...offered.map(({ kind }) => new Option(kindName(kind), kind, false, kind === field("kind").value)));
  form.hidden = !offered.length;
}

/** Drops everything about the person who was signed in. */
export function forgetLeave(): void {
  reads++;
  shown = undefined;
  form.reset();
  adjustForm();
  tell("");
  renderLeave();
}

export function startLeave(getSession: () => Session, getToday: () => string): void {
  session = getSession;
  today = getToday;
  form.onsubmit = submit;
  form.onchange = adjustForm;
  field("from").onchange = (): void => {
    if (field("to").value < field("from").value) field("to").value = field("from").value;
    if (chosenYear() !== shown?.year) load();
  };
  for (const name of ["tab", "online", "renewed"]) addEventListener(name, load);
  document.addEventListener("visibilitychange", load);
}
