"""What AWS does with the resources of one region, and moto does not: it boots, sets up and replaces machines.

Every node, the collector and the first database server boot. PostgreSQL is one server, so the other two stay off.
"""

import base64
import json
import re
import subprocess
import threading
import time
from contextlib import suppress
from typing import Any

import boto3
from moto.autoscaling.models import autoscaling_backends
from moto.ec2.models import ec2_backends
from moto.ssm.models import ssm_backends

from machine import Host, Machine, Volume
from shell import Failure, background, until

ACCOUNT = "123456789012"  # moto's
# How long a new node may take during a refresh. It stands for the 15 minutes of the lifecycle hook.
HOOK_SECONDS = 60


def dns_records(private: bool) -> list[Any]:
    dns = boto3.client("route53")
    zones = [zone for zone in dns.list_hosted_zones()["HostedZones"] if zone["Config"]["PrivateZone"] == private]
    return [r for zone in zones for r in dns.list_resource_record_sets(HostedZoneId=zone["Id"])["ResourceRecordSets"]]


class Cloud:
    def __init__(self, host: Host, region: str) -> None:
        self.host, self.region = host, region
        self.lock = threading.RLock()  # guards moto's state
        self.machines: dict[str, Machine] = {}
        self.versions: dict[str, str] = {}  # the template version of each machine of a group
        self.in_service: set[str] = set()  # the machines that have completed their hook
        self.hooks: dict[str, str] = {}  # by group
        self.refreshes: dict[str, str] = {}  # the status of the last one, by group
        self.setups: dict[str, str] = {}  # the status of each association
        self.subnet_addresses: dict[str, str] = {}  # the Elastic IP of a balancer in each subnet
        self.targets: dict[str, list[tuple[Machine, bool]]] = {}  # by target group, with their health
        self.secrets_unreachable = False
        self._launching: dict[str, str] = {}  # the version that a refresh is rolling out, by group
        background(self._boot_instances)

    @property
    def ec2(self) -> Any:
        return ec2_backends[ACCOUNT][self.region]

    @property
    def autoscaling(self) -> Any:
        return autoscaling_backends[ACCOUNT][self.region]

    def running(self, role: str) -> list[Machine]:
        return [machine for machine in list(self.machines.values()) if machine.role == role]

    def _boot_instances(self) -> None:
        while True:
            with self.lock:
                instances = [i for i in self.ec2.all_instances() if i.state == "running"]
                new = [(i, data) for i in instances if i.id not in self.machines and (data := self._user_data(i))]
            for instance, data in new:
                role = next(tag["value"] for tag in instance.get_tags() if tag["key"] == "punchclock:role")
                self.machines[instance.id] = Machine(self.host, instance.id, role, instance.private_ip, data)
            for gone in self.machines.keys() - {instance.id for instance in instances}:
                self.machines.pop(gone).stop()
            time.sleep(0.5)

    def _user_data(self, instance: Any) -> bytes:
        if group := getattr(instance, "autoscaling_group", None):
            version = self.versions[instance.id] = self._launching.get(group.name, group.launch_template_version)
            return base64.b64decode(str(group.ec2_launch_template.get_version(version).user_data))
        first = any(tag["key"] == "Name" and tag["value"].endswith("-db1") for tag in instance.get_tags())
        return base64.b64decode(str(instance.user_data)) if first else b""

    def attach_volume(self, server: Machine) -> Volume:
        """Lets the volume that Terraform attaches appear in the server."""

        def attached() -> str | None:
            with self.lock:
                devices = self.ec2.get_instance(server.id).block_device_mapping
                return devices["/dev/sdf"].volume_id if "/dev/sdf" in devices else None

        volume = Volume(self.host, until("Terraform attaches the data volume", attached))
        server.attach(volume)
        return volume

    def run_setup(self, region: str, association: str, document: str) -> None:
        """Runs an SSM document on the one database server, also the document of another region's server."""
        content = ssm_backends[ACCOUNT][region].get_document(document, "", "", "JSON")["Content"]
        script = "\n".join(json.loads(content)["mainSteps"][0]["inputs"]["runCommand"])
        script = script.replace(f"db1.{region}.", f"db1.{self.region}.")
        script = re.sub(r"(?m)^\S+ backup schedule .*", "", script)  # only CockroachDB has schedules
        self.setups[association] = "Pending"

        def execute() -> None:
            [server] = until("a database server runs", lambda: self.running("database"))
            with (self.host.logs / f"setup-{region}.log").open("a") as log:
                status = subprocess.call(server.command(script), stdin=subprocess.DEVNULL, stdout=log, stderr=log)
            self.setups[association] = "Success" if status == 0 else "Failed"

        background(execute)

    def start_refresh(self, name: str, version: str) -> None:
        """Replaces a group's machines one by one, each after its successor has completed the hook."""
        group = self.autoscaling.autoscaling_groups[name]
        self.refreshes[name], self._launching[name] = "InProgress", version

        def replace(old: str) -> bool:
            with self.lock:
                self.autoscaling.set_desired_capacity(name, group.desired_capacity + 1)
                new = group.instance_states[-1].instance.id
            with suppress(Failure):
                until("a new node has started", lambda: new in self.in_service, HOOK_SECONDS)
            started = new in self.in_service
            with self.lock:
                self.autoscaling.terminate_instance(old if started else new, should_decrement=True)
            return started

        def refresh() -> None:
            before = [state.instance.id for state in group.instance_states]
            done = all(replace(old) for old in before)
            until("the replaced nodes have stopped", lambda: len(self.running("node")) == len(before))
            if done:
                group.launch_template_version = group.provided_launch_template_version = version
            del self._launching[name]
            self.refreshes[name] = "Successful" if done else "RollbackSuccessful"

        background(refresh)
