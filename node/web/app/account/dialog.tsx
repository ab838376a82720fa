// A person's own devices and ways back.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { QR } from "../lib/qr";
import { call, isOwner, type Me, type Session, type Ways, when } from "./page";
import { Action, describe, focus, Section } from "./parts";
import { addPasskey, passkeysWork } from "./passkey";
import { markSeen, newDevices } from "./seen";
import { t } from "./texts";

interface Props {
  session: Session;
  me: Me;
  ways: Ways;
  reload(): Promise<void>;
}

const codeLifetime = 5 * 60_000;
const pollInterval = 3_000;

/** Shows a code until it expires or another device appears in the list. */
function AddDevice({ session, me, reload }: Props): VNode {
  const [made, setMade] = useState<{ code: string; before: string[] }>();
  const used = made && me.devices.some(({ id }) => !made.before.includes(id));
  useEffect(() => {
    if (used) setMade(undefined);
    if (!made) return;
    const poll = setInterval(reload, pollInterval);
    const end = setTimeout(() => setMade(undefined), codeLifetime);
    return () => {
      clearInterval(poll);
      clearTimeout(end);
    };
  }, [made, used]);
  const make = async (): Promise<void> => {
    const { code } = await call<{ code: string }>("POST /v1/me/device-codes", session, {});
    setMade({ code, before: me.devices.map(({ id }) => id) });
  };
  if (!made) return <Action text={t("add_device")} reasons={{ conflict: "too_many" }} run={make} />;
  return (
    <div class="account account-secret" tabIndex={-1} ref={focus}>
      <QR text={`${location.origin}/#code=${made.code}`} label={t("add_device")} size={200} />
      <code dir="ltr">{made.code}</code>
      <p>{t("add_device_how", { host: location.host })}</p>
    </div>
  );
}

function Entry({ device, at, mark }: { device?: string; at: string; mark?: string | false }): VNode {
  return (
    <div>
      <bdi>{device || t("browser")}</bdi> {mark && <mark>{mark}</mark>}
      <small>{when(at)}</small>
    </div>
  );
}

function Devices(props: Props): VNode {
  const { session, me, reload } = props;
  const [added] = useState(() => newDevices(session, me).map(({ id }) => id));
  const [first] = [...me.devices].sort((a, b) => Date.parse(a.signed_in_at) - Date.parse(b.signed_in_at));
  useEffect(() => markSeen(session, me), [me]);
  return (
    <Section title="devices">
      <ul>
        {me.devices.map(({ id, device, current, signed_in_at }) => (
          <li key={id}>
            <Entry device={device} at={signed_in_at} mark={current ? t("current") : added.includes(id) && t("new")} />
            {!current && (
              <Action
                text={t("end")}
                about={`${device ?? ""} ${when(signed_in_at)}`}
                warning={me.limited && id === first?.id ? t("end_first") : undefined}
                run={() => call(`DELETE /v1/me/devices/${id}`, session).finally(reload)}
              />
            )}
          </li>
        ))}
      </ul>
      {me.can_add ? <AddDevice {...props} /> : <p>{t("cannot_add")}</p>}
      {me.can_add && me.limited && <p>{t("limited")}</p>}
    </Section>
  );
}

function Passkeys({ session, me, ways, reload }: Props): VNode | null {
  const canAdd = me.can_add && passkeysWork(ways);
  if (!canAdd && !me.passkeys.length) return null;
  return (
    <Section title="passkeys">
      <p>{t("passkeys_how")}</p>
      <ul>
        {me.passkeys.map(({ id, device, made_at }) => (
          <li key={id}>
            <Entry device={device} at={made_at} />
            <Action
              text={t("remove")}
              about={`${device ?? ""} ${when(made_at)}`}
              run={() => call(`DELETE /v1/me/passkeys/${id}`, session).finally(reload)}
            />
          </li>
        ))}
      </ul>
      {canAdd && <Action text={t("add_passkey")} reasons={{ conflict: "too_many" }} run={() => addPasskey(session).then(reload)} />}
    </Section>
  );
}

