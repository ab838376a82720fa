// WebAuthn's JSON forms are converted here, because Safari has parseRequestOptionsFromJSON and toJSON only since 18.4.

import { call, type Session, type Ways } from "./page";

export const encode = (bytes: ArrayBuffer): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

const decode = (text: string): BufferSource =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));

export const passkeysWork = ({ passkey_domain }: Ways): boolean =>
  Boolean(passkey_domain && window.PublicKeyCredential) && `.${location.hostname}`.endsWith(`.${passkey_domain}`);

function toJSON(credential: Credential | null, ...members: string[]): object {
  const { id, type, response } = credential as PublicKeyCredential;
  const present = ["clientDataJSON", ...members].filter((name) => Reflect.get(response, name));
  return { id, rawId: id, type, response: Object.fromEntries(present.map((name) => [name, encode(Reflect.get(response, name))])) };
}

export async function addPasskey(session: Session): Promise<void> {
  const { publicKey: json } = await call<{ publicKey: PublicKeyCredentialCreationOptionsJSON }>(
    "POST /v1/me/passkeys/options",
    session,
    {},
  );
  const publicKey = {
    ...json,
    challenge: decode(json.challenge),
    user: { ...json.user, id: decode(json.user.id) },
    excludeCredentials: json.excludeCredentials?.map((known) => ({ ...known, id: decode(known.id) })),
  } as PublicKeyCredentialCreationOptions;
  await call("POST /v1/me/passkeys", session, {
    credential: toJSON(await navigator.credentials.create({ publicKey }), "attestationObject"),
  });
}

/** Has the person choose a passkey, and returns its signature of a fresh challenge. */
export async function assertion(): Promise<object> {
  const { publicKey: json } = await call<{ publicKey: PublicKeyCredentialRequestOptionsJSON }>(
    "POST /v1/sign-in/passkey/options",
    undefined,
    {},
  );
  const publicKey = { ...json, challenge: decode(json.challenge), allowCredentials: [] } as PublicKeyCredentialRequestOptions;
  return toJSON(await navigator.credentials.get({ publicKey }), "authenticatorData", "signature", "userHandle");
}
