#!/usr/bin/env python3
"""Compares the predictions of `lockstep capacity` with longer runs: each must be within 25 %. Takes five minutes on an idle machine.

FIGURES names a file written by `lockstep capacity --save`; without it, the script measures this machine first. DIR holds the runs' data."""

import json
import os
import pathlib
import re
import sys
import tempfile

from local_market import Exchange
from local_processes import LOCKSTEP, Process, fetch

SECONDS = 30
ORDERS_PER_SECOND = 2_000  # the average rate for which the daily log size is predicted
MORE_ORDERS = 1_000_000
TOLERANCE = 0.25
LIMITS = "[limits]\nweight_per_minute = 0\norders_per_10_seconds = 0\norders_per_day = 0\n"


def output_of(directory, *command):
    """Runs a command without a timeout and returns its output."""
    process = Process(directory / "command.log", LOCKSTEP, *command)
    process.running.wait()
    output = process.log.read_text()
    process.log.unlink()
    if process.running.returncode != 0:
        raise SystemExit(f"lockstep {' '.join(str(part) for part in command)}: {output}")
    return output


def parse_json(text):
    return json.loads(text[text.index("{"):])


def start(directory, name):
    exchange = Exchange(directory / name, settings=LIMITS)
    exchange.await_ready()
    return exchange


def rest(directory):
    return parse_json(output_of(directory, "bench", "rest", "--json", "--runs", 1, "--seconds", SECONDS, "--dir", directory))["runs"][0]["exchange"]["requests_per_second"]


def sbe(directory):
    output = output_of(directory, "bench", "reference", "--members", 1, "--no-echo", "--no-readers", "--seconds", 0, "--flood-seconds", SECONDS, "--dir", directory)
    return int(re.search(r"flood: (\d+)", output)[1])


def memory(directory):
    """Returns the bytes needed for a million more resting orders at ten thousand prices."""
    exchange = start(directory, "memory")

    def replay(name, orders, *events):
        tape = directory / "tape.csv"
        tape.write_text("".join(f"{at},{event},{at},S,{1_000_000 + at % 10_000 * 100},1,0\n" for at in range(1, orders + 1) for event in events))
        output_of(directory, "replay", "--format", "lobster-flow", "--symbol", name, "--sbe", exchange.binary, "--keys", exchange.keys, tape)
        status = pathlib.Path(f"/proc/{exchange.process.running.pid}/status").read_text()
        return int(re.search(r"VmRSS:\s+(\d+) kB", status)[1]) * 1024

    # Warm up with as many canceled orders, so that traffic-related memory (history, resend buffers, request results) reaches its steady size.
    before = replay("CANCELUSD", MORE_ORDERS, "A", "D")
    after = replay("RESTUSD", MORE_ORDERS, "A")
    exchange.process.stop()
    return after - before


def daily_log_bytes(directory):
    exchange = start(directory, "log")

    def position():
        return int(re.search(r"^lockstep_log_committed_position (\S+)$", fetch(f"http://{exchange.address}/metrics"), re.MULTILINE)[1].split(".")[0])

    before = position()
    output_of(directory, "bench", "sbe", "--sbe", exchange.binary, "--keys", exchange.keys, "--rates", ORDERS_PER_SECOND, "--seconds", SECONDS, "--dir", directory)
    written = position() - before
    exchange.process.stop()
    return written / SECONDS * 86_400


def main():
    with tempfile.TemporaryDirectory(prefix="lockstep-capacity-runs-", dir=os.environ.get("DIR")) as name:
        directory = pathlib.Path(name)
        figures = pathlib.Path(os.environ.get("FIGURES", directory / "figures.json"))
        if not figures.exists():
            output_of(directory, "capacity", "--dir", directory, "--save", figures)
        known = json.loads(figures.read_text())
        plan = output_of(directory, "capacity", "--figures", figures, "--orders", ORDERS_PER_SECOND, "--average", 100, "--failures", 0)
        day = float(re.search(r"(\S+) GiB +of log per day", plan)[1])
        rows = [("orders a second over REST", known["restMostPerSecond"], rest),
                ("orders a second over the binary protocol", known["sbeMostPerSecond"], sbe),
                ("MiB for a million more open orders", known["memoryOfOpenOrder"] * MORE_ORDERS / 2**20, lambda at: memory(at) / 2**20),
                (f"GiB of log for a day with {ORDERS_PER_SECOND} orders a second", day, lambda at: daily_log_bytes(at) / 2**30)]
        print(f"{'':<52}{'predicted':>12}{'measured':>12}{'difference':>12}")
        good = True
        for what, predicted, measure in rows:
            measured = measure(directory)
            good = good and abs(predicted / measured - 1) <= TOLERANCE
            print(f"{what:<52}{predicted:>12.1f}{measured:>12.1f}{predicted / measured - 1:>+12.0%}", flush=True)
        return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
