"""One exchange process or three nodes with the settings of deploy/, and the way to ask them in spite of elections."""

import json
import re
import resource
import secrets
import socket
import time
import tomllib
from collections import Counter
from collections.abc import Callable
from http.client import HTTPException
from pathlib import Path
from typing import Any

from greedy.connections import Call, Connection, Http, Key, Node, Refused
from greedy.users import Users
from local_node import addresses, driver_directory, remove_drivers, toml_lines
from local_processes import LOCKSTEP, ROOT, TIMEOUT_S, Process, fetch, fetch_json, free_ports, wait_until
from websocket import WebSocketException, WebSocketTimeoutException

Settings = dict[str, Any]  # by "section.name"

FAILURES = (Refused, OSError, HTTPException, WebSocketException)
# An election or a busy machine causes these refusals, whatever the customers do.
PASSING = ("-1001", "-1006", "-1007", "-1021", "status 307", "not the leader", "NOT_LEADER", "OUTCOME_UNKNOWN", "_TIMEOUT", "TIMESTAMP_OUTSIDE", "SendingTime")
# The greedy customer waits for these to pass, where a tactic needs its request.
TOO_FAST = ("-1003", "-1008", "-1015", "TOO_MANY_REQUESTS", "TOO_MANY_ORDERS", "BACK_PRESSURED")
LOGON_TIMEOUT_S = 5
SLOW_DISK = ("strace", "-D", "-f", "--seccomp-bpf", "-o", "/dev/null", "-e", "trace=fdatasync", "-e", "inject=fdatasync:delay_enter=100000")
# Replaces the data directory, the first argument, with a copy on a disk that only the exchange sees. That disk has 512 MiB free.
# Without its two marks, the copy does not count as a rollback.
SMALL_DISK = ("unshare", "-Urm", "sh", "-c",
              'cd "$0" && mount -t tmpfs -o size=$(($(du -sm . | cut -f1) + 512))m tmpfs "$0" && cp -a . "$0" && rm -f "$0"/original "$0"/unsynced && exec "$@"')


class Finding(AssertionError):
    """A customer has taken more than a share, or somebody else has been refused."""


def shipped_settings(name: str) -> Settings:
    """Omits the rule of two operators, because one key sets these exchanges up."""
    sections = tomllib.loads((ROOT / "deploy" / name).read_text())
    del sections["operators"]["separate_duties"], sections["operators"]["second_operator_above"]
    return {f"{section}.{setting}": value for section, values in sections.items() for setting, value in values.items()}


