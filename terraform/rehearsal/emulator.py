"""AWS's API: moto behind workarounds.py, on Terraform's loopback and on the machines' network."""

import logging
from collections.abc import Iterable
from io import BytesIO
from typing import TYPE_CHECKING

from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
from werkzeug.serving import make_server
from werkzeug.wrappers import Request, Response

import network
import workarounds
from cloud import Cloud
from shell import background

if TYPE_CHECKING:
    from _typeshed.wsgi import StartResponse, WSGIEnvironment


def start(cloud: Cloud) -> None:
    moto = DomainDispatcherApplication(create_backend_app)
    log = (cloud.host.logs / "requests.log").open("a", buffering=1)

    def application(environ: "WSGIEnvironment", start_response: "StartResponse") -> Iterable[bytes]:
        request = Request(environ)
        request.get_data()  # keeps the body, which reading the form would consume
        # The signature names both: Credential=KEY/DATE/REGION/SERVICE/aws4_request.
        region, service = (request.headers.get("Authorization", "").split("/") + [""] * 4)[2:4]
        action = request.headers.get("X-Amz-Target", "").rpartition(".")[2] or request.form.get("Action", "")

        def forward(data: bytes) -> Response:
            changed = {**environ, "wsgi.input": BytesIO(data), "CONTENT_LENGTH": str(len(data))}
            return Response.from_app(moto, changed, buffered=True)

        with cloud.lock:  # moto is not safe for parallel requests
            if action == "GetSecretValue" and cloud.secrets_unreachable:
                response = Response(status=503)
            else:
                response = workarounds.respond(workarounds.Call(request, region, service, action, forward, cloud))
        print(response.status_code, region, service, action or f"{request.method} {request.path}", file=log)
        return response(environ, start_response)

    workarounds.configure()
    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    background(make_server("127.0.0.1", 5000, application, threaded=True).serve_forever)
    with cloud.host.network.inside():
        background(make_server(network.AWS, 5000, application, threaded=True).serve_forever)
