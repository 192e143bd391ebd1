"""A market without any activity: a new subscriber receives the current values immediately, without
waiting for the next trade."""

import asyncio
import json

import pytest
from binance import BinanceSocketManager
from clusters import Clusters
from exchange import Exchange, ccxt_at
from websockets.asyncio.client import connect

SYMBOL = "BTC/USDT"
TIMEOUT_S = 20  # the value should arrive within one second, even on a busy machine


async def trade_once(maker, taker):
    """Trades at 60,000. Leaves an offer of 0.3 at that price and a bid of 0.2 at 59,000."""
    await maker.create_order(SYMBOL, "limit", "sell", 0.5, 60000)
    await maker.create_order(SYMBOL, "limit", "buy", 0.2, 59000)
    await taker.create_order(SYMBOL, "market", "buy", 0.2)


async def first(watched):
    return await asyncio.wait_for(watched, TIMEOUT_S)


async def check_all_watches(client):
    ticker = await first(client.watch_ticker(SYMBOL, {"name": "miniTicker"}))
    assert (ticker["last"], ticker["baseVolume"]) == (60000, 0.2)
    ticker = await first(client.watch_ticker(SYMBOL, {"name": "ticker"}))
    assert (ticker["last"], ticker["bid"], ticker["ask"]) == (60000, 59000, 60000)
    best = (await first(client.watch_bids_asks([SYMBOL])))[SYMBOL]
    assert (best["bid"], best["bidVolume"], best["ask"], best["askVolume"]) == (59000, 0.2, 60000, 0.3)
    assert (await first(client.watch_ohlcv(SYMBOL, "1m")))[-1][4] == 60000


async def read_all_tickers(socket):
    """Each cluster sends its tickers in a separate array."""
    seen = set()
    while seen != {"BTCUSDT", "ETHUSDT"}:
        seen |= {ticker["s"] for ticker in json.loads(await first(socket.recv()))}


@pytest.fixture(scope="module")
def quiet():
    running = Exchange()
    yield running
    assert running.stop() == 0


async def test_ccxt_and_python_binance(quiet):
    clients = [quiet.ccxt("maker"), quiet.ccxt("taker"), quiet.ccxt("taker")]
    try:
        await trade_once(*clients[:2])
        await check_all_watches(clients[1])
        await check_all_watches(clients[2])  # these streams already exist
        assert (await first(clients[2].watch_tickers()))[SYMBOL]["last"] == 60000
    finally:
        for client in clients:
            await client.close()
    client = await quiet.async_python_binance("taker")
    names = {"btcusdt@ticker": "c", "btcusdt@miniTicker": "c", "btcusdt@avgPrice": "w", "btcusdt@bookTicker": "a", "btcusdt@kline_1h": "k",
             "btcusdt@depth5": "asks", "!miniTicker@arr": None}
    async with BinanceSocketManager(client).multiplex_socket(list(names)) as socket:
        received = {}
        while set(received) != set(names):
            message = await first(socket.recv())
            received[message["stream"]] = message["data"]
    assert all(received[name][key] == "60000.00000000" for name, key in names.items() if key in ("c", "w", "a"))
    assert received["btcusdt@kline_1h"]["k"]["c"] == "60000.00000000" and received["btcusdt@depth5"]["asks"] == [["60000.00000000", "0.30000000"]]
    assert {ticker["s"] for ticker in received["!miniTicker@arr"]} == {"BTCUSDT", "ETHUSDT"}
    await client.close_connection()


async def test_several_clients_on_one_edge():
    clusters = Clusters(nodes=1)
    clients = [ccxt_at(clusters.edge, clusters.keys[name]) for name in ("maker", "taker", "taker", "taker")]
    try:
        await trade_once(*clients[:2])
        await check_all_watches(clients[1])
        await check_all_watches(clients[2])  # the edge has already subscribed to the streams
        await clients[1].close()
        await clients[2].close()
        await check_all_watches(clients[3])  # the edge has just unsubscribed from them
        async with connect(f"ws://{clusters.edge}/ws/!miniTicker@arr") as one, connect(f"ws://{clusters.edge}/ws/!miniTicker@arr") as another:
            await read_all_tickers(one)
            await read_all_tickers(another)
    finally:
        for client in clients:
            await client.close()
        clusters.stop()
