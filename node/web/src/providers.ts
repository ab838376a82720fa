// Signs people in at the providers of --identity-providers. A node talks to the provider and adds the client secret.

import { request } from "./api.js";

export interface Login {
  provider: string;
  redirect: string;
  state: string;
  nonce: string;
  verifier: string;
  issuer?: string;
}

interface Tokens {
  token: string;
  refresh?: { provider: string; token: string };
}

const failure = (code: string): Error => Object.assign(new Error(code), { code });

async function call<T>(provider: string, grant?: object): Promise<T> {
  const path = `/v1/providers/${encodeURIComponent(provider)}`;
  // A grant works once, so wait longer than the node does before trying another endpoint.
  const { status, data } = await request(
    undefined,
    grant ? { method: "POST", path: `${path}/token`, body: grant, wait: 12_000 } : { path },
  ).catch(() => Promise.reject(failure("provider_down")));
  if (status === 403 && data.field === "active_to") throw failure("has_left");
  if (status !== 200) throw failure(data.code === "forbidden" ? "no_access" : "refused");
  return data;
}

/** Returns the provider's sign-in page, and the login with the provider's own redirect URI. */
export async function prepare(login: Login): Promise<{ url: URL; login: Login }> {
  const { issuer, authorize_url } = await call<{ issuer: string; authorize_url: string }>(login.provider);
  const page = location.pathname.startsWith("/board") ? "board" : "clock";
  return {
    url: new URL(authorize_url),
    login: { ...login, issuer, redirect: `${location.origin}/sign-in/${login.provider}`, state: `${page}.${login.state}` },
  };
}

export async function exchange(provider: string, grant: object): Promise<Tokens> {
  const { token, refresh_token } = await call<{ token: string; refresh_token?: string }>(provider, grant);
  return { token, refresh: refresh_token ? { provider, token: refresh_token } : undefined };
}

/** Redeems the code in an address, if it is the response of the provider that this browser went to. */
export function redeem({ provider, issuer, state, nonce, verifier, redirect }: Login, href: string): Promise<Tokens> {
  const query = new URL(href).searchParams;
  const code = query.get("code");
  if (!code || query.get("state") !== state || query.get("via") !== provider || (query.get("iss") ?? issuer) !== issuer)
    throw failure("refused");
  return exchange(provider, { code, nonce, code_verifier: verifier, redirect_uri: redirect });
}
