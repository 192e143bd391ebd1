"""ccxt and python-binance, unchanged, use the single URL of deploy/haproxy-edges.cfg, while the
edges behind it are killed."""

import asyncio
import time
import uuid

import pytest
from binance import AsyncClient, BinanceSocketManager
from cluster import need_haproxy, start_haproxy
from clusters import Clusters
from exchange import fetch_all, wait_until
from local_processes import free_ports
from rest import Rest
from test_failover import PAUSE_S, Trader

STREAMS = {"BTCUSDT": "btcusdt@trade", "ETHUSDT": "ethusdt@trade"}
PRICES = {"BTC/USDT": 60000, "ETH/USDT": 6000}  # an order of 0.001 is above the minimum notional
PACE = 20  # orders of each trader, and trades of each stream, between two failures


class Edges(Clusters):
    def __init__(self):
        need_haproxy()
        super().__init__(nodes=1, edges=2, proxies="127.0.0.1")
        port = free_ports(1)
        self.url = f"127.0.0.1:{port}"
        ports = {f"127.0.0.1:800{edge + 1}": address for edge, address in enumerate(self.edges)}
        self.processes["haproxy"] = start_haproxy("haproxy-edges.cfg", {"bind :8000": f"bind {self.url}"} | ports, self.data)
        wait_until(lambda: self._responds(f"http://{self.url}/healthz"))

    def await_up(self, edge):
        """Waits until the proxy reports that the edge is up again."""
        lines = (self.data / "haproxy.log").read_text
        wait_until(lambda: lines().rfind(f"Server edges/edge{edge + 1} is UP") > lines().rfind(f"Server edges/edge{edge + 1} is DOWN") >= 0)


@pytest.fixture
def edges():
    running = Edges()
    yield running
    running.stop()


async def python_binance_at(address, keys):
    AsyncClient.API_URL = f"http://{address}/api"
    BinanceSocketManager.STREAM_URL = f"ws://{address}/"
    return await AsyncClient.create(keys["apiKey"], keys["apiSecret"])


async def messages(client, streams, stop):
    """Yields the messages of one combined stream until `stop` is set."""
    async with BinanceSocketManager(client).multiplex_socket(streams) as socket:
        while not stop.is_set():
            try:
                yield await asyncio.wait_for(socket.recv(), 0.5)
            except TimeoutError:
                continue


async def watch(client, trades, reconnects, stop):
    async for message in messages(client, list(STREAMS.values()), stop):
        if message.get("e") == "error":  # the client emits this message when it reconnects
            reconnects.append(message)
        else:
            trades[message["stream"]].append(message["data"]["t"])


async def rest_orders(client, names, stop):
    """Places orders far below the market and cancels them. An edge failure must not cause an error."""
    while not stop.is_set():
        name = uuid.uuid4().hex
        for symbol in STREAMS:
            await client.create_order(symbol=symbol, side="BUY", type="LIMIT", timeInForce="GTC", quantity="0.01", price="1000", newClientOrderId=name)
            await client.cancel_order(symbol=symbol, origClientOrderId=name)
        names.append(name)
        await asyncio.sleep(PAUSE_S)


async def test_clients_survive_edge_kills(edges):
    client = await python_binance_at(edges.url, edges.keys["maker"])
    traders = [Trader(edges, account, side, price, symbol, edges.url)
               for symbol, price in PRICES.items() for account, side in (("maker", "sell"), ("taker", "buy"))]
    trades, reconnects, names = {name: [] for name in STREAMS.values()}, [], []
    stop = asyncio.Event()
    running = asyncio.gather(watch(client, trades, reconnects, stop), rest_orders(client, names, stop), *(trader.run(stop) for trader in traders))

    async def progress():
        def counts():
            return [len(trader.acknowledged) for trader in traders] + [len(seen) for seen in trades.values()] + [len(names)]

        wanted = [count + PACE for count in counts()]
        deadline = time.monotonic() + 60
        while any(count < enough for count, enough in zip(counts(), wanted)):
            assert not running.done() and time.monotonic() < deadline, (counts(), wanted, edges.tail())
            await asyncio.sleep(0.01)

    try:
        for edge in range(2):
            await progress()
            edges.kill(f"edge{edge}")
            await progress()
            edges.start_edge(edge)
            await asyncio.to_thread(edges.await_up, edge)
        stop.set()
        await running
        # Every acknowledged order was placed exactly once, and no client received an error.
        assert [trader.errors for trader in traders] == [[]] * len(traders)
        acknowledged = {(trader.symbol.replace("/", ""), trader.side): set(trader.acknowledged) for trader in traders}
        for symbol in STREAMS:
            orders = await fetch_all(lambda first, symbol=symbol: client.get_all_orders(symbol=symbol, limit=1000, orderId=first), "orderId")
            assert sorted(order["clientOrderId"] for order in orders) == sorted([*acknowledged[symbol, "sell"], *names])
        # One of the kills must have hit the stream connection.
        assert reconnects
        for seen in trades.values():
            assert seen == sorted(set(seen))
        assert max(trader.longest for trader in traders) < 3
    finally:
        stop.set()
        running.cancel()
        await asyncio.gather(running, client.close_connection(), *(trader.client.close() for trader in traders), return_exceptions=True)


def test_the_edge_and_the_nodes_see_the_client_behind_the_proxy(edges):
    """Request weight is counted per client address."""

    def used(source):
        response = Rest(edges.url, edges.keys["maker"], source).call("GET", "/api/v3/depth", {"symbol": "BTCUSDT", "limit": 5000})
        assert response.status_code == 200
        return int(response.headers["X-MBX-USED-WEIGHT-1M"])

    first = used("127.0.0.7")
    assert used("127.0.0.7") > first
    assert used("127.0.0.8") == first
