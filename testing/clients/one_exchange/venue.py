"""Clusters behind an edge, and a standalone exchange with the same users and markets. Each process can be of another release."""

import contextlib
import itertools
import json
import re
import subprocess

import requests
from cluster import await_rules
from custody import NO_RATE_LIMITS
from local_node import addresses, remove_drivers, write_settings
from local_processes import LOCKSTEP, Process, fetch, fetch_json, free_ports, wait_until
from one_exchange.wire import Wire
from rest import Rest, now_ms

QUOTE = "USDT"
BASES = {"SOLUSDT": "SOL", "XRPUSDT": "XRP", "ADAUSDT": "ADA"}
CUSTODY = "A"
STANDALONE = "standalone"
WITHDRAW_TO = {"network": "PLAY", "address": "play-home"}
PASSWORD = "a long enough password"
# With the default timeouts, a busy machine causes elections of its own.
CONSENSUS = "heartbeat_timeout_ms = 500\nheartbeat_interval_ms = 50\nelection_timeout_ms = 200\n"


class Venue:
    """`sizes` has each cluster's number of nodes. The first symbols start on the clusters in that order, and `owners` follows them.

    `programs` replaces the program of a cluster, "coordinator", "edge" or "auth". With `is_wired`, the map leads to the nodes through `wire`.
    A node is (cluster, member). The standalone exchange is the node (STANDALONE, 0), and is not in the map."""

    sections, consensus = "", CONSENSUS

    def __init__(self, directory, sizes, programs=None, is_wired=False, has_standalone=False):
        self.directory, self.sizes, self.programs = directory, sizes, programs or {}
        self.owners = dict(zip(BASES, sizes))
        self.exchanges = sizes | ({STANDALONE: 1} if has_standalone else {})
        self.ports = {(name, member): free_ports(10) for name, size in self.exchanges.items() for member in range(size)}
        first = free_ports(10)
        self.auth, self.coordinator, self.edge = (f"127.0.0.1:{first + offset}" for offset in range(3))
        self.processes, self.numbers = {}, itertools.count(1)
        self.wire = Wire() if is_wired else None
        self.public_ports = {node: free_ports(1) if is_wired else port for node, port in self.ports.items()}
        try:
            self._start_clusters()
            self._list_markets()
            self.start_edge()
        except BaseException:
            print(self.tail())
            self.close()
            raise

    def close(self):
        for process in self.processes.values():
            process.kill()
        remove_drivers(*self.ports.values())
        if self.wire:
            self.wire.close()

    def tail(self):
        return "\n".join(process.tail() for process in self.processes.values())

    def program(self, part):
        return self.programs.get(part, LOCKSTEP)

    def _start_service(self, name, address, *arguments):
        if name in self.processes:
            self.processes[name].kill()
        self.processes[name] = Process(self.directory / f"{name}.log", self.program(name), name, *arguments, "--listen", address)
        wait_until(lambda: fetch(f"http://{address}/healthz"), self.tail)

    def _start_node(self, node):
        name, member = node
        size, data = self.exchanges[name], self.directory / f"{name}{member}"
        sections = f'{self.sections}{NO_RATE_LIMITS}[auth]\nservice = "{self.auth}"\nsecret = "{self.directory}/secret"\n'
        if name != STANDALONE:
            sections += f'[coordinator]\nservice = "{self.coordinator}"\ncluster = "{name}"\n'
        members = [addresses(self.ports[name, other], rest=f"127.0.0.1:{self.public_ports[name, other]}") for other in range(size)]
        write_settings(data.with_suffix(".toml"), self.ports[node], data, self.directory / "keys", sections, member, members if size > 1 else (), self.consensus)
        self.processes[node] = Process(data.with_suffix(".log"), self.program(name), "node" if size > 1 else "exchange", "--dev", "--dev-symbols", "BTCUSDT",
                                       "--config", data.with_suffix(".toml"), "--data", data)
        if self.wire:
            self.wire.open(name, self.public_ports[node], self.ports[node])

    def _start_clusters(self):
        subprocess.run([self.program("auth"), "auth", "feed-secret", self.directory / "secret"], check=True, capture_output=True)
        self._start_service("auth", self.auth, "serve", "--data", self.directory / "auth", "--feed-secret", self.directory / "secret")
        for node in self.ports:
            self._start_node(node)
        for name, size in self.exchanges.items():
            self.leader(name)
            if size > 1:
                await_rules([f"http://{self.address((name, member))}" for member in range(size)])
        self.keys = json.loads((self.directory / "keys/dev-keys.json").read_text())
        self.start_coordinator()
        for name, size in self.sizes.items():
            self.admin(f"cluster set {name} " + " ".join(f"127.0.0.1:{self.public_ports[name, member]}/127.0.0.1:{self.ports[name, member] + 1}" for member in range(size)))
        self.admin(f"cluster custody {CUSTODY}")

    def _list_markets(self):
        for number, (symbol, owner) in enumerate(self.owners.items(), 10):
            self.admin_both(f"asset create {BASES[symbol]} --scale 8 --id {number}")
            self.admin_both(f"symbol create {symbol} --base {BASES[symbol]} --quote {QUOTE} --price-scale 2 --quantity-scale 4 --taker-fee 0.001 --id {number}", owner)
        self.admin_both(f"custody terms {QUOTE} {WITHDRAW_TO['network']} --address-delay-seconds 0 --approval-above 1000000000")

    def start_coordinator(self):
        """Replaces a running Coordinator."""
        self._start_service("coordinator", self.coordinator, "--data", self.directory / "coordinator", "--keys", self.directory / "keys")

    def start_edge(self):
        """Replaces a running edge."""
        options = subprocess.run([self.program("edge"), "edge", "--help"], capture_output=True, text=True, check=True).stdout
        self._start_service("edge", self.edge, "--coordinator", self.coordinator, *(["--whole-responses"] if "--whole-responses" in options else []))
        wait_until(lambda: all(symbol in (fetch(f"http://{self.edge}/api/v3/exchangeInfo") or "") and fetch(f"http://{self.edge}/api/v3/depth?symbol={symbol}")
                               for symbol in self.owners), self.tail)

    def admin(self, command, address=None):
        """Repeats the command until it succeeds, because a cluster may lack a leader or the latest map."""
        arguments = [self.program("coordinator"), "admin", "--http", address or self.coordinator, "--keys", self.directory / "keys/dev-keys.json", *command.split()]
        runs = []
        wait_until(lambda: runs.append(subprocess.run(arguments, capture_output=True, text=True)) or runs[-1].returncode == 0, lambda: runs[-1], 60)

    def admin_both(self, command, cluster=None):
        self.admin(command + (f" --cluster {cluster}" if cluster else ""))
        if STANDALONE in self.exchanges:
            self.admin(command, self.address((STANDALONE, 0)))

    def address(self, node):
        return f"127.0.0.1:{self.ports[node]}"

    def leader(self, cluster):
        """Waits for a leader, and returns that node."""
        nodes = [(cluster, member) for member in range(self.exchanges[cluster])]

        def find():
            assert any(self.processes[node].running.poll() is None for node in nodes), self.tail()
            return next((node for node in nodes if fetch(f"http://{self.address(node)}/leaderz") is not None), None)

        return wait_until(find, self.tail)

    def terms(self):
        """The result changes with every election."""
        statuses = {node: fetch_json(f"http://{self.address(node)}/cluster/v1/status") or {} for node in self.ports if self.exchanges[node[0]] > 1}
        return {name: max(status.get("term", 0) for node, status in statuses.items() if node[0] == name) for name, _ in statuses}

    def await_members(self, cluster):
        wait_until(lambda: all(fetch(f"http://{self.address((cluster, member))}/healthz") for member in range(self.sizes[cluster])), self.tail)

    def kill_leader(self, cluster):
        """Restarts the node, and returns when the cluster has a leader again."""
        process = self.processes[self.leader(cluster)]
        process.kill()
        if self.sizes[cluster] > 1:
            self.leader(cluster)  # a starting JVM would slow the election down
        process.start()
        self.leader(cluster)

    def migrate(self, symbol, cluster):
        self.admin(f"symbol move {symbol} --to {cluster}")
        self.owners[symbol] = cluster

    def _ask_auth(self, path, token=None, **fields):
        response = requests.post(f"http://{self.auth}/auth/v1/{path}", json=fields, headers={"Authorization": f"Bearer {token}"} if token else {}, timeout=60)
        assert response.ok, response.text
        return response.json()

    def new_customer(self):
        """Returns the keys of a main account, which may withdraw, and of its sub-account. Both are empty."""
        login = {"name": f"user{next(self.numbers)}", "password": PASSWORD}
        create = [self.program("auth"), "auth", "--data", self.directory / "auth", "user", "create", login["name"]]  # one address may register only 20 users
        main = int(re.search(r"accounts=(\d+)", subprocess.run(create, input=PASSWORD, capture_output=True, text=True, check=True).stdout)[1])
        token = self._ask_auth("login", **login)["accessToken"]
        sub = self._ask_auth("account", token, label="bots")["accountId"]
        keys = [self._ask_auth("key", token, accountId=main, permissions=["READ", "TRADE", "TRANSFER", "WITHDRAW"], addresses=["127.0.0.1"], password=PASSWORD),
                self._ask_auth("key", token, accountId=sub, permissions=["READ", "TRADE", "TRANSFER"])]
        keys = [key | {"apiSecret": key["secretKey"]} for key in keys]
        for name in self.exchanges:
            address = self.address(self.leader(name))
            wait_until(lambda: self._is_accepted(address, keys[1], "GET", "/api/v3/account"), self.tail)
            if name in (CUSTODY, STANDALONE):
                wait_until(lambda: self._is_accepted(address, self.keys["admin"], "POST", "/admin/v1/custody/withdrawal-address", accountId=main, **WITHDRAW_TO), self.tail)
        return keys

    @staticmethod
    def _is_accepted(server, keys, method, path, **parameters):
        with contextlib.suppress(requests.RequestException):
            return Rest(server, keys).call(method, path, {"timestamp": now_ms()} | parameters, signed=True).ok

    def deposit(self, keys, asset, amount, cluster):
        """Also credits the account on the standalone exchange."""
        self.admin_both(f"deposit {keys['accountId']} {asset} {amount} --source 7 --number {next(self.numbers)}", cluster)
