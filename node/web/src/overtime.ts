// The button that opens the form for a request for overtime. The form loads on demand, because few visits need it.

import type { Schemas } from "../app/lib/api";
import { texts } from "../app/lib/text";
import { request } from "./api.js";
import { element } from "./dom.js";
import { t as shared } from "./messages.js";
import { newID } from "./outbox.js";

/** The name of the form's file, which the bundler fills in. */
declare const OVERTIME: { js: string };

type Module = typeof import("../app/overtime/overtime");

const t = texts({ ask: ["Request overtime", "Überstunden beantragen", "Solicitar horas extra", "طلب عمل إضافي", "申请加班"] });

interface Session {
  token: string;
  employee: string;
}

interface Days {
  to: string;
  overtime_bank?: Schemas["OvertimeBank"];
}

async function open({ token, employee }: Session, me: Days, sent: () => void): Promise<void> {
  // Browsers remember a failed import, so each attempt has its own URL.
  const form: Module = await import(new URL(`${OVERTIME.js}#${Date.now()}`, import.meta.url).href);
  form.open({
    title: t("ask"),
    today: me.to,
    bank: me.overtime_bank,
    say: texts(form.table),
    shared,
    newID: () => newID(Date.now()),
    send: (body) => request(token, { method: "POST", path: "/v1/corrections", body: { ...body, employee } }),
    allowsTimeOff: async ({ from, until }) => {
      const { data } = await request(token, { path: `/v1/me?from=${me.to}&to=${me.to}&overtime_from=${from}&overtime_until=${until}` });
      return data.time_off_allowed;
    },
    sent,
  });
}

export function overtimeButton(session: () => Session, me: Days, sent: () => void): HTMLElement {
  const onclick = (): Promise<void> => open(session(), me, sent).catch(() => alert(shared("not_now")));
  return element("p", {}, element("button", { type: "button", onclick }, t("ask")));
}
