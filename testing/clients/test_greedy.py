"""A greedy customer and a crowd without money take all that they can, beside an honest trader, the index feeds and an operator (greedy/README.md)."""

import contextlib
import os
import shutil
import subprocess
from collections.abc import Callable, Iterator

import pytest
from greedy.connections import BinanceFix, Binary, Call, Fix, FixMarket, Http, Refused
from greedy.engine_tactics import fill_the_disk, fill_the_order_pool, fill_the_request_table, make_one_long_order, trade_every_symbol
from greedy.flood import Line, flooding
from greedy.flood_tactics import FLOODS, ORDER_PORTS, move_funds, place_orders, send_every_call, send_refused_commands
from greedy.market import bid, cancel
from greedy.others import place
from greedy.port_tactics import (
    hold_sessions,
    hold_silent_connections,
    hold_the_crowds_sessions,
    ignore_refusals,
    order_from_one_account,
    queue_passwords,
    read_nothing,
    revoke_keys,
    rush_one_session,
    start_bots_together,
    subscribe_to_everything,
    use_up_one_address,
)
from greedy.run import LONG, SHORT, Run, Size, judge_growth, open_run
from greedy.users import Users
from greedy.venue import Finding, Settings, shipped_settings

Tactic = Callable[[Run], None]

SEED = int(os.environ.get("LOCKSTEP_SEED", "1"))
ROUNDS = int(os.environ.get("LOCKSTEP_GREEDY_ROUNDS", "0"))  # 0: the short run
TACTICS = [fill_the_order_pool, make_one_long_order, hold_sessions, use_up_one_address, ignore_refusals, *FLOODS]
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
    "customers.disk_reserve_mib": (256, 0, fill_the_disk, "low disk"),
    "customers.share_market_streams": (True, False, subscribe_to_everything, "too many streams"),
    "limits.orders_per_10_seconds": (10, 0, order_from_one_account, "orders_per_10_seconds"),
    "limits.orders_per_day": (10, 0, order_from_one_account, "orders_per_day"),
    "limits.refusals_before_ban": (5, 0, ignore_refusals, "refusals_before_ban"),
    "limits.binary_connections": (32, 1_000, hold_silent_connections, "binary_connections"),
    "limits.binary_messages_per_second": (20, 0, rush_one_session, "binary_messages_per_second"),
    "limits.weight_per_minute": (400, 0, use_up_one_address, "weight_per_minute"),
    "limits.requests_per_5_minutes": (50, 0, use_up_one_address, "requests_per_5_minutes"),
    "limits.connections_per_address": (20, 1_000, use_up_one_address, "^connections_per_address"),
    "limits.binary_connections_per_address": (20, 1_000, use_up_one_address, "binary_connections_per_address"),
}
# Other limits would hide these.
COMPANION_SETTINGS: dict[str, Settings] = {
    "customers.ring_percent": {"customers.messages_per_second": 0, "customers.overhead_per_second": 0, "rings.ingress_mib": 1},
    "customers.share_market_streams": {"limits.connections_per_address": 1_100, "exchange.gateway_loops": 1},
    "limits.orders_per_10_seconds": {"customers.orders_per_10_seconds": 0},
    "limits.orders_per_day": {"customers.orders_per_day": 0},
}
LONG_LIMITS = {"customers.share_market_streams"}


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
        memory = []
        for _ in range(ROUNDS):
            play(run, run.choices.sample(TACTICS + EXPENSIVE_TACTICS, len(TACTICS + EXPENSIVE_TACTICS)))
            memory.append(run.venue.memory_mib())
            judge_growth(memory)
        play(run, LAST_TACTICS)


@pytest.fixture(scope="module")
def standalone(users: Users) -> Iterator[Run]:
    with open_run(users, 1, Size(SHORT.flood_s, 0, SHORT.settings | {"engine.max_requests": 1 << 20}), SEED) as run:
        yield run


@pytest.mark.parametrize("name", [name for name in LIMITS if ROUNDS or name not in LONG_LIMITS])
def test_a_limit_holds_and_its_absence_is_found(standalone: Run, name: str) -> None:
    tight, taken_out, tactic, finding = LIMITS[name]
    # The command ring fills only while the disk is slow.
    disk = {"has_slow_disk": name == "customers.ring_percent", "has_small_disk": tactic is fill_the_disk}
    if disk["has_slow_disk"] and not shutil.which("strace"):
        pytest.skip("strace is not on the PATH")
    if disk["has_small_disk"] and subprocess.run(["unshare", "-Urm", "mount", "-t", "tmpfs", "tmpfs", standalone.venue.directory], check=False).returncode:
        pytest.skip("a small disk needs user and mount namespaces")
    promised = {name: tight} | COMPANION_SETTINGS.get(name, {})
    if ROUNDS or tactic not in (use_up_one_address, ignore_refusals):  # the first test has reached the limits of an address
        standalone.venue.start(promised, **disk)
        play(standalone, [tactic])
    standalone.venue.start(promised, {name: taken_out}, **disk)
    with pytest.raises(Finding, match=finding) as found:
        play(standalone, [tactic] * 20)  # a busy machine may hide the fault for a while
    print(found.value)


def test_funded_customers_pass_a_crowd_that_was_first_after_a_restart(standalone: Run) -> None:
    venue, users = standalone.venue, standalone.users
    venue.start()
    lines = [Line(Http, user[0], [bid(Http), cancel(Http, 1)]) for user in users.crowd[:2]]
    first_calls = ((venue.dev_key("maker"), bid(BinanceFix), BinanceFix), (users.greedy[1], bid(Binary), Binary),
                   (venue.dev_key("taker"), Call("1", {112: "{}"}), FixMarket))
    with contextlib.ExitStack() as held:
        hold_the_crowds_sessions(standalone, held)
        with flooding(venue, lines, standalone.choices):
            for call in first_calls:
                venue.insist(lambda node: venue.ask_once(node, *call))


def test_the_reserve_of_the_disk_is_for_what_is_urgent(standalone: Run) -> None:
    venue, trader = standalone.venue, standalone.users.honest
    venue.start()
    with venue.insist(lambda node: Http(node, trader)) as rest:
        orders = [place(rest) for _ in ORDER_PORTS]
    venue.start({"customers.disk_reserve_mib": 1_000_000_000})
    for port, order in zip(ORDER_PORTS, orders, strict=True):
        with venue.insist(lambda node: port(node, trader)) as connection:
            with pytest.raises(Refused, match="share of the disk" if port is Fix else "-1008|BACK_PRESSURED"):
                place(connection)
            connection.ask(cancel(port, order))
    standalone.others.do_what_is_urgent()


def test_memory_that_keeps_growing_is_found() -> None:
    judge_growth([800, 1_000, 1_100, 1_120, 1_130, 1_130])
    with pytest.raises(Finding, match="second half"):
        judge_growth([800, 900, 1_000, 1_100, 1_200, 1_300])


def test_each_limit_of_a_customer_is_taken_out() -> None:
    """test_customer_limits.py covers the limits that no tactic reaches."""
    elsewhere = {f"customers.{name}" for name in ("auth_changes_per_hour", "free_commands_per_day", "max_position_per_cluster", "trade_moves_funds")}
    assert {name for name in shipped_settings("exchange.toml") if name.startswith("customers.") and "market_maker" not in name} <= {*LIMITS, *elsewhere}
