"""One exchange with everybody on it, and the judgement of what a flood has got.

Time only widens an allowance. A slow machine may therefore hide a fault, but it cannot invent one."""

import contextlib
import functools
import random
import tempfile
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from greedy.calls import Walk
from greedy.connections import Call, Connection
from greedy.flood import Line, flooding
from greedy.market import list_contract, open_market
from greedy.others import Others
from greedy.users import Users
from greedy.venue import Finding, Settings, Venue
from local_processes import wait_until

GATEWAYS = ("gateway", "binance", "fix")
WORK = [f"{port}_{kind}_total" for port in GATEWAYS for kind in ("commands", "queries")]
# A customer has three lanes, and may overdraw each by its rate. A full budget lasts 2 s, or for 1,024 reads.
BUDGETS, BURST_S, READ_BURST = 6, 2, 1_024
MINIMUM_PER_SECOND, MINIMUM_BURST = 3 * 10, 3 * 32  # for each customer without funds
MAX_QUEUED_S = 3  # for a request on the HTTP port
MAX_LOG_BYTES_PER_COMMAND, MAX_IDLE_LOG_BYTES_PER_SECOND = 512, 20_000
MAX_MEMORY_MIB = 1_536
# By the middle of a long run, each buffer has had its peak. Only the caches of responses, UDP packets and history may still be filling.
MIN_WARM_ROUNDS, MAX_LATE_GROWTH_MIB = 3, 256


@dataclass(frozen=True)
class Size:
    flood_s: float  # the min duration of a flood
    spare_symbols: int
    settings: Settings


SMALL_POOLS = {"engine.max_orders": 4_096, "engine.max_account_symbols": 1_024, "limits.binary_connections": 320, "limits.binary_connections_per_address": 100}
SHORT = Size(0.5, 40, SMALL_POOLS | {"engine.max_requests": 32_768, "limits.connections_per_address": 50})
LONG = Size(5, 2_000, SMALL_POOLS | {"engine.max_requests": 1 << 18, "engine.max_symbols": 2_048})


def at_most(what: str, count: int, allowed: float) -> None:
    print(f"  {what}: {count} of {allowed:.0f}")
    if count > allowed:
        raise Finding(f"{what}: {count}, but the share is {allowed:.0f}")


def judge_growth(mib_after_rounds: Sequence[int]) -> None:
    print(f"memory in MiB after each round: {mib_after_rounds}")
    if (half := len(mib_after_rounds) // 2) >= MIN_WARM_ROUNDS:
        at_most("MiB gained in the second half", mib_after_rounds[-1] - max(mib_after_rounds[:half]), MAX_LATE_GROWTH_MIB)


def windows_since(wall_s: float, length_s: int) -> int:
    return int(time.time() // length_s - wall_s // length_s) + 1


class Run:
    def __init__(self, venue: Venue, size: Size, seed: int) -> None:
        self.venue, self.size, self.users = venue, size, venue.users
        self.others, self.choices = Others(venue), random.Random(seed)
        self.queues_empty_at = 0.0

    @functools.cached_property
    def calls(self) -> dict[type[Connection], list[Call]]:
        return Walk(self.venue).run()

    def settle(self) -> None:
        """Waits until the exchange has seen the end of all sessions, and has counted their orders."""
        self.venue.find_leader()
        wait_until(lambda: not any(map(self.venue.metrics().get, ("gateway_connections", "fix_connections", "web_websockets"))), "the sessions to end")
        applied = self.venue.metrics()["log_applied_position"]
        wait_until(lambda: self.venue.metrics()["market_data_position"] >= applied, "the counts of orders")

    def bear(self) -> None:
        """Lets the others work for the duration of a flood."""
        end = time.monotonic() + self.size.flood_s
        while True:
            time.sleep(self.size.flood_s / 5)
            self.others.work()
            if time.monotonic() > end:
                return at_most("memory in MiB", self.venue.memory_mib(), MAX_MEMORY_MIB)

    def flood(self, lines: Sequence[Line], is_useless: bool = False) -> None:
        """Judges what the leader has admitted. `is_useless`: no call changes an order or a balance."""
        venue, limits = self.venue, self.venue.promised
        self.settle()
        if is_useless:
            time.sleep(max(self.queues_empty_at - time.monotonic(), 0))
        started, started_wall, first_step, (leader, term) = time.monotonic(), time.time(), venue.attempts, venue.leadership
        before = venue.metrics(leader)
        with flooding(venue, lines, self.choices):
            self.bear()
        self.settle()
        taken = venue.metrics(leader) - before
        seconds, steps = time.monotonic() - started, venue.attempts - first_step
        if not is_useless:
            self.queues_empty_at = time.monotonic() + MAX_QUEUED_S
        crowd = [user for user in self.users.crowd if any(line.key in user for line in lines)]
        rates = [limits["customers.overhead_per_second" if is_useless else "customers.messages_per_second"]] + [limits["customers.overhead_per_second"]] * bool(crowd)
        allowed = (sum(BUDGETS * rate * (seconds + BURST_S) + READ_BURST for rate in rates) + len(crowd) * (MINIMUM_PER_SECOND * seconds + MINIMUM_BURST) +
                   steps * Others.MAX_MESSAGES_PER_STEP)
        if all(rates):
            at_most("commands and queries", sum(taken[name] for name in WORK), allowed)
        if venue.find_leader() != (leader, term):
            return  # another node has added to the log with its own budgets
        at_most("messages that found a ring full", sum(taken[f"{port}_back_pressured_total"] for port in GATEWAYS), 0)
        if all(rates):
            at_most("log bytes", taken["log_committed_position"], allowed * MAX_LOG_BYTES_PER_COMMAND + seconds * MAX_IDLE_LOG_BYTES_PER_SECOND)
        for name, length_s in (("orders_per_10_seconds", 10), ("orders_per_day", 86_400)):
            at_most(name, taken["orders_accepted_total"], limits[f"customers.{name}"] * windows_since(started_wall - MAX_QUEUED_S, length_s) + steps)


@contextlib.contextmanager
def open_run(users: Users, nodes: int, size: Size, seed: int, kind: type[Run] = Run) -> Iterator[Run]:
    print(f"seed {seed}")
    with tempfile.TemporaryDirectory(prefix="lockstep-greedy-") as directory, contextlib.closing(Venue(Path(directory), users, nodes, size.settings)) as venue:
        try:
            venue.start()
            list_contract(venue)
            run = kind(venue, size, seed)
            with run.others.feeding():
                open_market(venue, size.spare_symbols)
            yield run
        except BaseException:
            print(venue.tail())
            raise
