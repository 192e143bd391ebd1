"""ccxt and python-binance, unchanged, use the single address of an edge in front of two clusters of
three nodes, while the leaders of both are killed."""

import asyncio
import json
import subprocess
import time

import pytest
import requests
from clusters import Clusters
from exchange import ccxt_at
from rest import Rest
from test_edges import messages, python_binance_at, rest_orders
from test_failover import LONGEST_PAUSE_S, Trader

STREAMS = {"BTC/USDT": "btcusdt@trade", "ETH/USDT": "ethusdt@trade"}
PRICES = {"BTC/USDT": 60000, "ETH/USDT": 6000}  # an order of 0.001 is above the minimum notional
ORDERS_BETWEEN_KILLS = 20


@pytest.fixture(scope="module")
def clusters():
    running = Clusters(nodes=3)
    yield running
    running.stop()


async def watch(clusters, trades, stop):
    """Watches both markets in one combined stream of python-binance, and collects the trades' ids
    by stream."""
    client = await python_binance_at(clusters.edge, clusters.keys["maker"])
    try:
        async for message in messages(client, list(STREAMS.values()), stop):
            assert "e" not in message or message["e"] != "error", message
            trades[message["stream"]].append(message["data"]["t"])
    finally:
        await client.close_connection()


async def watch_with_ccxt(client, symbol, trades, stop):
    """Collects trade ids with ccxt, which subscribes to each market separately."""
    waiting = asyncio.ensure_future(client.watch_trades(symbol))
    while not stop.is_set():
        # Keep the call pending across timeouts: the first call also connects, which can be slow on a busy machine.
        done, _ = await asyncio.wait([waiting], timeout=0.5)
        if done:
            trades.extend(int(trade["id"]) for trade in waiting.result())
            waiting = asyncio.ensure_future(client.watch_trades(symbol))
    waiting.cancel()


async def order_with_python_binance(clusters, names, stop):
    client = await python_binance_at(clusters.edge, clusters.keys["maker"])
    try:
        await rest_orders(client, names, stop)
    finally:
        await client.close_connection()


async def test_orders_and_streams_on_both_clusters_survive_leader_kills(clusters):
    traders = {(symbol, side): Trader(clusters, account, side, price, symbol, clusters.edge)
               for symbol, price in PRICES.items() for account, side in (("maker", "sell"), ("taker", "buy"))}
    trades = {name: [] for name in STREAMS.values()}
    stop = asyncio.Event()
    watcher = ccxt_at(clusters.edge, clusters.keys["taker"])
    seen_by_ccxt = {symbol: [] for symbol in STREAMS}
    names = []
    watching = asyncio.gather(watch(clusters, trades, stop), *(watch_with_ccxt(watcher, symbol, seen_by_ccxt[symbol], stop) for symbol in STREAMS))
    running = asyncio.gather(order_with_python_binance(clusters, names, stop), *(trader.run(stop) for trader in traders.values()))

    async def orders(more):
        wanted = {trader: len(trader.acknowledged) + more for trader in traders.values()}
        deadline = time.monotonic() + 60
        while any(len(trader.acknowledged) < count for trader, count in wanted.items()):
            assert not running.done() and not watching.done() and time.monotonic() < deadline, clusters.tail()
            await asyncio.sleep(0.01)

    try:
        # These clients do not show when a subscription is complete.
        async with asyncio.timeout(60):
            while not all((*trades.values(), *seen_by_ccxt.values())):
                await orders(1)
        for cluster in "AB":
            await orders(ORDERS_BETWEEN_KILLS)
            leader = await asyncio.to_thread(clusters.await_leader, cluster)
            clusters.kill(f"{cluster}{leader}")
            await orders(ORDERS_BETWEEN_KILLS)
            clusters.start((cluster, leader))
            await asyncio.to_thread(clusters.await_leader, cluster)
        stop.set()
        await running
        await watching
        for symbol, stream in STREAMS.items():
            sold, bought = await traders[symbol, "sell"].check(names), await traders[symbol, "buy"].check()
            assert sold == bought > 0
            # Neither client may have a missing or a repeated trade.
            for seen in (trades[stream], seen_by_ccxt[symbol]):
                assert seen == list(range(seen[0], seen[0] + len(seen))), (stream, seen)
                assert len(seen) > ORDERS_BETWEEN_KILLS
        assert len(names) > ORDERS_BETWEEN_KILLS
        print({who: (len(trader.acknowledged), round(trader.longest, 3), trader.errors) for who, trader in traders.items()})
        assert max(trader.longest for trader in traders.values()) < LONGEST_PAUSE_S
    finally:
        stop.set()
        running.cancel()
        watching.cancel()
        await asyncio.gather(running, watching, watcher.close(), *(trader.client.close() for trader in traders.values()), return_exceptions=True)


async def test_a_follower_in_the_wrong_cluster_redirects_to_the_right_leader(clusters):
    """The client follows two redirects: to the other cluster, and then to that cluster's leader."""
    await asyncio.to_thread(clusters.await_nodes)  # the previous test restarted two nodes
    for symbol, elsewhere in (("ETHUSDT", "A"), ("BTCUSDT", "B")):
        leader = await asyncio.to_thread(clusters.await_leader, elsewhere)
        follower = clusters.address(elsewhere, (leader + 1) % clusters.nodes)
        client = Rest(follower, clusters.keys["maker"])
        order = {"symbol": symbol, "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.1", "price": "1000"}
        request = {"url": f"http://{follower}/api/v3/order", "data": client.signed_text(**order), "headers": {"X-MBX-APIKEY": client.key}, "timeout": 10}
        assert requests.post(**request, allow_redirects=False).status_code == 307
        response = requests.post(**request)
        assert (response.status_code, response.json()["symbol"], response.json()["status"]) == (200, symbol, "NEW")
        # The same bytes from another client return the same order.
        command = ["curl", "-sS", "-L", "-H", f"X-MBX-APIKEY: {client.key}", "--data", request["data"], request["url"]]
        same = {"code": -1001}
        while same.get("code") == -1001:  # "Retry the same request."
            same = json.loads(subprocess.run(command, check=True, capture_output=True, text=True).stdout)
        assert same == response.json()
        trader = ccxt_at(follower, clusters.keys["maker"])
        try:
            placed = await trader.create_order(symbol.replace("USDT", "/USDT"), "limit", "buy", 0.1, 1000)
            assert (await trader.cancel_order(placed["id"], placed["symbol"]))["status"] == "canceled"
        finally:
            await trader.close()
