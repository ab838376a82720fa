"""The operator's copy of the repository, in which the commands of deploy.md run as they are written."""

import hashlib
import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

from moto.ec2.models import ec2_backends

import mail
import workarounds
from cloud import ACCOUNT
from machine import CREDENTIALS, STAND_INS
from shell import expect, run

SOURCE = Path(__file__).parents[2]
SIGN_IN = {
    "client_id": "pages: #1",  # YAML would misread it without quotes
    "authorize_url": "https://id.example.com/authorize",
    "token_url": "https://id.example.com/token",
}


class Checkout:
    def __init__(self, work: Path, logs: Path, regions: list[str]) -> None:
        self.root, self._logs = work / "checkout", logs
        leftovers = shutil.ignore_patterns(".terraform*", "*.tfstate*")
        for folder in ("terraform", "scripts", "tracing/monitoring"):
            shutil.copytree(SOURCE / folder, self.root / folder, ignore=leftovers)
        self.deployment: dict[str, Any] = json.loads((self.root / "terraform/live/deployment.json").read_text())
        self._listed = [region["name"] for region in self.deployment["regions"]]
        self.primary: str = self.deployment["primary"]
        self.regions = [name for name in self._listed if name in (regions or self._listed)]
        expect(
            self.primary in self.regions and set(regions) <= set(self._listed),
            f"REGIONS must include {self.primary}, and may name only {', '.join(self._listed)}. It is: {regions}",
        )
        self.deployment.update(account=ACCOUNT, sign_in=SIGN_IN)
        self.deployment["settings"].update(mail.SETTINGS)
        self.deployment["regions"] = [r for r in self.deployment["regions"] if r["name"] in self.regions]
        for region in self.deployment["regions"]:
            region["image"] = next(iter(ec2_backends[ACCOUNT][region["name"]].amis))
        self.save()
        for folder in ("_global", *self.regions):
            (self.root / "terraform/live" / folder / "rehearsal_override.tf").write_text(workarounds.PROVIDER)
        os.environ.update(
            CREDENTIALS,
            HOME=str(work),
            AWS_DEFAULT_REGION=self.primary,
            AWS_ENDPOINT_URL="http://127.0.0.1:5000",
            AWS_ENDPOINT_URL_S3_CONTROL=workarounds.S3_CONTROL,
            CHECKPOINT_DISABLE="1",
            TF_INPUT="0",
            TF_CLI_ARGS="-no-color",
            TF_CLI_ARGS_apply="-auto-approve -parallelism=30",
            TF_CLI_ARGS_destroy="-auto-approve -parallelism=30",
            POLL="3",
            NODES_TIMEOUT="180",
            ROLL_OUT_PAUSE="0",  # its check needs Managed Prometheus
        )

    def save(self) -> None:
        (self.root / "terraform/live/deployment.json").write_text(json.dumps(self.deployment, indent=2))

    def step(self, number: int) -> str:
        """Returns the commands of a numbered step of deploy.md, for the chosen regions."""
        manual = (self.root / "terraform/deploy.md").read_text()
        block = re.findall(rf"(?ms)^{number}\. (?:(?!^\d\. ).)*?```sh\n(.*?)```", manual)[0]
        block = block.replace(" ".join(self._listed), " ".join(self.regions))
        return str(block.replace("in " + " ".join(self._listed[1:]), "in " + " ".join(self.regions[1:])))

    def sh(self, log: str, script: str, refusal: str = "") -> str:
        """Runs a script and returns its output. With a refusal the script must fail, and say that."""
        path = self._logs / f"{log}.log"
        with path.open("w") as file:
            status = subprocess.call(
                ["bash", "-euo", "pipefail", "-c", script],
                cwd=self.root,
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=file,
            )
        output = path.read_text()
        error = output[max(output.find("\nError: "), len(output) - 3000, 0) :]
        if refusal:
            said = refusal in " ".join(output.split())  # Terraform wraps its lines
            expect(
                status != 0 and said, f"{log}: expected a failure that says {refusal!r}, got status {status}\n{error}"
            )
        else:
            expect(status == 0, f"{log}: exit status {status}\n{error}")
        return output

    def terraform(self, log: str, folder: str, arguments: str, refusal: str = "") -> str:
        return self.sh(log, f"terraform -chdir=terraform/live/{folder} {arguments}", refusal)

    def database_url(self, host: str) -> str:
        certs = self.root / "ca/database"
        files = f"sslrootcert={certs}/ca.crt&sslcert={certs}/client.root.crt&sslkey={certs}/client.root.key"
        return f"postgres://root@{host}:26257/clock?sslmode=verify-full&{files}"

    def expect_empty_plan(self, folder: str) -> None:
        self.terraform(f"{folder}-plan", folder, "plan -detailed-exitcode")

    def upload_artifacts(self, collector: Path) -> None:
        """Step 5. The files are named for arm64, and are built for this machine."""
        (self.root / "dist").mkdir()
        shutil.copy(SOURCE / "bin/punchclock", self.root / "dist/punchclock-linux-arm64")
        shutil.copy(STAND_INS / "cockroach.py", self.root / "cockroach")
        built = f"/opt/built/{collector.name}"  # the artifact waits for the real collector, and becomes it
        launcher = f'#!/bin/sh\nuntil [ -x {built} ]; do sleep 1; done\nexec {built} "$@"\n'
        (self.root / "otelcol-contrib").write_text(launcher)
        archive = self.root / "grafana.linux-arm64.tar.gz"
        run("tar", "-czf", archive, "-C", STAND_INS, "--transform=s,^,grafana/bin/,", "grafana")
        self.sh("artifacts", re.sub(r"make release .*", "", self.step(5)))
        for file, part, version in re.findall(r"upload (\S+) +(\w+)/([^/]+)/", self.step(5)):
            self._pin(part, version, (self.root / file).read_bytes())

    def release(self, version: str, program: bytes) -> None:
        """Uploads another release of punchclock, and names it in deployment.json."""
        (self.root / version).write_bytes(program)
        bucket = f"{self.deployment['name']}-artifacts-{ACCOUNT}-{self.primary}"
        self.sh(f"upload-{version}", f"aws s3 cp {version} s3://{bucket}/punchclock/{version}/punchclock-linux-arm64")
        self._pin("punchclock", version, program)

    def _pin(self, part: str, version: str, content: bytes) -> None:
        self.deployment["release"][part] = {"version": version, "sha256": hashlib.sha256(content).hexdigest()}
        self.save()
