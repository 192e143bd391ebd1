"""Trading status, auctions, mark prices and funding on the FIX market port."""

from contextlib import ExitStack
from decimal import Decimal

import pytest
from fix_exchange import FixExchange
from futures import Market
from stock_fix import COMMANDS, OUR_DICTIONARY, PRICES, StockClient

CONTRACT = "BTCUSDT.P"
DELIST_MS = 4_000_000_000_000


@pytest.fixture(scope="module")
def exchange():
    with FixExchange("--dev-feeds") as running, ExitStack() as cleanup:
        cleanup.callback(Market(running).feeds.stop)
        yield running


def status_request(name="status", symbol="BTCUSDT", kind=1):
    return {324: name, 55: symbol, 263: kind}


def price_request(types="36", symbol=CONTRACT, kind=1):
    return [(262, "prices"), (263, kind), (264, 0), (267, len(types)), *((269, one) for one in types), (146, 1), (55, symbol)]


def set_status(exchange, status):
    exchange.rest("admin").signed("PUT", "/admin/v1/symbol/status", symbol="BTCUSDT", status=status)


def named_values(fields):
    return dict(pair.split("=") for pair in fields[58].split())


@pytest.mark.parametrize(("engine", "dictionary"), [*((engine, None) for engine in COMMANDS), ("quickfix", OUR_DICTIONARY)])
def test_a_stock_engine_reads_each_status_and_the_prices(exchange, engine, dictionary):
    with StockClient(engine, exchange.keys["maker"], {PRICES: [exchange.fix_market_address]}, dictionary=dictionary) as client:
        client.send("e", status_request(), PRICES)
        client.expect("f", {324: "status", 55: "BTCUSDT", 325: "N", 326: 17, 625: "TRADING"}, PRICES)
        for status, value in [("HALT", 2), ("CANCEL_ONLY", 2), ("CLOSED", 18), ("POST_ONLY", 21), ("AUCTION", 21)]:
            set_status(exchange, status)
            client.expect("f", {325: "Y", 326: value, 625: status}, PRICES)
        for account, side, quantity in [("maker", "BUY", "0.3"), ("taker", "SELL", "0.1")]:
            exchange.rest(account).signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=60000)
        while 31 not in (indication := client.next(PRICES)):
            pass
        figures = {31: 60000, 330: "0.3", 331: "0.1"}
        assert named_values(indication.check("f", figures)).keys() == {"auction", "earliestEndTime"}
        set_status(exchange, "TRADING")
        client.expect("f", figures | {326: 17, 58: "auction=DONE"}, PRICES)
        exchange.rest().signed("DELETE", "/api/v3/openOrders", symbol="BTCUSDT")
        for time, fields in [(DELIST_MS, {291: 2, 58: f"delistTime={DELIST_MS}"}), ("NEVER", {291: None, 58: None})]:
            exchange.rest("admin").signed("PUT", "/admin/v1/symbol/delisting", symbol="BTCUSDT", delistTime=time)
            client.expect("f", fields, PRICES)

        client.send("V", price_request(kind=0), PRICES)
        client.send("V", price_request(), PRICES)
        for kind in "WXX":
            index, mark = client.expect(kind, {55: CONTRACT}, PRICES).group(268)
            assert (index[269], index[270], mark[269]) == ("3", "60000", "6")
            assert abs(Decimal(mark[270]) - 60000) < 60


def test_funding_agrees_with_rest(exchange):
    client = exchange.session(market=True)
    client.send("V", price_request("6"))

    def agrees():
        funding = named_values(client.expect("X", {268: 1}))
        rest = exchange.rest().call("GET", "/fapi/v1/premiumIndex", {"symbol": "BTCUSDT"}).json()
        return (Decimal(funding["nextFundingRate"]), int(funding["nextFundingTime"])) == (Decimal(rest["lastFundingRate"]), rest["nextFundingTime"])

    assert any(agrees() for _ in range(10))


def test_refused_and_ended_requests_leave_no_subscription(exchange):
    client, witness = exchange.session(market=True), exchange.session(market=True)
    for kind, fields, response, expected in [
            ("e", status_request(kind=0), "f", {326: 17}), ("e", status_request(kind=2), "j", {379: "status", 380: 1}),
            ("e", status_request(symbol="NOSUCH"), "f", {326: 20}), ("e", {324: "status", 263: 1}, "j", {380: 5}),
            ("e", status_request("n" * 65), "j", {380: 0}), ("e", status_request(), "f", {326: 17}),
            ("e", status_request(symbol="ETHUSDT"), "j", {380: 0}), ("e", status_request("again"), "j", {380: 0}),
            ("V", price_request(symbol="BTCUSDT"), "Y", {281: 8}), ("V", price_request("06", kind=0), "Y", {281: 8})]:
        client.send(kind, fields)
        client.expect(response, expected)
    client.send("e", status_request(kind=2))
    assert not client.sync()
    witness.send("e", status_request())
    witness.expect("f")
    for status in ("HALT", "TRADING"):
        set_status(exchange, status)
        witness.expect("f", {625: status})
    assert not client.sync()
