"""Measures the CPU time that other processes spend on one call, by thread."""

import collections
import contextlib
import dataclasses
import os
import statistics
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

GATEWAY_LOOPS = ("trading", "sbe", "fix")
SETTLE_S = 0.5


def on_order_threads(cpu_us: collections.Counter[str]) -> int:
    """An order passes the sequencer, the engine and one gateway's loop, so the busiest loop counts."""
    def spent_by(prefix: str) -> int:
        return sum(spent for name, spent in cpu_us.items() if name.startswith(prefix))

    return spent_by("sequencer") + spent_by("engine") + max(map(spent_by, GATEWAY_LOOPS))


@dataclasses.dataclass
class Cost:
    """The calls of one case. Unrelated work only ever adds time, so the cheapest call counts."""

    calls: list[collections.Counter[str]] = dataclasses.field(default_factory=list)
    response_bytes: int = 0
    probed_us: int | None = None

    @property
    def cpu_us(self) -> collections.Counter[str]:
        return min(self.calls, key=collections.Counter.total)

    @property
    def hold_us(self) -> int:
        """How long the call can hold up an order. The first call counts too, because it may fill a cache."""
        held = [on_order_threads(call) for call in self.calls]
        whole = max(held[0], statistics.median_low(held))
        return whole if self.probed_us is None else min(whole, self.probed_us)


class CpuMeter:
    def __init__(self) -> None:
        self.costs: dict[str, Cost] = collections.defaultdict(Cost)
        self.threads: dict[Path, tuple[str, int, int]] = {}  # the name, and descriptors of schedstat and stat

    def watch(self, pids: Iterable[int]) -> None:
        """Finds the processes' threads. RocksDB's threads are left out: they compact earlier writes."""
        for _, *descriptors in self.threads.values():
            for descriptor in descriptors:
                os.close(descriptor)
        self.threads = {}
        for task in (task for pid in pids for task in Path(f"/proc/{pid}/task").iterdir()):
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                if not (name := (task / "comm").read_text().strip()).startswith("rocksdb"):
                    self.threads[task] = (name, os.open(task / "schedstat", os.O_RDONLY), os.open(task / "stat", os.O_RDONLY))

    def read(self) -> collections.Counter[str]:
        cpu_us: collections.Counter[str] = collections.Counter()
        for name, schedstat, _ in self.threads.values():
            with contextlib.suppress(ProcessLookupError):
                cpu_us[name] += int(os.pread(schedstat, 64, 0).split()[0]) // 1000
        return cpu_us

    def read_at_rest(self) -> collections.Counter[str]:
        """The kernel's figure is exact only for a thread that sleeps."""
        deadline = time.monotonic() + SETTLE_S
        for _, _, stat in self.threads.values():
            with contextlib.suppress(ProcessLookupError):
                while b") R " in os.pread(stat, 64, 0) and time.monotonic() < deadline:
                    time.sleep(0.0002)
        return self.read()

    def measure(self, case: str, call: Callable[[], bytes]) -> bytes:
        before = self.read_at_rest()
        response = call()
        self.costs[case].calls.append(self.read_at_rest() - before)
        self.costs[case].response_bytes = len(response)
        return response

    def probe(self, case: str, call: Callable[[], bytes], order: Callable[[], object], prepare: Callable[[], None]) -> None:
        """Sends orders during a call that may work in pieces, and records the most CPU time that passes during one order."""
        def longest_wait() -> int:
            prepare()
            with ThreadPoolExecutor(1) as pool:
                marks = [self.read()]
                running = pool.submit(call)
                while len(marks) == 1 or not running.done():
                    order()
                    marks.append(self.read())
                running.result()
            return max(on_order_threads(after - before) for before, after in zip(marks, marks[1:]))

        self.costs[case].probed_us = min(longest_wait() for _ in range(3))
