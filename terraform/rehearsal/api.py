"""A manager's requests to the booted nodes."""

import json
from dataclasses import dataclass
from typing import Any

from issuer import Issuer
from network import Network
from shell import run


@dataclass
class Api:
    network: Network
    issuer: Issuer
    url: str
    company: str

    def text(self, method: str, path: str, body: object = None) -> str:
        token = f"Authorization: Bearer {self.issuer.manager_token(self.company)}"
        options = ["--fail-with-body", "--cacert", str(self.issuer.certificate), "-H", token, "-X", method]
        if body is not None:
            options += ["--json", json.dumps(body)]
        with self.network.inside():
            return run("curl", "-sS", *options, self.url + path)

    def call(self, method: str, path: str, body: object = None) -> Any:
        return json.loads(self.text(method, path, body))
