// A pay run's downloads for other programs: saved layouts and raw data.

import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { download, Refusal, type Schemas, useGet } from "../lib/api";
import { useApp } from "../lib/context";
import { Action, Field, Form, Message } from "../lib/form";
import { Card, Dialog, Fold, Loaded } from "../lib/ui";
import { word } from "../lib/words";
import { isDivided, type Layout, LayoutDialog } from "./layout";
import { type Moved, useMoved } from "./moved";
import { t as option } from "./option-texts";
import { GroupBadge, type Options } from "./options";
import { type Program, programs } from "./programs";
import { t } from "./texts";
import { AmountList, type Amounts, asParameter, ExcludeButton, exclusionNames, explainExclusions } from "./unanswered";
import { t as lacking } from "./unanswered-texts";
import "./exports.css";

interface Span {
  from: string;
  to: string;
}

interface Props extends Span {
  options: Options;
}

export function ExportPanel({ from, to, options, unanswered }: Props & Pick<Schemas["PayRunChecklist"], "unanswered">): VNode {
  const saved = useGet("/v1/payroll/layouts");
  const lackedBy = (id: string): Amounts => unanswered?.layouts.find(({ layout }) => layout === id)?.amounts ?? [];
  const notesOn = (id: string, layout: Layout): VNode => {
    const excluded = [...(layout.excludes ?? []), ...(saved.data?.template_excludes?.[id] ?? [])];
    const amounts = lackedBy(id);
    return (
      <>
        {excluded.length > 0 && <p class="soft">{lacking("excluded", { amounts: exclusionNames(excluded) })}</p>}
        {amounts.length > 0 && (
          <div class="notice wait">
            <p>{lacking("lacks")}</p>
            <AmountList amounts={amounts} layout={layout} />
            <ExcludeButton id={id} name={layout.name} amounts={amounts} />
          </div>
        )}
      </>
    );
  };
  const [editing, setEditing] = useState<{ id: string; layout?: Layout; program?: Program }>();
  const create = (program?: Program): void => setEditing({ id: Date.now().toString(36), program });
  const { country } = useApp().company;
  const local = programs.filter((program) => !country || country.startsWith(program.country));
  const foreign = programs.filter((program) => !local.includes(program));
  const template = (program: Program): VNode => (
    <button key={program.id} type="button" onClick={() => create(program)}>
      <bdi>{program.name}</bdi>
    </button>
  );
  const actions = (
    <>
      <GroupBadge {...options} />
      <button type="button" onClick={() => create()}>
        {t("newLayout")}
      </button>
    </>
  );
  return (
    <Card title={t("title")} actions={actions}>
      <ul class="list exports">
        {Object.entries(saved.data?.layouts ?? {})
          .sort(([, a], [, b]) => a.name.localeCompare(b.name))
          .map(([id, layout]) => (
            <Offer key={id} name={layout.name} hint={rowsOf(layout)} notes={notesOn(id, layout)}>
              <button type="button" aria-label={`${word("edit")} ${layout.name}`} onClick={() => setEditing({ id, layout })}>
                {word("edit")}
              </button>
              <LayoutDownload id={id} layout={layout} from={from} to={to} options={options} edit={() => setEditing({ id, layout })} />
            </Offer>
          ))}
        {local.length > 0 && (
          <Offer name={t("programs")} hint={t("programsHint")}>
            {local.map(template)}
          </Offer>
        )}
      </ul>
      {foreign.length > 0 && (
        <Fold title={option("foreignPrograms")}>
          <div class="row">{foreign.map(template)}</div>
        </Fold>
      )}
      <Loaded from={saved}>{() => null}</Loaded>
      <RawExports key={from + to} from={from} to={to} options={options} />
      {editing && saved.data && (
        <LayoutDialog
          {...editing}
          all={saved.data}
          run={{ from, to }}
          unanswered={lackedBy(editing.id)}
          onClose={() => setEditing(undefined)}
        />
      )}
    </Card>
  );
}

const rowsOf = (layout: Layout): string =>
  t(layout.pay_codes?.length ? "perCode" : "perPerson") + (isDivided(layout) ? ` · ${t("divided")}` : "");

function Offer({ name, hint, notes, children }: { name: string; hint: string; notes?: VNode; children: ComponentChildren }): VNode {
  return (
    <li>
      <div>
        <strong>
          <bdi>{name}</bdi>
        </strong>
        <p class="soft">{hint}</p>
        {notes}
      </div>
      <div class="row">{children}</div>
    </li>
  );
}

