// Controls that work within the styles of both pages.

import type { ComponentChildren, InputHTMLAttributes, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Key, t } from "./texts";

/** Texts by the code of a refusal or the name of a browser's error. */
export type Reasons = Record<string, Key>;

const general: Reasons = {
  rate_limited: "too_often",
  forbidden: "forbidden",
  unauthenticated: "expired",
  NotAllowedError: "passkey_cancelled",
  InvalidStateError: "passkey_exists",
};

export function describe(error: unknown, reasons?: Reasons): string {
  if ((error as { field?: string }).field === "active_to") return t("has_left");
  const code = error instanceof DOMException ? error.name : String((error as { code?: string }).code);
  return t(reasons?.[code] ?? general[code] ?? "failed");
}

function useWork(reasons?: Reasons): { busy: boolean; failure: ComponentChildren; start(work: () => unknown): Promise<void> } {
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const start = async (work: () => unknown): Promise<void> => {
    if (busy) return;
    setBusy(true);
    setFailure("");
    try {
      await work();
    } catch (error) {
      setFailure(describe(error, reasons));
    }
    setBusy(false);
  };
  return { busy, start, failure: failure && <p role="alert">{failure}</p> };
}

interface ActionProps {
  text: string;
  /** Tells the buttons of a list apart for a screen reader. */
  about?: string;
  /** Must be confirmed before the action runs. */
  warning?: string;
  main?: boolean;
  reasons?: Reasons;
  run(): unknown;
}

export function Action({ text, about, warning, main, reasons, run }: ActionProps): VNode {
  const { busy, failure, start } = useWork(reasons);
  const [asking, setAsking] = useState(false);
  const press = (event: MouseEvent): void => {
    if (asking && event.detail > 1) return; // a double click is no confirmation
    const ask = Boolean(warning) && !asking;
    setAsking(ask);
    if (!ask) start(run);
  };
  const label = asking ? t("confirm") : text;
  return (
    <>
      {asking && <p role="alert">{warning}</p>}
      <button
        type="button"
        class={main ? "main primary" : undefined}
        aria-label={about && `${label}: ${about}`}
        aria-disabled={busy}
        onClick={press}
      >
        {label}
      </button>
      {asking && <Action text={t("cancel")} run={() => setAsking(false)} />}
      {failure}
    </>
  );
}

interface QuestionProps {
  label: Key;
  submit: Key;
  input: InputHTMLAttributes<HTMLInputElement>;
  reasons: Reasons;
  run(value: string): unknown;
}

/** A form with one field. */
export function Question({ label, submit, input, reasons, run }: QuestionProps): VNode {
  const { busy, failure, start } = useWork(reasons);
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current?.focus(), []);
  const send = (event: Event): void => {
    event.preventDefault();
    start(() => run(field.current?.value.trim() ?? ""));
  };
  return (
    <form onSubmit={send}>
      <label>
        <span>{t(label)}</span>
        <input {...input} ref={field} required dir="ltr" spellcheck={false} />
      </label>
      <button type="submit" class="main" aria-disabled={busy}>
        {t(submit)}
      </button>
      {failure}
    </form>
  );
}

export function Section({ title, children }: { title: Key; children: ComponentChildren }): VNode {
  return (
    <section>
      <h3>{t(title)}</h3>
      {children}
    </section>
  );
}

/** A ref for content that replaces the button that was pressed, so that a screen reader continues there. */
export function focus(node: HTMLElement | null): void {
  node?.focus();
  node?.scrollIntoView({ block: "nearest" });
}
