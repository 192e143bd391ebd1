#!/usr/bin/env python3
"""Builds the OCI image from the package, and runs the three-node example (deploy/containers) with it under crun, in a private network.

PACKAGES names the directory with the .deb files."""

import ctypes
import gzip
import hashlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from local_processes import ROOT, Process, fetch, fetch_json, wait_until
from machine import SmallDisk

PACKAGES = pathlib.Path(os.environ.get("PACKAGES", ROOT / "build/package"))
EXAMPLE = ROOT / "deploy/containers"
USER = 900  # the image's user id
CLONE_NEWNET = 0x40000000
NODES = [f"lockstep-{member}" for member in range(3)]
SERVICES = {name: f"10.1.0.{at + 1}" for at, name in enumerate(["lockstep-auth", *NODES])}


def run(*command, **options):
    done = subprocess.run([str(part) for part in command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
    assert done.returncode == 0, f"{command}: exit code {done.returncode}\n{done.stdout[-3000:]}"
    return done.stdout


def command_of(subcommand):
    """Returns the command that compose.yml defines for a service."""
    return re.search(rf"^ +command: ({subcommand} .*)$", (EXAMPLE / "compose.yml").read_text(), re.MULTILINE)[1].split()


def auth_variables():
    """Returns the environment that compose.yml gives the Auth service."""
    found = re.findall(r'^ +(LOCKSTEP_AUTH_\w+): (?:"\$\{\w+-)?([^}\n]+)', (EXAMPLE / "compose.yml").read_text(), re.MULTILINE)
    assert len(found) == 2
    return [f"{name}={value}" for name, value in found]


class Image(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        if os.geteuid() != 0:
            raise unittest.SkipTest("only root can create namespaces")
        cls.directory = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="lockstep-image-")))
        cls.disk = SmallDisk(cls.directory / "disk", "6g")  # also gives this process its own mount namespace
        cls.addClassCleanup(cls.disk.unmount)
        # crun fails if both cgroup versions are mounted. The containers need neither.
        subprocess.run(["umount", "/sys/fs/cgroup/unified"], capture_output=True)
        package, = PACKAGES.glob("lockstep_*.deb")
        shutil.copy(package, cls.disk.path)
        run(ROOT / "deploy/image.sh", cls.disk.path)
        archive, = cls.disk.path.glob("lockstep_*.oci.tar")
        layout = cls.disk.path / "layout"
        layout.mkdir()
        run("tar", "--extract", "--file", archive, "--directory", layout)
        archive.unlink()
        tag = json.loads((layout / "index.json").read_text())["manifests"][0]["annotations"]["org.opencontainers.image.ref.name"]
        run("umoci", "unpack", "--image", f"{layout}:{tag}", cls.disk.path / "bundle")
        cls.check_docker_manifest(layout)
        shutil.rmtree(layout)
        cls.make_network()

    @staticmethod
    def check_docker_manifest(layout):
        """Follows `docker load` with the classic image store, which reads no index.json."""
        entry, = json.loads((layout / "manifest.json").read_text())
        layers = [hashlib.file_digest(gzip.open(layout / path), "sha256").hexdigest() for path in entry["Layers"]]
        assert json.loads((layout / entry["Config"]).read_text())["rootfs"]["diff_ids"] == [f"sha256:{digest}" for digest in layers]
        assert entry["RepoTags"] == ["lockstep:latest"]

    @classmethod
    def make_network(cls):
        """Creates a bridge with one port per container; this process gets the address .254."""
        assert ctypes.CDLL(None).unshare(CLONE_NEWNET) == 0
        (cls.directory / "hosts").write_text("127.0.0.1 localhost\n" + "".join(f"{address} {name} {name}.lockstep\n" for name, address in SERVICES.items()))
        for command in ("link set lo up", "link add hub type bridge", "address add 10.1.0.254/24 dev hub", "link set hub up"):
            run("ip", *command.split())
        for at, (name, address) in enumerate(SERVICES.items()):
            run("ip", "netns", "add", name)
            cls.addClassCleanup(run, "ip", "netns", "delete", name)
            for command in (f"link add port{at} type veth peer name eth0 netns {name}", f"link set port{at} master hub up", f"-n {name} link set lo up",
                            f"-n {name} address add {address}/24 dev eth0", f"-n {name} link set eth0 up"):
                run("ip", *command.split())

    def start(self, name, command):
        """Starts a container as compose.yml and kubernetes.yml do, with a read-only image."""
        bundle, data = self.directory / name, self.disk.path / "data" / name
        bundle.mkdir(exist_ok=True)
        data.mkdir(parents=True, exist_ok=True)
        os.chown(data, USER, USER)
        spec = json.loads((self.disk.path / "bundle/config.json").read_text())
        self.assertEqual(spec["process"]["user"]["uid"], USER)
        spec["process"].update(args=["lockstep", *command], terminal=False)
        spec["process"]["env"] += auth_variables()
        spec["root"] = {"path": str(self.disk.path / "bundle/rootfs"), "readonly": True}
        spec["hostname"] = name
        spec["linux"] = {"namespaces": [{"type": kind} for kind in ("pid", "ipc", "uts", "mount")] + [{"type": "network", "path": f"/run/netns/{name}"}]}

        def bind(source, target, *options):
            return {"destination": target, "type": "bind", "source": str(source), "options": ["rbind", *options]}

        def memory(target, size):
            return {"destination": target, "type": "tmpfs", "source": "tmpfs", "options": ["nosuid", "nodev", "mode=1777", f"size={size}"]}

        spec["mounts"] = [{"destination": "/proc", "type": "proc", "source": "proc"}, {"destination": "/dev", "type": "tmpfs", "source": "tmpfs", "options": ["mode=755"]},
                          memory("/dev/shm", "256m"), memory("/tmp", "64m"), bind(data, "/var/lib/lockstep"), bind(self.directory / "hosts", "/etc/hosts", "ro"),
                          bind(EXAMPLE / "node.toml", "/etc/lockstep/node.toml", "ro"), bind(self.directory / "secret", "/run/lockstep", "ro")]
        (bundle / "config.json").write_text(json.dumps(spec))
        process = Process(self.directory / f"{name}.log", "crun", "--cgroup-manager=disabled", "run", "--bundle", bundle, name)
        self.addCleanup(process.kill)
        self.addCleanup(subprocess.run, ["crun", "--cgroup-manager=disabled", "delete", "--force", name], capture_output=True)
        return process

    def execute(self, name, *command, **options):
        return run("crun", "--cgroup-manager=disabled", "exec", f"--user={USER}:{USER}", *(f"--env={one}" for one in auth_variables()), name,
                   "/usr/bin/lockstep", *command, **options)

    def leader(self):
        return next((name for name in NODES if fetch(f"http://{SERVICES[name]}:8080/leaderz")), None)

    def test_three_nodes(self):
        # Like a Kubernetes secret, the file is owned by root and readable by the container's group.
        secret = self.directory / "secret"
        secret.mkdir()
        (secret / "feed.secret").write_bytes(os.urandom(32))
        os.chown(secret / "feed.secret", 0, USER)
        (secret / "feed.secret").chmod(0o440)
        containers = {name: self.start(name, command_of("node" if name in NODES else "auth")) for name in SERVICES}

        def tail():
            return "\n".join(f"{name}: {process.tail()}" for name, process in containers.items())

        wait_until(self.leader, tail)
        wait_until(lambda: all(fetch(f"http://{SERVICES[name]}:8080/healthz") for name in NODES), tail)
        wait_until(lambda: fetch(f"http://{SERVICES['lockstep-auth']}:8070/healthz"), tail)
        service = ("auth", "--data", "/var/lib/lockstep/auth")
        self.execute("lockstep-auth", *service, "user", "create", "olga", "--operator", input="correct horse battery\n")
        key = dict(line.split("=", 1) for line in self.execute("lockstep-auth", *service, "key", "create", "olga", "--permissions", "READ,ADMIN").splitlines() if "=" in line)

        outputs = [""]

        def create(asset):
            done = subprocess.run(["crun", "--cgroup-manager=disabled", "exec", f"--user={USER}:{USER}", *(f"--env={name}={value}" for name, value in key.items()), self.leader() or NODES[0],
                                   "/usr/bin/lockstep", "admin", "--http", f"{self.leader()}.lockstep:8080", "asset", "create", asset, "--scale", "8"], capture_output=True, text=True)
            outputs.append(done.stdout + done.stderr)
            return done.returncode == 0

        wait_until(lambda: create("USDT"), lambda: outputs[-1] + tail())
        lost = self.leader()
        run("crun", "--cgroup-manager=disabled", "kill", lost, "KILL")
        wait_until(lambda: self.leader() not in (None, lost), tail)
        wait_until(lambda: create("BTC"), lambda: outputs[-1] + tail())
        status = fetch_json(f"http://{SERVICES[self.leader()]}:8080/cluster/v1/status")
        self.assertEqual(len(status["members"]), 3)


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
