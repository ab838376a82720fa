"""The machines' private network: one bridge in a namespace without any route to the outside.

Terraform runs in another namespace, which has only loopback. This process has sockets in both.
"""

import asyncio
import os
import socket
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from shell import background, run

# Addresses of services, from the last /16 of the deployment's network, which no region uses.
AWS = "10.79.255.1"
ISSUER = "10.79.255.2"
INTERNAL_BALANCER = "10.79.255.3"
PUBLIC_PREFIX = "10.79.254."
PREFIX_LENGTH = 12

type Address = tuple[str, int]


class Network:
    def __init__(self, work: Path) -> None:
        run("mount", "-t", "tmpfs", "tmpfs", "/run")  # so that the names of namespaces stay private
        run("ip", "link", "set", "lo", "up")
        run("ip", "netns", "add", "vpc")
        for step in ("link set lo up", "link add vpc type bridge", "link set vpc up"):
            run("ip", "-n", "vpc", *step.split())
        for address in (AWS, ISSUER):
            self.claim(address)
        # This file stands in for DNS, here and on the machines.
        self.hosts = work / "hosts"
        self.hosts.touch()
        self.publish({})
        run("mount", "--bind", self.hosts, "/etc/hosts")
        self._links = 0
        self._loop = asyncio.new_event_loop()
        with self.inside():
            background(self._loop.run_forever)

    @contextmanager
    def inside(self) -> Iterator[None]:
        """Moves this thread into the private network. Sockets, threads and processes that it makes stay there."""
        with open(f"/proc/self/task/{threading.get_native_id()}/ns/net") as before, open("/run/netns/vpc") as vpc:
            os.setns(vpc, os.CLONE_NEWNET)
            try:
                yield
            finally:
                os.setns(before, os.CLONE_NEWNET)

    def claim(self, address: str) -> None:
        run("ip", "-n", "vpc", "address", "replace", f"{address}/{PREFIX_LENGTH}", "dev", "vpc")

    def connect(self, name: str, address: str) -> Path:
        """Makes the namespace of a machine."""
        self._links += 1
        link = f"port{self._links}"
        run("ip", "netns", "add", name)
        run(
            "ip", "-n", "vpc", "link", "add", link, "up", "master", "vpc", "type", "veth", "peer", "eth0", "netns", name
        )
        for step in ("link set lo up", f"address add {address}/{PREFIX_LENGTH} dev eth0", "link set eth0 up"):
            run("ip", "-n", name, *step.split())
        return Path("/run/netns", name)

    def publish(self, names: dict[str, list[str]]) -> None:
        text = f"127.0.0.1 localhost 123456789012.localhost\n{ISSUER} id.example.com smtp.example.com\n"
        text += "".join(f"{address} {name}\n" for name, addresses in sorted(names.items()) for address in addresses)
        if text != self.hosts.read_text():
            with self.hosts.open("r+") as file:  # in place and never empty, because the machines have it mounted
                file.write(text)
                file.truncate()

    def forward(
        self,
        listener: socket.socket,
        target: Callable[[], Address | None],
        front: ssl.SSLContext | None = None,
        back: ssl.SSLContext | None = None,
    ) -> None:
        """Passes each connection on to a target in the private network, with TLS on the sides that have a context."""

        async def copy(source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
            with suppress(OSError):
                while data := await source.read(65536):
                    sink.write(data)
                    await sink.drain()
            sink.close()

        async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            with suppress(OSError):
                if address := target():
                    far_reader, far_writer = await asyncio.open_connection(*address, ssl=back)
                    await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))
            writer.close()

        asyncio.run_coroutine_threadsafe(asyncio.start_server(serve, sock=listener, ssl=front), self._loop).result()
