// The rule by which overtime becomes time off.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { bankWord } from "../balances/bank-texts";
import { member } from "../history/texts";
import { type Schemas, useLoad } from "../lib/api";
import { Field } from "../lib/form";
import { texts } from "../lib/text";
import { Fold } from "../lib/ui";
import { Check, Choice, Count } from "./controls";
import { type Preset, readPresets } from "./presets";
import { ifUsed } from "./tab-texts";
import type { Part } from "./versions";

const t = texts({
  on: [
    "Overtime can become time off",
    "Überstunden können zu Freizeit werden",
    "Las horas extra pueden convertirse en descanso",
    "يمكن تحويل العمل الإضافي إلى إجازة",
    "加班可以转为调休",
  ],
  paid: ["Always paid", "Immer bezahlt", "Siempre se pagan", "يُدفع دائمًا", "一律计薪"],
  always: ["Always time off", "Immer Freizeit", "Siempre descanso", "إجازة دائمًا", "一律调休"],
  chosen: ["The request chooses", "Der Antrag wählt", "Lo elige la solicitud", "يُحدَّد في الطلب", "申请时选择"],
  months: [
    "Take within (months)",
    "Zu nehmen innerhalb (Monate)",
    "Plazo para disfrutarlo (meses)",
    "مهلة الاستخدام (أشهر)",
    "有效期（月）",
  ],
  hint: [
    "What is not taken by then, or by the person’s last day, is paid at its original rate.",
    "Was bis dahin oder bis zum letzten Arbeitstag nicht genommen ist, wird zum ursprünglichen Satz bezahlt.",
    "Lo que no se disfrute en ese plazo, o antes del último día, se paga con su multiplicador original.",
    "ما لا يُستخدم خلال المهلة أو حتى آخر يوم عمل يُدفع بمعامله الأصلي.",
    "到期或离职时仍未休的部分，按原倍率支付加班费。",
  ],
  noOvertime: [
    "These rules have no overtime, so nothing is banked unless a work pattern has its own.",
    "Diese Regeln kennen keine Überstunden. Angespart wird nur, wenn ein Arbeitszeitmodell eigene hat.",
    "Estas reglas no tienen horas extra, así que no se acumula nada salvo que un horario tenga las suyas.",
    "لا تتضمن هذه القواعد عملًا إضافيًا، فلا يُدّخر شيء إلا إذا كان لنمط العمل قواعده.",
    "这些规则没有加班项；除非工作模式自带加班规则，否则不会产生调休。",
  ],
  china: [
    "Article 44 of the Labour Law allows time off in place of pay only for a rest day. Overtime on a working day or a statutory holiday must be paid.",
    "Artikel 44 des Arbeitsgesetzes erlaubt Freizeit statt Bezahlung nur für Ruhetage. Überstunden an Arbeits- und Feiertagen sind zu bezahlen.",
    "El artículo 44 de la Ley del Trabajo solo permite descanso en lugar de pago por un día de descanso. Las horas extra en laborables y festivos deben pagarse.",
    "تسمح المادة 44 من قانون العمل بالإجازة بدل الأجر عن يوم الراحة فقط. يجب دفع العمل الإضافي في أيام العمل والعطل الرسمية.",
    "《劳动法》第四十四条只允许休息日加班以补休代替加班费。工作日和法定节假日的加班必须支付加班费。",
  ],
  us: [
    "US federal law allows time off in place of overtime pay only at public agencies. A private employer must pay the overtime of non-exempt employees.",
    "US-Bundesrecht erlaubt Freizeit statt Überstundenlohn nur bei Behörden. Private Arbeitgeber müssen die Überstunden nicht ausgenommener Beschäftigter bezahlen.",
    "La ley federal de EE. UU. solo permite descanso en lugar del pago en organismos públicos. Una empresa privada debe pagar las horas extra del personal no exento.",
    "لا يسمح القانون الاتحادي الأمريكي بالإجازة بدل أجر العمل الإضافي إلا في الجهات العامة. على صاحب العمل الخاص دفعه لغير المعفَين.",
    "美国联邦法律只允许公共机构以调休代替加班费。私营雇主必须向非豁免员工支付加班费。",
  ],
});

