"""The options of futures orders have the effect that Binance documents, or are refused with its error code."""

import pathlib

import pytest
from exchange import Exchange, wait_until
from futures import Market
from rest import Rest, now_ms

ORDER = "/fapi/v1/order"
ALGO = "/fapi/v1/algoOrder"


@pytest.fixture(scope="module")
def exchange_with_contract():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


@pytest.fixture
def market(exchange_with_contract):
    """A contract without orders or positions, whose last price is 60,000."""
    market = exchange_with_contract
    for trader in (market.maker, market.taker):
        for path in ("allOpenOrders", "algoOpenOrders"):
            trader.signed("DELETE", f"/fapi/v1/{path}", symbol="BTCUSDT")
    trade(market, "BUY", 60_000)
    held = position_of(market.taker)
    if held:
        trade(market, "SELL" if held > 0 else "BUY", 60_000, abs(held))
    return market


def trade(market, side, price, quantity=0.01):
    """The taker trades with the maker."""
    market.quote("SELL" if side == "BUY" else "BUY", price, quantity)
    assert limit(market.taker, side, price, quantity=quantity, timeInForce="IOC")["status"] == "FILLED"


def limit(trader, side, price=None, **more):
    fields = {"symbol": "BTCUSDT", "side": side, "type": "LIMIT", "timeInForce": "GTC", "quantity": 0.01}
    return trader.signed("POST", ORDER, **(fields | ({"price": price} if price else {}) | more))


def conditional(trader, kind, side, **more):
    return trader.signed("POST", ALGO, algoType="CONDITIONAL", symbol="BTCUSDT", type=kind, side=side, **more)


def now(trader, algo):
    return trader.signed("GET", ALGO, algoId=algo["algoId"])


def placed_by(trader, algo):
    return trader.signed("GET", ORDER, symbol="BTCUSDT", orderId=now(trader, algo)["actualOrderId"])


def position_of(trader):
    return sum(float(row["positionAmt"]) for row in trader.signed("GET", "/fapi/v3/positionRisk"))


def code_of(trader, method, path, **fields):
    return trader.call(method, path, {"symbol": "BTCUSDT", "timestamp": now_ms()} | fields, signed=True).json().get("code")


def test_a_trailing_stop_follows_the_last_price_from_its_activation_price(market):
    stop = conditional(market.taker, "TRAILING_STOP_MARKET", "SELL", quantity=0.01, activatePrice=60_500, callbackRate=1)
    assert (stop["orderType"], stop["activatePrice"], stop["callbackRate"]) == ("TRAILING_STOP_MARKET", "60500.00000000", "1.00000000")
    market.quote("BUY", 58_000)
    for price in (59_000, 60_500, 61_000, 60_391):
        trade(market, "BUY", price)
    assert now(market.taker, stop)["algoStatus"] == "NEW"
    trade(market, "BUY", 60_390)
    assert (now(market.taker, stop)["algoStatus"], float(placed_by(market.taker, stop)["avgPrice"])) == ("FINISHED", 58_000)


def test_a_trailing_stop_on_the_mark_price_ignores_trades(market):
    stop = conditional(market.taker, "TRAILING_STOP_MARKET", "BUY", quantity=0.01, callbackRate=0.1, workingType="MARK_PRICE")
    trade(market, "BUY", 61_000)
    market.quote("SELL", 61_000)
    assert now(market.taker, stop)["algoStatus"] == "NEW"
    market.feeds.price = 60_060
    wait_until(lambda: now(market.taker, stop)["algoStatus"] == "FINISHED")
    market.feeds.price = 60_000


def test_a_gte_gtc_stop_ends_with_its_position(market):
    fields = {"triggerPrice": 59_000, "closePosition": True}
    assert code_of(market.taker, "POST", ALGO, algoType="CONDITIONAL", type="STOP_MARKET", side="SELL", timeInForce="GTE_GTC", **fields) == -4509
    early = conditional(market.taker, "STOP_MARKET", "SELL", timeInForce="GTE_GTC", triggerPrice=59_000, quantity=0.01, reduceOnly=True)
    trade(market, "BUY", 60_000, 0.02)
    bound = conditional(market.taker, "STOP_MARKET", "SELL", timeInForce="GTE_GTC", **fields)
    lasting = conditional(market.taker, "STOP_MARKET", "SELL", **fields)
    trade(market, "SELL", 60_000)
    assert (now(market.taker, bound)["algoStatus"], bound["timeInForce"]) == ("NEW", "GTE_GTC")
    trade(market, "SELL", 60_000, 0.02)  # reverses the position
    assert [now(market.taker, one)["algoStatus"] for one in (early, bound, lasting)] == ["EXPIRED", "EXPIRED", "NEW"]


