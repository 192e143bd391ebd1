"""Bots with countdowns, listenKeys, streams, FIX sessions and retries keep running while a release is upgraded under them.
No order or fill may be lost or doubled.

LOCKSTEP_UPGRADE_ROLLBACKS adds the later releases, and rolls each cluster back that many times before the final upgrade."""

import contextlib
import json
import os
import pathlib
import subprocess
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import LOCKSTEP, wait_until
from fix_exchange import FixCluster
from futures import open_contract
from local_processes import free_ports
from rest import now_ms
from sleeping_machine import SleepingMachine
from stock_fix import ORDERS, StockClient, need
from test_fix_failover import BUY, SELL, STALE, number_in
from test_futures_cluster import accepts
from test_upgrade import TIMEOUT_SETTINGS, unpack
from test_upgrade_to_solvency import RetryingFeeds
from upgrade_bots import FUTURES, PRICE, SPOT, Bot, FixTrader, Heartbeat, KeepAlive, Listener, RetryingRest, Row, Trader

RULES = {"7f5ade4": 7, "a78fe3f": 8, "75be805": 9}
RULES_OF_FIX = RULES_OF_STORED_MODIFICATIONS = RULES_OF_CONTRACT_COUNTDOWNS = 8
ROLLBACKS = int(os.environ.get("LOCKSTEP_UPGRADE_ROLLBACKS", 0))
SEED = int(os.environ.get("LOCKSTEP_SEED", 1))
COUNTDOWN_S = 1_200


class Standalone:
    """An exchange that keeps its ports when its program is replaced."""

    def __init__(self, program: str, rules: int, directory: pathlib.Path, stack: contextlib.ExitStack) -> None:
        first = free_ports(3)
        self.address, binary, fix = (f"127.0.0.1:{first + offset}" for offset in range(3))
        self.nodes = [self.address]
        self.fix_addresses = [fix] if rules >= RULES_OF_FIX else []
        self.keys = directory / "data"
        self.options = ["--data", str(self.keys), "--listen", self.address, "--sbe", binary, *(["--fix-orders", fix] if self.fix_addresses else [])]
        self.rules, self.stack = rules, stack
        self._start(program)

    def _start(self, program: str) -> None:
        command = [program, "exchange", "--dev", "--dev-feeds", *self.options]
        self.process = self.stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
        self.stack.callback(self.process.kill)
        assert any(line.startswith("ready") for line in self.process.stdout or ())

    def upgrade(self) -> Iterator[str]:
        self.process.terminate()
        assert self.process.wait(TIMEOUT_S) == 0
        self._start(LOCKSTEP)
        yield "upgraded"
        self.process.terminate()
        assert self.process.wait(TIMEOUT_S) == 0
        self._start(LOCKSTEP)
        yield "restarted"


class ThreeNodes:
    """A cluster behind HAProxy."""

    def __init__(self, program: str, rules: int, _directory: pathlib.Path, stack: contextlib.ExitStack) -> None:
        self.released, self.rules = program, rules
        self.cluster = cluster = (FixCluster if rules >= RULES_OF_FIX else Cluster)(program, TIMEOUT_SETTINGS, ["--dev-feeds"])
        stack.callback(cluster.stop)
        stack.push(lambda error, *_: print(cluster.tail()) if error else None)
        self.address, self.keys = cluster.address, cluster.data / "keys"
        self.nodes = [f"127.0.0.1:{port}" for port in cluster.http]
        self.fix_addresses = [cluster.fix_address(member) for member in MEMBERS] if isinstance(cluster, FixCluster) else []
        wait_until(lambda: all(map(cluster.serves, MEMBERS)) and self._lowest_rules() == rules, TIMEOUT_S)

    def _lowest_rules(self) -> int:
        return min(requests.get(f"http://{node}/cluster/v1/status", timeout=TIMEOUT_S).json().get("rules", 0) for node in self.nodes)

    def _install(self, program: str) -> Iterator[str]:
        """The leader goes second, so the two programs compete in an election."""
        cluster, left = self.cluster, set(MEMBERS)
        while left:
            leader = {cluster.await_leader()}
            member = min((left & leader if len(left) == 2 else left - leader) or left)
            left.remove(member)
            assert cluster.shut_down(member) == 0
            cluster.programs[member] = program
            cluster.start(member)
            wait_until(lambda: cluster.serves(member) and cluster.verify(), TIMEOUT_S)
            yield f"node {member} runs {program}, and node {cluster.await_leader()} leads"

    def upgrade(self) -> Iterator[str]:
        for program in [LOCKSTEP, self.released] * ROLLBACKS + [LOCKSTEP]:
            yield from self._install(program)
        wait_until(lambda: self.cluster.run_command("upgrade", "--activate") == 0, TIMEOUT_S)
        wait_until(lambda: self._lowest_rules() > self.rules, TIMEOUT_S)
        yield "activated"
        wait_until(self.cluster.verify, TIMEOUT_S)


