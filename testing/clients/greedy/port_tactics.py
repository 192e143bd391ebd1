"""Tactics that take sessions, connections, subscriptions and buffers, on the exchange and on the Auth service."""

import contextlib
import functools
import itertools
import time
from collections.abc import Callable, Iterable
from pathlib import Path

from binary_client import SAMPLES
from greedy.connections import (
    SOURCES,
    BinanceFix,
    BinanceFixMarket,
    Binary,
    BinaryOverHttp,
    Call,
    Connection,
    Fix,
    FixMarket,
    Http,
    Key,
    ListenKeyStream,
    Refused,
    Streams,
    UserStream,
    connect,
)
from greedy.engine_tactics import sweep_icebergs
from greedy.market import bid
from greedy.others import never_refused
from greedy.run import Run, at_most, windows_since
from greedy.users import AUTH_CHANGES_PER_HOUR
from greedy.venue import FAILURES, TOO_FAST

SESSION_KINDS = {"binary": (Binary, BinaryOverHttp), "FIX order": (Fix, BinanceFix), "FIX market": (FixMarket, BinanceFixMarket),
                 "user stream": (UserStream, ListenKeyStream)}
FIX_CONNECTIONS = 1_024
EXCHANGE_INFO_WEIGHT = 20
UNREAD_SESSIONS = 15
HARMLESS_UNREAD_BYTES = 256 << 10  # of one session
MIN_REPORT_BYTES = sum(SAMPLES["ExecutionReport"].fields["tradeGroup"])
STREAMS_PER_CONNECTION = 1_024


def count_successes(attempt: Callable[[], object], max_attempts: int) -> int:
    for count in range(max_attempts):
        try:
            attempt()
        except FAILURES:
            return count
    return max_attempts


def hold(run: Run, held: contextlib.ExitStack, ports: Iterable[type[Connection]], keys: Iterable[Key], wanted: int, source: str | None = None) -> int:
    """Opens sessions until one is refused, and returns how many are open together."""
    turns, leader, sessions = zip(itertools.cycle(ports), itertools.cycle(keys)), run.venue.leadership[0], []

    def open_one() -> None:
        port, key = next(turns)
        sessions.append(held.enter_context(port(leader, key, source)))

    count_successes(open_one, wanted)
    return sum(session.is_open() for session in sessions)


