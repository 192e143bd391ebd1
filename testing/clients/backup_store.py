"""Runs `lockstep cluster store` against one store."""

import contextlib
import os
import re
import subprocess

import requests
from cluster import TIMEOUT_S
from exchange import LOCKSTEP, wait_until
from local_processes import free_ports


def node_status(cluster, member=None):
    port = cluster.http[cluster.await_leader() if member is None else member]
    return requests.get(f"http://127.0.0.1:{port}/cluster/v1/status", timeout=TIMEOUT_S).json()


class Store:
    """The commands inherit neither S3 settings nor a proxy from this process."""

    def __init__(self, location, work, environment=None):
        self.location, self.work = location, work
        self.environment = {name: value for name, value in os.environ.items() if name in ("PATH", "LD_LIBRARY_PATH")} | (environment or {})
        self.metrics = f"127.0.0.1:{free_ports(1)}"

    def command(self, verb, *options):
        work = ["--work", self.work] if verb in ("backup", "verify") else []
        return [str(word) for word in (LOCKSTEP, "cluster", "store", verb, self.location, *work, *options)]

    def run(self, verb, *options, code=0):
        done = subprocess.run(self.command(verb, *options), env=self.environment, cwd=self.work, capture_output=True, text=True, timeout=TIMEOUT_S)
        print(done.stdout + done.stderr)
        assert code in (None, done.returncode)
        return done.stdout + done.stderr

    @contextlib.contextmanager
    def backup(self, cluster, *options):
        """Ends the backup with SIGKILL."""
        access = [] if "--keys" in options else ["--config", cluster.data / "node0.toml"]
        command = self.command("backup", *access, "--log-every", "100ms", "--listen", self.metrics, *options)
        with subprocess.Popen(command, env=self.environment, stdout=subprocess.PIPE, text=True) as process:
            try:
                assert process.stdout and "backing up" in process.stdout.readline()
                yield process
            finally:
                process.kill()

    def metric(self, name):
        text = requests.get(f"http://{self.metrics}/metrics", timeout=TIMEOUT_S).text
        return float(re.findall(rf"^lockstep_backup_{name} (\S+)", text, re.MULTILINE)[0])

    def await_log(self, cluster):
        position = node_status(cluster)["appliedPosition"]
        wait_until(lambda: self.metric("position") > position, TIMEOUT_S)


def await_base(process, after=0):
    """Waits until the backup reports a base beyond the position `after`."""
    assert any(int(re.findall(r"position (\d+)", line)[0]) > after for line in process.stdout)
