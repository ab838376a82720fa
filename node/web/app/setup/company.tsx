// The guide's questions about the company.

import type { VNode } from "preact";
import { call, readRoster, type Schemas, useLoad } from "../lib/api";
import { useApp } from "../lib/context";
import { differences, useEdit } from "../lib/edit";
import { Field, Form } from "../lib/form";
import { changed } from "../lib/merge";
import { Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { change, findPerson, type Person } from "../people/data";
import { t } from "./texts";

export interface StepProps {
  next(): void;
}

interface Basics {
  company: Schemas["Company"];
  person?: Person;
  self_approval: boolean;
  /** She is an owner, and nobody else has a role. Turning self-approval on then allows nothing to anyone whom she appoints later. */
  alone: boolean;
}

async function readBasics(me: string, governs: boolean): Promise<Basics> {
  const company = await call("get", "/v1/company", { fresh: true }); // first, because its ETag covers the settings
  const [person, settings] = await Promise.all([findPerson(me), readRoster<Schemas["Settings"]>("settings")]);
  const alone = governs && (await call("get", "/v1/company/self-approval")).people.length === 1;
  return { company, person, self_approval: Boolean(settings.at(-1)?.self_approval), alone };
}

type Answers = { name: string; zone: string; self_approval: boolean };

const answered = ({ company: { name, zone }, self_approval }: Basics): Answers => ({ name, zone, self_approval });

/** `punchclock init` uses ids as names, and the zone of the server, which is often UTC. */
function suggested(basics: Basics): Answers & { you?: string } {
  const { company, person } = basics;
  const you = person?.name === person?.employee ? "" : person?.name;
  if (company.name !== company.company) return { ...answered(basics), you };
  const zone = /UTC$/.test(company.zone) ? Intl.DateTimeFormat().resolvedOptions().timeZone : company.zone;
  return { name: "", zone, self_approval: basics.self_approval || basics.alone, you };
}

export function CompanyStep({ next }: StepProps): VNode {
  const { me, may } = useApp();
  return <Loaded from={useLoad(me, () => readBasics(me, may.govern))}>{(basics) => <CompanyForm basics={basics} next={next} />}</Loaded>;
}

function CompanyForm({ basics, next }: StepProps & { basics: Basics }): VNode {
  const words = (one: Basics): object => ({ ...answered(one), [t("you")]: one.person?.name });
  const { value, set, bind, save } = useEdit(basics, suggested, { compare: (a, b) => differences(words(a), words(b)) });
  const zones = [...new Set([value.zone, basics.company.zone, ...Intl.supportedValuesOf("timeZone")])].sort();
  const write = async (stored: Basics): Promise<void> => {
    const { company, person } = stored;
    const { you, ...answers } = { ...value, name: value.name.trim() };
    await call("put", "/v1/company", {}, { ...changed(answered(stored), answers), setup_done: company.setup_done }, company);
    if (person && you !== person.name) await change(person, { name: you });
  };
  return (
    <Form submit={word("nextStep")} onSubmit={() => save(write).then(next)}>
      <p class="soft">{t("later")}</p>
      <Field label={t("name")}>
        <input {...bind("name")} required maxLength={200} autoComplete="organization" />
      </Field>
      {basics.person && (
        <Field label={t("you")}>
          <input {...bind("you")} required maxLength={100} autoComplete="name" />
        </Field>
      )}
      <Field label={t("zone")}>
        <select {...bind("zone")}>
          {zones.map((name) => (
            <option key={name} value={name}>
              {name.replace(/_/g, " ")}
            </option>
          ))}
        </select>
      </Field>
      <label class="check">
        <input type="checkbox" checked={value.self_approval} onChange={() => set({ self_approval: !value.self_approval })} />
        <span>
          {t("sole")}
          <br />
          <small>{t(basics.alone ? "soleHint" : "sharedHint")}</small>
        </span>
      </label>
    </Form>
  );
}
