import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { refresh } from "../lib/api";
import { onDemand } from "../shell/demand";
import { t } from "./import_texts";

const PunchesDialog = onDemand("PunchesDialog");

export function ImportPunches(): VNode {
  const [open, setOpen] = useState(false);
  const close = (): void => {
    setOpen(false);
    setTimeout(refresh); // once the dialog no longer listens
  };
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        {t("open")}
      </button>
      {open && <PunchesDialog onClose={close} />}
    </>
  );
}
