"""A greedy customer and a crowd without money take all that they can, beside an honest trader, the index feeds and an operator (greedy/README.md)."""

import contextlib
import os
import shutil
from collections.abc import Callable, Iterator

import pytest
from greedy.engine_tactics import fill_the_order_pool, fill_the_request_table, make_one_long_order, trade_every_symbol
from greedy.flood_tactics import FLOODS, move_funds, place_orders, send_every_call, send_refused_commands
from greedy.port_tactics import hold_sessions, queue_passwords, read_nothing, revoke_keys, start_bots_together, subscribe_to_everything, use_up_one_address
from greedy.run import LONG, SHORT, Run, Size, open_run
from greedy.users import Users
from greedy.venue import Finding, Settings, shipped_settings

Tactic = Callable[[Run], None]

SEED = int(os.environ.get("LOCKSTEP_SEED", "1"))
ROUNDS = int(os.environ.get("LOCKSTEP_GREEDY_ROUNDS", "0"))  # 0: the short run
TACTICS = [fill_the_order_pool, make_one_long_order, hold_sessions, use_up_one_address, *FLOODS]
CLUSTER_TACTICS = [fill_the_order_pool, make_one_long_order, send_refused_commands, send_every_call]
EXPENSIVE_TACTICS = [read_nothing, start_bots_together, subscribe_to_everything, queue_passwords, revoke_keys]
# After these, the greedy customer has no room for anything else.
LAST_TACTICS = [trade_every_symbol, fill_the_request_table]

# For each limit: a value that even a slow machine reaches, the value that takes the limit out, a tactic, and what that tactic then finds.
LIMITS: dict[str, tuple[int, int, Tactic, str]] = {
    "customers.orders_per_10_seconds": (100, 0, place_orders, "orders_per_10_seconds"),
    "customers.orders_per_day": (100, 0, place_orders, "orders_per_day"),
    "customers.messages_per_second": (50, 0, move_funds, "commands and queries|refused"),
    "customers.overhead_per_second": (50, 0, send_refused_commands, "commands and queries"),
    "customers.ring_percent": (12, 0, move_funds, "ring full|refused"),
    "customers.sessions": (8, 0, hold_sessions, "sessions"),
    "customers.unread_mib": (4, 0, read_nothing, "unread bytes"),
    "limits.weight_per_minute": (400, 0, use_up_one_address, "weight_per_minute"),
    "limits.requests_per_5_minutes": (50, 0, use_up_one_address, "requests_per_5_minutes"),
    "limits.connections_per_address": (20, 1_000, use_up_one_address, "^connections_per_address"),
    "limits.binary_connections_per_address": (20, 1_000, use_up_one_address, "binary_connections_per_address"),
}
# Only a customer without a message limit can fill the command ring, and only while the disk is slow.
FOR_A_FULL_RING: Settings = {"customers.messages_per_second": 0, "customers.overhead_per_second": 0, "rings.ingress_mib": 1}


def play(run: Run, tactics: list[Tactic]) -> None:
    for tactic in tactics:
        print(tactic.__name__, flush=True)
        run.settle()
        tactic(run)


@pytest.fixture(scope="module")
def users(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Users]:
    with contextlib.closing(Users(tmp_path_factory.mktemp("auth"))) as running:
        yield running


@pytest.mark.parametrize("nodes", [1, 3], ids=["Standalone", "Cluster"])
def test_the_greedy_customer_finds_nothing(users: Users, nodes: int) -> None:
    with open_run(users, nodes, LONG if ROUNDS else SHORT, SEED) as run, run.others.feeding():
        print(f"{sum(map(len, run.calls.values()))} calls on {len(run.calls)} kinds of connection")
        if not ROUNDS:
            play(run, TACTICS if nodes == 1 else CLUSTER_TACTICS)
        for _ in range(ROUNDS):
            play(run, run.choices.sample(TACTICS + EXPENSIVE_TACTICS, len(TACTICS + EXPENSIVE_TACTICS)))
        play(run, LAST_TACTICS)


@pytest.fixture(scope="module")
def standalone(users: Users) -> Iterator[Run]:
    with open_run(users, 1, Size(SHORT.flood_s, 0, SHORT.settings | {"engine.max_requests": 1 << 20}), SEED) as run:
        yield run


@pytest.mark.parametrize("name", LIMITS)
def test_a_limit_holds_and_its_absence_is_found(standalone: Run, name: str) -> None:
    tight, taken_out, tactic, finding = LIMITS[name]
    is_ring = name == "customers.ring_percent"
    if is_ring and not shutil.which("strace"):
        pytest.skip("strace is not on the PATH")
    promised = {name: tight} | (FOR_A_FULL_RING if is_ring else {})
    if ROUNDS or name.startswith("customers."):  # the first test has reached the limits of an address
        standalone.venue.start(promised, has_slow_disk=is_ring)
        play(standalone, [tactic])
    standalone.venue.start(promised, {name: taken_out}, has_slow_disk=is_ring)
    with pytest.raises(Finding, match=finding) as found:
        play(standalone, [tactic] * 20)  # a busy machine may hide the fault for a while
    print(found.value)


def test_each_limit_of_a_customer_is_taken_out() -> None:
    assert {name for name in shipped_settings("exchange.toml") if name.startswith("customers.") and "market_maker" not in name} <= LIMITS.keys()