@pytest.mark.parametrize("time_in_force", ["FOK", "GTX", "GTD", "GTE_GTC", "NONSENSE"])
def test_an_order_without_a_limit_ignores_a_time_in_force_that_cannot_apply(market, time_in_force):
    stop = conditional(market.taker, "STOP_MARKET", "SELL", quantity=0.01, triggerPrice=59_000, timeInForce=time_in_force)
    assert (stop["algoStatus"], stop["timeInForce"]) == ("NEW", "GTC")
    market.quote("SELL", 60_000, 0.01)
    assert limit(market.taker, "BUY", type="MARKET", timeInForce=time_in_force, workingType="LAST_PRICE")["status"] == "FILLED"


def test_price_match_takes_the_price_from_the_book(market):
    assert code_of(market.taker, "POST", ORDER, side="BUY", type="LIMIT", timeInForce="GTC", quantity=0.01, priceMatch="QUEUE") == -5041
    for level in range(5):
        market.quote("BUY", 59_900 - level)
    market.quote("SELL", 60_100)
    order = limit(market.taker, "BUY", priceMatch="QUEUE_5")
    assert (order["price"], order["priceMatch"]) == ("59896.00000000", "QUEUE_5")
    same = {"symbol": "BTCUSDT", "orderId": order["orderId"], "side": "BUY", "quantity": 0.01}
    priced = market.taker.signed("PUT", ORDER, price=59_000, modifyId=7, **same)
    assert (priced["priceMatch"], priced["modifyId"]) == ("NONE", 7)
    assert float(market.taker.signed("PUT", ORDER, priceMatch="OPPONENT", **same)["avgPrice"]) == 60_100


def test_a_triggered_order_keeps_its_options(market):
    date = now_ms() // 1000 * 1000 + 3_600_000
    market.quote("BUY", 59_000)
    market.quote("SELL", 61_000)
    stop = {"quantity": 0.01, "triggerPrice": 60_100}
    dated = conditional(market.taker, "STOP", "BUY", priceMatch="QUEUE", timeInForce="GTD", goodTillDate=date + 999, **stop)
    making = conditional(market.taker, "STOP", "BUY", price=59_500, timeInForce="GTX", **stop)
    taking = conditional(market.taker, "STOP", "BUY", price=61_000, timeInForce="GTX", **stop)
    trade(market, "BUY", 60_100)
    order = placed_by(market.taker, dated)
    assert (order["price"], order["timeInForce"], order["goodTillDate"]) == ("59000.00000000", "GTD", date)
    assert placed_by(market.taker, making)["timeInForce"] == "GTX"
    assert now(market.taker, taking)["algoStatus"] == "REJECTED"


def test_a_modification_cancels_an_order_that_is_used_up_or_would_take(market):
    resting = market.quote("BUY", 59_000, 0.03)
    limit(market.taker, "SELL", 59_000, quantity=0.02)
    change = {"orderId": resting["orderId"], "price": 59_000, "quantity": 0.02}
    assert code_of(market.maker, "PUT", ORDER, side="SELL", **change) == -1130
    assert code_of(market.maker, "PUT", ORDER, side="BUY", reduceOnly=True, **change) == -5047
    assert market.maker.signed("GET", "/fapi/v1/openOrder", symbol="BTCUSDT", orderId=resting["orderId"])["status"] == "PARTIALLY_FILLED"
    assert market.maker.signed("PUT", ORDER, symbol="BTCUSDT", side="BUY", **change)["status"] == "CANCELED"
    assert code_of(market.maker, "GET", "/fapi/v1/openOrder", orderId=resting["orderId"]) == -2013

    market.quote("SELL", 60_000)
    post_only = limit(market.taker, "BUY", 59_000, timeInForce="GTX")
    moved = market.taker.signed("PUT", ORDER, symbol="BTCUSDT", orderId=post_only["orderId"], side="BUY", price=60_000, quantity=0.01)
    assert (moved["status"], market.taker.signed("GET", "/fapi/v1/openOrders")) == ("CANCELED", [])


def test_a_countdown_covers_only_its_contract(market):
    limit(market.taker, "BUY", 59_000)
    spot = market.taker.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity=0.01, price=50_000)
    market.taker.signed("POST", "/api/v3/countdownCancelAll", countdownTime=600_000)
    assert market.taker.signed("POST", "/fapi/v1/countdownCancelAll", symbol="BTCUSDT", countdownTime=1) == {"symbol": "BTCUSDT", "countdownTime": "1"}
    wait_until(lambda: market.taker.signed("GET", "/fapi/v1/openOrders") == [])
    assert [order["orderId"] for order in market.taker.signed("GET", "/api/v3/openOrders")] == [spot["orderId"]]


