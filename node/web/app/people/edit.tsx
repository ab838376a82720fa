import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { call, type Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { type Binding, useEdit } from "../lib/edit";
import { type Explain, Field, Message } from "../lib/form";
import { changed } from "../lib/merge";
import { Fold } from "../lib/ui";
import { word } from "../lib/words";
import { change, findPerson, freeId, type Person, slug, useSiteZone, useTeams, useToday, zoneName } from "./data";
import { type Editing, FormDialog, PinField } from "./parts";
import { type Post, PostFields } from "./posting";
import { t } from "./texts";

type Details = Pick<Person, "name" | "team" | "email" | "zone">;

const explain: Explain = ({ code, field }) => (code === "forbidden" && field === "email" ? t("ownerOnly") : undefined);

const detailsOf = ({ name, team = "", email = "", zone = "" }: Person): Details => ({ name, team, email, zone });

const details = (value: (name: string) => string): Schemas["EmployeeEdit"] => ({
  name: value("name"),
  team: value("team"),
  email: value("email"),
  zone: value("zone") || undefined,
});

type Bind = (name: keyof Details) => Partial<Binding>;

function NameField({ bind }: { bind: Bind }): VNode {
  return (
    <Field label={word("name")}>
      <input {...bind("name")} required maxLength={200} dir="auto" autocomplete="off" />
    </Field>
  );
}

function DetailFields({ bind, site }: { site?: string; bind: Bind }): VNode {
  const teams = useTeams();
  const { company } = useApp();
  const siteZone = useSiteZone(site);
  const zones = [...new Set(["", bind("zone").value ?? "", ...Intl.supportedValuesOf("timeZone")])].sort();
  return (
    <>
      <div class="columns">
        <Field label={word("team")}>
          <input {...bind("team")} list="team-names" maxLength={60} autocomplete="off" placeholder={t("optional")} />
        </Field>
        <Field label={t("email")}>
          <input {...bind("email")} type="email" maxLength={254} autocomplete="off" placeholder={t("optional")} />
        </Field>
      </div>
      <Field label={t("zone")}>
        <select {...bind("zone")}>
          {zones.map((name) => (
            <option key={name} value={name}>
              {zoneName(name, company.zone, siteZone)}
            </option>
          ))}
        </select>
      </Field>
      <datalist id="team-names">
        {teams.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </>
  );
}

export function DetailsDialog({ person, onClose }: Editing): VNode {
  const { value, bind, save } = useEdit(person, detailsOf);
  const submit = (): Promise<unknown> => save((stored) => change(stored, changed(detailsOf(stored), value)));
  return (
    <FormDialog title={t("details")} onClose={onClose} explain={explain} onSubmit={submit}>
      <NameField bind={bind} />
      <DetailFields bind={bind} site={person.site} />
      {value.zone !== (person.zone ?? "") && <p class="notice wait">{t("rezones")}</p>}
    </FormDialog>
  );
}

/** Adds a person. The id follows the name unless the manager types one. */
export function PersonDialog({ onClose, onAdded }: { onClose(): void; onAdded?(employee: string): void }): VNode {
  const [entered, setEntered] = useState<Details>({ name: "" });
  const [post, setPost] = useState<Post>({});
  const today = useToday({ ...entered, ...post });
  const [typed, setTyped] = useState<string>();
  // A second try after a lost response must use the same id, or it would add the person twice.
  const tried = useRef(new Map<string, string>()).current;
  const chooseId = async (wanted: string): Promise<string> => {
    if (!typed?.trim()) return freeId(wanted);
    if (await findPerson(wanted)) throw new Message(t("idTaken"));
    return wanted;
  };
  const add = async (value: (name: string) => string): Promise<void> => {
    const wanted = value("employee") || slug(value("name"));
    const key = typed?.trim() || `name ${value("name")}`;
    const employee = tried.get(key) ?? (await chooseId(wanted));
    tried.set(key, employee);
    const employment = [{ first_day: value("employment") || undefined }];
    await call(
      "put",
      "/v1/employees/{employee}",
      { employee, create: true },
      { ...details(value), ...post, pin: value("pin") || undefined, employment },
    );
    onAdded?.(employee);
  };
  const bind: Bind = (field) => ({ name: field, onInput: (event) => setEntered({ ...entered, [field]: event.currentTarget.value }) });
  return (
    <FormDialog title={t("add")} submit={word("add")} onClose={onClose} explain={explain} onSubmit={add}>
      <NameField bind={bind} />
      <PostFields value={post} set={(edit) => setPost({ ...post, ...edit })} />
      <Fold title={t("moreDetails")}>
        <DetailFields site={post.site} bind={bind} />
        <div class="columns">
          <Field label={t("firstDay")}>
            <input name="employment" type="date" defaultValue={today} />
          </Field>
          <PinField />
        </div>
        <Field label={t("id")} hint={t("idHint")}>
          <input
            name="employee"
            pattern="(?!\.+$)[\w.@+\-]{1,64}"
            dir="ltr"
            autocomplete="off"
            value={typed ?? slug(entered.name)}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </Field>
      </Fold>
    </FormDialog>
  );
}
