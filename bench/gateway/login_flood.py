"""Measures an order's round trip with the Auth service's records in SQLite and in the log, alone and during a flood of logins, in alternating rounds.

Each set-up is a cluster of one member and an Auth service. The other set-ups' services are frozen during a round."""

import argparse
import contextlib
import http.client
import itertools
import json
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "testing/deploy"))
from local_node import addresses, remove_drivers, write_settings  # noqa: E402
from local_processes import LOCKSTEP, TIMEOUT_S, Process, fetch, fetch_json, free_ports, wait_until  # noqa: E402

USERS = 12
CLIENTS = 2  # enough to keep the service's password thread busy


class SetUp:
    def __init__(self, stack: contextlib.ExitStack, program: str, is_in_log: bool, login_cores: set[int]) -> None:
        self.login_cores = login_cores
        self.directory = directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="lockstep-logins-")))
        self.port = free_ports(12)
        self.auth, node, secret = f"127.0.0.1:{self.port + 11}", f"127.0.0.1:{self.port}", directory / "feed.secret"
        self.numbers = itertools.count()
        subprocess.run([program, "auth", "feed-secret", secret], check=True)
        write_settings(directory / "node.toml", self.port, directory / "node", sections=f'[auth]\nservice = "{self.auth}"\nsecret = "{secret}"',
                       members=[addresses(self.port, peer_port=self.port + 10)])
        home = ["--home", f"127.0.0.1:{self.port + 10}"] if is_in_log else []
        self.processes = [Process(directory / "auth.log", "taskset", "-c", ",".join(map(str, login_cores)),
                                  program, "auth", "--data", directory / "auth", *home, "serve", "--listen", self.auth,
                                  "--feed-secret", secret, "--trusted-proxies", "127.0.0.1"),
                          Process(directory / "node.log", program, "node", "--dev", "--config", directory / "node.toml")]
        stack.callback(remove_drivers, self.port)
        for process in self.processes:
            stack.callback(process.kill)
        wait_until(lambda: fetch(f"http://{node}/api/v3/exchangeInfo?symbol=BTCUSDT") and fetch_json(f"http://{node}/cluster/v1/status").get("rules"), self.processes[1].tail)
        wait_until(lambda: fetch(f"http://{self.auth}/healthz"), self.processes[0].tail)
        if any(self.post("user", f"user{number}", number) != 200 for number in range(USERS)):
            sys.exit("a registration failed")

    def post(self, path: str, name: str, number: int) -> int:
        """Each number stands for another client behind a proxy, so that the limits of one address do not end the flood."""
        with contextlib.closing(http.client.HTTPConnection(self.auth, timeout=TIMEOUT_S)) as connection:
            connection.request("POST", f"/auth/v1/{path}", json.dumps({"name": name, "password": "correct horse battery"}), {"X-Forwarded-For": f"192.0.2.{number % 250 + 1}"})
            return connection.getresponse().status

    def flood(self, stopped: threading.Event) -> int:
        """Every other login succeeds. Returns how many passwords were checked."""
        os.sched_setaffinity(0, self.login_cores)
        checked = 0
        while not stopped.is_set():
            number = next(self.numbers)
            checked += self.post("login", f"user{number // 2 % USERS}" if number % 2 else f"nobody{number}", number) in (200, 401)
        return checked

    def measure(self, is_flooded: bool, rate: int, seconds: float) -> dict[str, float]:
        stopped = threading.Event()
        with ThreadPoolExecutor() as pool:
            floods = [pool.submit(self.flood, stopped) for _ in range(CLIENTS * is_flooded)]
            try:
                output = subprocess.check_output([LOCKSTEP, "bench", "sbe", "--sbe", f"127.0.0.1:{self.port + 1}", "--keys", self.directory / "node/dev-keys.json",
                                                  "--rates", str(rate), "--seconds", str(seconds), "--json", "--dir", "/dev/shm"])  # skips its slow test of the disk
            finally:
                stopped.set()
        result = json.loads(output)["rates"][0]
        return result["round_trip"] | {"rejects": result["rejects"], "logins": sum(flood.result() for flood in floods)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", help="another build to compare with, on SQLite")
    parser.add_argument("--rate", type=int, default=2_000, help="orders a second")
    parser.add_argument("--seconds", type=float, default=1, help="of each round")
    parser.add_argument("--rounds", type=int, default=6, help="of each case")
    parser.add_argument("--own-core", action="store_true", help="keep the Auth service and its clients on one core, and the node and the trader on the others")
    options = parser.parse_args()
    login_cores = cores = os.sched_getaffinity(0)
    if options.own_core:
        login_cores = {max(cores)}
        os.sched_setaffinity(0, cores - login_cores)
    kinds = ({"other program": (options.program, False)} if options.program else {}) | {"SQLite": (LOCKSTEP, False), "log": (LOCKSTEP, True)}
    rounds: dict[tuple[str, bool], list[dict[str, float]]] = {case: [] for case in itertools.product(kinds, (False, True))}
    with contextlib.ExitStack() as stack:
        setups = {name: SetUp(stack, program, is_in_log, login_cores) for name, (program, is_in_log) in kinds.items()}
        for setup in setups.values():
            setup.measure(False, 5 * options.rate, 3)  # warms up the JVM
        for number in range(options.rounds):
            for name, is_flooded in list(rounds)[::-1 if number % 2 else 1]:  # this order cancels a steady drift
                for other, setup in setups.items():
                    setup.processes[0].running.send_signal(signal.SIGCONT if other == name else signal.SIGSTOP)
                rounds[name, is_flooded].append(setups[name].measure(is_flooded, options.rate, options.seconds))
    medians = {case: {key: statistics.median(one[key] for one in results) for key in ("p50", "p99")} for case, results in rounds.items()}
    first = next(iter(kinds))
    print(f"Medians of the rounds, in µs. A flood is compared with the line above it, the other lines with {first}.")
    for (name, is_flooded), results in rounds.items():
        base = medians[name if is_flooded else first, False]
        cells = "".join(f"{key} {value:7.0f} ({value / base[key] - 1:+7.1%})   " for key, value in medians[name, is_flooded].items())
        p50 = [one["p50"] for one in results]
        print(f"{name + ', flood' * is_flooded:22}{cells}p50 from {min(p50):.0f} to {max(p50):.0f}, "
              f"{sum(one['logins'] for one in results)} logins, {sum(one['rejects'] for one in results)} rejects")


if __name__ == "__main__":
    main()
