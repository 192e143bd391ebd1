"""The futures history lists over REST, on two contracts. The exchange's clock skips ahead, so that no test waits for it."""

import subprocess
from decimal import Decimal

import pytest
import rest
from exchange import LOCKSTEP, wait_until
from futures import FEEDS, TIERS
from test_funding import FastMarket, SleepingMachine

BTC, ETH = "BTCUSDT", "ETHUSDT"


class TwoContracts(FastMarket):
    """Adds ETHUSDT at 2,000, in which the maker has sold 1 ETH to the taker."""

    def __init__(self, machine):
        self.eth_price = None
        super().__init__(machine)
        self.admin("symbol", "create", "ETHUSDT.P", "--base", "ETH", "--quote", "USDT", "--price-scale", "2", "--quantity-scale", "3",
                   "--maker-fee", "0.0002", "--taker-fee", "0.0005")
        self.admin("contract", "set", "ETHUSDT.P", "--feeds", ",".join(map(str, FEEDS)), "--fund", "2001", "--mark", "2000", "--tiers", TIERS)
        self.eth_price = 2_000
        self.pass_time(20, 60_000)
        self.taker.signed("POST", "/fapi/v1/marginType", symbol=ETH, marginType="ISOLATED")
        self.trade_eth()

    def admin(self, *command):
        done = subprocess.run([LOCKSTEP, "admin", "--http", self.exchange.address, "--keys", str(self.exchange.data / "dev-keys.json"), *command],
                              capture_output=True, text=True, timeout=30, env=self.machine.environment)
        assert done.returncode == 0, done.stdout + done.stderr

    def pass_time(self, seconds, price):
        for _ in range(seconds // 5):
            super().pass_time(5, price)
            for feed in self.feeds if self.eth_price else ():
                feed.signed("POST", "/fapi/v1/feedPrice", symbol=ETH, price=self.eth_price)

    def trade_eth(self):
        for trader, side in ((self.maker, "SELL"), (self.taker, "BUY")):
            trader.signed("POST", "/fapi/v1/order", symbol=ETH, side=side, type="LIMIT", timeInForce="GTC", quantity=1, price=self.eth_price)


@pytest.fixture
def market(tmp_path, monkeypatch):
    machine = SleepingMachine(tmp_path)
    real_ms = rest.now_ms
    monkeypatch.setattr(rest, "now_ms", lambda: real_ms() + machine.ahead_ms())
    running = TwoContracts(machine)
    yield running
    assert running.exchange.stop() == 0


def get(trader, name, **parameters):
    return trader.signed("GET", f"/fapi/v1/{name}", **parameters)


def refusal(trader, path, **parameters):
    response = trader.call("GET", path, {"timestamp": rest.now_ms()} | parameters, signed=True)
    assert response.status_code == 400, response.text
    return response.json()


def one_by_one(trader, name, parameter, field):
    rows = []
    while page := get(trader, name, symbol=ETH, limit=1, **{parameter: rows[-1][field] + 1 if rows else 0}):
        rows += page
        assert len(rows) < 10
    return rows


def test_the_lists_add_up_after_a_takeover_and_a_deleveraging(market):
    market.eth_price = 1_850  # beyond the taker's bankruptcy price, and the insurance fund is empty
    wait_until(lambda: market.pass_time(5, 60_000) or get(market.maker, "forceOrders"))
    market.pass_time(10, 60_000)
    market.trade_eth()
    transfer = market.taker.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1, type=1)

    for trader, position, name in ((market.taker, 1, "autoclose-"), (market.maker, -1, "adl_autoclose")):
        [forced] = get(trader, "forceOrders")
        assert forced["clientOrderId"].startswith(name)
        assert get(trader, "order", symbol=ETH, orderId=forced["orderId"]) == forced
        orders, trades = one_by_one(trader, "allOrders", "orderId", "orderId"), one_by_one(trader, "userTrades", "fromId", "id")
        assert orders[1] == forced
        assert [trade["orderId"] for trade in trades] == [order["orderId"] for order in orders]
        assert trades[1]["price"] == forced["avgPrice"]
        assert sum(Decimal(trade["qty"]) * (1 if trade["buyer"] else -1) for trade in trades) == position
        assert get(trader, "allOrders") == get(trader, "allOrders", symbol=BTC) + orders
        assert get(trader, "allOrders", limit=2) == orders[1:]

        incomes = get(trader, "income")
        assert len({row["tranId"] for row in incomes}) == len(incomes)
        assert sum(Decimal(row["income"]) for row in incomes) == Decimal(trader.signed("GET", "/fapi/v3/balance")[0]["balance"])
        assert [(row["income"], row["tradeId"]) for row in incomes if row["incomeType"] == "REALIZED_PNL"] == [(trades[1]["realizedPnl"], str(trades[1]["id"]))]
        assert [row for page in (1, 2, 3) for row in get(trader, "income", startTime=0, limit=3, page=page)] == incomes
    assert get(market.taker, "income", limit=1)[0]["tranId"] == transfer["tranId"]
    assert refusal(market.taker, "/fapi/v1/income", page=0)["code"] == -1130
    assert "startTime" in refusal(market.taker, "/fapi/v1/income", page=10**12)["msg"]
    assert "symbol" in refusal(market.taker, "/fapi/v1/allOrders", orderId=1)["msg"]


