"""An SMTP server on the machines' network, and one invitation that a booted node sends to it."""

import asyncio
import re
import ssl
from email import message_from_bytes, policy

from aiosmtpd.smtp import SMTP, AuthResult, Envelope, Session

import network
from api import Api
from shell import background, expect, say, until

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


def invite(api: Api, server: MailServer) -> None:
    api.call("POST", "/v1/roster/employees", [{"employee": "anna", "name": "Anna", "email": RECIPIENT}])
    api.call("POST", "/v1/mail/invitations", {"employees": ["anna"]})
    [envelope] = until("the invitation arrives", lambda: server.received, 60)
    text = message_from_bytes(envelope.original_content or b"", policy=policy.default).get_content()
    codes = re.findall(re.escape(api.url) + r"/#code=([\w-]+)", text)
    expect(envelope.rcpt_tos == [RECIPIENT] and codes, f"{envelope.rcpt_tos} got no link to {api.url}:\n{text}")
    offer = api.call("POST", "/v1/sign-in/preview", {"code": codes[0]})
    expect(offer["subject"] == "anna", f"the invitation's code is not Anna's: {offer}")
    say("  a node logged in to the SMTP server over TLS, and delivered an invitation with a valid code")
