"""An EC2 instance as a systemd-nspawn container, which systemd and cloud-init boot with unchanged user data."""

import json
import os
import shutil
import signal
import stat
import subprocess
from dataclasses import dataclass
from pathlib import Path

import network
from shell import run, until

STAND_INS = Path(__file__).parent / "stand-ins"
CREDENTIALS = {"AWS_ACCESS_KEY_ID": "made-up", "AWS_SECRET_ACCESS_KEY": "made-up", "AWS_EC2_METADATA_DISABLED": "true"}
# In place of an instance profile.
ENVIRONMENT = [f"{name}={value}" for name, value in CREDENTIALS.items()] + [
    f"AWS_ENDPOINT_URL=http://{network.AWS}:5000"
]


@dataclass
class Host:
    """What all machines share."""

    work: Path
    logs: Path
    tools: Path
    collector: Path  # it may still be building
    cgroups: list[Path]
    network: network.Network

    def unpack(self, image: Path, trusted: Path) -> None:
        """Makes the root file system that stands in for the AMI."""
        root = self.work / "image"
        root.mkdir()
        run("tar", "-xf", image, "-C", root, "--numeric-owner")
        (root / "usr/bin/curl").rename(root / "usr/lib/curl")
        for program in ("aws", "curl"):
            shutil.copy(STAND_INS / program, root / "usr/bin")
        # Amazon Linux 2023 has coreutils 8.32, which lacks options of Debian's 9.1.
        [coreutils] = self.tools.glob("conda-meta/coreutils-*.json")
        for file in json.loads(coreutils.read_text())["files"]:
            if file.startswith("bin/"):
                (root / "usr/local" / file).symlink_to(f"/opt/tools/{file}")
        for path, text in {
            "etc/cloud/cloud.cfg.d/99-rehearsal.cfg": "datasource_list: [NoCloud]\nnetwork: {config: disabled}\n"
            "growpart: {mode: 'off'}\nresize_rootfs: false\nlocale: C.UTF-8\nssh_genkeytypes: [ed25519]\n",
            "etc/systemd/system.conf.d/aws.conf": f"[Manager]\nDefaultEnvironment={' '.join(ENVIRONMENT)}\n",
            "etc/resolv.conf": "nameserver 127.0.0.1\n",
            "etc/host.conf": "multi on\n",
            "etc/ssl/certs/ca-certificates.crt": trusted.read_text(),
        }.items():
            (root / path).parent.mkdir(exist_ok=True)
            (root / path).unlink(missing_ok=True)
            (root / path).write_text(text)
        for unit in ("apt-daily.timer", "apt-daily-upgrade.timer"):
            (root / "etc/systemd/system" / unit).symlink_to("/dev/null")


class Volume:
    """An EBS volume, as a loop device."""

    def __init__(self, host: Host, volume: str) -> None:
        self.id = volume
        self._file = host.work / volume
        run("truncate", "--size=1G", self._file)
        self.device = run("losetup", "--find", "--show", self._file).strip()
        # A device that is detached while it is open goes away with its last user, however the rehearsal ends.
        os.open(self.device, os.O_RDONLY)
        run("losetup", "--detach", self.device)

    def grow(self) -> None:
        run("truncate", "--size=+1G", self._file)
        run("losetup", "--set-capacity", self.device)


class Machine:
    def __init__(self, host: Host, instance: str, role: str, address: str, user_data: bytes) -> None:
        self.id, self.role, self.address = instance, role, address
        self._host, self._folder = host, host.work / instance
        self.root = self._folder / "root"  # the root disk, without what the machine has mounted on it
        for part in ("upper", "work", "root"):
            (self._folder / part).mkdir(parents=True)
        layers = f"lowerdir={host.work}/image,upperdir={self._folder}/upper,workdir={self._folder}/work"
        run("mount", "-t", "overlay", "overlay", "-o", layers, self.root)
        seed = self.root / "var/lib/cloud/seed/nocloud"
        seed.mkdir(parents=True)
        (seed / "user-data").write_bytes(user_data)
        (seed / "meta-data").write_text(f"instance-id: {instance}\n")
        metadata = self.root / "etc/instance/meta-data"  # for stand-ins/curl
        metadata.mkdir(parents=True)
        (metadata / "instance-id").write_text(instance)
        (metadata / "local-ipv4").write_text(address)
        self._namespace = host.network.connect(instance, address)
        self._volume: Volume | None = None
        self._start()

    def _start(self) -> None:
        groups = [group / self.id for group in self._host.cgroups]
        for group in groups:
            run("find", group, "-depth", "-type", "d", "-delete", check=False)  # of the boot before
            group.mkdir()
        join = "".join(f"echo $$ >'{group}/cgroup.procs' && " for group in groups)
        options = (
            "--boot --register=no --keep-unit --resolv-conf=off --timezone=off --link-journal=no --console=passive"
        )
        with (self._host.logs / "nspawn.log").open("a") as log:
            self._nspawn = subprocess.Popen(
                [
                    *("sh", "-c", join + 'exec systemd-nspawn "$@"', "sh", *options.split()),
                    f"--machine={self.id}",
                    f"--directory={self.root}",
                    f"--network-namespace-path={self._namespace}",
                    f"--bind-ro={self._host.tools}:/opt/tools",
                    f"--bind-ro={self._host.collector.parent}:/opt/built",
                    f"--bind-ro={self._host.network.hosts}:/etc/hosts",
                ],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        self._init = until(f"systemd runs on {self.id} (see nspawn.log)", self._find_init, 60)

    def _find_init(self) -> str | None:
        pid = run("pgrep", "--parent", str(self._nspawn.pid), "--exact", "systemd", check=False).strip()
        return pid if pid and Path(f"/proc/{pid}/root/run/systemd/private").exists() else None

    def command(self, script: str) -> list[str]:
        """Returns the command that runs a script in root's login shell, as `sudo -i` does."""
        return [
            "nsenter",
            "--all",
            "--target",
            self._init,
            "env",
            "-i",
            "HOME=/root",
            *ENVIRONMENT,
            "bash",
            "-lc",
            script,
        ]

    def run(self, script: str, check: bool = True) -> str:
        return run(*self.command(script), check=check).strip()

    def property(self, unit: str, name: str) -> str:
        return self.run(f"systemctl show --value --property={name} {unit}")

    def attach(self, volume: Volume) -> None:
        """Makes the device and the link that the kernel and udev make on EC2."""
        self._volume = volume
        dev = Path(f"/proc/{self._init}/root/dev")
        os.mknod(dev / "nvme1n1", stat.S_IFBLK | 0o600, os.stat(volume.device).st_rdev)
        (dev / "disk/by-id").mkdir(parents=True)
        (dev / f"disk/by-id/nvme-Amazon_Elastic_Block_Store_{volume.id.replace('-', '')}").symlink_to("../../nvme1n1")

    def stop(self) -> None:
        self._nspawn.send_signal(signal.SIGTERM)  # an orderly shutdown
        self._nspawn.wait(timeout=120)
        self.save_logs()

    def reboot(self) -> None:
        self.stop()
        self._start()
        if self._volume:
            self.attach(self._volume)

    def save_logs(self) -> None:
        journal = run("journalctl", f"--directory={self.root}/var/log/journal", "--no-pager", check=False)
        first_boot = run("cat", self.root / "var/log/cloud-init-output.log", check=False)
        (self._host.logs / f"{self.role}-{self.id}.log").write_text(first_boot + journal)
