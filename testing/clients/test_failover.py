"""ccxt, unchanged, uses the single URL of deploy/haproxy.cfg, while the nodes behind it are killed
or step down."""

import asyncio
import threading
import time
import uuid

import ccxt
import pytest
import requests
from cluster import Cluster
from exchange import all_of, ccxt_at, wait_until
from rest import Rest, now_ms

SYMBOL = "BTC/USDT"
ORDERS_BETWEEN_KILLS = 40
LONGEST_PAUSE_S = 20  # only a standstill exceeds it; `lockstep bench failover` measures the pause
PAUSE_S = 0.01  # between two orders of a client, so that the clients leave the cores to the nodes


@pytest.fixture
def cluster():
    running = Cluster()
    yield running
    running.stop()


class Trader:
    """Places orders one after the other and records the answers. If ccxt reports that an answer is
    missing, it searches for the order by its client order id, and places it again only if it does
    not exist.

    ccxt's own maxRetriesOnFailure signs an order again. If the first order was filled before its
    answer was lost, that creates a second one, as it would at Binance.
    """

    def __init__(self, cluster, account, side, price, symbol=SYMBOL, address=None):
        self.client = ccxt_at(address or cluster.address, cluster.keys[account])
        self.symbol = symbol
        self.side = side
        self.price = price
        self.told = {}  # client order id → order
        self.errors = []
        self.longest = 0

    async def place(self):
        name = uuid.uuid4().hex
        started = time.monotonic()
        while name not in self.told:
            try:
                self.told[name] = await self.client.create_order(self.symbol, "limit", self.side, 0.001, self.price, {"newClientOrderId": name})
            except ccxt.OperationFailed as error:
                self.errors.append(repr(error)[:200])
                await self.look_for(name)
        self.longest = max(self.longest, time.monotonic() - started)

    async def look_for(self, name):
        while True:
            try:
                self.told[name] = await self.client.fetch_order(None, self.symbol, {"origClientOrderId": name})
                return
            except ccxt.OrderNotFound:
                return
            except ccxt.OperationFailed as error:
                self.errors.append(repr(error)[:200])
                await asyncio.sleep(0.05)

    async def run(self, stop):
        while not stop.is_set():
            await self.place()
            await asyncio.sleep(PAUSE_S)

    async def check(self, others=()):
        """Checks that every recorded order exists once, that there are no other orders, and that
        the trades add up to the orders. `others`: client order ids of the account's other client,
        whose orders must exist once too."""
        orders = await all_of(lambda first: self.client.fetch_orders(self.symbol, limit=1000, params={"orderId": first}), "id")
        assert sorted(order["clientOrderId"] for order in orders if order["clientOrderId"] in set(others)) == sorted(others)
        orders = [order for order in orders if order["clientOrderId"] not in set(others)]
        names = [order["clientOrderId"] for order in orders]
        assert sorted(names) == sorted(self.told)
        assert {order["id"] for order in orders} == {order["id"] for order in self.told.values()}
        trades = await all_of(lambda first: self.client.fetch_my_trades(self.symbol, limit=1000, params={"fromId": first}), "id")
        assert len({trade["id"] for trade in trades}) == len(trades)
        filled = {}
        for trade in trades:
            filled[trade["order"]] = filled.get(trade["order"], 0) + round(trade["amount"] * 1e5)
        assert filled == {order["id"]: round(order["filled"] * 1e5) for order in orders if order["filled"]}
        return sum(filled.values())