class Customers:
    """The maker sells, renews its countdown and listens. The taker buys, never renews its countdown, and renews a listenKey that has no stream."""

    def __init__(self, venue: Standalone | ThreeNodes, stack: contextlib.ExitStack) -> None:
        self.venue = venue
        self.keys = json.loads((venue.keys / "dev-keys.json").read_text())
        for name in ("maker", "taker"):
            self.rest(name).signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=500_000, type=1)
        self.sellers = {market: Trader(self.rest("maker"), market, "SELL", SEED) for market in (SPOT, FUTURES)}
        self.buyers = {market: Trader(self.rest("taker"), market, "BUY", SEED) for market in (SPOT, FUTURES)}
        self.traders = [*self.sellers.values(), *self.buyers.values()]
        for trader in self.traders:
            if isinstance(venue, ThreeNodes):  # a released program may take over, and rebuilds these fields wrongly
                trader.ignored_fields = {"updateTime", "origQty"}
            elif trader.market is FUTURES and venue.rules < RULES_OF_STORED_MODIFICATIONS:
                trader.ignored_fields = {"origQty"}
            wait_until(trader.place_far, TIMEOUT_S)
        Heartbeat(self.rest("taker"), COUNTDOWN_S).step()
        self.heartbeat = Heartbeat(self.rest("maker"), COUNTDOWN_S)
        keep_alives = [KeepAlive(self.rest(name)) for name in ("maker", "taker")]
        host = f"ws://{venue.address}"
        self.listeners = {market: [Listener(f"{host}{market.streams}/btcusdt@aggTrade")] for market in (SPOT, FUTURES)}
        self.listeners[SPOT].append(Listener(f"{host}/ws-api/v3", self.rest("maker")))
        self.listeners[FUTURES] += [Listener(f"ws://{node}/fstream/private/ws?listenKey={keep_alives[0].key}") for node in venue.nodes]
        self.fix = {name: FixTrader(stack.enter_context(StockClient("quickfix", self.keys[name], {ORDERS: venue.fix_addresses})), side)
                    for name, side in (("maker", SELL), ("taker", BUY)) if venue.fix_addresses}
        self.bots: list[Bot] = [*self.traders, *self.fix.values(), self.heartbeat, *keep_alives, *self.listeners[SPOT], *self.listeners[FUTURES]]
        for bot in self.bots:
            bot.start()
            stack.callback(bot.stopped.set)

    def rest(self, name: str) -> RetryingRest:
        return RetryingRest(self.venue.address, self.keys[name])

    def check_bots(self) -> None:
        if failures := [bot.failure for bot in self.bots if bot.failure]:
            raise ExceptionGroup("bots have failed", failures)

    def await_progress(self) -> None:
        goals = {bot: bot.progress + 3 for bot in self.bots}
        wait_until(lambda: any(bot.failure for bot in goals) or all(bot.progress >= goal for bot, goal in goals.items()), TIMEOUT_S)
        self.check_bots()

    def check_new_listen_keys(self) -> None:
        """A bot that starts now may get its listenKey from one program, and connect to the other."""
        for issuer in self.venue.nodes:
            key = KeepAlive(RetryingRest(issuer, self.keys["admin"])).key
            for node in self.venue.nodes:
                wait_until(lambda: accepts(node, key))

    def stop_and_check(self) -> None:
        for bot in self.bots:
            bot.stop()
        self.check_bots()
        for market in (SPOT, FUTURES):
            sold, bought = (checked_fills(traders[market]) for traders in (self.sellers, self.buyers))
            assert [(fill["id"], fill["qty"]) for fill in sold] == [(fill["id"], fill["qty"]) for fill in bought]
            ids = [fill["id"] for fill in sold]
            assert ids == list(range(1, len(ids) + 1))
            for listener in self.listeners[market]:
                check_stream(listener, ids)
            print(f"{market.api}: {len(self.sellers[market].placed) + len(self.buyers[market].placed)} orders, {len(ids)} trades")
        for trader in self.fix.values():
            trader.client.sync()
        for name, trader in self.fix.items():
            check_fix(trader, self.rest(name))
        print(f"{sum(trader.rest.retries for trader in self.traders)} retries")