class Venue:
    """`promised` has the settings by which the exchange is judged."""

    def __init__(self, directory: Path, users: Users, nodes: int, changes: Settings) -> None:
        resource.setrlimit(resource.RLIMIT_NOFILE, [resource.getrlimit(resource.RLIMIT_NOFILE)[1]] * 2)
        self.directory, self.users, self.changes = directory, users, changes
        first = free_ports(10 * nodes)
        self.nodes = [Node(port, port + 1, port + 8, port + 9) for port in range(first, first + 10 * nodes, 10)]
        self.feed_receiver = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.feed_receiver.bind(("127.0.0.1", 0))
        self.processes: list[Process] = []
        self.promised: Settings = {}
        self.leadership = self.nodes[0], 0  # the leader and its term, when last looked up
        self.attempts = 0  # of all steps so far

    def start(self, changes: Settings | None = None, unpromised: Settings | None = None, has_slow_disk: bool = False, has_small_disk: bool = False) -> None:
        """Ends the running processes, and keeps their data."""
        self._kill()
        is_cluster = len(self.nodes) > 1
        # How full this machine's disk is must not matter.
        settings = shipped_settings("node.toml" if is_cluster else "exchange.toml") | {"customers.disk_reserve_mib": 0, "customers.free_commands_per_day": 0} | self.changes | (changes or {})
        self.promised = shipped_settings("exchange.toml") | settings
        for member, node in enumerate(self.nodes):
            own = settings | (unpromised or {}) | self._addresses(node) | (self._membership(member) if is_cluster else {})
            path = self.directory / f"{node.http}.toml"
            path.write_text(toml_lines(own))
            wrapper = SLOW_DISK if has_slow_disk else (*SMALL_DISK, own["exchange.data"]) if has_small_disk else ()
            self.processes.append(Process(path.with_suffix(".log"), *wrapper, LOCKSTEP, "node" if is_cluster else "exchange",
                                          "--dev", "--dev-feeds", "--config", path))
        self.find_leader()
        wait_until(lambda: self.metrics()["rules"], self.tail)
        self.insist(lambda node: self.ask_once(node, self.users.honest, Call("GET /api/v3/openOrders", {"symbol": "ETHUSDT"})), "-2015", "-1121")

    def _addresses(self, node: Node) -> Settings:
        ports = {"exchange.listen": node.http, "exchange.sbe": node.binary, "fix.orders": node.fix_orders, "fix.market": node.fix_market,
                 "udp_feed.address": self.feed_receiver.getsockname()[1]}
        return {name: f"127.0.0.1:{port}" for name, port in ports.items()} | {
            "exchange.data": f"{self.directory}/{node.http}", "exchange.keys": f"{self.directory}/keys",
            "auth.service": self.users.address, "auth.secret": str(self.users.secret)}

    def _membership(self, member: int) -> Settings:
        members = [{"id": number} | addresses(node.http) for number, node in enumerate(self.nodes)]
        return {"cluster.member": member, "cluster.members": members, "cluster.driver_directory": driver_directory(self.nodes[member].http)}

    def close(self) -> None:
        self._kill()
        self.feed_receiver.close()

    def _kill(self) -> None:
        for process, node in zip(self.processes, self.nodes):
            process.kill()
            remove_drivers(node.http)
        self.processes = []

    def tail(self) -> str:
        return "\n".join(process.tail() for process in self.processes)

    def dev_key(self, name: str) -> Key:
        if name.startswith("feed"):
            key = json.loads((self.directory / f"keys/{name}.json").read_text())
            return key | {"apiSecret": key["secretKey"]}
        return json.loads((self.directory / "keys/dev-keys.json").read_text())[name]

    def find_leader(self) -> tuple[Node, int]:
        """Waits for a leader, and returns it with its term."""
        def look() -> tuple[Node, int] | None:
            for process in (*self.processes, self.users.process):
                if process.running.poll() is not None:
                    raise Finding(f"a process has ended: {process.tail()}")
            for node in self.nodes:
                url = f"http://127.0.0.1:{node.http}"
                if fetch(f"{url}/leaderz") and (status := fetch_json(f"{url}/cluster/v1/status") if len(self.nodes) > 1 else {"term": 0}):
                    return node, status["term"]
            return None

        self.leadership = wait_until(look, self.tail)
        return self.leadership

    def insist[Result](self, step: Callable[[Node], Result], *excuses: str) -> Result:
        """Runs the step on the leader. Repeats it after an election, a passing refusal, or a refusal that mentions one of the excuses."""
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            leadership, started = self.leadership, time.monotonic()
            self.attempts += 1
            try:
                return step(leadership[0])
            except FAILURES as failure:
                if isinstance(failure, Refused):
                    is_passing = failure.mentions(*PASSING, *excuses)
                elif isinstance(failure, TimeoutError | WebSocketTimeoutException):
                    is_passing = False
                else:  # A new leader opens its FIX port a little later, and a port closes a connection that was too slow to log on.
                    is_passing = isinstance(failure, ConnectionRefusedError) or time.monotonic() - started > LOGON_TIMEOUT_S
                if (self.find_leader() == leadership and not is_passing) or time.monotonic() > deadline:
                    raise Refused(failure if isinstance(failure, Refused) else repr(failure)) from failure
            time.sleep(0.1)

    @staticmethod
    def ask_once(node: Node, key: Key, call: Call, port: type[Connection] = Http) -> Any:
        with port(node, key) as connection:
            return connection.ask(call)

    def ask(self, key: Key, route: str, /, *excuses: str, **fields: Any) -> Any:
        """Executes a REST request exactly once."""
        call = Call(route, fields | ({} if route.startswith("GET") or route.endswith("listenKey") else {"nonce": secrets.token_hex(8)}))
        return self.insist(lambda node: self.ask_once(node, key, call), *excuses)

    def operate(self, method: str, path: str, **fields: Any) -> Any:
        return self.ask(self.dev_key("admin"), f"{method} /admin/v1/{path}", **fields)

    def metrics(self, node: Node | None = None) -> Counter[str]:
        """Returns a node's metrics without their prefix; default: the leader's."""
        def read() -> str | None:
            if not (text := fetch(f"http://127.0.0.1:{(node or self.leadership[0]).http}/metrics")):
                self.find_leader()
            return text

        return Counter({name: int(float(value)) for name, value in re.findall(r"^lockstep_(\S+) ([-\d.e+]+)$", wait_until(read, self.tail), re.M)})

    def memory_mib(self) -> int:
        """Returns the private memory of the largest node."""
        statuses = "".join(Path(f"/proc/{process.running.pid}/status").read_text() for process in self.processes)
        return max(map(int, re.findall(r"RssAnon:\s+(\d+)", statuses))) >> 10
