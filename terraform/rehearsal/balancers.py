"""The load balancers and DNS records of the booted region, built from what Terraform has applied."""

import http.client
import random
import socket
import ssl
import time
from typing import Any

from moto.elbv2.models import elbv2_backends
from moto.route53.models import route53_backends

import network
from cloud import ACCOUNT, Cloud
from machine import Machine
from shell import background

# A network load balancer does not verify the certificates of its targets.
UNVERIFIED = ssl.create_default_context()
UNVERIFIED.check_hostname, UNVERIFIED.verify_mode = False, ssl.CERT_NONE


class Balancers:
    def __init__(self, cloud: Cloud, certificate: ssl.SSLContext) -> None:
        self._cloud, self._certificate, self._network = cloud, certificate, cloud.host.network
        self._listening: set[network.Address] = set()
        with self._network.inside():
            background(self._follow)

    def _follow(self) -> None:
        cloud = self._cloud
        while True:
            with cloud.lock:
                backend = elbv2_backends[ACCOUNT][cloud.region]
                addresses = {lb.dns_name: self._addresses(lb) for lb in backend.load_balancers.values()}
                self._network.publish(self._names(addresses))
                groups = {}
                for balancer in backend.load_balancers.values():
                    for listener in balancer.listeners.values():
                        group = backend.target_groups[listener.default_actions[0].data["TargetGroupArn"]]
                        groups[group] = self._registered(group.arn)
                        for address in addresses[balancer.dns_name]:
                            self._listen((address, int(listener.port)), listener.protocol, group)
            cloud.targets = {g.arn: [(m, healthy(m, g)) for m in machines] for g, machines in groups.items()}
            time.sleep(1)

    def _addresses(self, balancer: Any) -> list[str]:
        if balancer.scheme == "internal":
            return [network.INTERNAL_BALANCER]
        allocations = [self._cloud.subnet_addresses[subnet.id] for subnet in balancer.subnets]
        return [address.public_ip for address in self._cloud.ec2.address_by_allocation(allocations)]

    def _names(self, balancers: dict[str, list[str]]) -> dict[str, list[str]]:
        """Resolves the A records. It leaves out addresses at which nothing runs, so that calls to them fail at once."""
        live = {machine.address for machine in list(self._cloud.machines.values())}.union(*balancers.values())
        zones = route53_backends[ACCOUNT]["aws"].zones.values()
        records = [record for zone in zones for record in zone.rrsets if record.type_ == "A"]
        names = dict(balancers)
        for record in sorted(records, key=lambda record: bool(record.alias_target)):
            found = names.get(record.alias_target["DNSName"].rstrip("."), []) if record.alias_target else record.records
            names.setdefault(record.name.rstrip("."), []).extend(address for address in found if address in live)
        return names

    def _registered(self, target_group: str) -> list[Machine]:
        cloud = self._cloud
        return [
            machine
            for group in cloud.autoscaling.autoscaling_groups.values()
            for state in group.instance_states
            if target_group in group.target_group_arns and (machine := cloud.machines.get(state.instance.id))
            if group.name not in cloud.hooks or machine.id in cloud.in_service
        ]

    def _listen(self, address: network.Address, protocol: str, group: Any) -> None:
        def target() -> network.Address | None:
            targets = self._cloud.targets.get(group.arn, [])
            machines = [m for m, well in targets if well] or [m for m, _ in targets]  # it fails open
            return (random.choice(machines).address, int(group.port)) if machines else None

        if address not in self._listening:
            self._listening.add(address)
            self._network.claim(address[0])
            front = self._certificate if protocol == "TLS" else None
            back = UNVERIFIED if group.protocol == "TLS" else None
            self._network.forward(socket.create_server(address), target, front, back)


def healthy(machine: Machine, group: Any) -> bool:
    """Runs the target group's health check."""
    port = int(group.port if group.health_check_port == "traffic-port" else group.health_check_port)
    if group.health_check_protocol == "HTTPS":
        check: http.client.HTTPConnection = http.client.HTTPSConnection(
            machine.address, port, timeout=3, context=UNVERIFIED
        )
    else:
        check = http.client.HTTPConnection(machine.address, port, timeout=3)
    try:
        check.connect()
        if group.health_check_protocol == "TCP":
            return True
        check.request("GET", group.health_check_path)
        return check.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        check.close()
