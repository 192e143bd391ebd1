"""Starts, trades and restarts with each size setting at its maximum, and then with all of them."""

import dataclasses
import os
import re
import time
from pathlib import Path

from sized_venue import SPOT, Settings, Size, SizedVenue

SETTINGS = (*(f"engine.max_{pool}" for pool in ("accounts", "assets", "symbols", "orders", "account_symbols", "requests", "sources")),
            "exchange.gateway_loops", "rings.events_mib", "limits.connections_per_address", "snapshot.log_mib", "journal.segment_mib")
# The rings cost every start seconds, and the others are mere counts.
ONLY_TOGETHER = ("rings.ingress_mib", "rings.queries_mib",
                 *(f"limits.binary_{name}" for name in ("connections", "connections_per_address", "messages_per_second")),
                 *(f"customers.{name}" for name in ("orders_per_10_seconds", "orders_per_day", "messages_per_second", "overhead_per_second", "ring_percent",
                                                    "sessions", "unread_mib", "market_maker_factor")))
OF_A_NODE = tuple(f"cluster.{name}" for name in ("segment_mib", "log_term_mib", "mtu"))
SMALL = Size(symbols=4, contracts=0, assets=4, accounts=10, open_orders=100, trades=20)


def maximum_of(program: str, setting: str) -> int:
    """The program names the range when it refuses a value."""
    with SizedVenue(program, {setting: 2**62}) as venue:
        try:
            venue.start()
        except RuntimeError as refusal:
            return int(re.findall(r"from \d+ to (\d+)", str(refusal))[0])
    raise RuntimeError(f"{setting} has no maximum")


def trade_and_restart(program: str, settings: Settings) -> str:
    """Fills the symbols and the assets to their maximum, with orders in every symbol."""
    symbols, assets = int(settings.get("engine.max_symbols", SMALL.symbols)), int(settings.get("engine.max_assets", SMALL.assets))
    size = dataclasses.replace(SMALL, symbols=symbols, assets=assets, open_orders=4 * symbols)
    with SizedVenue(program, settings) as venue:
        def read_state() -> list[object]:
            return [venue.ask("maker", "GET /api/v3/account")["balances"], venue.ask("maker", "GET /api/v3/openOrders"),
                    venue.ask("maker", "GET /api/v3/myTrades", symbol="BTCUSDT")]

        venue.start()
        venue.fill(size)
        seconds = []
        for is_crash in (True, False):  # a start from the log, then one from a snapshot
            before, process = read_state(), venue.processes["exchange"]
            if is_crash:
                process.kill()
            elif process.stop() != 0:
                raise RuntimeError(process.tail())
            began = time.monotonic()
            venue.start()
            seconds.append(time.monotonic() - began)
            if read_state() != before:
                raise RuntimeError("the restart changed balances, orders or trades")
            venue.trade(SPOT, 1)
            if read_state()[-1] == before[-1]:
                raise RuntimeError("the orders did not trade")
        peak_kib = re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{venue.processes['exchange'].running.pid}/status").read_text())[0]
        return f"trades; restarts in {seconds[0]:.1f} s after a kill and {seconds[1]:.1f} s after a stop; {int(peak_kib) // 1024} MiB"


def try_maxima(program: str) -> bool:
    maxima: Settings = {setting: maximum_of(program, setting) for setting in SETTINGS + ONLY_TOGETHER}
    runs = {f"{setting} = {maxima[setting]}": {setting: maxima[setting]} for setting in SETTINGS}
    of_a_node: Settings = {setting: maximum_of(program, setting) for setting in OF_A_NODE}
    memory_mib = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") >> 20
    heap_mib = min(maximum_of(program, "cluster.java_heap_mib"), memory_mib // 4)  # the JVM commits its whole heap at the start
    runs |= {"all together": maxima, f"a node's sizes, with a heap of {heap_mib} MiB": of_a_node | {"cluster.java_heap_mib": heap_mib}}
    is_sound = True
    for name, settings in runs.items():
        try:
            print(f"{name:44} {trade_and_restart(program, settings)}", flush=True)
        except (RuntimeError, OSError) as failure:
            print(f"{name:44} FAILED: {failure}", flush=True)
            is_sound = False
    return is_sound
