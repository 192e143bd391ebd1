"""The trade ids of takeovers, and the lists of trailing stops, on an exchange that release a78fe3f has run before."""

import asyncio
import json
from collections.abc import Iterator
from typing import Any

import exchange
import futures
import pytest
import websockets
from exchange import Exchange, wait_until
from futures import Feeds, Market, accepts_orders
from rest import Rest
from test_upgrade import unpack

BTC = "BTCUSDT"


def get(trader: Rest, name: str, **parameters: int) -> Any:
    return trader.signed("GET", f"/fapi/v1/{name}", symbol=BTC, **parameters)


def buy(market: Market) -> None:
    market.quote("SELL", market.feeds.price, 0.1)
    market.taker.signed("POST", "/fapi/v1/order", symbol=BTC, side="BUY", type="MARKET", quantity=0.1)


def bankrupt_the_taker(market: Market) -> None:
    """The book and the insurance fund are empty, so the maker is deleveraged."""
    before = len(get(market.maker, "forceOrders"))
    buy(market)
    market.feeds.price -= 1_500
    wait_until(lambda: len(get(market.maker, "forceOrders")) > before and accepts_orders(market.taker))


def trail(trader: Rest) -> Any:
    return trader.signed("POST", "/fapi/v1/algoOrder", algoType="CONDITIONAL", symbol=BTC, side="BUY", type="TRAILING_STOP_MARKET", callbackRate=10, quantity=0.01)


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Market, dict[str, Any]]]:
    """The market, and what the release has told the taker."""
    program = unpack("a78fe3f", tmp_path_factory.mktemp("release"))
    with pytest.MonkeyPatch.context() as patch:
        for module in (exchange, futures):
            patch.setattr(module, "LOCKSTEP", program)
        market = Market(Exchange("--dev-feeds"))
    try:
        market.taker.signed("POST", "/fapi/v1/marginType", symbol=BTC, marginType="ISOLATED")
        market.taker.signed("POST", "/fapi/v1/leverage", symbol=BTC, leverage=50)
        bankrupt_the_taker(market)
        stops = []
        # A query ends a write. The three writes have a single row, a block of stops, and a block of both kinds of order.
        for kinds in ("s", "ssssss", "sosoos"):
            for kind in kinds:
                if kind == "s":
                    stops.append(trail(market.taker)["algoId"])
                else:
                    market.taker.signed("POST", "/fapi/v1/order", symbol=BTC, side="BUY", type="LIMIT", timeInForce="IOC", quantity=0.01, price=57_000)
            assert get(market.taker, "allAlgoOrders") == []
        market.taker.signed("DELETE", "/fapi/v1/algoOrder", algoId=stops[1])
        told = {"stops": stops, "orders": get(market.taker, "allOrders"), "trades": get(market.taker, "userTrades")}

        node = market.exchange
        market.feeds.stop()
        node.process.terminate()
        assert node.process.wait(timeout=30) == 0
        node.start()
        market.maker, market.taker = (Rest(node.address, node.keys[account]) for account in ("maker", "taker"))
        market.feeds = Feeds(node.address, node.data, market.feeds.price)
        wait_until(lambda: accepts_orders(market.maker))
        yield market, told
    finally:
        market.stop()


def test_stored_and_new_trailing_stops_are_conditional_orders(upgraded: tuple[Market, dict[str, Any]]) -> None:
    market, told = upgraded
    stops = [*told["stops"], trail(market.taker)["algoId"]]
    assert [(row["algoId"], row["orderType"]) for row in get(market.taker, "allAlgoOrders")] == [(stop, "TRAILING_STOP_MARKET") for stop in stops]
    assert get(market.taker, "allOrders") == [row for row in told["orders"] if row["type"] != "TAKE_PROFIT"]


async def test_a_new_takeover_is_a_trade_in_sequence_and_a_stored_one_keeps_its_id(upgraded: tuple[Market, dict[str, Any]]) -> None:
    market, told = upgraded
    taker, streams = market.taker, f"ws://{market.exchange.address}/fstream"
    key = taker.call("POST", "/fapi/v1/listenKey", {}).json()["listenKey"]
    async with (asyncio.timeout(60), websockets.connect(f"{streams}/ws/btcusdt@trade") as public,
                websockets.connect(f"{streams}/private/ws?listenKey={key}&events=ORDER_TRADE_UPDATE") as private,
                websockets.connect(f"{streams}/private/ws?listenKey={key}&events=TRADE_LITE") as lite):
        bankrupt_the_taker(market)
        buy(market)
        updates = [json.loads(await private.recv())["o"] for _ in range(8)]
        del updates[4:6]  # the order of accepts_orders
        assert [json.loads(await lite.recv())["t"] for _ in range(3)] == [2, 3, 5]
        prints = [json.loads(await public.recv()) for _ in range(4)]

    assert [(row["x"], row["t"]) for row in updates] == [("NEW", 0), ("TRADE", 2), ("CALCULATED", 0), ("TRADE", 3), ("NEW", 0), ("TRADE", 5)]
    assert [float(updates[2][name]) for name in "ql"] == [float(updates[3]["l"]), 0]
    trades = get(taker, "userTrades")
    assert trades[:2] == told["trades"] and trades[1]["id"] > 2**52
    assert [(row["id"], row["orderId"], row["qty"], row["price"], row["realizedPnl"]) for row in trades[2:]] == [
        (row["t"], row["i"], row["l"], row["L"], row["rp"]) for row in updates[1::2]]
    for index, trade in enumerate(trades):
        assert get(taker, "userTrades", fromId=trade["id"] + 1) == trades[index + 1:]
        assert get(taker, "userTrades", orderId=trade["orderId"]) == [trade]
        assert get(taker, "userTrades", limit=index + 1) == trades[-index - 1:]
    assert [row["id"] for row in get(market.maker, "userTrades")[2:]] == [2, 4, 5]

    def fetch(api: str, symbol: str, **parameters: int) -> list[tuple[int, float]]:
        return [(row["id"], float(row["qty"])) for row in taker.call("GET", f"/{api}/historicalTrades", {"symbol": symbol, **parameters}).json()]

    assert [(row["t"], float(row["q"])) for row in prints] == fetch("api/v3", "BTCUSDT.P", fromId=2) == [(2, 0.1), (3, 0), (4, 0), (5, 0.1)]
    assert fetch("api/v3", "BTCUSDT.P", fromId=4, limit=1) == [(4, 0)]
    assert fetch("fapi/v1", BTC, fromId=2) == [(2, 0.1), (5, 0.1)]
