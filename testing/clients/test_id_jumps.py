"""History, paging and algo ids keep working after a timeline has moved the ids, or has lost a book."""

import pytest
from exchange import Exchange
from futures import Market
from rest import Rest


@pytest.fixture
def market():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


def test_a_contracts_orders_and_trades_are_found_across_a_jump(market):
    admin, taker = (Rest(market.exchange.address, market.exchange.keys[name]) for name in ("admin", "taker"))

    def trade():
        market.quote("SELL", 60_000)
        return taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity="0.01")["orderId"]

    before = trade()
    admin.signed("POST", "/admin/v1/timeline", step="BEGIN")
    after = trade()
    assert after > before + 10**9
    assert [order["orderId"] for order in taker.signed("GET", "/fapi/v1/allOrders", symbol="BTCUSDT", orderId=before)] == [before, after]
    fills = [fill["id"] for fill in taker.signed("GET", "/fapi/v1/userTrades", symbol="BTCUSDT")]
    assert fills[0] + 10**15 < fills[1] < 2**52
    assert [row["id"] for row in taker.call("GET", "/api/v3/historicalTrades", {"symbol": "BTCUSDT.P", "fromId": fills[0]}).json()] == fills
    stop = taker.signed("POST", "/fapi/v1/algoOrder", algoType="CONDITIONAL", symbol="BTCUSDT", side="SELL", type="STOP_MARKET", quantity="0.01", triggerPrice=50_000)
    assert taker.signed("DELETE", "/fapi/v1/algoOrder", algoId=stop["algoId"])["algoId"] == stop["algoId"]


def test_the_orders_of_a_lost_book_expire(market):
    admin, maker = (Rest(market.exchange.address, market.exchange.keys[name]) for name in ("admin", "maker"))
    ids = [maker.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT_MAKER", quantity=1, price=100)["orderId"] for _ in range(2)]
    maker.signed("DELETE", "/api/v3/order", symbol="BTCUSDT", orderId=ids[0])
    for step in ("HOLD", "DISOWN", "DISOWN", "DISOWN", "OWN", "RESUME"):
        admin.signed("POST", "/admin/v1/timeline", step=step, symbolId=1, number=1, peer="B")
    assert [order["status"] for order in maker.signed("GET", "/api/v3/allOrders", symbol="BTCUSDT")] == ["CANCELED", "EXPIRED"]