const namesakesIn = ({ detail = "" }: Schemas["Problem"]): string => /\((.*)\)/.exec(detail)?.[1] ?? "";

/** What the clerk has accepted for one download. */
interface Answers {
  exclude: string[];
  incomplete?: boolean;
  moved?: Moved;
}

/**
 * The clerk is asked first if the layout lacks amounts, and if hours may be missing, because a layout may have no column that says
 * so. The file's name says the latter too, unless the layout sets the name, because the payroll program may accept no other.
 */
function LayoutDownload({ id, layout, from, to, options, edit }: Props & { id: string; layout: Layout; edit(): void }): VNode {
  const { name, file_name } = layout;
  // next has the earlier answers, and the one that the open dialog asks for.
  const [asking, setAsking] = useState<{ next: Answers; amounts?: Amounts }>();
  const close = (): void => setAsking(undefined);
  const { attempt, question } = useMoved();
  const ask = (error: unknown, given: Answers): void => {
    const { field, unanswered: amounts } = error instanceof Refusal ? error.problem : {};
    if (amounts) setAsking({ amounts, next: { ...given, exclude: [...given.exclude, ...amounts.map(({ amount }) => amount)] } });
    else if (field === "accept_incomplete") setAsking({ next: { ...given, incomplete: true } });
    else if (error instanceof Refusal && field === "name") throw new Message(t("namesakes", { ids: namesakesIn(error.problem) }));
    else throw error;
  };
  const save = (given: Answers): Promise<void> =>
    download(
      "/v1/payroll/export",
      {
        from,
        to,
        layout: id,
        accept_incomplete: given.incomplete,
        exclude: asParameter(given.exclude),
        ...options.group,
        moved: given.moved,
      },
      file_name?.replace(/\{from\}/g, from).replace(/\{to\}/g, to) ??
        `${name}-${from}-${to}${options.suffix}${given.incomplete ? "-incomplete" : ""}.csv`,
      { byteOrderMark: options.byteOrderMark },
    ).then(close, (error) => ask(error, given));
  const editInstead = (): void => {
    close();
    edit();
  };
  return (
    <>
      <Action run={() => attempt((moved) => save({ exclude: [], moved }))}>
        {t("get")} <span class="unseen">{name}</span>
      </Action>
      {question}
      {asking?.amounts && (
        <Dialog title={lacking("heading", { name })} onClose={close}>
          <Form submit={lacking("editLayout")} onCancel={close} onSubmit={editInstead}>
            <AmountList amounts={asking.amounts} layout={layout} />
            <p>{lacking("advice")}</p>
            <div class="row">
              <Action run={() => save(asking.next)} explain={explainExclusions}>
                {lacking("without")}
              </Action>
            </div>
          </Form>
        </Dialog>
      )}
      {asking && !asking.amounts && (
        <Dialog title={t("incomplete")} onClose={close}>
          <Form submit={t("anyway")} onCancel={close} onSubmit={() => save(asking.next)}>
            <p>{t("incompleteHint")}</p>
          </Form>
        </Dialog>
      )}
    </>
  );
}

function RawExports({ options, ...span }: Props): VNode {
  const save = (value: (name: string) => string): Promise<void> => {
    const [what, from, to] = ["what", "from", "to"].map(value);
    return download("/v1/export/{what}", { what, from, to, dates: what === "punches" && "local" }, `${what}-${from}-${to}.csv`, {
      footer: "\n#end,",
      byteOrderMark: options.byteOrderMark,
    });
  };
  return (
    <details class="raw-exports">
      <summary>{t("raw")}</summary>
      <Form submit={t("getRaw")} onSubmit={save}>
        <p class="soft">{t("rawHint")}</p>
        {options.group && <p class="notice wait">{option("rawHasEveryone")}</p>}
        <div class="columns">
          <Field label={t("content")}>
            <select name="what">
              {(["days", "totals", "punches"] as const).map((what) => (
                <option key={what} value={what}>
                  {t(what)}
                </option>
              ))}
            </select>
          </Field>
          {(["from", "to"] as const).map((name) => (
            <Field key={name} label={word(name)}>
              <input type="date" name={name} defaultValue={span[name]} required />
            </Field>
          ))}
        </div>
      </Form>
    </details>
  );
}
