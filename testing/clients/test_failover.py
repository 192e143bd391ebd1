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
from exchange import ccxt_at, fetch_all, wait_until
from rest import Rest, now_ms

SYMBOL = "BTC/USDT"
ORDERS_BETWEEN_KILLS = 40
LONGEST_PAUSE_S = 20  # only an outage exceeds this limit; `lockstep bench failover` measures the real pause
PAUSE_S = 0.01  # between a client's orders, to leave CPU time for the nodes


@pytest.fixture
def cluster():
    running = Cluster()
    yield running
    running.stop()


class Trader:
    """Places orders one at a time and records the responses. If ccxt reports a lost response, the
    trader looks the order up by its client order id, and places it again only if it does not
    exist.

    ccxt's own maxRetriesOnFailure re-signs the order. If the first order was filled before its
    response was lost, that creates a second order, as it would on Binance.
    """

    def __init__(self, cluster, account, side, price, symbol=SYMBOL, address=None):
        self.client = ccxt_at(address or cluster.address, cluster.keys[account])
        self.symbol = symbol
        self.side = side
        self.price = price
        self.acknowledged = {}  # client order id → order
        self.errors = []
        self.longest = 0

    async def place(self):
        name = uuid.uuid4().hex
        started = time.monotonic()
        while name not in self.acknowledged:
            try:
                self.acknowledged[name] = await self.client.create_order(self.symbol, "limit", self.side, 0.001, self.price, {"newClientOrderId": name})
            except ccxt.OperationFailed as error:
                self.errors.append(repr(error)[:200])
                await self.find(name)
        self.longest = max(self.longest, time.monotonic() - started)

    async def find(self, name):
        while True:
            try:
                self.acknowledged[name] = await self.client.fetch_order(None, self.symbol, {"origClientOrderId": name})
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
        the trades add up to the orders. `others` holds the client order ids from the account's other
        client, whose orders must also exist exactly once."""
        orders = await fetch_all(lambda first: self.client.fetch_orders(self.symbol, limit=1000, params={"orderId": first}), "id")
        assert sorted(order["clientOrderId"] for order in orders if order["clientOrderId"] in set(others)) == sorted(others)
        orders = [order for order in orders if order["clientOrderId"] not in set(others)]
        names = [order["clientOrderId"] for order in orders]
        assert sorted(names) == sorted(self.acknowledged)
        assert {order["id"] for order in orders} == {order["id"] for order in self.acknowledged.values()}
        trades = await fetch_all(lambda first: self.client.fetch_my_trades(self.symbol, limit=1000, params={"fromId": first}), "id")
        assert len({trade["id"] for trade in trades}) == len(trades)
        filled = {}
        for trade in trades:
            filled[trade["order"]] = filled.get(trade["order"], 0) + round(trade["amount"] * 1e5)
        assert filled == {order["id"]: round(order["filled"] * 1e5) for order in orders if order["filled"]}
        return sum(filled.values())


async def test_orders_survive_leader_kills(cluster):
    maker, taker = traders = [Trader(cluster, "maker", "sell", 60000), Trader(cluster, "taker", "buy", 60000)]
    stop = asyncio.Event()
    running = asyncio.gather(*(trader.run(stop) for trader in traders))

    async def orders(more):
        wanted = [len(trader.acknowledged) + more for trader in traders]
        deadline = time.monotonic() + 60
        while any(len(trader.acknowledged) < count for trader, count in zip(traders, wanted)):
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
        print({trader.side: (len(trader.acknowledged), trader.longest, trader.errors) for trader in traders})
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
        self.rejected = {}  # client order id → response text; these orders were not executed
        self.lost = []  # orders without a response

    def run(self, stop):
        while not stop.wait(PAUSE_S):
            name = uuid.uuid4().hex
            order = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "IOC", "quantity": "0.001", "price": "30000"}
            try:
                response = self.rest.call("POST", "/api/v3/order", {"timestamp": now_ms(), "newClientOrderId": name} | order, signed=True)
            except requests.ConnectionError as error:
                if "refused" not in str(error):
                    self.lost.append(str(error))
                continue
            if response.status_code == 200:
                self.placed.add(name)
            else:
                self.rejected[name] = response.text


async def test_every_order_has_a_definite_outcome_when_the_leader_steps_down(cluster):
    traders = [Trader(cluster, "maker", "sell", 60000), Trader(cluster, "taker", "buy", 60000)]
    stop = asyncio.Event()
    running = asyncio.gather(*(trader.run(stop) for trader in traders))
    try:
        for _ in range(3):
            leader = await asyncio.to_thread(cluster.await_leader)
            plain = [PlainClient(cluster, "maker", leader) for _ in range(4)]
            stopped = threading.Event()
            threads = [threading.Thread(target=client.run, args=(stopped,)) for client in plain]
            for thread in threads:
                thread.start()
            await asyncio.to_thread(wait_until, lambda: all(len(client.placed) > 20 for client in plain))
            assert await asyncio.to_thread(cluster.step_down) == 0, cluster.tail()
            await asyncio.to_thread(wait_until, lambda: cluster.leader() not in (None, leader))
            # The node restarts and redirects the clients to the new leader.
            before = [len(client.placed) for client in plain]
            await asyncio.to_thread(wait_until, lambda: all(len(client.placed) > count + 20 for client, count in zip(plain, before)))
            stopped.set()
            for thread in threads:
                await asyncio.to_thread(thread.join)
            for client in plain:
                print(len(client.placed), set(client.rejected.values()), client.lost)
                assert not client.lost, cluster.tail()
                assert all("Nothing was done" in text or "not serving" in text for text in client.rejected.values())
                for name in client.rejected:
                    response = client.rest.call("GET", "/api/v3/order", {"symbol": "BTCUSDT", "origClientOrderId": name, "timestamp": now_ms()}, signed=True)
                    assert "-2013" in response.text, response.text
            await asyncio.to_thread(wait_until, cluster.verify)
        stop.set()
        await running
        print({trader.side: (len(trader.acknowledged), trader.longest, trader.errors) for trader in traders})
        assert not any(trader.errors for trader in traders), "ccxt behind HAProxy must see only a pause"
    finally:
        stop.set()
        running.cancel()
        await asyncio.gather(running, *(trader.client.close() for trader in traders), return_exceptions=True)
