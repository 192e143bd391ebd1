#!/usr/bin/env python3
"""Compares an honest trader's round trips alone and beside each flood of the greedy customer (testing/clients/greedy).

Run it with build/clients/python/bin/python, which `./dev test test_greedy` installs. LOCKSTEP names another program."""

import argparse
import contextlib
import multiprocessing
import os
import random
import statistics
import sys
import tempfile
import time
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[2] / "testing" / folder) for folder in ("clients", "deploy")]
from greedy.connections import Binary, Http, Key, Node  # noqa: E402
from greedy.flood import Line, flooding  # noqa: E402
from greedy.flood_tactics import FLOODS  # noqa: E402
from greedy.market import cancel  # noqa: E402
from greedy.others import place  # noqa: E402
from greedy.run import MAX_QUEUED_S, WORK, Run, Size, open_run  # noqa: E402
from greedy.users import Users  # noqa: E402

MAX_PAUSE_S = 0.01
WARM_UP_S = 1  # a flood starts with full budgets


def round_trips_us(node: Node, key: Key, seconds: float) -> list[list[float]]:
    """Places orders at random moments, on the binary port and over REST."""
    samples: list[list[float]] = [[], []]
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        for port, times in zip((Binary, Http), samples):
            with port(node, key) as connection:
                for _ in range(20):
                    time.sleep(random.uniform(0, MAX_PAUSE_S))
                    start = time.perf_counter()
                    order = place(connection)
                    times.append((time.perf_counter() - start) * 1e6)
                    connection.ask(cancel(port, order))
    return samples


class MeasuredRun(Run):
    trader: ProcessPoolExecutor

    def measure(self) -> list[list[float]]:
        return self.venue.insist(lambda node: self.trader.submit(round_trips_us, node, self.users.honest, self.size.flood_s).result())

    def flood(self, lines: Sequence[Line], is_useless: bool = False) -> None:
        alone = self.measure()
        with flooding(self.venue, lines, self.choices):
            time.sleep(WARM_UP_S)
            before, start = self.venue.metrics(), time.monotonic()
            beside = self.measure()
            taken = self.venue.metrics() - before
            admitted = (sum(taken[name] for name in WORK) - 2 * sum(map(len, beside))) / (time.monotonic() - start)
        for port, quiet, loaded in zip(("binary", "REST"), alone, beside):
            usual, median = statistics.median(quiet), statistics.median(loaded)
            print(f"  {port:6} median {usual:5.0f} µs alone, {median:5.0f} µs beside ({median / usual:.2f} times); max beside {max(loaded):6.0f} µs")
        print(f"  the flood got {admitted:.0f} commands and queries a second")
        time.sleep(MAX_QUEUED_S)


def main() -> None:
    floods = {flood.__name__: flood for flood in FLOODS}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, choices=(1, 3), default=1)
    parser.add_argument("--seconds", type=float, default=5, help="of each measurement")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--floods", nargs="+", choices=floods, default=list(floods))
    options = parser.parse_args()
    with ProcessPoolExecutor(1, multiprocessing.get_context("fork")) as trader, tempfile.TemporaryDirectory() as folder:
        trader.submit(int).result()  # forks before there are threads or sockets
        with (contextlib.closing(Users(Path(folder))) as users,
              open_run(users, options.nodes, Size(options.seconds, 40, {}), options.seed, MeasuredRun) as run, run.others.feeding()):
            run.trader = trader
            print(f"{sum(map(len, run.calls.values()))} calls")
            # A real customer has another machine. The floods get only the time that the exchange and the honest trader leave.
            os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
            for name in options.floods:
                print(name, flush=True)
                floods[name](run)


if __name__ == "__main__":
    main()
