"""Booted nodes seal pay periods with the key from their secret, and an outsider verifies the files."""

import secrets
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

from api import Api
from checkout import Checkout
from cloud import Cloud
from shell import expect, run, say, until

# Nodes read their key file every 5 s, and the balancer does not let us ask each of them for its keys.
RELOAD_SECONDS = 12


def seal_and_verify(api: Api, days_ago: int, key: str, folder: Path) -> None:
    """Closes a period of one date, on which Anna has worked for two hours."""
    start = datetime.now(UTC).replace(hour=14, minute=0, second=0, microsecond=0) - timedelta(days=days_ago)
    for kind, at in (("in", start), ("out", start + timedelta(hours=2))):
        uuid7 = f"{int(at.timestamp()) * 1000:012x}7{secrets.token_hex(2)[1:]}8{secrets.token_hex(8)[1:]}"
        punch_id = "-".join((uuid7[:8], uuid7[8:12], uuid7[12:16], uuid7[16:20], uuid7[20:]))
        api.call("POST", "/v1/punches", {"id": punch_id, "employee": "anna", "kind": kind})
    date = start.date().isoformat()
    period = f"/v1/periods/{date}"
    api.call("PUT", period, {"from": date, "to": date, "closed": True, "accept_incomplete": True})
    until(f"{date} is sealed", lambda: api.call("GET", f"{period}/seal")["state"] == "sealed", 90)
    file = folder / f"sealed-{date}.json"
    file.write_text(api.text("GET", f"{period}/statements"))
    expect(punch_id in file.read_text(), f"{file} lacks Anna's punch {punch_id}")
    run("punchclock", "verify", file, "--key", key)


def seal_and_rotate(cloud: Cloud, checkout: Checkout, api: Api) -> None:
    file = checkout.root / "ca/seal.key"
    seal_and_verify(api, 3, run("punchclock", "seal-key", "show", file).strip(), cloud.host.logs)
    say("  a node sealed a period with the key from its secret, and `punchclock verify` accepted the file")

    new = run("punchclock", "seal-key", "add", file).strip()
    run("punchclock", "seal-key", "retire", file)
    regions = " ".join(region["name"] for region in checkout.deployment["regions"])  # without the retired one
    checkout.sh("seal-key", f"scripts/aws-secrets ca {checkout.deployment['name']} {regions}")
    for node in cloud.running("node"):
        node.run("systemctl start node-secrets")  # the timer would take over a minute
    time.sleep(RELOAD_SECONDS)
    seal_and_verify(api, 2, new, cloud.host.logs)
    say("  after a rotation, running nodes extended the tree with the new key")
