#!/usr/bin/env python3
"""Exports a long statement from a new exchange, and compares orders' round trips with and without an export running."""

import argparse
import json
import re
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "examples" / "custody"))
from signed_api import SignedApi  # noqa: E402

ROWS_PER_ICEBERG = 600  # a self-trade in 100 slices


def memory_mib(pid: int) -> float:
    found = re.search(r"RssAnon:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) / 1024 if found else 0


class StatementBench:
    def __init__(self, program: str, data: Path, exchange: subprocess.Popen[str]) -> None:
        assert exchange.stdout
        ready = next(line for line in exchange.stdout if line.startswith("ready"))
        threading.Thread(target=exchange.stdout.read, daemon=True).start()
        self.addresses = dict(part.split("=", 1) for part in ready.split()[1:])
        self.program, self.exchange, self.keys = program, exchange, data / "dev-keys.json"
        key = json.loads(self.keys.read_text())["taker"]
        self.api = SignedApi(f"http://{self.addresses['http']}", key["apiKey"], key["apiSecret"])
        self.account = str(self.api.call("GET", "/api/v3/account")["uid"])

    def trade(self, rows: int) -> None:
        for _ in range(rows // ROWS_PER_ICEBERG + 1):
            for side in ({"side": "SELL", "icebergQty": "0.0002"}, {"side": "BUY"}):
                self.api.call("POST", "/api/v3/order", symbol="BTCUSDT", type="LIMIT", timeInForce="GTC", quantity="0.02", price=60000,
                              selfTradePreventionMode="NONE", newOrderRespType="ACK", **side)

    def export(self, output: int) -> subprocess.Popen[bytes]:
        return subprocess.Popen([self.program, "admin", "--http", self.addresses["http"], "--keys", self.keys, "ledger", "--account", self.account],
                                stdout=output)

    def print_memory(self) -> None:
        start, rows, samples = time.monotonic(), -1, []
        with self.export(subprocess.PIPE) as export:
            while export.stdout and (text := export.stdout.read(1 << 20)):
                rows += text.count(b"\n")
                samples.append((memory_mib(export.pid), memory_mib(self.exchange.pid)))
        if export.returncode != 0:
            sys.exit("the export failed")
        print(f"{rows} rows in {time.monotonic() - start:.1f} s")
        for name, values in zip(("client", "node"), zip(*samples, strict=True), strict=True):
            print(f"{name}: {values[0]:.0f} MiB after the first megabyte, at most {max(values):.0f} MiB")

    def round_trips(self) -> dict[str, float]:
        output = subprocess.check_output([self.program, "bench", "sbe", "--sbe", self.addresses["sbe"], "--keys", self.keys,
                                          "--rates", "1000", "--seconds", "2", "--json"], text=True)
        return json.loads(re.findall(r'"round_trip\w*":(\{.*?\})', output)[0])

    def print_round_trips(self, rounds: int) -> None:
        alone, beside = [], []
        for _ in range(rounds):
            alone.append(self.round_trips())
            with self.export(subprocess.DEVNULL) as export:
                beside.append(self.round_trips())
                if export.poll() is not None:
                    sys.exit("the export ended before the orders did; raise --rows")
                export.kill()
        for percentile in ("p50", "p99"):
            for name, runs in (("alone", alone), ("during an export", beside)):
                values = [run[percentile] for run in runs]
                print(f"{percentile} {name}: {statistics.median(values):.0f} µs ({min(values):.0f} to {max(values):.0f})")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default="build/release/lockstep")
    parser.add_argument("--rows", type=int, default=1_000_000)
    parser.add_argument("--rounds", type=int, default=11)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        settings, data = Path(folder, "exchange.toml"), Path(folder, "data")
        settings.write_text("[limits]\nweight_per_minute = 0\nrequests_per_5_minutes = 0\n")
        with subprocess.Popen([options.program, "exchange", "--dev", "--config", settings, "--data", data, "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"],
                              stdout=subprocess.PIPE, text=True) as exchange:
            try:
                bench = StatementBench(options.program, data, exchange)
                bench.trade(options.rows)
                bench.print_memory()
                bench.print_round_trips(options.rounds)
            finally:
                exchange.terminate()


if __name__ == "__main__":
    main()
