"""A market maker on the C++ SDK and one on stock QuickFIX quote through migrations and failovers, with funds that start on one cluster.
When they die, their quotes are gone. LOCKSTEP_MAKER_ROUNDS sets the number of migrations, and of failovers."""

import collections
import contextlib
import os
import pathlib
import subprocess
import threading
import time

from exchange import LOCKSTEP, wait_until
from fix_client import limit_order, unique_name
from fix_exchange import FixClusters
from rest import Rest, now_ms
from stock_fix import ORDERS, StockClient, need

ROUNDS = int(os.environ.get("LOCKSTEP_MAKER_ROUNDS", 1))
SYMBOL = "BTCUSDT"
OTHER = {"A": "B", "B": "A"}
ACCOUNTS = {"maker": 1, "taker": 2}  # of the SDK's maker, and of QuickFIX's


class SdkMaker:
    # A quote ends at a failover or a migration. On a busy machine, funds may come too late for an order.
    EXPECTED = frozenset({"ok", "UNKNOWN_ORDER", "INSUFFICIENT_BALANCE"})

    def __init__(self, clusters):
        keys = clusters.keys["maker"]
        self.responses = collections.Counter()
        self.process = subprocess.Popen([pathlib.Path(LOCKSTEP).with_name("sdk_market_maker"), f"http://{clusters.coordinator}", keys["apiKey"], keys["apiSecret"]],
                                        stdout=subprocess.PIPE, text=True)
        threading.Thread(target=self.responses.update, args=[map(str.strip, self.process.stdout)], daemon=True).start()

    def kill(self):
        self.process.kill()
        self.process.wait()


class FixMaker:
    """Has a session on each cluster, as the manual says, and changes over when a rejection names the other one."""
    EXPECTED = SdkMaker.EXPECTED | {"SYMBOL_MOVES", "WRONG_CLUSTER", "STALE_ORDER", "TOO_LATE"}

    def __init__(self, clusters, stack):
        self.responses = collections.Counter()
        self.sessions = {name: stack.enter_context(StockClient("quickfix", clusters.keys["taker"],
                                                               {ORDERS: [clusters.fix_address((name, member)) for member in range(3)]}, name, "LogonTag=8013=Y"))
                         for name in OTHER}
        self.cluster = "A"
        self.quotes = {}  # by side: the ClOrdID and the price
        self.is_killed = False
        threading.Thread(target=self._run, daemon=True).start()

    def _run(self):
        try:
            while True:
                self._requote(1, 1_000)
                self._requote(2, 1_010)
                time.sleep(0.02)
        except (AssertionError, OSError) as error:
            if not self.is_killed:
                self.responses[repr(error)] += 1

    def _requote(self, side, even_price):
        session, name = self.sessions[self.cluster], unique_name()
        previous, price = self.quotes.get(side, (None, even_price))
        session.send("G" if previous else "D", limit_order(name, side, "0.01", price ^ 1) | {18: 6} | ({41: previous} if previous else {}))
        while name not in ((response := session.next()).get(11), response.get(379)):
            pass
        if response.get(150) in ("0", "5"):
            self.quotes[side], reason = (name, price ^ 1), "ok"
        else:
            reason = response[58].split()[0].rstrip(":")
        if reason == "WRONG_CLUSTER":
            self.cluster = OTHER[self.cluster]
        elif response.type == "9" and response[39] != "0":
            del self.quotes[side]
        self.responses[reason] += 1

    def kill(self):
        self.is_killed = True
        for session in self.sessions.values():
            session.kill()


def open_sides(clusters, account):
    response = Rest(clusters.edge, clusters.keys[account]).call("GET", "/api/v3/openOrders", {"symbol": SYMBOL, "timestamp": now_ms()}, signed=True)
    return sorted(order["side"] for order in response.json()) if response.ok else None


def await_quotes(clusters, makers):
    for account, maker in makers.items():
        enough = maker.responses["ok"] + 10

        def is_quoting():
            assert set(maker.responses) <= maker.EXPECTED, (account, maker.responses)
            return maker.responses["ok"] >= enough and open_sides(clusters, account) == ["BUY", "SELL"]

        wait_until(is_quoting)


@contextlib.contextmanager
def quoting(clusters):
    """Kills both makers at the end, and waits until their quotes are gone."""
    makers = {}
    with contextlib.ExitStack() as stack:
        try:
            makers["maker"] = SdkMaker(clusters)
            makers["taker"] = FixMaker(clusters, stack)
            await_quotes(clusters, makers)
            yield makers
        finally:
            for maker in makers.values():
                maker.kill()
                print(type(maker).__name__, dict(maker.responses))
    wait_until(lambda: all(open_sides(clusters, account) == [] for account in ACCOUNTS))


def kill_leader(clusters, name):
    leader = clusters.await_leader(name)
    clusters.kill(f"{name}{leader}")
    return name, leader


def empty_wallets_on_b(clusters):
    number = 0
    for account, account_id in ACCOUNTS.items():
        for balance in Rest(clusters.address("B", clusters.await_leader("B")), clusters.keys[account]).signed("GET", "/api/v3/account", omitZeroBalances=True)["balances"]:
            number += 1
            clusters.admin("withdraw", str(account_id), balance["asset"], balance["free"], "--source", "7", "--number", str(number), "--cluster", "B")


def test_makers_quote_through_migrations_and_failovers_and_leave_nothing_behind():
    need("quickfix")
    with FixClusters(nodes=3) as clusters:
        empty_wallets_on_b(clusters)
        owner = "A"
        with quoting(clusters) as makers:
            for _ in range(ROUNDS):
                owner = OTHER[owner]
                clusters.admin("symbol", "move", SYMBOL, "--to", owner)
                await_quotes(clusters, makers)
                killed = kill_leader(clusters, owner)
                await_quotes(clusters, makers)
                clusters.start(killed)
                wait_until(lambda: clusters._responds(f"http://{clusters.address(*killed)}/healthz"))
        # No node sees these makers' connections end.
        with quoting(clusters):
            kill_leader(clusters, owner)
