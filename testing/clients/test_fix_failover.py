"""QuickFIX and QuickFIX/J keep sending orders, which another account fills, while nodes fail. Each ClOrdID must be executed or rejected once,
and each application must see each execution once, in order.

LOCKSTEP_FIX_KILLS sets the number of leaders to kill, and LOCKSTEP_FIX_OUTAGE_S how long all nodes stay down."""

import contextlib
import os
import random
import shutil
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S
from exchange import wait_until
from fix_client import FixClient, limit_order, unique_name
from fix_exchange import FixCluster, FixClusters
from rest import Rest, now_ms
from stock_fix import DROP_COPY, ORDERS, StockClient, need

KILLS = int(os.environ.get("LOCKSTEP_FIX_KILLS", 2))
OUTAGE_S = int(os.environ.get("LOCKSTEP_FIX_OUTAGE_S", 6))  # long enough for orders to become stale
SYMBOLS = {"quickfixj": "BTCUSDT", "quickfix": "ETHUSDT"}
BUY, SELL = 1, 2
PRICE, QUANTITY = 1_000, "0.01"
STALE = "8"  # an OrdRejReason


@pytest.fixture(scope="module")
def cluster():
    for engine in SYMBOLS:
        need(engine)
    with FixCluster() as running:
        running.await_order_port()
        yield running


def connect(engine, cluster, sessions, **options):
    addresses = [cluster.fix_address(member) for member in MEMBERS]
    return StockClient(engine, cluster.keys["maker"], dict.fromkeys(sessions, addresses), **options)


def restart(cluster, *members):
    for member in members:
        cluster.start(member)
    wait_until(lambda: all(map(cluster.serves, MEMBERS)))


def number_in(identifier):
    return int(identifier.rpartition("-")[2])


class Trading:
    """Each engine trades its own symbol for the maker, and every session receives the reports of both symbols."""

    def __init__(self, cluster, clients):
        self.cluster, self.clients = cluster, clients
        self.maker = Rest(cluster.address, cluster.keys["maker"])
        self.sent = {client: [] for client in clients}
        self.earlier = {symbol: tuple(map(len, self.history(symbol))) for symbol in SYMBOLS.values()}
        self.stopped = threading.Event()
        self.pool = ThreadPoolExecutor()
        self.tasks = [self.pool.submit(self._fill), *(self.pool.submit(self._send, client) for client in clients)]

    def _send(self, client):
        sent, prefix = self.sent[client], unique_name()
        while not self.stopped.wait(0.01 if ORDERS in client.logged_on else 0.05):
            sent.append(f"{prefix}-{len(sent)}")
            side, price = (BUY, PRICE) if len(sent) % 2 else (SELL, PRICE + 1)
            quantity = 5_000 if len(sent) % 10 == 5 else QUANTITY  # a buy order that the account cannot afford
            client.send("D", limit_order(sent[-1], side, quantity, price, SYMBOLS[client.engine]))

    def _fill(self):
        taker = Rest(self.cluster.address, self.cluster.keys["taker"])
        while not self.stopped.wait(0.02):
            side, price = random.choice((("SELL", PRICE), ("BUY", PRICE + 1)))
            order = {"symbol": random.choice(list(SYMBOLS.values())), "side": side, "price": price, "quantity": random.choice((0.015, 0.5))}
            with contextlib.suppress(requests.RequestException):
                taker.call("POST", "/api/v3/order", order | {"type": "LIMIT", "timeInForce": "IOC", "timestamp": now_ms()}, signed=True)

    def await_fills(self):
        """Waits until each client has a fill of an order that it sent after this call."""
        for client, first, seen in [(client, len(self.sent[client]), len(client.messages[ORDERS])) for client in self.clients]:
            def is_new_fill(report):
                return report[150] == "F" and report[55] == SYMBOLS[client.engine] and number_in(report[11]) >= first

            client.wait(lambda: any(map(is_new_fill, client.messages[ORDERS][seen:][-200:])), TIMEOUT_S)

    def stop(self):
        self.stopped.set()
        self.pool.shutdown()

    def _rows(self, path, symbol, parameter, key):
        rows = []
        while page := self.maker.signed("GET", path, symbol=symbol, limit=1000, **{parameter: rows[-1][key] + 1 if rows else 0}):
            rows += page
        return rows

    def history(self, symbol):
        return self._rows("/api/v3/allOrders", symbol, "orderId", "orderId"), self._rows("/api/v3/myTrades", symbol, "fromId", "id")

    def check(self, *observers):
        """Stops trading, and compares what each session has delivered with REST. Returns the rejections."""
        self.stop()
        for task in self.tasks:
            task.result()
        for client in self.clients:
            client.sync()
        for symbol in SYMBOLS.values():
            self.maker.call("DELETE", "/api/v3/openOrders", {"symbol": symbol, "timestamp": now_ms()}, signed=True)
        streams = []
        for client in (*self.clients, *observers):
            for session in client.sessions:
                client.sync(session)
                reports = [report.check("8") for report in client.messages[session] if report[150] != "I"]
                assert len({report[17] for report in reports}) == len(reports), "an ExecID was delivered twice"
                streams.append([report for report in reports if report[150] != "8"])
        for stream in streams[1:]:
            assert [report[17] for report in stream] == [report[17] for report in streams[0]]
        for symbol in SYMBOLS.values():
            self._check_against_rest(symbol, [report for report in streams[0] if report[55] == symbol])
        return [rejection for client in self.clients for rejection in self._check_responses(client)]

    def _check_against_rest(self, symbol, reports):
        orders, trades = (rows[earlier:] for rows, earlier in zip(self.history(symbol), self.earlier[symbol]))
        exec_ids = [number_in(report[17]) for report in reports]
        assert exec_ids == sorted(exec_ids)
        assert [(number_in(report[37]), report[11]) for report in reports if report[150] == "0"] == [(row["orderId"], row["clientOrderId"]) for row in orders]
        fills = [(number_in(report[527]), number_in(report[37]), Decimal(report[32])) for report in reports if report[150] == "F"]
        assert fills == [(row["id"], row["orderId"], Decimal(row["qty"])) for row in trades]
        last_status = {number_in(report[37]): report[39] for report in reports}
        assert last_status == {row["orderId"]: {"FILLED": "2", "CANCELED": "4"}[row["status"]] for row in orders}

    def _check_responses(self, client):
        reports = client.messages[ORDERS]
        responses = [report for report in reports if report[150] in "08" and report[55] == SYMBOLS[client.engine]]
        assert [response[11] for response in responses] == self.sent[client]
        rejections = [response for response in responses if response[150] == "8"]
        print(f"{client.engine}: {client.logons} logons; {len(responses)} orders, {len(rejections)} rejected, "
              f"{sum(report[103] == STALE for report in rejections)} as stale; {len(reports)} reports, {sum(report.get(43) == 'Y' for report in reports)} resent")
        return rejections


