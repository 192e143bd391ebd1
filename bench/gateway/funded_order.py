"""Measures the round trip of a REST order at an edge, for three orders: one has its funds, one must fetch them, and one cannot be funded.

Run it with build/clients/python/bin/python. Each --program gets two standalone clusters and an edge, and the programs take turns."""

import argparse
import contextlib
import json
import random
import statistics
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / folder) for folder in ("testing/clients", "testing/deploy", "examples/custody")]
from local_processes import LOCKSTEP  # noqa: E402
from one_exchange.client import Client  # noqa: E402
from one_exchange.venue import QUOTE, Venue  # noqa: E402

KINDS = ("has funds", "fetches funds", "cannot be funded")
ORDER = {"symbol": "XRPUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "price": 100, "quantity": 1}  # on cluster B
INSUFFICIENT_BALANCE = -2010
# A leader remembers for up to 5 s that an account has no funds. Each empty account therefore rests longer than that.
EMPTY_ACCOUNT_REST_S = 6
CUSTOMERS = 8


class Subject:
    """One program's exchange, and its round trips in milliseconds."""

    def __init__(self, program: str, stack: contextlib.ExitStack) -> None:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="lockstep-bench-")))
        programs = dict.fromkeys(("A", "B", "auth", "coordinator", "edge"), program)
        self.venue = stack.enter_context(contextlib.closing(Venue(directory, dict.fromkeys("AB", 1), programs)))
        self.trader, *empty = (Client(self.venue.edge, keys) for _ in range(CUSTOMERS) for keys in self.venue.new_customer())
        self.empty = [(client, 0.0) for client in empty]
        self.times_ms: dict[str, list[float]] = {kind: [] for kind in KINDS}

    def measure(self, kind: str, pause_s: float) -> None:
        client = self.trader
        if kind == "cannot be funded":
            client, rested_at = self.empty.pop(0)
            time.sleep(max(0, rested_at - time.monotonic()))
            self.empty.append((client, time.monotonic() + EMPTY_ACCOUNT_REST_S))
        else:  # exactly one order's worth, so that nothing is left over for the next
            self.venue.deposit(client.keys, QUOTE, 100, "B" if kind == "has funds" else "A")
        client.rest("GET /api/v3/openOrders", symbol=ORDER["symbol"])  # opens the connection
        time.sleep(pause_s)
        signed_at: list[float] = []
        response = client.rest("POST /api/v3/order", lambda _: signed_at.append(time.perf_counter()), **ORDER)
        self.times_ms[kind].append(1000 * (time.perf_counter() - signed_at[0]))
        if not (response.ok if client is self.trader else not response.ok and response.body["code"] == INSUFFICIENT_BALANCE):
            sys.exit(f"the order that {kind} gets {response}")

    def summary(self) -> dict[str, dict[str, float]]:
        return {kind: {"median_ms": statistics.median(times), "p99_ms": statistics.quantiles(times, n=100, method="inclusive")[-1], "max_ms": max(times)}
                for kind, times in self.times_ms.items()}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", action="append", help="a lockstep executable; may be repeated; default: this build")
    parser.add_argument("--orders", type=int, default=100, choices=range(2, 101), metavar="2..100", help="of each kind; they all stay open")
    parser.add_argument("--seed", type=int, default=1, help="of the pauses, which keep the orders out of step with any polling")
    parser.add_argument("--json", action="store_true")
    arguments = parser.parse_args()
    pauses = random.Random(arguments.seed)
    with contextlib.ExitStack() as stack:
        subjects = {program: Subject(program, stack) for program in arguments.program or [LOCKSTEP]}
        for _ in range(arguments.orders):
            for kind in KINDS:
                for subject in subjects.values():
                    subject.measure(kind, pauses.uniform(0.01, 0.02 if kind == "has funds" else 0.21))
    results = {program: subject.summary() for program, subject in subjects.items()}
    if arguments.json:
        print(json.dumps(results))
        return
    for program, summary in results.items():
        print(f"{program}\n{'an order that':<18}{'median ms':>10}{'p99 ms':>10}{'max ms':>10}")
        for kind, figures in summary.items():
            print(f"{kind:<18}" + "".join(f"{figure:>10.1f}" for figure in figures.values()))


if __name__ == "__main__":
    main()
