"""Measures the event stream of a three-node cluster: how fast a reader catches up, how closely it follows, and what it costs orders.

Run it with build/clients/python/bin/python."""

import argparse
import itertools
import json
import os
import re
import signal
import statistics
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import IO, Any

ROOT = Path(__file__).resolve().parents[2]
os.environ["PATH"] += f":{ROOT}/build/programs/bin"  # HAProxy
sys.path[:0] = [str(ROOT / "testing" / folder) for folder in ("clients", "deploy")]
from cluster import Cluster  # noqa: E402
from exchange import LOCKSTEP  # noqa: E402

READERS = ("none", "stalled", "following")


class RetainingCluster(Cluster):
    def _write_settings(self, **more: Any) -> None:
        super()._write_settings(**more)
        for settings in self.data.glob("node?.toml"):
            settings.write_text(settings.read_text() + "\n[events]\nkeep_mib = 1024\n")


class Bench:
    """Orders go to the leader, and the reader asks a follower."""

    def __init__(self, cluster: Cluster) -> None:
        leader = cluster.await_leader()
        follower = (leader + 1) % len(cluster.nodes)
        keys = ["--keys", str(cluster.data / "keys/dev-keys.json")]
        self.load_command = [LOCKSTEP, "bench", "sbe", "--sbe", f"127.0.0.1:{cluster.http[leader] + 1}", *keys]
        self.read_command = [LOCKSTEP, "events", "--http", f"127.0.0.1:{cluster.http[follower]}", *keys]
        self.follower_status = Path(f"/proc/{cluster.nodes[follower].pid}/status")

    def load(self, seconds: float, *options: str) -> Any:
        return json.loads(subprocess.check_output([*self.load_command, "--seconds", str(seconds), *options]))

    def read(self, cursor: str, *options: str) -> subprocess.Popen[bytes]:
        return subprocess.Popen([*self.read_command, "--cursor", cursor, *options], stdout=subprocess.PIPE)

    def newest_cursor(self) -> str:
        with self.read("newest") as reader:
            return str(json.loads(subprocess.check_output(["tail", "-1"], stdin=reader.stdout))["cursor"])

    def follower_mib(self) -> float:
        return int(re.findall(r"RssAnon:\s*(\d+)", self.follower_status.read_text())[0]) / 1024


def measure_catch_up(bench: Bench, seconds: float) -> None:
    start = bench.newest_cursor()
    flood_rate = bench.load(seconds, "--most")["orders_per_second"]
    time.sleep(seconds)  # history finishes its catch-up
    with bench.read(start) as reader:
        orders = 2 * int(subprocess.check_output(["grep", "-c", '"type":"trade"'], stdin=reader.stdout))
    print(f"a flood of {orders:,} orders at {flood_rate:,.0f} a second; each of them trades")
    for form in ("sbe", "json"):
        time.sleep(5)  # an idle replay gives way after this time
        begun, memory = time.monotonic(), []
        with subprocess.Popen([*bench.read_command, "--cursor", start, "--format", form], stdout=subprocess.DEVNULL) as reader:
            while reader.poll() is None:
                memory.append(bench.follower_mib())
                time.sleep(0.02)
        if reader.returncode != 0:
            sys.exit("the reader failed")
        quarters = ", ".join(f"{memory[(len(memory) - 1) * quarter // 4]:.0f}" for quarter in range(1, 5))
        print(f"catching up, printed as {form}: {orders / (time.monotonic() - begun):,.0f} orders a second; the node's MiB after each quarter: {quarters}")


def record_pages(cursors: IO[bytes], pages: list[tuple[int, int]]) -> None:
    """Records when each page arrived, and the time of its last entry."""
    pages.extend((time.time_ns(), json.loads(line)["timeNs"]) for line in cursors)


def run_round(bench: Bench, reader_kind: str, rate: int, seconds: float) -> dict[str, float]:
    pages: list[tuple[int, int]] = []
    with (bench.read(bench.newest_cursor(), "--follow") as reader,
          subprocess.Popen(["grep", "--line-buffered", '"type":"cursor"'], stdin=reader.stdout, stdout=subprocess.PIPE) as cursors):
        threading.Thread(target=record_pages, args=(cursors.stdout, pages), daemon=True).start()
        time.sleep(0.5)
        if reader_kind != "following":
            reader.send_signal(signal.SIGSTOP if reader_kind == "stalled" else signal.SIGKILL)
        try:
            result = bench.load(seconds, "--rates", str(rate), "--json")["rates"][0]
        finally:
            reader.kill()
    figures = {f"round trip {percentile}, µs": result["round_trip"][percentile] for percentile in ("p50", "p99")}
    if reader_kind == "following":
        # No event of a page is older than the end of the previous page.
        lags_ms = [(arrived - previous_end) / 1e6 for (_, previous_end), (arrived, _) in itertools.pairwise(pages[1:])]
        figures |= {"lag p50, ms": statistics.median(lags_ms), "lag p99, ms": statistics.quantiles(lags_ms, n=100, method="inclusive")[98]}
    return figures


def measure_following(bench: Bench, rate: int, seconds: float, rounds: int) -> None:
    results: dict[str, list[dict[str, float]]] = {kind: [] for kind in READERS}
    for number in range(rounds):
        for kind in READERS[::-1] if number % 2 else READERS:  # this order cancels a steady drift
            results[kind].append(run_round(bench, kind, rate, seconds))
    print(f"{'reader':22}" + "".join(kind.rjust(28) for kind in READERS))
    for name in results["following"][0]:
        columns = [[figures[name] for figures in results[kind] if name in figures] for kind in READERS]
        cells = [f"{statistics.median(values):.0f} ({min(values):.0f} to {max(values):.0f})" if values else "" for values in columns]
        print(f"{name:22}" + "".join(cell.rjust(28) for cell in cells))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--flood-seconds", type=float, default=10)
    parser.add_argument("--rate", type=int, default=10_000, help="orders a second in the rounds")
    parser.add_argument("--seconds", type=float, default=3, help="of each round")
    parser.add_argument("--rounds", type=int, default=5, help="for each kind of reader")
    options = parser.parse_args()
    cluster = RetainingCluster()
    try:
        bench = Bench(cluster)
        measure_catch_up(bench, options.flood_seconds)
        measure_following(bench, options.rate, options.seconds, options.rounds)
    finally:
        cluster.stop()


if __name__ == "__main__":
    main()