@contextlib.contextmanager
def trading_on(cluster):
    with contextlib.ExitStack() as stack:
        trading = Trading(cluster, [stack.enter_context(connect(engine, cluster, (ORDERS, DROP_COPY))) for engine in SYMBOLS])
        stack.callback(trading.stop)
        try:
            trading.await_fills()
            yield trading
        except BaseException:
            print(cluster.tail())
            raise


def test_leaders_step_down_and_are_killed(cluster):
    with trading_on(cluster) as trading:
        client = trading.clients[0]
        wait_until(lambda: cluster.step_down() == 0)
        client.wait(lambda: client.logons > len(client.sessions), TIMEOUT_S)
        for kill in range(1, KILLS + 1):
            if kill % 10 != 2:  # otherwise the leader dies while the clients may still be recovering
                trading.await_fills()
            leader = cluster.await_leader()
            cluster.kill(leader)
            restart(cluster, leader)
        trading.await_fills()
        trading.check()
    wait_until(cluster.verify)


def test_all_nodes_restart_after_an_outage(cluster):
    with trading_on(cluster) as trading:
        for member in MEMBERS:
            cluster.kill(member)
        time.sleep(OUTAGE_S)
        restart(cluster, *MEMBERS)
        trading.await_fills()
        assert {rejection[55] for rejection in trading.check() if rejection[103] == STALE} == set(SYMBOLS.values())


def test_a_healed_node_resends_reports_from_before_its_disk_was_lost(cluster):
    with connect("quickfix", cluster, [DROP_COPY]) as absent:
        absent.log_out()
        with trading_on(cluster) as trading:
            for member in sorted(MEMBERS, key=cluster.await_leader().__eq__):  # the leader is last
                cluster.kill(member)
                shutil.rmtree(cluster.data / f"node{member}")
                restart(cluster, member)
            trading.await_fills()
            absent.start()
            trading.check(absent)


