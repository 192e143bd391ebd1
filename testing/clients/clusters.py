"""Two clusters, a Coordinator and edges. BTCUSDT is on cluster A, ETHUSDT on B."""

import json
import pathlib
import signal
import subprocess
import tempfile

import requests
from cluster import await_rules
from exchange import LOCKSTEP, wait_until
from local_node import addresses, launch, remove_drivers, write_settings
from local_processes import free_ports

SYMBOLS = {"A": ("BTCUSDT", 1), "B": ("ETHUSDT", 2)}


class Clusters:
    """Starts the processes on free ports in a temporary directory, and stops them by process id.
    A node is identified by (cluster, member).

    `sections`: extra TOML settings for the nodes. `proxies`: the trusted proxies of nodes and edges.
    `origins`: the web origins that nodes and edges allow. `certificate`: a directory with chain.pem
    and key.pem, which turns on TLS for the nodes. `ca`: the certificates that the other processes
    trust; default: that chain. `names`: the clusters to start. `consensus`: extra TOML
    settings for the [cluster] section.
    """

    def __init__(self, nodes, edges=1, sections="", proxies=None, origins=None, certificate=None, ca=None, names="AB", consensus=""):
        self.consensus = consensus
        self.symbols = {name: SYMBOLS[name] for name in names}
        self.nodes = nodes
        self.sections = sections
        self.options = (["--trusted-proxies", proxies] if proxies else []) + (["--allowed-origins", origins] if origins else [])
        self.certificate = certificate
        self.scheme = "https" if certificate else "http"
        self.ca = ca or certificate and f"{certificate}/chain.pem"
        self.directory = tempfile.TemporaryDirectory(prefix="lockstep-clusters-")
        self.data = pathlib.Path(self.directory.name)
        first = free_ports(90)
        self.http = {(name, member): first + 30 * index + 10 * member for index, name in enumerate(names) for member in range(nodes)}
        self.coordinator = f"127.0.0.1:{first + 60}"
        self.edges = [f"127.0.0.1:{first + 70 + edge}" for edge in range(edges)]
        self.edge = self.edges[0]
        self.processes = {}
        try:
            for node in self.http:
                self._write_settings(node)
                self.start(node)
            for name in names:
                self.await_leader(name)
            if nodes > 1:
                await_rules([f"{self.scheme}://{self.address(*node)}" for node in self.http], self.ca)
            self.start_coordinator()
            self._place()
            for edge in range(edges):
                self.start_edge(edge)
            if self.ca == f"{certificate}/chain.pem" or not certificate:
                self.await_nodes()
                wait_until(lambda: all(self._ready(edge) == {symbol for symbol, _ in self.symbols.values()} for edge in self.edges))
        except BaseException:
            print(self.tail())
            self.stop()
            raise

    @staticmethod
    def _ready(edge):
        try:
            return {one["symbol"] for one in requests.get(f"http://{edge}/api/v3/exchangeInfo", timeout=5).json().get("symbols", [])}
        except requests.RequestException:
            return None

    def address(self, cluster, member=0):
        return f"127.0.0.1:{self.http[cluster, member]}"

    def _sections_of(self, name):
        text = f'[coordinator]\nservice = "{self.coordinator}"\ncluster = "{name}"\n{self.sections}\n'
        if self.certificate:
            text += f'[tls]\ncertificate = "{self.certificate}/chain.pem"\nkey = "{self.certificate}/key.pem"\nca = "{self.certificate}/chain.pem"\n'
        return text

    def _write_settings(self, node):
        name, member = node
        members = [addresses(self.http[name, other], rest=f"{self.scheme}://{self.address(name, other)}") for other in range(self.nodes)]
        write_settings(self.data / f"{name}{member}.toml", self.http[node], self.data / f"{name}{member}", self.data / "keys", self._sections_of(name),
                       member, members if self.nodes > 1 else (), self.consensus)

    def _run(self, label, *arguments):
        ca_options = ["--ca", self.ca] if self.ca else []
        self.processes[label] = launch(self.data / f"{label}.log", LOCKSTEP, *ca_options, *arguments)

    def node_options(self, node):
        return self.options

    def start(self, node):
        name, member = node
        self._run(f"{name}{member}", "node" if self.nodes > 1 else "exchange", "--dev", "--dev-feeds", "--dev-symbols", SYMBOLS[name][0],
                  "--config", str(self.data / f"{name}{member}.toml"), "--data", str(self.data / f"{name}{member}"), *self.node_options(node))

    def start_coordinator(self):
        self._run("coordinator", "coordinator", "--data", str(self.data / "coordinator"), "--keys", str(self.data / "keys"), "--listen", self.coordinator)
        wait_until(lambda: self._responds(f"http://{self.coordinator}/healthz"))

    def start_edge(self, edge=0):
        self._run(f"edge{edge}", "edge", "--coordinator", self.coordinator, "--listen", self.edges[edge], "--gateway-loops", "2", *self.options)
        wait_until(lambda: self._responds(f"http://{self.edges[edge]}/healthz"))

    def _responds(self, url):
        try:
            return requests.get(url, timeout=1, verify=f"{self.certificate}/chain.pem" if self.certificate else None).status_code == 200
        except requests.RequestException:
            return False

    def admin(self, *arguments):
        """Runs an admin command through the Coordinator."""
        return subprocess.run([LOCKSTEP, "admin", "--http", self.coordinator, "--keys", str(self.data / "keys/dev-keys.json"), *arguments],
                              check=True, capture_output=True, text=True).stdout

    def _place(self):
        self.keys = json.loads((self.data / "keys/dev-keys.json").read_text())
        for name, (symbol, number) in self.symbols.items():
            ports = [self.http[name, member] for member in range(self.nodes)]
            scheme = "https://" if self.certificate else ""
            self.admin("cluster", "set", name, *(f"{scheme}127.0.0.1:{port}/127.0.0.1:{port + 1}" for port in ports))
            self.admin("symbol", "place", symbol, "--id", str(number), "--cluster", name)

    def leader(self, cluster):
        """Returns the member whose /leaderz is 200, or None."""
        return next((member for member in range(self.nodes) if self._responds(f"{self.scheme}://{self.address(cluster, member)}/leaderz")), None)

    def await_leader(self, cluster):
        found = []

        def has_leader():
            found.append(self.leader(cluster))
            assert any(self.processes[f"{cluster}{member}"].poll() is None for member in range(self.nodes)), self.tail()
            return found[-1] is not None

        wait_until(has_leader)
        return found[-1]

    def await_nodes(self):
        """Waits until every node serves or redirects both symbols. Nodes receive the map at different times."""
        for node in self.http:
            for symbol, _ in self.symbols.values():
                wait_until(lambda: self._responds(f"{self.scheme}://{self.address(*node)}/api/v3/depth?symbol={symbol}&limit=5"))

    def kill(self, label):
        self.processes[label].kill()
        self.processes[label].wait()

    def tail(self):
        return "\n".join(f"{path.name}:\n" + "\n".join(path.read_text().splitlines()[-15:]) for path in sorted(self.data.glob("*.log")))

    def stop(self):
        for process in self.processes.values():
            if process.poll() is None:
                process.send_signal(signal.SIGKILL)
                process.wait()
        remove_drivers(*self.http.values())
        self.directory.cleanup()
