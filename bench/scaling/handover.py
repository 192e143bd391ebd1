"""Measures the engine's time for the operator's steps that change a whole symbol in one entry."""

import json
from typing import Any

from cpu_meter import CpuMeter
from sized_venue import SPOT, Size, SizedVenue

ORDERS = 100_000
PARTS_PER_IMPORT = 20  # what fits into a URL


def measure_handover(program: str) -> bool:
    """The symbol leaves with all its orders, and comes back."""
    with SizedVenue(program, {}) as venue:
        meter = CpuMeter()

        def call(case: str, route: str, **parameters: Any) -> Any:
            return json.loads(meter.measure(case, lambda: venue.send("admin", route, parameters | {"symbolId": SPOT})))

        def step(number: int, name: str, **totals: Any) -> Any:
            return call(name, "POST /admin/v1/moves/step", number=number, cluster="B", step=name, **totals)

        venue.start()
        venue.fill(Size(symbols=4, contracts=0, assets=4, accounts=1, open_orders=2 * ORDERS, trades=0))
        meter.watch([venue.processes["exchange"].running.pid])
        frozen = step(1, "EXPORT_SYMBOL")
        parts: list[str] = []
        while len(parts) < frozen["parts"]:
            parts += call("a later page" if parts else "the first page", "GET /admin/v1/moves", what="PARTS", after=len(parts))["rows"]
        while step(1, "EXPORT_DONE")["parts"]:
            pass
        for first in range(0, len(parts), PARTS_PER_IMPORT):
            call("an import", "POST /admin/v1/moves/import", number=2, copier=1, list="".join(parts[first:first + PARTS_PER_IMPORT]))
        opened = step(2, "OPEN_IMPORTED", parts=frozen["parts"], hash=frozen["hash"])
        print(f"{len(parts)} parts; the engine's CPU time for the longest call")
        for case, cost in meter.costs.items():
            print(f"{case:16} {max(spent['engine'] for spent in cost.calls) / 1000:6.1f} ms")
        return bool(opened["role"] == "OPEN")
