"""Starts standalone exchanges and three-node clusters on free local ports."""

import hashlib
import hmac
import json
import subprocess
import time
import urllib.request

from local_node import addresses, remove_drivers, write_settings
from local_processes import LOCKSTEP, Process, fetch, free_ports, wait_until

MEMBERS = range(3)


def lockstep(*arguments, **options):
    """Runs one command to completion. Returns (exit code, output)."""
    done = subprocess.run([LOCKSTEP, *(str(part) for part in arguments)], capture_output=True, text=True, timeout=60, **options)
    return done.returncode, done.stdout + done.stderr


def signed(address, method, path, parameters, key):
    """Builds a signed request under /api/v3. `parameters` is a query string."""
    text = f"{parameters}&timestamp={time.time_ns() // 1000}".lstrip("&")
    signature = hmac.new(key["apiSecret"].encode(), text.encode(), hashlib.sha256).hexdigest()
    return urllib.request.Request(f"http://{address}/api/v3/{path}?{text}&signature={signature}", headers={"X-MBX-APIKEY": key["apiKey"]}, method=method)


class Exchange:
    """A standalone exchange. `settings` is the content of exchange.toml."""

    def __init__(self, directory, *options, settings="", environment=None):
        directory.mkdir(exist_ok=True)
        port = free_ports(2)
        self.address, self.binary, self.data = f"127.0.0.1:{port}", f"127.0.0.1:{port + 1}", directory / "data"
        self.settings = directory / "exchange.toml"
        self.settings.write_text(settings)
        self.process = Process(directory / "exchange.log", LOCKSTEP, "exchange", "--dev", "--data", self.data, "--config", self.settings,
                               "--listen", self.address, "--sbe", self.binary, *options, env=environment)
        self.keys = self.data / "dev-keys.json"

    def await_ready(self):
        wait_until(lambda: fetch(f"http://{self.address}/healthz"), self.process.tail)

    def admin(self, *arguments):
        return lockstep("admin", "--http", self.address, "--keys", self.keys, *arguments)


class Cluster:
    """Three nodes. If `auth` is given, they get their keys from that Auth service."""

    def __init__(self, directory, auth=None, secret=None, environment=None):
        """`environment` maps a member to the environment variables for its process."""
        self.directory, self.environment = directory, environment or {}
        directory.mkdir(exist_ok=True)
        first = free_ports(30)
        self.ports = [first + 10 * member for member in MEMBERS]
        members = [addresses(port) for port in self.ports]
        self.http, self.binary = [member["rest"] for member in members], [member["sbe"] for member in members]
        self.keys = directory / "keys/dev-keys.json"
        # Long timeouts keep a busy machine from causing spurious elections.
        timing = "heartbeat_timeout_ms = 1000\nheartbeat_interval_ms = 100\nelection_timeout_ms = 200\n"
        sections = f'[auth]\nservice = "{auth}"\nsecret = "{secret}"\n' if auth else ""
        for member, port in enumerate(self.ports):
            write_settings(directory / f"node{member}.toml", port, directory / f"node{member}", directory / "keys", sections, member, members, timing)
        self.nodes = [Process(directory / f"node{member}.log", LOCKSTEP, "node", "--dev", "--config", directory / f"node{member}.toml",
                              env=self.environment.get(member)) for member in MEMBERS]

    def status(self):
        """Returns the cluster status, or None until there is a leader with two followers."""
        code, output = lockstep("cluster", "--node", self.http[0], "--json", "status")
        return json.loads(output) if code == 0 else None

    def leader(self):
        """Returns the member that accepts orders, or None."""
        return next((member for member in MEMBERS if fetch(f"http://{self.http[member]}/leaderz")), None)

    def await_ready(self):
        wait_until(lambda: self.leader() is not None and all(fetch(f"http://{node}/healthz") for node in self.http) and self.keys.exists(), self.tail)

    def stop(self):
        for node in self.nodes:
            node.kill()
        remove_drivers(*self.ports)

    def tail(self):
        return "\n".join(node.tail() for node in self.nodes)
