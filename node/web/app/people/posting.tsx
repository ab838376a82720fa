// Where a person works, and as what. A company without sites and jobs sees none of this.

import type { VNode } from "preact";
import type { Schemas } from "../lib/api";
import { useApp } from "../lib/context";
import { useEdit } from "../lib/edit";
import { type Explain, Field } from "../lib/form";
import { changed } from "../lib/merge";
import { locale } from "../lib/text";
import { Card } from "../lib/ui";
import { word } from "../lib/words";
import { jobName, offered, siteName } from "../lib/workplace";
import { Check, Choice } from "../settings/controls";
import { t as settings } from "../settings/texts";
import type { Part } from "../settings/versions";
import { change, type Person } from "./data";
import { type Editing, FormDialog, fullDate, Opens, Remove } from "./parts";
import { t } from "./texts";

export type Post = Pick<Person, "site" | "jobs">;

const postOf = ({ site = "", jobs = [] }: Post = {}): Required<Post> => ({ site, jobs });

const explain: Explain = ({ code, field }) => (code === "conflict" && field === "site" ? t("oneMove") : undefined);

/** held is what the person has, which stays on offer even if it is retired. */
export function PostFields({ value, set, held = {} }: Part<Post> & { held?: Post }): VNode {
  const { workplace } = useApp().company;
  const { site, jobs } = postOf(value);
  const sites = offered(workplace?.sites, held.site).map((one) => one.site);
  const all = [...new Set([...offered(workplace?.jobs).map(({ job }) => job), ...postOf(held).jobs])];
  return (
    <>
      {(sites.length > 0 || held.site) && (
        <Choice
          label={settings("site")}
          name="site"
          options={["", ...sites]}
          text={(id) => (id ? siteName(workplace, id) : t("none"))}
          value={site}
          set={(id) => set({ site: id })}
        />
      )}
      {all.length > 0 && (
        <fieldset class="choices">
          <legend>{settings("jobs")}</legend>
          {all.map((job) => (
            <Check
              key={job}
              label={jobName(workplace, job)}
              value={jobs.includes(job)}
              set={(does) => set({ jobs: does ? [...jobs, job] : jobs.filter((other) => other !== job) })}
            />
          ))}
        </fieldset>
      )}
      {jobs.length > 1 && (
        <Choice
          label={t("usualJob")}
          options={jobs}
          text={(job) => jobName(workplace, job)}
          value={jobs[0]}
          set={(usual) => set({ jobs: [usual, ...jobs.filter((job) => job !== usual)] })}
        />
      )}
    </>
  );
}

function PostingDialog({ person, onClose }: Editing): VNode {
  const { today } = useApp().company;
  const { value, set, bind, save } = useEdit(person, (stored) => ({ ...postOf(stored), from: today }));
  const { from, ...wanted } = value;
  const submit = (): Promise<unknown> =>
    save((stored) => {
      const edit = changed(postOf(stored), wanted);
      if (from === today) return change(stored, edit); // without a date, a company that is being set up starts at the beginning
      return change(stored, { ...(Object.keys(edit).length ? edit : wanted), from }, from < today);
    });
  return (
    <FormDialog title={settings("postings")} onClose={onClose} explain={explain} onSubmit={submit}>
      <PostFields value={value} set={set} held={person} />
      <Field label={settings("from")}>
        <input {...bind("from")} type="date" required />
      </Field>
      {from && from < today && <p class="notice wait">{t("reposts")}</p>}
    </FormDialog>
  );
}

export function PostingCard({ person }: { person: Person }): VNode | null {
  const { workplace, today } = useApp().company;
  if (!workplace) return null;
  const all = person.postings ?? [];
  const current = all.findLast(({ from }) => from <= today);
  const describe = ({ site, jobs = [] }: Schemas["Posting"]): string =>
    [site && siteName(workplace, site), new Intl.ListFormat(locale()).format(jobs.map((job) => jobName(workplace, job)))]
      .filter(Boolean)
      .join(" · ");
  const edit = <Opens label={t("repost")}>{(close) => <PostingDialog person={person} onClose={close} />}</Opens>;
  return (
    <Card title={settings("postings")} actions={edit}>
      <ul class="list">
        {!current && <li class="soft">{t("none")}</li>}
        {all
          .filter(({ from }) => from >= (current?.from ?? ""))
          .map((posting) => (
            <li key={posting.from}>
              <span>
                <bdi>{describe(posting) || t("none")}</bdi>
                {posting.from > "1971" && <small>{t("since", { date: fullDate(posting.from) })}</small>}
              </span>
              {posting === all.at(-1) && posting.from > today && (
                <Remove label={word("undo")} run={() => change(person, { ...postOf(all.at(-2)), from: posting.from })} />
              )}
            </li>
          ))}
      </ul>
    </Card>
  );
}
