"""An exchange whose clock skips three months at a time."""

import subprocess
import time

import requests
from ageing.sizes import file_sizes, pool_sizes, process_sizes, table_sizes
from binary_client import fill_log
from local_processes import LOCKSTEP, Process, fetch, fetch_json, wait_until
from one_exchange.venue import PASSWORD, Venue
from rest import Rest, now_ms

QUARTER_S = 92 * 86_400
SNAPSHOTS_PER_QUARTER = 12
ORDERS_PER_QUARTER = 10
LOG_KIB_PER_QUARTER = 512
CLUSTER = "A"


class AgedVenue(Venue):
    """`machine` is the SleepingMachine that all processes run on."""

    sections = f"[snapshot]\ninterval_seconds = 1\n[history]\nkeep_seconds = {QUARTER_S}\n[events]\nkeep_mib = 1\n[customers]\noverhead_per_second = 0\n"
    # A node purges nothing for `absence_limit_seconds` after a base backup, at most a minute. That time does not skip.
    consensus = "heartbeat_timeout_ms = 300\nlog_term_mib = 1\nsegment_mib = 1\nfile_sync = 1\nabsence_limit_seconds = 10\n"

    def __init__(self, directory, machine):
        self.machine = machine
        super().__init__(directory, {CLUSTER: 3, "B": 1})
        self.processes["backup"] = Process(directory / "backup.log", LOCKSTEP, "cluster", "--node", self.address((CLUSTER, 0)), "--keys", self.keys_file,
                                           "store", "backup", directory / "store", "--work", directory / "backup-work", "--log-every", "1s",
                                           "--base-every", "365d", "--keep", "365d")
        self.customer = {"name": f"user{next(self.numbers) + 1}", "password": PASSWORD}
        self.key = self.new_customer()[0]
        for asset in ("USDT", "SOL", "XRP"):
            self.deposit(self.key, asset, 1_000_000, CLUSTER)

    @property
    def keys_file(self):
        return self.directory / "keys/dev-keys.json"

    def status(self, member):
        return fetch_json(f"http://{self.address((CLUSTER, member))}/cluster/v1/status") or {}

    def cluster_command(self, command):
        arguments = [LOCKSTEP, "cluster", "--node", self.address((CLUSTER, 0)), "--keys", self.keys_file, command]
        wait_until(lambda: subprocess.run(arguments, capture_output=True).returncode == 0, self.tail)

    def pass_quarter(self, number):
        self.machine.sleep(QUARTER_S)
        self.replace_key()
        self.trade()
        fill_log(f"127.0.0.1:{self.ports[self.leader(CLUSTER)] + 1}", self.key, LOG_KIB_PER_QUARTER, symbol=10)
        for _ in range(SNAPSHOTS_PER_QUARTER):
            self.cluster_command("snapshot")
        self.elect()
        self.restart((CLUSTER, 1 + number % 2), is_killed=number % 4 < 2)
        self.restart(("B", 0), is_killed=number % 2 == 0)

    def replace_key(self):
        token = self._ask_auth("login", **self.customer)["accessToken"]
        old, key = self.key, self._ask_auth("key", token, permissions=["READ", "TRADE", "TRANSFER"])
        self.key = key | {"apiSecret": key["secretKey"]}
        revoked = requests.delete(f"http://{self.auth}/auth/v1/key", params={"apiKey": old["apiKey"]}, headers={"Authorization": f"Bearer {token}"}, timeout=60)
        assert revoked.ok, revoked.text

    def trade(self):
        """Orders on both clusters make funds move between them. No order stays open."""
        client = Rest(self.edge, self.key)
        for symbol in self.owners:
            for number in range(ORDERS_PER_QUARTER):
                order = {"symbol": symbol, "side": ("BUY", "SELL")[number % 2], "type": "LIMIT", "timeInForce": "GTC", "quantity": 1, "price": 100}
                responses = []
                wait_until(lambda: responses.append(client.call("POST", "/api/v3/order", order | {"timestamp": now_ms()}, signed=True)) or responses[-1].ok,
                           lambda: f"{responses[-1].text}\n{self.tail()}", 60)
            client.call("DELETE", "/api/v3/openOrders", {"symbol": symbol, "timestamp": now_ms()}, signed=True)

    def elect(self):
        """A step-down would restart the leader, and hide its leaks."""
        old = self.leader(CLUSTER)
        self.processes[old].pause()
        wait_until(lambda: any(fetch(f"http://{self.address(node)}/leaderz") for node in self.ports if node != old and node[0] == CLUSTER), self.tail)
        self.processes[old].resume()

        def serves_again():
            if self.processes[old].running.poll() is not None:  # as it does after a pause of 10 s
                self.processes[old].start()
            return fetch(f"http://{self.address(old)}/healthz")

        wait_until(serves_again, self.tail)
        self.await_members(CLUSTER)

    def restart(self, node, is_killed=False):
        """Returns the seconds from the start until the node serves."""
        process = self.processes[node]
        process.kill() if is_killed else process.stop()
        self.leader(CLUSTER)
        began = time.monotonic()
        process.start()
        wait_until(lambda: fetch(f"http://{self.address(node)}/healthz"), self.tail)
        return time.monotonic() - began

    def sizes_now(self):
        sizes = {}
        for directory in filter(lambda path: path.is_dir(), self.directory.iterdir()):
            sizes |= file_sizes(directory) | table_sizes(directory)
        for name, process in self.processes.items():
            sizes |= process_sizes(f"process {name}", process.running.pid)
        for node in self.ports:
            sizes |= pool_sizes(node, fetch(f"http://{self.address(node)}/metrics"))
        return sizes