def test_modifications_margin_changes_conditional_orders_and_open_interest_are_listed(market):
    taker = market.taker
    order = {"symbol": ETH, "side": "BUY", "quantity": 0.1, "price": 1_950}
    placed = taker.signed("POST", "/fapi/v1/order", type="LIMIT", timeInForce="GTC", newClientOrderId="mine", **order)
    assert get(taker, "orderAmendment", symbol=ETH, orderId=placed["orderId"]) == []
    for change in ({"price": 1_951}, {"price": 1_952, "quantity": 0.2}):
        taker.signed("PUT", "/fapi/v1/order", orderId=placed["orderId"], **order | change)
    first, second = get(taker, "orderAmendment", symbol=ETH, origClientOrderId="mine")
    assert (first["orderId"], first["clientOrderId"], first["amendment"]["count"]) == (placed["orderId"], "mine", 1)
    assert second["amendment"] == {"price": {"before": "1951.00000000", "after": "1952.00000000"},
                                   "origQty": {"before": "0.10000000", "after": "0.20000000"}, "count": 2}
    assert refusal(market.maker, "/fapi/v1/orderAmendment", symbol=ETH, orderId=placed["orderId"])["code"] == -2013

    for kind, amount in ((1, 20), (2, 5), (1, 3)):
        taker.signed("POST", "/fapi/v1/positionMargin", symbol=ETH, amount=amount, type=kind)

    def margin_changes(**filters):
        return [(row["type"], float(row["amount"])) for row in get(taker, "positionMargin/history", symbol=ETH, **filters)]

    assert margin_changes() == [(1, 20), (2, 5), (1, 3)]
    assert (margin_changes(type=1), margin_changes(type=2), margin_changes(limit=1)) == ([(1, 20), (1, 3)], [(2, 5)], [(1, 3)])
    assert refusal(taker, "/fapi/v1/positionMargin/history", symbol=ETH, type=3)["code"] == -1130

    stop = {"algoType": "CONDITIONAL", "symbol": ETH, "side": "SELL", "type": "STOP_MARKET", "quantity": 0.1, "triggerPrice": 1_900}
    stops = [taker.signed("POST", "/fapi/v1/algoOrder", **stop) for _ in range(3)]
    assert one_by_one(taker, "allAlgoOrders", "algoId", "algoId") == stops
    assert [get(taker, "allAlgoOrders", symbol=ETH, limit=2, page=page) for page in (1, 2, 3)] == [stops[1:], stops[:1], []]
    assert get(taker, "allAlgoOrders", symbol=ETH, startTime=0, limit=2, page=2) == stops[2:]

    market.pass_time(310, 60_000)
    [row] = taker.call("GET", "/futures/data/openInterestHist", {"symbol": ETH, "period": "5m", "limit": 1}).json()
    assert (row["sumOpenInterest"], row["sumOpenInterestValue"], row["timestamp"] % 300_000) == ("1.00000000", "2000.00000000", 0)
    assert refusal(taker, "/futures/data/openInterestHist", symbol=ETH, period="1m")["code"] == -1130
