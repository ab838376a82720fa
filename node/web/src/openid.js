// Signs people in at the issuer of the deployment: OpenID Connect, authorization code with PKCE. The library checks the
// answers. The page loads this file when someone signs in there, or for a new token.

import { exchange, prepare, redeem } from "./providers.ts";
import { limit } from "./tempo.ts";
import * as oauth from "./vendor/oauth4webapi.js";

const client = ({ client: id }) => ({ client_id: id });
const server = ({ issuer, authorize, token }) => ({ issuer, authorization_endpoint: authorize, token_endpoint: token });
const options = () => ({ [oauth.allowInsecureRequests]: location.protocol === "http:", signal: AbortSignal.timeout(limit(15_000)) });

// tokens returns what the page keeps. The nodes take the access token. If their audience is the client itself, they take
// the ID token: access tokens of some issuers are for the issuer alone.
function tokens({ audience, client: id }, answer) {
  return { token: audience === id ? answer.id_token : answer.access_token, refresh: answer.refresh_token };
}

// begin returns the address at which the person signs in, and what finish needs. again asks for the password once more.
export async function begin(issuer, redirect, again, provider) {
  const fresh = { provider, redirect, verifier: oauth.generateRandomCodeVerifier(), state: oauth.generateRandomState(), nonce: oauth.generateRandomNonce() };
  const { url, login } = provider ? await prepare(fresh) : { url: new URL(issuer.authorize), login: fresh };
  const parameters = {
    ...(!provider && { client_id: issuer.client, response_type: "code", scope: issuer.scope }),
    ...(!provider && issuer.audience !== issuer.client && { audience: issuer.audience }), // Auth0 takes only a registered API
    redirect_uri: login.redirect,
    state: login.state, nonce: login.nonce, code_challenge: await oauth.calculatePKCECodeChallenge(login.verifier), code_challenge_method: "S256",
    ...(again && !(provider && url.searchParams.has("prompt")) && { prompt: "login" }),
  };
  for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
  return { url: url.href, login };
}

// finish exchanges the answer in an address for tokens.
export async function finish(issuer, login, href) {
  if (login.provider) return redeem(login, href);
  if (new URL(href).searchParams.has("via")) throw new Error("the response is from another provider");
  const { redirect, verifier, state, nonce } = login;
  const answer = oauth.validateAuthResponse(server(issuer), client(issuer), new URL(href), state);
  const response = await oauth.authorizationCodeGrantRequest(server(issuer), client(issuer), oauth.None(), answer, redirect, verifier, options());
  return tokens(issuer, await oauth.processAuthorizationCodeResponse(server(issuer), client(issuer), response, { expectedNonce: nonce, requireIdToken: true }));
}

// renew returns new tokens without the person.
export async function renew(issuer, refresh) {
  if (refresh.provider) return exchange(refresh.provider, { refresh_token: refresh.token });
  const response = await oauth.refreshTokenGrantRequest(server(issuer), client(issuer), oauth.None(), refresh, options());
  return tokens(issuer, await oauth.processRefreshTokenResponse(server(issuer), client(issuer), response));
}
