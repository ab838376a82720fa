"""Plays terraform/deploy.md against an emulator. `run` starts it as the first process of its namespaces."""

import argparse
import os
import re
import sys
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import emulator
import incidents
import mail
import punches
import seals
from api import Api
from balancers import Balancers
from checkout import Checkout
from cloud import Cloud
from issuer import Issuer
from machine import Host, Machine, Volume
from network import Network
from shell import Failure, expect, say, until


def added(output: str) -> int:
    return sum(map(int, re.findall(r"Resources: (\d+) added", output)))


def first_apply(cloud: Cloud, checkout: Checkout, issuer: Issuer) -> tuple[Machine, Volume]:
    """Step 6, while the identity provider is down, and then with it."""
    apply = ThreadPoolExecutor().submit(
        checkout.sh, f"{cloud.region}-unhealthy", "export NODES_TIMEOUT=20\n" + checkout.step(6), "aws logs tail"
    )
    until("Terraform starts a database server", lambda: cloud.running("database") or apply.done(), 600)
    if apply.done():
        apply.result()
    server, volume = incidents.late_disk(cloud)
    apply.result()
    say("  nodes could not start without the identity provider: the apply failed and said where to look")
    issuer.serve(cloud.host.network)
    checkout.sh(f"{cloud.region}-apply", checkout.step(6))
    for machine in list(cloud.machines.values()):
        first_boot = machine.run("cat /var/log/cloud-init-output.log")
        expect("Invalid cloud-config" not in first_boot, f"cloud-init finds the {machine.role}'s user data invalid")
    say(f"  with the identity provider the next apply found {len(cloud.running('node'))} healthy nodes")
    return server, volume


def rehearse(cloud: Cloud, checkout: Checkout, issuer: Issuer) -> None:
    say("Applying _global")
    say(f"  {added(checkout.sh('_global-apply', checkout.step(1) + checkout.step(3)))} resources")
    say("Filling the secrets, and uploading the artifacts")
    mail_server = mail.MailServer(cloud.host.network, issuer.tls)
    checkout.sh("secrets", f"mkdir ca; echo '{mail.PASSWORD}' >ca/mail-password\n" + checkout.step(4))
    checkout.upload_artifacts(cloud.host.collector)

    say(f"Applying {cloud.region}, and booting its machines")
    server, volume = first_apply(cloud, checkout, issuer)
    server.run(
        f"printf 'company,name,home_region,time_zone\\n{punches.COMPANY},Cafe,{cloud.region},America/New_York\\n'"
        " | punchclock company import -"
    )
    others = ", ".join(checkout.regions[1:])
    say(f"Applying {others}, and repeating the database's setup" if others else "Repeating the database's setup")
    say(f"  {added(checkout.sh('other-regions-apply', checkout.step(7)))} resources")
    until("the setup has run again", lambda: "Pending" not in cloud.setups.values())
    expect("Failed" not in cloud.setups.values(), f"the second setup failed: see setup-{cloud.region}.log")
    for folder in ("_global", *checkout.regions):
        checkout.expect_empty_plan(folder)
        say(f"  the second plan of {folder} is empty")

    say("Disturbing the machines")
    incidents.wrong_disk(server, volume)
    incidents.larger_disk(server, volume)
    incidents.reboot_without_secrets(cloud, server, volume)
    incidents.renew_certificates(cloud, checkout, server)
    if len(checkout.regions) > 1:
        say(f"Removing {checkout.regions[-1]}")
        incidents.remove_region(cloud, checkout, server, checkout.regions[-1])
    say("Upgrading the nodes")
    incidents.roll_back(cloud, checkout)
    incidents.roll_out(cloud, checkout)

    punches.await_collector(cloud)
    say("Clocking in")
    punches.send_and_audit(cloud, checkout, issuer, server)
    punches.expect_telemetry(cloud)
    say("Inviting an employee")
    url = f"https://{cloud.region}.{checkout.deployment['domain']}"
    api = Api(cloud.host.network, issuer, url, punches.COMPANY)
    mail.invite(api, mail_server)
    say("Sealing pay periods")
    seals.seal_and_rotate(cloud, checkout, api)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("work", "logs", "tools", "image", "collector"):
        parser.add_argument(f"--{name}", type=Path, required=True)
    parser.add_argument("--cgroup", type=Path, action="append", required=True)
    parser.add_argument("--regions", default="")
    given = parser.parse_args()
    expect(os.getpid() == 1, "it mounts over /run and /etc/hosts, so only `make rehearsal` may start it")

    checkout = Checkout(given.work, given.logs, given.regions.replace(",", " ").split())
    host = Host(given.work, given.logs, given.tools, given.collector, given.cgroup, Network(given.work))
    issuer = Issuer(given.work, checkout.deployment["domain"], checkout.deployment["tokens"])
    host.unpack(given.image, issuer.certificate)
    cloud = Cloud(host, checkout.primary)
    emulator.start(cloud)
    Balancers(cloud, issuer.tls)
    try:
        rehearse(cloud, checkout, issuer)
    finally:
        for machine in list(cloud.machines.values()):
            machine.save_logs()
        say(f"Logs of Terraform, the emulator and each machine are in {given.logs}")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        print(f"The rehearsal FAILED: {failure}", file=sys.stderr)
    except Exception:  # noqa: BLE001
        traceback.print_exc()
    else:
        say("The rehearsal passed")
        os._exit(0)
    os._exit(1)  # at once: an apply may still be running
