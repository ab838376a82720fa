"""An SMTP server on the machines' network, and one invitation that a booted node sends to it."""

import asyncio
import json
import re
import ssl
from email import message_from_bytes, policy
from typing import Any

from aiosmtpd.smtp import SMTP, AuthResult, Envelope, Session

import network
from issuer import Issuer
from shell import background, expect, run, say, until

PORT, USER, PASSWORD = 587, "clock", "rehearsal: #1"
SETTINGS = {
    "mail-server": f"smtp.example.com:{PORT}",
    "mail-from": "Punchclock <clock@example.com>",
    "mail-user": USER,
    "mail-interval": "5s",
}
RECIPIENT = "anna@example.com"


class MailServer:
    """Takes mail only after STARTTLS and a login, as a provider does."""

    def __init__(self, private: network.Network, tls: ssl.SSLContext) -> None:
        self.received: list[Envelope] = []
        loop = asyncio.new_event_loop()

        def session() -> SMTP:
            return SMTP(self, tls_context=tls, require_starttls=True, auth_required=True, authenticator=self._log_in)

        with private.inside():
            loop.run_until_complete(loop.create_server(session, network.ISSUER, PORT))
            background(loop.run_forever)

    def _log_in(self, _server: SMTP, _session: Session, _envelope: Envelope, _way: str, login: object) -> AuthResult:
        return AuthResult(success=login == (USER.encode(), PASSWORD.encode()), handled=False)

    async def handle_DATA(self, _server: SMTP, _session: Session, envelope: Envelope) -> str:
        self.received.append(envelope)
        return "250 OK"


def invite(private: network.Network, issuer: Issuer, server: MailServer, url: str, company: str) -> None:
    def post(path: str, body: object) -> Any:
        token = f"Authorization: Bearer {issuer.manager_token(company)}"
        with private.inside():
            options = ["--fail-with-body", "--cacert", str(issuer.certificate), "-H", token, "--json", json.dumps(body)]
            return json.loads(run("curl", "-sS", *options, url + path))

    post("/v1/roster/employees", [{"employee": "anna", "name": "Anna", "email": RECIPIENT}])
    post("/v1/mail/invitations", {"employees": ["anna"]})
    [envelope] = until("the invitation arrives", lambda: server.received, 60)
    text = message_from_bytes(envelope.original_content or b"", policy=policy.default).get_content()
    codes = re.findall(re.escape(url) + r"/#code=([\w-]+)", text)
    expect(envelope.rcpt_tos == [RECIPIENT] and codes, f"{envelope.rcpt_tos} got no link to {url}:\n{text}")
    offer = post("/v1/sign-in/preview", {"code": codes[0]})
    expect(offer["subject"] == "anna", f"the invitation's code is not Anna's: {offer}")
    say("  a node logged in to the SMTP server over TLS, and delivered an invitation with a valid code")