def test_cancel_on_disconnect_and_order_states_survive_a_crash_of_the_leader(cluster):
    with connect("quickfixj", cluster, [ORDERS], settings="LogonTag=8013=Y") as client:
        client.send("D", limit_order("resting", SELL, "0.02", PRICE))
        order_id = client.expect("8", {150: 0})[37]
        late = FixClient(cluster.await_order_port(), cluster.keys["taker"])
        late.logon()
        late.send("D", limit_order("filled", BUY, QUANTITY, PRICE))
        late.send("F", {11: "late", 41: "filled", 55: "BTCUSDT"})
        too_late = late.sync()[-1].check("9", {39: 2, 102: 0})
        client.expect("8", {150: "F", 39: 1})
        leader = cluster.await_leader()
        cluster.kill(leader)
        taker = Rest(f"127.0.0.1:{cluster.http[cluster.await_leader()]}", cluster.keys["taker"])
        first = taker.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="IOC", quantity=QUANTITY, price=PRICE)
        assert first["status"] == "EXPIRED"
        restart(cluster, leader)
        client.expect("8", {37: order_id, 150: 4, 43: "Y", 58: "DISCONNECT"})
        with late:
            late.connect(cluster.await_order_port())
            late.logon()
            late.send("2", {7: too_late.number, 16: too_late.number})
            late.expect("9", {43: "Y", 37: too_late[37], 39: 2, 102: 0})


def test_a_migration_cancels_orders_under_cancel_on_disconnect():
    with FixClusters(nodes=1) as clusters:
        def session(account, more=""):
            return StockClient("quickfixj", clusters.keys[account], {ORDERS: [clusters.fix_address(("A", 0))]}, "A",
                               "LogonTag=20001=Y\nLogonTag1=8013=Y" + more)

        with session("maker") as whole_account, session("taker", "\nLogonTag2=20004=Y") as own_orders:
            for client in whole_account, own_orders:
                client.send("D", limit_order("quote", BUY, QUANTITY, PRICE))
                client.expect("8", {150: 0})
            taker = Rest(clusters.edge, clusters.keys["taker"])
            other = taker.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity=QUANTITY, price=PRICE)
            own_orders.expect("8", {150: 0})
            taker.signed("POST", "/api/v3/countdownCancelAll", countdownTime=600_000)
            clusters.admin("symbol", "move", "BTCUSDT", "--to", "B")
            for client in whole_account, own_orders:
                client.expect("8", {11: "quote", 150: 4, 58: "MIGRATION"})
            assert [order["orderId"] for order in taker.signed("GET", "/api/v3/openOrders", symbol="BTCUSDT")] == [other["orderId"]]


def test_a_migration_cancels_orders_unless_the_firm_has_sessions_on_all_clusters():
    with FixClusters(nodes=1) as clusters:
        def session(account, name, settings=""):
            return StockClient("quickfix", clusters.keys[account], {ORDERS: [clusters.fix_address((name, 0))]}, name, settings)

        everywhere = "LogonTag=20001=Y"
        with session("taker", "A") as local, session("maker", "A", everywhere) as source, session("maker", "B", everywhere) as destination:
            local.send("D", limit_order("stays", BUY, QUANTITY, PRICE))
            local.expect("8", {150: 0})
            source.send("D", limit_order("moves", SELL, QUANTITY, PRICE + 1))
            order_id = source.expect("8", {150: 0})[37]
            clusters.admin("symbol", "move", "BTCUSDT", "--to", "B")
            local.expect("8", {150: 4, 58: "MIGRATION"})
            Rest(clusters.edge, clusters.keys["taker"]).signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=QUANTITY)
            destination.expect("8", {11: "moves", 37: order_id, 150: "F", 39: 2})
            assert source.sync() == []

            def names_the_destination():
                local.send("D", limit_order("late", BUY, QUANTITY, PRICE))
                return "cluster B" in local.expect("8", {150: 8})[58]

            wait_until(names_the_destination)
            # The source knows how the first order ended, but not the second.
            local.send("F", {11: "c", 41: "stays", 55: "BTCUSDT", 54: BUY})
            local.expect("9", {39: 4, 102: 0})
            source.send("F", {11: "c", 41: "moves", 55: "BTCUSDT", 54: SELL})
            source.expect("j", {379: "c", 380: 2})