async def test_orders_through_the_death_of_leaders(cluster):
    maker, taker = traders = [Trader(cluster, "maker", "sell", 60000), Trader(cluster, "taker", "buy", 60000)]
    stop = asyncio.Event()
    running = asyncio.gather(*(trader.run(stop) for trader in traders))

    async def orders(more):
        wanted = [len(trader.told) + more for trader in traders]
        deadline = time.monotonic() + 60
        while any(len(trader.told) < count for trader, count in zip(traders, wanted)):
            assert not running.done() and time.monotonic() < deadline, cluster.tail()
            await asyncio.sleep(0.01)

    try:
        for _ in range(2):
            await orders(ORDERS_BETWEEN_KILLS)
            leader = await asyncio.to_thread(cluster.await_leader)
            cluster.kill(leader)
            await orders(ORDERS_BETWEEN_KILLS)
            cluster.start(leader)
            await asyncio.to_thread(wait_until, lambda: cluster.serves(leader) and cluster.verify())
        stop.set()
        await running
        assert await maker.check() == await taker.check() > 0
        assert cluster.verify()
        print({trader.side: (len(trader.told), trader.longest, trader.errors) for trader in traders})
        assert max(trader.longest for trader in traders) < LONGEST_PAUSE_S
    finally:
        stop.set()
        running.cancel()
        await asyncio.gather(running, *(trader.client.close() for trader in traders), return_exceptions=True)


class PlainClient:
    """Sends orders to one node, follows redirects, and records each result. Sends no order twice."""

    def __init__(self, cluster, account, member):
        self.rest = Rest(f"127.0.0.1:{cluster.http[member]}", cluster.keys[account])
        self.placed = set()
        self.refused = {}  # client order id → the answer's text; these orders were not executed
        self.lost = []  # orders without an answer

    def run(self, stop):
        while not stop.wait(PAUSE_S):
            name = uuid.uuid4().hex
            order = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "IOC", "quantity": "0.001", "price": "30000"}
            try:
                answer = self.rest.call("POST", "/api/v3/order", {"timestamp": now_ms(), "newClientOrderId": name} | order, signed=True)
            except requests.ConnectionError as error:
                if "refused" not in str(error):
                    self.lost.append(str(error))
                continue
            if answer.status_code == 200:
                self.placed.add(name)
            else:
                self.refused[name] = answer.text


async def test_a_leader_that_steps_down_leaves_nobody_in_the_dark(cluster):
    traders = [Trader(cluster, "maker", "sell", 60000), Trader(cluster, "taker", "buy", 60000)]
    stop = asyncio.Event()
    running = asyncio.gather(*(trader.run(stop) for trader in traders))
    try:
        for _ in range(3):
            leader = await asyncio.to_thread(cluster.await_leader)
            plain = [PlainClient(cluster, "maker", leader) for _ in range(4)]
            ended = threading.Event()
            threads = [threading.Thread(target=client.run, args=(ended,)) for client in plain]
            for thread in threads:
                thread.start()
            await asyncio.to_thread(wait_until, lambda: all(len(client.placed) > 20 for client in plain))
            assert await asyncio.to_thread(cluster.step_down) == 0, cluster.tail()
            await asyncio.to_thread(wait_until, lambda: cluster.leader() not in (None, leader))
            # The node restarts and redirects the clients to the new leader.
            before = [len(client.placed) for client in plain]
            await asyncio.to_thread(wait_until, lambda: all(len(client.placed) > count + 20 for client, count in zip(plain, before)))
            ended.set()
            for thread in threads:
                await asyncio.to_thread(thread.join)
            for client in plain:
                print(len(client.placed), set(client.refused.values()), client.lost)
                assert not client.lost, cluster.tail()
                assert all("Nothing was done" in text or "not serving" in text for text in client.refused.values())
                for name in client.refused:
                    answer = client.rest.call("GET", "/api/v3/order", {"symbol": "BTCUSDT", "origClientOrderId": name, "timestamp": now_ms()}, signed=True)
                    assert "-2013" in answer.text, answer.text
            await asyncio.to_thread(wait_until, cluster.verify)
        stop.set()
        await running
        print({trader.side: (len(trader.told), trader.longest, trader.errors) for trader in traders})
        assert not any(trader.errors for trader in traders), "ccxt behind HAProxy sees a pause at most"
    finally:
        stop.set()
        running.cancel()
        await asyncio.gather(running, *(trader.client.close() for trader in traders), return_exceptions=True)