def checked_fills(trader: Trader) -> list[Row]:
    """Compares the trader's acknowledgements with its orders, its fills and its position."""
    orders = trader.rest.all_rows(f"{trader.market.api}/allOrders", "orderId", "orderId")
    assert [(row["orderId"], row["clientOrderId"]) for row in orders] == [(row["orderId"], row["clientOrderId"]) for row in trader.placed]
    assert {row["orderId"] for row in orders if row["status"] == "CANCELED"} == trader.cancelled
    fills = trader.rest.all_rows(trader.market.fills, "fromId", "id")
    filled: Counter[int] = Counter()
    for fill in fills:
        filled[fill["orderId"]] += lots(fill["qty"])
    assert filled == Counter({row["orderId"]: lots(row["executedQty"]) for row in orders})
    assert abs(trader.holding() - trader.first_holding) == sum(Decimal(fill["qty"]) - Decimal(fill["commission"]) * (fill["commissionAsset"] == "BTC") for fill in fills)
    return fills


def lots(quantity: str) -> int:
    return int(Decimal(quantity) * 1_000)


def check_stream(listener: Listener, trade_ids: list[int]) -> None:
    """A client misses trades only between two connections, and sees none twice."""
    for seen in filter(None, listener.connections):
        assert seen == trade_ids[trade_ids.index(seen[0]):][:len(seen)], listener.url
    delivered = [trade for seen in listener.connections for trade in seen]
    assert delivered == sorted(set(delivered)), listener.url


def check_fix(trader: FixTrader, rest: RetryingRest) -> None:
    trader.client.sync()
    assert [report[11] for report in trader.reports("08")] == trader.sent
    assert {report[103] for report in trader.reports("8")} <= {STALE}
    orders = rest.all_rows("/api/v3/allOrders", "orderId", "orderId", "ETHUSDT")
    assert [report[11] for report in trader.reports("0")] == [row["clientOrderId"] for row in orders]
    fills = rest.all_rows(SPOT.fills, "fromId", "id", "ETHUSDT")
    assert [(number_in(report[527]), Decimal(report[32])) for report in trader.reports("F")] == [(row["id"], Decimal(row["qty"])) for row in fills]
    print(f"FIX: {trader.client.logons} logons, {len(orders)} orders, {len(fills)} fills")


def check_countdowns(customers: Customers, machine: SleepingMachine, rules: int) -> None:
    """Moves the clock past the deadlines from before the upgrade. Each countdown covers what it covered in the release."""
    def open_orders(trader: Trader) -> int:
        return len(trader.rest.signed("GET", f"{trader.market.api}/openOrders", symbol="BTCUSDT"))

    before = [open_orders(seller) for seller in customers.sellers.values()]
    for _ in range(2):
        customers.heartbeat.step()
        machine.sleep(COUNTDOWN_S * 2 // 3)
    wait_until(lambda: not open_orders(customers.buyers[FUTURES]))
    assert [open_orders(seller) for seller in customers.sellers.values()] == before
    machine.sleep(COUNTDOWN_S * 2 // 3)
    wait_until(lambda: not open_orders(customers.sellers[FUTURES]))
    for traders in (customers.sellers, customers.buyers):
        wait_until(lambda: bool(open_orders(traders[SPOT])) == (rules >= RULES_OF_CONTRACT_COUNTDOWNS))


@pytest.fixture
def machine(tmp_path: pathlib.Path, monkeypatch: pytest.MonkeyPatch) -> SleepingMachine:
    """Gives the test's processes and requests a clock that shows the real time until it sleeps."""
    clock = SleepingMachine(tmp_path)
    clock.step(-clock.set_s)
    for name in ("LD_PRELOAD", "LOCKSTEP_TEST_CLOCK"):
        monkeypatch.setenv(name, clock.environment[name])
    monkeypatch.setattr("rest.now_ms", lambda: now_ms() + clock.ahead_ms())
    return clock


CASES = [("7f5ade4", Standalone), ("a78fe3f", Standalone), ("7f5ade4", ThreeNodes)]
if "LOCKSTEP_UPGRADE_ROLLBACKS" in os.environ:
    CASES += [("a78fe3f", ThreeNodes), ("75be805", Standalone), ("75be805", ThreeNodes)]


@pytest.mark.parametrize(("release", "kind"), CASES)
def test_bots_keep_running(release: str, kind: type[Standalone | ThreeNodes], machine: SleepingMachine, tmp_path: pathlib.Path) -> None:
    print(f"seed {SEED}")
    if RULES[release] >= RULES_OF_FIX:
        need("quickfix")
    program = unpack(release, tmp_path)
    with contextlib.ExitStack() as stack:
        venue = kind(program, RULES[release], tmp_path, stack)
        open_contract(venue.address, venue.keys, PRICE, program=program)
        stack.callback(RetryingFeeds(venue.address, venue.keys, PRICE).stop)
        customers = Customers(venue, stack)
        customers.await_progress()
        for step in venue.upgrade():
            print(step)
            customers.await_progress()
            customers.check_new_listen_keys()
        customers.stop_and_check()
        check_countdowns(customers, machine, RULES[release])
