"""What happens to machines after they have booted, and what must hold then."""

import re
import socket
from pathlib import Path

from checkout import Checkout
from cloud import Cloud, dns_records
from machine import Machine, Volume
from shell import expect, run, say, until

STORE = "/var/lib/cockroach"


def active(machine: Machine, unit: str) -> bool:
    return machine.property(unit, "ActiveState") == "active"


def expect_server_on_volume(server: Machine, volume: Volume) -> None:
    until("the database server runs", lambda: active(server, "cockroach"))
    # As the server's own process sees it, inside its sandbox.
    store = server.run(f"stat -c %d /proc/{server.property('cockroach', 'MainPID')}/root{STORE}/postgres")
    expect(int(store) == Path(volume.device).stat().st_rdev, "the database's store is not on the data volume")
    expect_clean_root_disk(server)


def expect_clean_root_disk(server: Machine) -> None:
    written = list(server.root.glob(f"{STORE[1:]}/*"))
    expect(not written, f"the database server wrote to the root disk: {written}")


def late_disk(cloud: Cloud) -> tuple[Machine, Volume]:
    [server] = until("Terraform starts a database server", lambda: cloud.running("database"), 600)
    server.run("cloud-init status --wait")
    waiting = "journalctl --grep='waiting for the data volume' --quiet"
    until("the database server waits for its data volume", lambda: server.run(waiting, check=False), 30)
    expect(not active(server, "cockroach"), "the database server started without its data volume")
    expect_clean_root_disk(server)
    volume = cloud.attach_volume(server)
    expect_server_on_volume(server, volume)
    say("  the database server waited for a late disk, and has its store there")
    return server, volume


def wrong_disk(server: Machine, volume: Volume) -> None:
    server.run(f"systemctl stop cockroach && umount {STORE} && mount --bind {STORE} {STORE}")
    server.run("systemctl start --no-block cockroach")
    until("the server refuses the root disk", lambda: server.run("journalctl -qg 'unmount it'", check=False), 30)
    expect(not active(server, "cockroach"), "the database server started on the root disk")
    server.run(f"umount {STORE}")
    expect_server_on_volume(server, volume)
    say("  the database server refused the root disk in place of its own")


def larger_disk(server: Machine, volume: Volume) -> None:
    size = f"stat -f -c %b {STORE}"
    before = int(server.run(size))
    volume.grow()
    server.run("systemctl start database-secrets")
    expect(int(server.run(size)) > before, "the file system did not grow with its volume")
    say("  the file system grew with its volume")


def reboot_without_secrets(cloud: Cloud, server: Machine, volume: Volume) -> None:
    node = cloud.running("node")[0]
    before = server.run("punchclock company list")
    cloud.secrets_unreachable = True
    server.reboot()
    node.reboot()
    expect_server_on_volume(server, volume)
    expect(server.run("punchclock company list") == before, "the database lost its companies in the reboot")
    # A node keeps its secrets in memory, so it must wait and try again.
    until("the node misses its secrets", lambda: node.property("punchclock", "NRestarts") != "0")
    cloud.secrets_unreachable = False
    until("the node is ready again", lambda: node.run("curl -sfk https://127.0.0.1:9090/readyz", check=False))
    say("  without Secrets Manager the database server rebooted with its data; a node waited, and came back")


def renew_certificates(cloud: Cloud, checkout: Checkout, server: Machine) -> None:
    node = cloud.running("node")[0]

    def processes() -> list[str]:
        return [server.property("cockroach", "MainPID"), node.property("punchclock", "MainPID")]

    def serves(machine: Machine, port: str, certificate: str) -> bool:
        with cloud.host.network.inside():
            shown = run("openssl", "s_client", "-connect", *f"{machine.address}:{port}".split(), check=False)
        return (checkout.root / "ca" / certificate).read_text().strip() in shown

    before = processes()
    checkout.sh("renewal", re.sub(r".*(gossip keys|seal-key|link create).*", "", checkout.step(4)))
    expect(active(server, "database-secrets.timer"), "the database server would not fetch new certificates")
    server.run("systemctl start database-secrets")  # the timer would take up to six minutes
    until(
        "the database has its new certificate", lambda: serves(server, "26257 -starttls postgres", "database/node.crt")
    )
    until("a node's timer brings its new certificate", lambda: serves(node, "8080", f"nodes/{cloud.region}.crt"))
    expect(processes() == before, "a process restarted for its new certificate")
    say("  a node and the database server took renewed certificates without a restart")


def roll_back(cloud: Cloud, checkout: Checkout) -> None:
    before = {node.id for node in cloud.running("node")}
    # This release migrates, by way of the one before, and fails only as a node.
    old = checkout.deployment["release"]["punchclock"]["sha256"]
    checkout.release("v1.2.4", f'#!/bin/sh\n[ "$1" != node ] && exec /opt/punchclock/{old} "$@"\n'.encode())
    checkout.terraform("roll-back", cloud.region, "apply", refusal="keeps its old template")
    expect({node.id for node in cloud.running("node")} == before, "a release that does not start replaced a node")
    say("  a release that does not start was rolled back, and the apply failed")


def roll_out(cloud: Cloud, checkout: Checkout) -> None:
    # Bytes after the end of an executable change only its checksum.
    checkout.release("v1.2.5", (checkout.root / "dist/punchclock-linux-arm64").read_bytes() + b"v1.2.5")
    checkout.terraform("roll-out", cloud.region, "apply")
    for node in cloud.running("node"):
        program = node.run(f"sha256sum /proc/{node.property('punchclock', 'MainPID')}/exe").split()[0]
        expect(program == checkout.deployment["release"]["punchclock"]["sha256"], f"{node.id} runs the old release")
    say(f"  a good release replaced all {len(cloud.running('node'))} nodes")


def remove_region(cloud: Cloud, checkout: Checkout, server: Machine, name: str) -> None:
    """Terraform's part of "Removing a region" in deploy.md. The region has no running machines to evacuate."""

    def records() -> list[str]:
        return [
            record["Name"] for record in dns_records(private=True) + dns_records(private=False) if name in str(record)
        ]

    expect(records(), f"DNS has no records of {name}")
    deployment = checkout.deployment
    [entry] = [region for region in deployment["regions"] if region["name"] == name]
    entry["leaving"] = True
    checkout.save()
    checkout.terraform("leaving", cloud.region, "apply")
    # In place of Session Manager's tunnel.
    cloud.host.network.forward(socket.create_server(("127.0.0.1", 26257)), lambda: (server.address, 26257))
    there = f"cd terraform/live/{name}; export PUNCHCLOCK_DATABASE_URL='{checkout.database_url('localhost')}'\n"
    checkout.sh(f"{name}-guard", there + "terraform destroy", refusal="the region is in service")
    say("  the guard refused to destroy a region in service")
    server.run(f'punchclock region remove {name} --without-nodes --database-url "$ADMIN"')
    # The disks' guards ask for CockroachDB's members.
    forget = "terraform state list | grep 'cockroachdb.*terraform_data.guard' | xargs -d '\\n' terraform state rm\n"
    checkout.sh(f"{name}-destroy", there + forget + 'terraform destroy\ntest -z "$(terraform state list)"')
    deployment["regions"].remove(entry)
    deployment["retired"].append(name)
    checkout.save()
    checkout.terraform("retired", "_global", "apply")
    expect(not records(), f"DNS still has records of {name}: {records()}")
    say(f"  {name} was destroyed and retired")