function Address({ session, me, reload }: Props): VNode {
  const { email = "" } = me;
  const unconfirmed = email && !me.email_confirmed && (me.fewer_roles || session.roles?.some((role) => role !== "employee"));
  return (
    <Section title="email">
      <p role="status">{t(unconfirmed ? "email_unconfirmed" : email ? "email_works" : "email_none", { email })}</p>
      {unconfirmed && me.can_add && !me.limited && (
        <Action text={t("email_confirm")} run={() => call("PUT /v1/me/confirmed-email", session, { email }).finally(reload)} />
      )}
    </Section>
  );
}

function Recovery({ session, me, reload }: Props): VNode {
  const [codes, setCodes] = useState<string[]>();
  const make = async (): Promise<void> => {
    setCodes((await call<{ codes: string[] }>("POST /v1/me/recovery-codes", session, {})).codes);
    await reload();
  };
  return (
    <Section title="recovery">
      {codes ? (
        <div class="account account-secret account-print" tabIndex={-1} ref={focus}>
          <p>{t("recovery_how", { host: location.host })}</p>
          <ul dir="ltr">
            {codes.map((code) => (
              <li key={code}>
                <code>{code}</code>
              </li>
            ))}
          </ul>
          <Action main text={t("print")} run={() => print()} />
        </div>
      ) : (
        <>
          <p>{t("recovery_left", { n: me.recovery_codes })}</p>
          <Action text={t("recovery_make")} warning={me.recovery_codes ? t("recovery_replace") : undefined} run={make} />
        </>
      )}
    </Section>
  );
}

function Provider({ session, me, reload }: Props): VNode {
  const set = (require_provider: boolean): Promise<void> => call("PUT /v1/company/sign-in", session, { require_provider }).then(reload);
  const byCode = session.token.startsWith("pcs_");
  return (
    <Section title="provider">
      <p role="status">{t(me.require_provider ? "provider_only" : byCode ? "provider_first" : "provider_optional")}</p>
      {me.require_provider && <Action text={t("provider_off")} run={() => set(false)} />}
      {!me.require_provider && !byCode && <Action text={t("provider_on")} warning={t("provider_warning")} run={() => set(true)} />}
    </Section>
  );
}

function Sections(props: Props): VNode {
  const { session, me, ways } = props;
  const hasProvider = me.require_provider || Boolean(document.documentElement.dataset.openid);
  return (
    <>
      <p>
        <bdi>{me.name || session.subject}</bdi> · <bdi>{me.company_name || session.company}</bdi>
      </p>
      {me.fewer_roles && <p>{t("fewer_roles")}</p>}
      <Devices {...props} />
      <Passkeys {...props} />
      {ways.mail && !me.require_provider && <Address {...props} />}
      {isOwner(session) && me.can_add && !me.limited && <Recovery {...props} />}
      {isOwner(session) && hasProvider && <Provider {...props} />}
    </>
  );
}

export function Account({ session, close }: { session: Session; close(): void }): VNode {
  const [data, setData] = useState<{ me: Me; ways: Ways }>();
  const [failure, setFailure] = useState("");
  const reload = async (): Promise<void> => {
    try {
      const [me, ways] = await Promise.all([call<Me>("GET /v1/me/sign-in", session), data?.ways ?? call<Ways>("GET /v1/sign-in")]);
      setData({ me, ways });
      setFailure("");
    } catch (error) {
      setFailure(describe(error));
    }
  };
  useEffect(() => void reload(), []);
  return (
    <>
      <div class="account-title">
        <h2>{t("title")}</h2>
        <Action text={t("close")} run={close} />
      </div>
      {failure && <p role="alert">{failure}</p>}
      {data ? <Sections {...data} session={session} reload={reload} /> : !failure && <p aria-busy="true">{t("loading")}</p>}
    </>
  );
}
