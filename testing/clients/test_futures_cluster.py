"""A perpetual contract on a three-node cluster behind an edge: funds come from another cluster, and a stop survives a failover."""

import asyncio
import subprocess

import ccxt
import pytest
from clusters import Clusters
from exchange import wait_until
from futures import Feeds, accepts_orders, await_user_stream, open_contract, usdm
from rest import Rest
from websockets.exceptions import InvalidStatus
from websockets.sync.client import connect

SYMBOL = "BTC/USDT:USDT"


@pytest.fixture
def clusters():
    running = Clusters(nodes=3)
    feeds = None
    try:
        open_contract(running.coordinator, running.data / "keys", 60_000, "--id", "3", "--cluster", "B")
        feeds = Feeds(running.edge, running.data / "keys", 60_000)
        yield running
    finally:
        if feeds:
            feeds.stop()
        running.stop()


def accepts(address, listen_key):
    try:
        with connect(f"ws://{address}/private/ws/{listen_key}"):
            return True
    except InvalidStatus:
        return False


async def test_a_stop_survives_a_failover(clusters):
    rest = Rest(clusters.edge, clusters.keys["maker"])
    wait_until(lambda: rest.call("GET", "/fapi/v1/premiumIndex", {"symbol": "BTCUSDT"}).ok)
    # The account has 1,000,000 USDT on each of the two clusters.
    rest.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1_500_000, type=1)
    wait_until(lambda: accepts_orders(rest))
    with pytest.raises(subprocess.CalledProcessError) as rejected:
        clusters.admin("symbol", "move", "BTCUSDT.P", "--to", "A")
    assert "shares its margin" in rejected.value.stderr

    nodes = [clusters.address("B", member) for member in range(3)]
    listen_key = rest.call("POST", "/fapi/v1/listenKey", {}).json()["listenKey"]
    wait_until(lambda: all(accepts(node, listen_key) for node in nodes))

    async with usdm(clusters.edge, clusters.keys["maker"]) as maker, usdm(clusters.edge, clusters.keys["taker"]) as taker:
        assert (await maker.fetch_balance())["USDT"]["total"] == 1_500_000
        await taker.transfer("USDT", 10_000, "spot", "linear")
        await maker.create_order(SYMBOL, "limit", "sell", 0.5, 60_000)
        await maker.create_order(SYMBOL, "limit", "buy", 1, 59_000)
        await taker.create_order(SYMBOL, "market", "buy", 0.5)
        stop = await taker.create_order(SYMBOL, "market", "sell", 0.5, None, {"stopLossPrice": 59_000, "reduceOnly": True})
        trailing = await maker.create_order(SYMBOL, "market", "buy", 0.1, None, {"trailingPercent": 5, "reduceOnly": True})
        assert (await asyncio.wait_for(taker.watch_mark_price(SYMBOL), 20))["indexPrice"] == 60_000

        async def watch_for_the_stop():
            while not any(order["filled"] == 0.4 for order in await taker.watch_orders(SYMBOL)):
                pass

        stop_filled = asyncio.create_task(watch_for_the_stop())
        await await_user_stream(taker)
        leader = await asyncio.to_thread(clusters.await_leader, "B")
        clusters.kill(f"B{leader}")
        await asyncio.to_thread(clusters.await_leader, "B")
        with pytest.raises(ccxt.NetworkError, match="1012"):
            await asyncio.wait_for(stop_filled, 20)
        stop_filled = asyncio.create_task(watch_for_the_stop())  # with the same listenKey
        await await_user_stream(taker)
        assert rest.call("PUT", "/fapi/v1/listenKey", {}).json() == {"listenKey": listen_key}
        assert rest.call("DELETE", "/fapi/v1/listenKey", {}).ok
        wait_until(lambda: not any(accepts(node, listen_key) for node in nodes if node != nodes[leader]))
        await taker.create_order_ws(SYMBOL, "limit", "sell", 0.1, 59_000, {"reduceOnly": True})
        await asyncio.wait_for(stop_filled, 20)
        assert (await taker.fetch_order(stop["id"], SYMBOL, {"trigger": True}))["info"]["algoStatus"] == "FINISHED"
        assert await taker.fetch_positions([SYMBOL]) == []
        assert (await maker.fetch_order(trailing["id"], SYMBOL, {"trigger": True}))["info"]["callbackRate"] == "5.00000000"
        await maker.cancel_order(trailing["id"], SYMBOL, {"trigger": True})
        for _ in range(2):  # one event per period, even though the mark price is unchanged
            assert (await asyncio.wait_for(taker.watch_mark_price(SYMBOL), 20))["indexPrice"] == 60_000