type Pay = Schemas["PayRules"];
type Bank = Schemas["OvertimeBank"];
type Use = "paid" | "always" | "chosen";

const kinds = ["working_days", "rest_days", "holidays"] as const;
const usual: Bank = { months: 6, working_days: { ratio: 1 }, rest_days: { ratio: 1 } };

/** The settings do not name their preset, so it is recognised by its overtime tiers. */
function presetOf(pay: Pay, presets: Preset[]): Preset | undefined {
  const has = (tier: Schemas["OvertimeTier"]): boolean | undefined =>
    pay.overtime_tiers?.some((own) => own.basis === tier.basis && (own.after_minutes ?? 0) === (tier.after_minutes ?? 0));
  return presets.findLast((preset) => preset.pay.overtime_tiers?.every(has));
}

function Warning({ bank, preset }: { bank: Bank; preset?: Preset }): VNode | null {
  const exceeds = kinds.some((kind) => bank[kind] && !preset?.overtime_bank?.[kind]);
  if (!preset?.overtime_bank_warning || !exceeds) return null;
  const known: Record<string, string> = { china: t("china"), "us-federal": t("us"), california: t("us") };
  return (
    <p role="status" class="notice wait">
      {known[preset.preset] ?? preset.overtime_bank_warning}
    </p>
  );
}

interface KindProps {
  label: string;
  rule?: Schemas["BankRule"];
  requests?: boolean;
  set(rule?: Schemas["BankRule"]): void;
}

function KindOfDay({ label, rule, requests, set }: KindProps): VNode {
  const banked: Use = rule?.on_request ? "chosen" : "always";
  return (
    <div class="columns">
      <Choice<Use>
        label={label}
        options={requests ? ["paid", "always", "chosen"] : ["paid", "always"]}
        text={t}
        value={rule ? banked : "paid"}
        set={(use) => set(use === "paid" ? undefined : { ratio: rule?.ratio ?? 1, on_request: use === "chosen" || undefined })}
      />
      {rule && (
        <Field label={member("ratio")}>
          <input
            type="number"
            required
            min={1}
            max={10}
            step={0.001}
            value={rule.ratio}
            onChange={(event) => set({ ...rule, ratio: Number(event.currentTarget.value) })}
          />
        </Field>
      )}
    </div>
  );
}

/** requests says whether people can request overtime, without which they could not choose. */
export function OvertimeBank({ value: pay, set, requests }: Part<Pay> & { requests?: boolean }): VNode {
  const bank = pay.overtime_bank;
  const preset = presetOf(pay, useLoad("presets", readPresets).data?.presets ?? []);
  const [stored] = useState(bank);
  const banks = kinds.some((kind) => bank?.[kind]);
  // A stored bank stays without its kinds of day, because people may still have hours in it.
  const off = stored && { months: stored.months };
  const put = (change: Partial<Bank>): void => set({ overtime_bank: { months: usual.months, ...bank, ...change } });
  return (
    <Fold card title={member("overtime_bank")} note={ifUsed(banks)}>
      <Check label={t("on")} value={banks} set={(on) => set({ overtime_bank: on ? (preset?.overtime_bank ?? usual) : off })} />
      {bank && banks && (
        <>
          <Warning bank={bank} preset={preset} />
          {!pay.overtime_tiers?.length && !pay.overtime && <p class="notice info">{t("noOvertime")}</p>}
          {kinds.map((kind) => (
            <KindOfDay key={kind} label={bankWord(kind)} rule={bank[kind]} requests={requests} set={(rule) => put({ [kind]: rule })} />
          ))}
          <div class="columns">
            <Count label={t("months")} min={1} max={36} value={bank.months} set={(months) => put({ months })} />
          </div>
          <small>{t("hint")}</small>
        </>
      )}
    </Fold>
  );
}
