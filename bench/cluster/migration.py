"""Migrates BTCUSDT between two clusters while it takes orders, and prints how long that took.

Run it with build/clients/python/bin/python, after `./dev build release lockstep sdk_order_flow`. ETHUSDT, on the target, takes as many orders."""

import argparse
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / folder) for folder in ("testing/clients", "testing/deploy", "examples/custody")]
from clusters import Clusters  # noqa: E402
from custody import NO_RATE_LIMITS  # noqa: E402
from order_flow import OrderFlow  # noqa: E402

SYMBOLS = 2
STEP_S = 0.01


def measure(clusters: Clusters, flow: OrderFlow, rate: int, seconds: float) -> None:
    began = time.monotonic()

    def trade() -> None:
        flow.allow(1 + int(SYMBOLS * rate * (time.monotonic() - began)))
        time.sleep(STEP_S)

    while time.monotonic() - began < seconds:
        trade()
    with ThreadPoolExecutor() as pool:
        moved, before = time.monotonic(), flow.responses
        command = pool.submit(clusters.admin, "symbol", "move", "BTCUSDT", "--to", "B")
        while not command.done():
            trade()
        took = time.monotonic() - moved
        print(command.result().strip())
    print(f"{before // SYMBOLS} past orders migrated in {took:.1f} s, at {(flow.responses - before) / SYMBOLS / took:.0f} orders/s; failures: {dict(flow.failures)}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=3, choices=(1, 3), help="of each cluster")
    parser.add_argument("--rate", type=int, default=5_000, help="orders a second on the symbol")
    parser.add_argument("--seconds", type=float, default=10, help="of trading before the migration")
    arguments = parser.parse_args()
    clusters = Clusters(nodes=arguments.nodes, edges=1, sections=NO_RATE_LIMITS)
    try:
        for number, (name, asset) in enumerate([("A", "BTC"), ("A", "USDT"), ("B", "ETH"), ("B", "USDT")], 1):
            clusters.admin("deposit", "1", asset, "100000000", "--source", "7", "--number", str(number), "--cluster", name)
        flow = OrderFlow(clusters, "maker", 100_000_000)
        try:
            measure(clusters, flow, arguments.rate, arguments.seconds)
        finally:
            flow.process.kill()
    finally:
        clusters.stop()


if __name__ == "__main__":
    main()
