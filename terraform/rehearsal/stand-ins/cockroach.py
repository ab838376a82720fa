#!/usr/bin/env python3
"""Not CockroachDB: PostgreSQL behind the three commands that the unit and the setup use.

It keeps its data in the store, listens with the server's certificates, and reloads them at SIGHUP.
"""

import os
import re
import signal
import socket
import subprocess
import sys
import time

BIN = "/usr/lib/postgresql/15/bin/"
FLAGS = dict(argument[2:].split("=", 1) for argument in sys.argv if argument.startswith("--") and "=" in argument)
CERTS = FLAGS["certs-dir"]


def start() -> int:
    data = FLAGS["store"].removeprefix("path=") + "/postgres"
    port = FLAGS["listen-addr"].rpartition(":")[2]
    if not os.path.exists(data):
        subprocess.run([BIN + "initdb", "--no-sync", "--locale=C", "--encoding=UTF8", "-U", "root", data], check=True)
        with open(data + "/pg_hba.conf", "w") as rules:
            rules.write("hostssl all all all cert\n")
    manager = os.environ.pop("NOTIFY_SOCKET")
    files = [f"--ssl_ca_file={CERTS}/ca.crt", f"--ssl_cert_file={CERTS}/node.crt", f"--ssl_key_file={CERTS}/node.key"]
    server = subprocess.Popen([BIN + "postgres", "-D", data, "-h", "0.0.0.0", "-p", port, "-k", "", "-l", *files])
    signal.signal(signal.SIGHUP, lambda *_: server.send_signal(signal.SIGHUP))
    signal.signal(signal.SIGTERM, lambda *_: server.send_signal(signal.SIGINT))  # it must not wait for its clients
    while server.poll() is None and subprocess.call([BIN + "pg_isready", "-q", "-h", "127.0.0.1", "-p", port]) != 0:
        time.sleep(0.2)
    socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"READY=1", manager)
    return server.wait()


def psql(database: str, statement: str) -> int:
    tls = (
        f"sslmode=verify-full&sslrootcert={CERTS}/ca.crt&sslcert={CERTS}/client.root.crt&sslkey={CERTS}/client.root.key"
    )
    url = f"postgres://root@{FLAGS['host']}/{database}?{tls}"
    return subprocess.run([BIN + "psql", "-qA", "-Pfooter=off", url, "-c", statement], check=False).returncode


def sql() -> int:
    text = FLAGS.get("execute") or sys.stdin.read()
    if "SHOW REGIONS" in text:
        text = "SELECT 'us-east-1' AS region"
    elif created := re.fullmatch(r"CREATE DATABASE IF NOT EXISTS (\w+)", text):
        text = "" if psql(created[1], "") == 0 else f"CREATE DATABASE {created[1]}"
    return psql("defaultdb", re.sub(r"(?m)^SET CLUSTER SETTING .*", "", text))


def init() -> int:
    """Until this has run, sql fails, as on a cluster that is not initialised."""
    return psql("postgres", "CREATE DATABASE defaultdb")


sys.exit({"start": start, "sql": sql, "init": init}[sys.argv[1]]())