@pytest.mark.parametrize(("fields", "code"), [
    ({"timeInForce": "NONSENSE", "price": 59_000}, -1115),
    ({"type": "MARKET", "priceMatch": "QUEUE"}, -5038),
    ({"timeInForce": "GTE_GTC", "price": 59_000}, -1115),
    ({"priceMatch": "NONSENSE"}, -5037),
    ({"priceMatch": "QUEUE", "price": 59_000}, -1106),
    ({"timeInForce": "GTD", "price": 59_000}, -1102),
    ({"timeInForce": "GTD", "price": 59_000, "goodTillDate": 1}, -5040),
    ({"price": 59_000, "goodTillDate": 4_000_000_000_000}, -1106),
    ({"price": 600_000}, -4016),
    ({"side": "SELL", "price": 6_000}, -4024),
    ({"price": 59_000, "quantity": "5" + "0" * 15}, -4005),
    ({"price": 59_000, "reduceOnly": True}, -2022),
    ({"price": 59_000, "positionSide": "LONG"}, -4061),
    ({"priceMatch": "OPPONENT"}, -5041),
])
def test_order_and_order_test_refuse_the_same(market, fields, code):
    order = {"side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": 0.01} | fields
    assert [code_of(market.taker, "POST", path, **order) for path in (ORDER, ORDER + "/test")] == [code, code]


@pytest.fixture
def strict_market(market):
    """The band is 5 % around the mark on both sides, and the min notional is 100."""
    def set_filters(min_notional, *multipliers):
        names = ("bidMultiplierUp", "bidMultiplierDown", "askMultiplierUp", "askMultiplierDown")
        operator = Rest(market.exchange.address, market.exchange.keys["admin"])
        operator.signed("PUT", "/admin/v1/symbol/filters", symbol="BTCUSDT.P", minNotional=min_notional, **dict(zip(names, multipliers, strict=True)))

    set_filters(100, "1.05", "0.95", "1.05", "0.95")
    yield market
    set_filters(0, "1.15", "0", "0", "0.85")


def test_a_band_error_says_where_the_price_is(strict_market):
    for side, resting in (("BUY", 59_000), ("SELL", 61_000)):
        order = {"side": side, "type": "LIMIT", "timeInForce": "GTC", "quantity": 0.01}
        changed = {"side": side, "quantity": 0.01, "orderId": limit(strict_market.taker, side, resting)["orderId"]}
        for price, code in ((66_000, -4016), (54_000, -4024)):
            requests = (("POST", ORDER, order), ("POST", ORDER + "/test", order), ("PUT", ORDER, changed))
            assert [code_of(strict_market.taker, method, path, **fields, price=price) for method, path, fields in requests] == [code] * 3, (side, price)


def test_order_test_knows_the_book_and_the_account_but_needs_no_margin(strict_market):
    taker = strict_market.taker
    strict_market.quote("SELL", 60_100)
    limit(taker, "BUY", 59_000, newClientOrderId="taken")
    bid = {"side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": 0.01, "price": 59_000}
    for order, code in (({"side": "BUY", "type": "MARKET", "quantity": 0.001}, -4164), (bid | {"timeInForce": "GTX", "price": 60_100}, -5022),
                        (bid | {"newClientOrderId": "taken"}, -4116)):
        assert [code_of(taker, "POST", path, **order) for path in (ORDER + "/test", ORDER)] == [code, code]
    taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=1)
    assert [code_of(taker, "POST", path, **bid | {"quantity": 5}) for path in (ORDER + "/test", ORDER)] == [None, -2019]
    taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=20)


def test_refusals_of_conditional_orders(market):
    stop = {"algoType": "CONDITIONAL", "side": "SELL", "quantity": 0.01}
    assert code_of(market.taker, "POST", ALGO, type="STOP", price=59_000, triggerPrice=59_000, timeInForce="NONSENSE", **stop) == -1115
    trailing = stop | {"type": "TRAILING_STOP_MARKET", "callbackRate": 1}
    for fields, code in (({"callbackRate": 10.1}, -2007), ({"activatePrice": 59_000}, -2021), ({"closePosition": True}, -4136)):
        assert code_of(market.taker, "POST", ALGO, **(trailing | fields)) == code


def test_an_unfillable_fok_order_expires_by_default(market):
    assert limit(market.taker, "BUY", 59_000, timeInForce="FOK", newOrderRespType="RESULT")["status"] == "EXPIRED"


def test_new_installations_reject_an_unfillable_fok_order(tmp_path):
    settings = tmp_path / "exchange.toml"  # without the reserve, which this machine's disk may lack, and with one operator
    settings.write_text((pathlib.Path(__file__).parents[2] / "deploy/exchange.toml").read_text().replace("disk_reserve_mib", "# disk_reserve_mib").replace("separate_duties", "# separate_duties"))
    market = Market(Exchange("--dev-feeds", "--config", str(settings)))
    try:
        market.quote("SELL", 60_000, 0.01)
        assert code_of(market.taker, "POST", ORDER, side="BUY", type="LIMIT", timeInForce="FOK", price=60_000, quantity=0.02) == -5021
        assert limit(market.taker, "BUY", 60_000, timeInForce="FOK")["status"] == "FILLED"
    finally:
        market.stop()
