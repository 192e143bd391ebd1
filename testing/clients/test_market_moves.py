"""ccxt and python-binance, unchanged, trade and watch a symbol through an edge while it migrates
between two clusters."""

import asyncio
import time

import pytest
from clusters import Clusters
from exchange import fetch_all
from test_edges import python_binance_at, rest_orders, watch
from test_failover import Trader

STREAM = "btcusdt@trade"
PACE = 20  # orders of each trader, and trades of the stream, between two migrations


@pytest.fixture
def clusters():
    running = Clusters(nodes=1)
    yield running
    running.stop()


async def test_clients_see_no_error_while_their_symbol_migrates(clusters):
    client = await python_binance_at(clusters.edge, clusters.keys["maker"])
    traders = [Trader(clusters, account, side, 60000, address=clusters.edge) for account, side in (("maker", "sell"), ("taker", "buy"))]
    trades, reconnects, names = {STREAM: [], "ethusdt@trade": []}, [], []
    stop = asyncio.Event()
    running = asyncio.gather(watch(client, trades, reconnects, stop), rest_orders(client, names, stop), *(trader.run(stop) for trader in traders))

    async def progress():
        def counts():
            return [*(len(trader.acknowledged) for trader in traders), len(trades[STREAM]), len(names)]

        wanted = [count + PACE for count in counts()]
        deadline = time.monotonic() + 60
        while any(count < enough for count, enough in zip(counts(), wanted)):
            assert not running.done() and time.monotonic() < deadline, (counts(), wanted, clusters.tail())
            await asyncio.sleep(0.01)

    try:
        for to in "BABA":
            await progress()
            print(await asyncio.to_thread(clusters.admin, "symbol", "move", "BTCUSDT", "--to", to))
            assert "BTCUSDT" in await asyncio.to_thread(clusters.admin, "symbol", "list", "--cluster", to)
        await progress()
        stop.set()
        await running
        assert [trader.errors for trader in traders] == [[], []]
        assert not reconnects
        assert trades[STREAM] == list(range(trades[STREAM][0], trades[STREAM][0] + len(trades[STREAM])))
        # Every order from either cluster appears exactly once.
        orders = await fetch_all(lambda first: client.get_all_orders(symbol="BTCUSDT", limit=1000, orderId=first), "orderId")
        assert sorted(order["clientOrderId"] for order in orders) == sorted([*traders[0].acknowledged, *names])
        assert await traders[0].check(names) == await traders[1].check()
        print("longest wait", max(trader.longest for trader in traders))
    finally:
        stop.set()
        running.cancel()
        await asyncio.gather(running, client.close_connection(), *(trader.client.close() for trader in traders), return_exceptions=True)
