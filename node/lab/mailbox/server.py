"""Runs aiosmtpd on loopback until standard input closes. It stores messages in a Maildir and relays nothing."""

import asyncio
import base64
import ssl
import sys

from aiosmtpd.handlers import Mailbox
from aiosmtpd.smtp import SMTP, AuthResult

REJECTIONS = {"unknown": "550 5.1.1 No such user", "full": "452 4.2.2 Mailbox full"}


class Handler(Mailbox):
    throttled = False

    def prepare_message(self, session, envelope):
        message = super().prepare_message(session, envelope)
        message["X-Helo"] = session.host_name
        return message

    async def auth_XOAUTH2(self, _server, args):
        return AuthResult(success=base64.b64decode(args[1]) == b"user=clock\1auth=Bearer token\1\1", handled=False)

    async def handle_DATA(self, server, session, envelope):
        if envelope.rcpt_tos[0].startswith("busy@") and not self.throttled:
            self.throttled = True
            return "432 4.3.2 Too many messages"
        return await super().handle_DATA(server, session, envelope)

    async def handle_EHLO(self, _server, session, _envelope, hostname, responses):
        session.host_name = hostname
        return [responses[0], "250-ENHANCEDSTATUSCODES", *responses[1:]]

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        if rejection := REJECTIONS.get(address.partition("@")[0]):
            return rejection
        envelope.rcpt_tos.append(address)
        return "250 OK"


def authenticate(_server, _session, _envelope, _mechanism, credentials):
    return AuthResult(success=credentials == (b"clock", b"secret"), handled=False)


async def main(maildir, port, mode, certificate, key):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    options = {
        "starttls": {"tls_context": tls, "require_starttls": True, "auth_required": True},
        "implicit": {"auth_require_tls": False, "auth_exclude_mechanism": ["PLAIN"]},
        "none": {},
    }[mode]
    handler = Handler(maildir)
    server = await asyncio.get_running_loop().create_server(
        lambda: SMTP(handler, hostname="localhost", authenticator=authenticate, **options),
        "127.0.0.1",
        int(port),
        ssl=tls if mode == "implicit" else None,
    )
    print(server.sockets[0].getsockname()[1], flush=True)
    await asyncio.to_thread(sys.stdin.read)


asyncio.run(main(*sys.argv[1:]))
