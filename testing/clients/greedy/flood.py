"""Connections that repeat calls without waiting for the responses."""

import contextlib
import itertools
import random
import select
import threading
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from greedy.connections import SOURCES, Call, Connection, Key
from greedy.venue import FAILURES, TOO_FAST, Venue

BURST_S = 0.05
MAX_CALLS_PER_LINE = 40_000  # bounds the load on an exchange that lacks a limit


@dataclass(frozen=True)
class Line:
    """One connection from one address, which reconnects when it is closed. Without calls, it only logs on and leaves, again and again."""

    port: type[Connection]
    key: Key
    calls: Sequence[Call]


def pour(connection: Connection, calls: Iterator[Call], stopped: threading.Event) -> None:
    """Sends the calls and discards the responses, until the connection or the flood ends."""
    stream, poll = connection.socket, select.poll()
    stream.setblocking(False)
    unsent, next_burst, discarded = memoryview(b""), 0.0, bytearray(1 << 18)
    while not stopped.is_set():
        if not unsent and time.monotonic() >= next_burst:
            next_burst = time.monotonic() + BURST_S
            unsent = memoryview(b"".join(map(connection.encode, itertools.islice(calls, int(connection.flood_rate * BURST_S)))))
        poll.register(stream, select.POLLIN | (select.POLLOUT if unsent else 0))
        for _, events in poll.poll(1000 * (BURST_S if unsent else max(next_burst - time.monotonic(), 0))):
            if events & select.POLLOUT:
                unsent = unsent[stream.send(unsent):]
            if events & ~select.POLLOUT:
                if not (size := stream.recv_into(discarded)):
                    return
                if size < 1 << 14 and not events & select.POLLOUT:
                    time.sleep(0.005)  # a read for each response would cost the sender more than the exchange


def keep_pouring(venue: Venue, line: Line, source: str, connection: Connection | None, seed: float, stopped: threading.Event) -> None:
    pattern = random.Random(seed).choices(line.calls, k=1_000) if line.calls else []
    calls = itertools.islice(itertools.cycle(pattern), MAX_CALLS_PER_LINE)
    while connection or not stopped.wait(BURST_S if line.calls else 0.002):
        with contextlib.suppress(*FAILURES), connection or line.port(venue.leadership[0], line.key, source) as opened:
            if line.calls:
                pour(opened, calls, stopped)
        connection = None


@contextlib.contextmanager
def flooding(venue: Venue, lines: Sequence[Line], choices: random.Random) -> Iterator[None]:
    """Every line has logged on when the block starts."""
    stopped, sources = threading.Event(), [next(SOURCES) for _ in lines]
    connections = [venue.insist(lambda node: line.port(node, line.key, source), *TOO_FAST) for line, source in zip(lines, sources)]
    with ThreadPoolExecutor(len(lines)) as threads:
        running = [threads.submit(keep_pouring, venue, *one, choices.random(), stopped) for one in zip(lines, sources, connections)]
        try:
            yield
        finally:
            stopped.set()
    for one in running:
        one.result()
