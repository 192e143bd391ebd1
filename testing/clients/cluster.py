"""Three real nodes behind the HAProxy configuration in deploy/, so that clients use a single URL."""

import contextlib
import json
import pathlib
import shutil
import signal
import subprocess
import tempfile

import pytest
import requests
from exchange import LOCKSTEP, ROOT, wait_until
from local_node import addresses, launch, remove_drivers, write_settings
from local_processes import free_ports

MEMBERS = range(3)
# Far longer than nodes normally need, because the machine may be busy.
TIMEOUT_S = 240
HAPROXY = shutil.which("haproxy")


def need_haproxy():
    if HAPROXY is None:
        pytest.skip("HAProxy is not on the PATH")


def start_haproxy(shipped, changes, directory):
    """Starts HAProxy with a configuration from deploy/, changing only the ports."""
    settings = (ROOT / "deploy" / shipped).read_text()
    for old, new in changes.items():
        assert old in settings, f"deploy/{shipped} has no {old}"
        settings = settings.replace(old, new)
    path = directory / shipped
    path.write_text(settings)
    checked = subprocess.run([HAPROXY, "-c", "-f", str(path)], capture_output=True, text=True)
    assert checked.returncode == 0 and "WARNING" not in checked.stderr, checked.stderr
    return launch(directory / "haproxy.log", HAPROXY, "-db", "-f", path)


def await_rules(urls, ca=None):
    """A new cluster follows rules 0, and refuses all newer features, until its leader has seen every member."""
    def has_rules(url):
        with contextlib.suppress(requests.RequestException):
            return requests.get(f"{url}/cluster/v1/status", timeout=5, verify=ca).json().get("rules")

    wait_until(lambda: all(map(has_rules, urls)), TIMEOUT_S)


class Cluster:
    """Starts the nodes on free ports in a temporary directory, and stops them by process id.

    `program` is the nodes' initial executable; `programs` holds the executable for each node's next start.
    `settings` adds lines to the [cluster] section. `options` adds arguments to each node's command."""

    def __init__(self, program=LOCKSTEP, settings="", options=()):
        need_haproxy()
        self.options = options
        self.settings = settings
        self.programs = [program for _ in MEMBERS]
        self.directory = tempfile.TemporaryDirectory(prefix="lockstep-clients-cluster-")
        self.data = pathlib.Path(self.directory.name)
        first = free_ports(40)
        self.http = [first + 10 * member for member in MEMBERS]
        self.address = f"127.0.0.1:{first + 30}"
        self.nodes = [None for _ in MEMBERS]
        self.proxy = None
        try:
            self._write_settings()
            for member in MEMBERS:
                self.start(member)
            self._start_proxy(first + 30, first + 31)
            self.await_leader()
            # The first leader creates the market.
            wait_until(lambda: requests.get(f"http://{self.address}/api/v3/exchangeInfo?symbol=BTCUSDT", timeout=5).status_code == 200, TIMEOUT_S)
            if program == LOCKSTEP:
                await_rules([f"http://127.0.0.1:{port}" for port in self.http])
        except BaseException:
            print(self.tail())
            self.stop()
            raise
        self.keys = json.loads((self.data / "keys/dev-keys.json").read_text())

    def _write_settings(self, **more):
        for member, port in enumerate(self.http):
            write_settings(self.data / f"node{member}.toml", port, self.data / f"node{member}", self.data / "keys",
                           member=member, members=[*map(addresses, self.http)], consensus=self.settings, **more)

    def node_options(self, member):
        return self.options

    def start(self, member):
        self.nodes[member] = launch(self.data / f"node{member}.log", self.programs[member], "node", "--dev", *self.node_options(member),
                                    "--config", self.data / f"node{member}.toml")

    def _start_proxy(self, http, binary):
        changes = {"bind :8000": f"bind 127.0.0.1:{http}", "bind :9000": f"bind 127.0.0.1:{binary}"}
        for member, port in enumerate(self.http):
            changes[f"127.0.0.1:808{member + 1}"] = f"127.0.0.1:{port}"
            changes[f"127.0.0.1:909{member + 1} check port 808{member + 1}"] = f"127.0.0.1:{port + 1} check port {port}"
        self.proxy = start_haproxy("haproxy.cfg", changes, self.data)

    def leader(self):
        """Returns the node whose /leaderz is 200, or None."""
        for member, port in enumerate(self.http):
            try:
                if requests.get(f"http://127.0.0.1:{port}/leaderz", timeout=1).status_code == 200:
                    return member
            except requests.RequestException:
                pass
        return None

    def await_leader(self):
        found = []
        wait_until(lambda: found.append(self.leader()) or found[-1] is not None, TIMEOUT_S)
        return found[-1]

    def serves(self, member):
        """Returns whether the node has joined and caught up. `verify` also passes while a node is still waiting to join."""
        try:
            return requests.get(f"http://127.0.0.1:{self.http[member]}/healthz", timeout=5).status_code == 200
        except requests.RequestException:
            return False

    def shut_down(self, member):
        """Shuts the node down gracefully and returns its exit code."""
        self.nodes[member].terminate()
        return self.nodes[member].wait(timeout=TIMEOUT_S)

    def kill(self, member):
        self.nodes[member].kill()
        self.nodes[member].wait()

    def run_command(self, *arguments):
        """Runs `lockstep cluster` as the operator, and returns its exit code."""
        keys = str(self.data / "keys/dev-keys.json")
        command = [LOCKSTEP, "cluster", "--node", f"127.0.0.1:{self.http[0]}", "--keys", keys, *arguments]
        return subprocess.run(command, capture_output=True).returncode

    def step_down(self):
        """Returns 0 if the leader has agreed to step down."""
        return self.run_command("step-down")

    def verify(self):
        """Returns whether all nodes are running and have equal digests."""
        return subprocess.run([LOCKSTEP, "cluster", "--node", f"127.0.0.1:{self.http[0]}", "verify"], capture_output=True).returncode == 0

    def tail(self):
        return "\n".join(f"{path.name}:\n" + "\n".join(path.read_text().splitlines()[-15:]) for path in sorted(self.data.glob("*.log")))

    def stop(self):
        for process in (self.proxy, *self.nodes):
            if process is not None and process.poll() is None:
                process.send_signal(signal.SIGKILL)
                process.wait()
        remove_drivers(*self.http)
        self.directory.cleanup()
