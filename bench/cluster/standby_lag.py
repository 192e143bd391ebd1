"""Measures a distant standby's lag, and the leader's round trips and CPU time with and without the standby, in alternating rounds.

Run it with build/clients/python/bin/python. A relay delays each request and response, so bandwidth and TCP's windows are not simulated."""

import argparse
import http.client
import json
import os
import signal
import statistics
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
os.environ["PATH"] += f":{ROOT}/build/programs/bin"  # HAProxy
sys.path[:0] = [str(ROOT / "testing" / folder) for folder in ("clients", "deploy")]
from exchange import LOCKSTEP  # noqa: E402
from standby import TwoSites  # noqa: E402

SAMPLE_INTERVAL_S = 0.25


def cpu_seconds(pids: list[int]) -> float:
    ticks = sum(int(field) for pid in pids for field in Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13])
    return ticks / os.sysconf("SC_CLK_TCK")


def run_round(sites: TwoSites, rate: int, seconds: float, lags_ms: list[int] | None) -> dict[str, float]:
    """Freezes the standby unless `lags_ms` collects its lag."""
    sites.standby.send_signal(signal.SIGCONT)
    sites.await_caught_up()
    time.sleep(0.5)  # history finishes its catch-up
    if lags_ms is None:
        sites.standby.send_signal(signal.SIGSTOP)
    leader = sites.await_leader()
    groups = {"leader": [sites.nodes[leader].pid], "followers": [node.pid for node in sites.nodes if node is not sites.nodes[leader]],
              "standby": [sites.standby.pid], "relay": [os.getpid()]}
    status = http.client.HTTPConnection(sites.standby_address)
    before = {name: cpu_seconds(pids) for name, pids in groups.items()}
    with subprocess.Popen([LOCKSTEP, "bench", "sbe", "--sbe", f"127.0.0.1:{sites.http[leader] + 1}", "--keys", sites.data / "keys/dev-keys.json",
                           "--rates", str(rate), "--seconds", str(seconds), "--json"], stdout=subprocess.PIPE) as load:
        while load.poll() is None:
            time.sleep(SAMPLE_INTERVAL_S)
            if lags_ms is not None:
                status.request("GET", "/cluster/v1/status")
                lags_ms.append(json.load(status.getresponse())["standby"]["lagMs"])
        if load.returncode != 0:
            sys.exit("the load failed")
        result = json.loads(load.communicate()[0])["rates"][0]
    figures = {f"round trip {percentile}, µs": result["round_trip"][percentile] for percentile in ("p50", "p99")} | {"rejects": result["rejects"]}
    return figures | {f"{name}, % of a core": 100 * (cpu_seconds(pids) - before[name]) / seconds for name, pids in groups.items()}


def print_figures(alone: list[dict[str, float]], followed: list[dict[str, float]], lags_ms: list[int]) -> None:
    print(f"{'median (range) of rounds':26}{'without a standby':>28}{'with a standby':>28}")
    for name in alone[0]:
        columns = [[figures[name] for figures in rounds] for rounds in (alone, followed)]
        old, new = map(statistics.median, columns)
        cells = "".join(f"{statistics.median(values):.1f} ({min(values):.0f} to {max(values):.0f})".rjust(28) for values in columns)
        print(f"{name:26}{cells}" + (f"{new / old - 1:+9.1%}" if old > 1 else ""))
    print(f"lag: median {statistics.median(lags_ms):.0f} ms, max {max(lags_ms)} ms, {len(lags_ms)} samples")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--round-trip-ms", type=float, default=80)
    parser.add_argument("--rate", type=int, default=10_000, help="orders a second")
    parser.add_argument("--seconds", type=float, default=3, help="of each round")
    parser.add_argument("--rounds", type=int, default=10, help="with the standby, and as many without")
    parser.add_argument("--warm-up", type=float, default=15, help="seconds")
    options = parser.parse_args()
    sites = TwoSites()
    try:
        sites.link.round_trip_s = options.round_trip_ms / 1000
        sites.start_standby()
        run_round(sites, options.rate, options.warm_up, [])
        alone, followed, lags_ms = [], [], []
        for number in range(2 * options.rounds):
            if number % 4 in (0, 3):  # this order cancels a steady drift
                alone.append(run_round(sites, options.rate, options.seconds, None))
            else:
                followed.append(run_round(sites, options.rate, options.seconds, lags_ms))
        print_figures(alone, followed, lags_ms)
    finally:
        sites.stop()


if __name__ == "__main__":
    main()
