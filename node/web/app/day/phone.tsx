// Opens the explanation of the employee's own day on the phone page.

import { render, type VNode } from "preact";
import { request } from "../../src/api.js";
import { language, t as shared } from "../../src/messages.js";
import { date as dateText } from "../lib/format";
import { word } from "../lib/words";

let failures = 0; // browsers remember a failed import, so each attempt has its own URL

/** Returns a function that fills the dialog. */
export function openDialog(title: string): (content: VNode) => void {
  const dialog = Object.assign(document.createElement("dialog"), { className: "question", ariaLabel: title });
  const show = (content: VNode): void =>
    render(
      <>
        <div class="why-title">
          <h2>{title}</h2>
          <button type="button" onClick={() => dialog.close()}>
            {word("close")}
          </button>
        </div>
        {content}
      </>,
      dialog,
    );
  dialog.onclose = (): void => dialog.remove();
  show(<p aria-busy="true">{word("loading")}</p>);
  document.body.appendChild(dialog).showModal();
  return show;
}

export async function explainDay({ token, employee }: { token: string; employee: string }, date: string): Promise<void> {
  const show = openDialog(dateText(date, { weekday: "long", day: "numeric", month: "long" }));
  const path = `/v1/employees/${encodeURIComponent(employee)}/days/${date}/explanation`;
  const loading: Promise<typeof import("./explain")> = import(`${document.documentElement.dataset.explain}#${failures}`);
  const [response, loaded] = await Promise.all([request(token, { path }).catch(() => undefined), loading.catch(() => void failures++)]);
  loaded?.speak(language());
  show(loaded && response?.status === 200 ? <loaded.Why report={response.data} /> : <p role="alert">{shared("not_now")}</p>);
}
