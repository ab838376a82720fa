"""What a deployment needs from others: an identity provider, and a public certificate that machines trust."""

import json
import ssl
import time
from pathlib import Path

from joserfc import jwt
from joserfc.jwk import ECKey
from werkzeug.serving import make_server
from werkzeug.wrappers import Response

import network
from shell import background, run


class Issuer:
    def __init__(self, work: Path, domain: str, tokens: dict[str, str]) -> None:
        self._tokens = tokens
        self._key = ECKey.generate_key("P-256", {"kid": "1", "alg": "ES256", "use": "sig"})
        self.certificate, key = work / "public.crt", work / "public.key"
        names = f"subjectAltName=DNS:id.example.com,DNS:smtp.example.com,DNS:{domain},DNS:*.{domain}"
        request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=rehearsal"
        run("openssl", *request.split(), "-addext", names, "-keyout", key, "-out", self.certificate)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(self.certificate, key)

    def serve(self, private: network.Network) -> None:
        keys = Response(json.dumps({"keys": [self._key.as_dict(private=False)]}), mimetype="application/json")
        with private.inside():
            background(make_server(network.ISSUER, 443, keys, threaded=True, ssl_context=self.tls).serve_forever)

    def manager_token(self, company: str) -> str:
        claims = {"iss": self._tokens["issuer"], "aud": self._tokens["audience"], "exp": int(time.time()) + 3600}
        return jwt.encode(
            {"alg": "ES256", "kid": "1"}, {**claims, "sub": "manager", "company": company, "role": "manager"}, self._key
        )
