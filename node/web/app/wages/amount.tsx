import type { VNode } from "preact";
import { t } from "./texts";

interface AmountProps {
  name: string;
  required?: boolean;
  defaultValue?: string;
  value?: string;
  onInput?(event: { currentTarget: HTMLInputElement }): void;
  "aria-label"?: string;
}

/**
 * A field for money, which takes a decimal point or comma. It is no field for numbers, because Chromium drops the mark that its own
 * language does not use, and turns 16,50 into 1650. Exactly three decimals are refused, because the mark could separate thousands.
 */
export function AmountInput(props: AmountProps): VNode {
  const stored = props.defaultValue?.replace(/\.\d{3}$/, "$&0");
  return (
    <input
      {...props}
      defaultValue={stored}
      dir="ltr"
      inputMode="decimal"
      pattern="\s*\d+([.,](\d{1,2}|\d{4}))?\s*"
      title={t("amountForm")}
    />
  );
}

/** Returns the value of an AmountInput in the form of the API. */
export const decimal = (text: string): string => text.replace(",", ".");
