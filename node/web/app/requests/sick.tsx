import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { newID } from "../../src/outbox.js";
import { call, refresh } from "../lib/api";
import { Field, Form } from "../lib/form";
import { Dialog, toast } from "../lib/ui";
import { word } from "../lib/words";
import { type Leave, term } from "./kinds";
import { explain, t } from "./texts";

const parts = ["full", "rest", "first_half", "second_half"] as const;

/** Enters sickness in two clicks. If the person has worked that day, it suggests the rest of the day. */
export function SickButton({ employee, date, worked }: { employee: string; date: string; worked?: boolean }): VNode {
  const [id, setID] = useState(""); // stays the same while the dialog is open, so that a retry is a replay
  const close = (): void => setID("");
  const save = async (value: (name: string) => string): Promise<void> => {
    const body = { id, employee, kind: "sick", from: value("from"), to: value("to"), part: value("part") as Leave["part"] };
    const { state } = await call("post", "/v1/leave-requests", {}, body);
    close();
    toast(state === "pending" ? t("own") : word("saved"));
    refresh();
  };
  return (
    <>
      <button type="button" onClick={() => setID(newID(Date.now()))}>
        {t("sick")}
      </button>
      {id && (
        <Dialog title={t("sick")} onClose={close}>
          <Form onSubmit={save} onCancel={close} explain={explain}>
            <div class="columns">
              <Field label={term("firstDay")}>
                <input name="from" type="date" required defaultValue={date} />
              </Field>
              <Field label={term("lastDay")}>
                <input name="to" type="date" required defaultValue={date} />
              </Field>
            </div>
            <Field label={term("length")}>
              <select name="part">
                {parts.map((part) => (
                  <option key={part} value={part} selected={part === (worked ? "rest" : "full")}>
                    {term(part)}
                  </option>
                ))}
              </select>
            </Field>
          </Form>
        </Dialog>
      )}
    </>
  );
}