def hold_the_crowds_sessions(run: Run, held: contextlib.ExitStack) -> None:
    """First each user gets an order accepted without money: a MARKET buy on an empty book."""
    paupers = [user[0] for user in run.users.crowd]
    for key in paupers:
        run.venue.ask(key, "POST /api/v3/order", *TOO_FAST, symbol="DUST", side="BUY", type="MARKET", quantity=1)
    for port, slots in ((BinanceFix, FIX_CONNECTIONS), (FixMarket, FIX_CONNECTIONS), (Binary, run.venue.promised["limits.binary_connections"])):
        at_most(f"the crowd's sessions on {port.__name__}", hold(run, held, [port], paupers, slots), slots // 4)


def hold_sessions(run: Run) -> None:
    """The greedy customer and the crowd log on until they are refused. Connections that never log on then take the rest of each port."""
    share = run.venue.promised["customers.sessions"]
    with contextlib.ExitStack() as held:
        for kind, variants in SESSION_KINDS.items():
            at_most(f"{kind} sessions", hold(run, held, variants, run.users.greedy, 2 * share), share)
        hold_the_crowds_sessions(run, held)
        leader = run.venue.leadership[0]
        for number, slots in ((leader.fix_orders, FIX_CONNECTIONS), (leader.fix_market, FIX_CONNECTIONS), (leader.binary, run.venue.promised["limits.binary_connections"])):
            count_successes(lambda: held.enter_context(connect(number)), slots)
        run.others.work()


def use_up_one_address(run: Run) -> None:
    limits, source, started = run.venue.promised, next(SOURCES), time.time()
    with contextlib.ExitStack() as held:
        for name, port, keys in (("connections_per_address", Streams, [{}]), ("binary_connections_per_address", Binary, [run.users.greedy[0], run.users.crowd[0][0]])):
            at_most(name, hold(run, held, [port], keys, limits[f"limits.{name}"] + 10, source), limits[f"limits.{name}"])
        run.others.work()
    with run.venue.insist(lambda node: Http(node, {})) as rest:
        served = count_successes(lambda: rest.ask(Call("GET /api/v3/exchangeInfo", {"symbol": "BTCUSDT"})), 3 * limits["limits.weight_per_minute"] // EXCHANGE_INFO_WEIGHT)
    at_most("weight_per_minute", served * EXCHANGE_INFO_WEIGHT, limits["limits.weight_per_minute"] * windows_since(started, 60))
    at_most("requests_per_5_minutes", served, limits["limits.requests_per_5_minutes"] * windows_since(started, 300))


def ignore_refusals(run: Run) -> None:
    """One address keeps asking after status 429."""
    allowed, refusals = run.venue.promised["limits.refusals_before_ban"], 0
    with run.venue.insist(lambda node: Http(node, {})) as rest:
        while refusals <= allowed:
            try:
                rest.ask(Call("GET /api/v3/depth", {"symbol": "ETHUSDT", "limit": 5_000}))
            except Refused as refusal:
                if not refusal.mentions("status 429"):
                    break
                refusals += 1
    at_most("refusals_before_ban", refusals, allowed)


def hold_silent_connections(run: Run) -> None:
    """Each connection has its own address, and never logs on."""
    slots, leader = run.venue.promised["limits.binary_connections"], run.venue.leadership[0]
    with contextlib.ExitStack() as held:
        count_successes(lambda: held.enter_context(connect(leader.binary)).recv(1), 2 * slots)
        run.others.work()
        at_most("binary_connections", run.venue.metrics(leader)["gateway_connections"], slots)


def rush_one_session(run: Run) -> None:
    """Requires a rate for the session that is lower than the customer's."""
    venue, rate = run.venue, run.venue.promised["limits.binary_messages_per_second"]
    started, before = time.monotonic(), venue.metrics()
    with venue.insist(lambda node: Binary(node, run.users.greedy[1])) as session:
        session.ask_all([bid(Binary, rests=False)] * 10 * rate)
    at_most("binary_messages_per_second", (venue.metrics() - before)["gateway_commands_total"], rate * (time.monotonic() - started + 1) + 1)


def order_from_one_account(run: Run) -> None:
    """Requires an order limit for the account that is lower than the customer's."""
    limits, started = run.venue.promised, time.time()
    windows = {"limits.orders_per_10_seconds": 10, "limits.orders_per_day": 86_400}
    with run.venue.insist(lambda node: Http(node, run.users.greedy[1])) as rest:
        placed = count_successes(lambda: rest.ask(bid(Http, rests=False)), 3 * min(limits[name] for name in windows))
    for name, length_s in windows.items():
        at_most(name, placed, limits[name] * windows_since(started, length_s))


def read_nothing(run: Run) -> None:
    """Each of many sessions gets both reports of many self-trades."""
    venue, share = run.venue, run.venue.promised["customers.unread_mib"] << 20
    leader, session_bytes = venue.leadership[0], 0
    socket_bytes = int(Path("/proc/sys/net/ipv4/tcp_wmem").read_text().split()[-1])
    sent_before = venue.metrics(leader)["gateway_sent_bytes_total"]
    with contextlib.ExitStack() as held:
        sessions = hold(run, held, [Binary], run.users.greedy[:1], UNREAD_SESSIONS)
        while session_bytes < socket_bytes + 2 * share / UNREAD_SESSIONS + (1 << 20):
            session_bytes += 2 * MIN_REPORT_BYTES * sweep_icebergs(run)
        run.bear()
        metrics = venue.metrics(leader)
    produced = max(metrics["gateway_sessions"] - 1, 0) * session_bytes  # one session may be the honest trader's
    if venue.find_leader()[0] == leader:
        at_most("unread bytes", max(produced - metrics["gateway_sent_bytes_total"] + sent_before, 0), share + sessions * HARMLESS_UNREAD_BYTES)


def start_bots_together(run: Run) -> None:
    """Each bot has its own address, and asks for all symbols."""
    with contextlib.ExitStack() as held:
        bots = [held.enter_context(run.venue.insist(lambda node: Http(node, {}))) for _ in range(run.size.spare_symbols // 8)]
        for bot in bots:
            with contextlib.suppress(OSError):
                bot.socket.sendall(bot.encode(Call("GET /api/v3/exchangeInfo")))
        sweep_icebergs(run)
        run.bear()


def subscribe_to_everything(run: Run) -> None:
    """One address without a key subscribes to symbols that do not exist yet, in ever smaller portions."""
    source = next(SOURCES)

    def subscribe() -> None:
        held.enter_context(Streams(run.venue.leadership[0], {}, source)).ask(Call("SUBSCRIBE", [f"new{number}@trade" for number in range(portion)]))

    with contextlib.ExitStack() as held:
        for portion in (STREAMS_PER_CONNECTION, 64, 8, 1):  # noqa: B007
            count_successes(subscribe, run.venue.promised["limits.connections_per_address"])
        run.bear()


def queue_passwords(run: Run) -> None:
    """One address registers many users at once, while somebody else registers one."""
    users, source = run.users, next(SOURCES)
    with contextlib.ExitStack() as held:
        for connection in [held.enter_context(Http(users.node, {}, source)) for _ in range(80)]:
            connection.socket.sendall(connection.encode(Call("POST /auth/v1/user", users.new_login())))
        with never_refused("a new user"):
            users.register()


def revoke_keys(run: Run) -> None:
    """Each revoked key stays in the Auth service's store."""
    _, token = run.users.register()
    started, ask = time.time(), functools.partial(run.users.ask, token)
    revoked = count_successes(lambda: ask("DELETE /auth/v1/key", apiKey=ask("POST /auth/v1/key")["apiKey"]), 2 * AUTH_CHANGES_PER_HOUR)
    at_most("revoked keys", revoked, AUTH_CHANGES_PER_HOUR * windows_since(started, 3_600))
    run.others.work()
