"""Compares docs/reference/openapi-futures.yaml with the running exchange, as test_openapi.py does for spot."""

import json
import time

import pytest
from documents import OPENAPI_FUTURES, ROOT, endpoint_table, is_futures_path, open_objects, operations, resolve
from exchange import Exchange, wait_until
from futures import FEEDS, Market
from openapi_spec_validator import validate
from rest import now_ms
from test_openapi import Caller

SYMBOL = "BTCUSDT"


def test_the_document_is_valid_and_strict():
    validate(OPENAPI_FUTURES, base_uri=(ROOT / "docs/reference/openapi-futures.yaml").as_uri())
    assert list(open_objects(OPENAPI_FUTURES)) == []


def test_the_document_matches_the_endpoint_table():
    table = {(row.method, row.path): row for row in endpoint_table() if is_futures_path(row.path)}
    document = {(method, path): operation for method, path, operation in operations(OPENAPI_FUTURES)}
    assert set(document) == set(table)
    for key, row in table.items():
        assert document[key]["x-weight"] == row.weight, key
        assert ("security" in document[key]) == row.signed, key


@pytest.fixture(scope="module")
def market():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


def caller(rest):
    return Caller(rest, OPENAPI_FUTURES, "openapi-futures.yaml")


def limit(side, price, quantity="0.01", **others):
    return {"symbol": SYMBOL, "side": side, "type": "LIMIT", "timeInForce": "GTC", "quantity": quantity, "price": price} | others


def last_hours():
    return {"startTime": now_ms() - 12 * 3600 * 1000, "endTime": now_ms() + 1000}


def walk_orders(call, other):
    every = {"positionSide": "BOTH", "reduceOnly": False, "selfTradePreventionMode": "EXPIRE_MAKER", "newOrderRespType": "RESULT", "priceMatch": "NONE",
             "closePosition": False, "priceProtect": False, "workingType": "CONTRACT_PRICE", "recvWindow": 5000}
    placed = call("placeFuturesOrder", **limit("BUY", "50000", newClientOrderId="mine", **every))
    for name in ({"orderId": placed["orderId"]}, {"origClientOrderId": "mine"}):
        assert call("futuresOrder", symbol=SYMBOL, recvWindow=5000, **name)["status"] == "NEW"
        assert call("futuresOpenOrder", symbol=SYMBOL, recvWindow=5000, **name)["orderId"] == placed["orderId"]
    assert call("futuresOrderRateLimit", recvWindow=5000)[-1]["rateLimitType"] == "ORDERS"
    assert call("futuresOpenOrders", symbol=SYMBOL, recvWindow=5000) == call("futuresOpenOrders")
    assert call("cancelFuturesOrder", symbol=SYMBOL, orderId=placed["orderId"], recvWindow=5000)["status"] == "CANCELED"
    call("placeFuturesOrder", **limit("BUY", "50000", newClientOrderId="again", timeInForce="GTX"))
    call("placeFuturesOrder", **limit("BUY", "50000", timeInForce="GTD", goodTillDate=now_ms() + 3_600_000))
    call("cancelFuturesOrder", symbol=SYMBOL, origClientOrderId="again")
    call("placeFuturesOrder", **limit("BUY", "50000"))
    call("cancelFuturesOrders", symbol=SYMBOL, recvWindow=5000)
    call("placeFuturesOrder", **limit("SELL", "60000", "0.5"))
    bought = other("placeFuturesOrder", symbol=SYMBOL, side="BUY", type="MARKET", quantity="0.3")
    assert (bought["status"], bought["avgPrice"]) == ("FILLED", "60000.00000000")
    half_a_day = last_hours() | {"recvWindow": 5000}
    assert call("futuresOrders", symbol=SYMBOL, limit=10, **half_a_day)
    assert call("futuresOrders", symbol=SYMBOL, orderId=placed["orderId"])
    assert call("futuresUserTrades", symbol=SYMBOL, limit=10, **half_a_day)
    assert call("futuresUserTrades", symbol=SYMBOL, fromId=0)
    assert other("futuresUserTrades", symbol=SYMBOL, orderId=bought["orderId"])
    call("futuresUserTrades", symbol=SYMBOL, orderId=placed["orderId"])


def walk_account(call):
    for operation in ("positionRisk2", "positionRisk3"):
        assert call(operation, symbol=SYMBOL, recvWindow=5000)[0]["positionAmt"] == "-0.30000000"
        call(operation)
    for operation in ("futuresAccount2", "futuresAccount3", "futuresBalance2", "futuresBalance3", "positionMode", "assetsMode"):
        call(operation, recvWindow=5000)
    call("leverageBrackets", symbol=SYMBOL, recvWindow=5000)
    call("futuresCommission", symbol=SYMBOL, recvWindow=5000)
    assert call("setLeverage", symbol=SYMBOL, leverage=25, recvWindow=5000)["leverage"] == 25
    assert call("symbolConfig", symbol=SYMBOL, recvWindow=5000)[0]["leverage"] == 25
    call("accountConfig", recvWindow=5000)
    assert call("adlQuantile", symbol=SYMBOL, recvWindow=5000)
    assert call("income", symbol=SYMBOL, incomeType="COMMISSION", limit=5, page=1, recvWindow=5000, **last_hours())
    call("futuresTransfer", asset="USDT", amount="10", type=2, recvWindow=5000)
    assert call("setPositionMode", 400, dualSidePosition=True)["code"] == -4067


def walk_settings(call):
    """Needs an account without positions."""
    call("setMarginType", symbol=SYMBOL, marginType="ISOLATED", recvWindow=5000)
    assert call("setMarginType", 400, symbol=SYMBOL, marginType="ISOLATED")["code"] == -4046
    call("placeFuturesOrder", symbol=SYMBOL, side="BUY", type="MARKET", quantity="0.01")
    call("positionMargin", symbol=SYMBOL, positionSide="BOTH", amount="5", type=1, recvWindow=5000)
    assert call("marginChanges", symbol=SYMBOL, type=1, limit=5, recvWindow=5000, **last_hours())
    call("placeFuturesOrder", symbol=SYMBOL, side="SELL", type="MARKET", quantity="0.01", reduceOnly=True)
    for is_hedged in (True, False):
        call("setPositionMode", dualSidePosition=is_hedged, recvWindow=5000)
    call("setMarginType", symbol=SYMBOL, marginType="CROSSED")


def walk_market(call):
    for operation in ("futuresPing", "futuresTime", "futuresInfo"):
        call(operation)
    for operation in ("premiumIndex", "futuresTicker24h", "futuresTickerPrice", "futuresTickerPrice2", "futuresBookTicker"):
        assert call(operation, symbol=SYMBOL)["symbol"] == SYMBOL
        assert [row["symbol"] for row in call(operation)] == [SYMBOL]
    wait_until(lambda: call("futuresDepth", symbol=SYMBOL)["asks"])
    call("futuresDepth", symbol=SYMBOL, limit=5)
    half_a_day = last_hours()
    assert call("futuresTrades", symbol=SYMBOL, limit=2)
    assert [trade["id"] for trade in call("futuresHistoricalTrades", symbol=SYMBOL, fromId=2, limit=2)] == [2, 3]
    assert call("futuresAggregateTrades", symbol=SYMBOL, fromId=1, limit=2)
    assert call("futuresAggregateTrades", symbol=SYMBOL, **half_a_day)
    assert call("futuresKlines", symbol=SYMBOL, interval="1m", limit=2, **half_a_day)
    first_candle = {"interval": "1s", "limit": 1} | half_a_day
    assert call("continuousKlines", pair=SYMBOL, contractType="PERPETUAL", **first_candle) == call("futuresKlines", symbol=SYMBOL, **first_candle) != []
    feeds = call("constituents", symbol=SYMBOL)["constituents"]
    assert [(feed["exchange"], feed["weight"]) for feed in feeds] == [(f"feed-{account}", "0.33333333") for account in FEEDS]
    for operation, name in (("markPriceKlines", "symbol"), ("indexPriceKlines", "pair"), ("premiumIndexKlines", "symbol")):
        wait_until(lambda operation=operation, name=name: call(operation, interval="1m", limit=2, **{name: SYMBOL}, **last_hours()) or time.sleep(0.2))
    call("openInterestHistory", symbol=SYMBOL, period="5m", limit=2, **half_a_day)
    call("fundingRates", symbol=SYMBOL, limit=2, **half_a_day)
    assert call("fundingInfo")[0]["fundingIntervalHours"] == 8
    assert call("marketStatus", symbol=SYMBOL)["tradingStatus"] == "TRADING"
    wait_until(lambda: call("openInterest", symbol=SYMBOL)["openInterest"] == "0.30000000" or time.sleep(0.2))
    call("fundPayment", symbol=SYMBOL, amount="500", recvWindow=5000)
    wait_until(lambda: call("insuranceBalance", symbol=SYMBOL)["assets"][0]["marginBalance"] == "500.00000000" or time.sleep(0.2))
    assert call("insuranceBalance")[0]["symbols"] == [SYMBOL]


def walk_changes(call):
    call("testFuturesOrder", recvWindow=5000, **limit("BUY", "50000"))
    orders = [limit("BUY", "50000", newClientOrderId="one"), limit("BUY", "50001", newClientOrderId="two"), limit("BUY", "0")]
    one, two, rejected = call("placeFuturesBatch", batchOrders=json.dumps(orders), recvWindow=5000)
    assert rejected["code"] < 0
    for price, name in (("50002", {"orderId": one["orderId"]}), ("50003", {"origClientOrderId": "one"})):
        changed = call("modifyFuturesOrder", symbol=SYMBOL, side="BUY", quantity="0.02", price=price, priceMatch="NONE", reduceOnly=False,
                       modifyId=1, recvWindow=5000, **name)
        assert (changed["orderId"], float(changed["price"])) == (one["orderId"], float(price))
        assert call("orderModifications", symbol=SYMBOL, limit=5, recvWindow=5000, **name, **last_hours())
    change = {"symbol": SYMBOL, "side": "BUY", "orderId": two["orderId"], "quantity": "0.005", "price": "50001"}
    assert call("modifyFuturesBatch", batchOrders=json.dumps([change]), recvWindow=5000)[0]["origQty"] == "0.00500000"
    for names in ({"orderIdList": json.dumps([one["orderId"]])}, {"origClientOrderIdList": '["two"]'}):
        assert call("cancelFuturesBatch", symbol=SYMBOL, recvWindow=5000, **names)[0]["status"] == "CANCELED"
    call("futuresCountdown", symbol=SYMBOL, countdownTime=0, recvWindow=5000)


def walk_triggers(call):
    stop = {"algoType": "CONDITIONAL", "symbol": SYMBOL, "side": "BUY", "triggerPrice": "70000", "recvWindow": 5000}
    first = call("placeAlgoOrder", type="STOP", quantity="0.01", price="70100", timeInForce="GTC", positionSide="BOTH", reduceOnly=True,
                 selfTradePreventionMode="NONE", **stop)
    second = call("placeAlgoOrder", type="STOP_MARKET", closePosition=True, workingType="MARK_PRICE", clientAlgoId="guard", **stop)
    third = call("placeAlgoOrder", type="STOP_MARKET", quantity="0.01", **stop)
    assert call("openAlgoOrders", symbol=SYMBOL, recvWindow=5000) == [first, second, third]
    assert call("openAlgoOrders", algoId=first["algoId"]) == [first]
    for name in ({"algoId": first["algoId"]}, {"clientAlgoId": "guard", "symbol": SYMBOL}):
        call("cancelAlgoOrder", recvWindow=5000, **name)
        assert call("algoOrder", recvWindow=5000, **name)["algoStatus"] == "CANCELED"
    call("cancelAlgoOrders", symbol=SYMBOL, recvWindow=5000)
    assert call("openAlgoOrders") == []
    assert call("futuresOpenOrders"), "resting orders must stay open"
    assert len(call("allAlgoOrders", symbol=SYMBOL, limit=10, page=1, recvWindow=5000, **last_hours())) == 3
    assert len(call("allAlgoOrders", symbol=SYMBOL, algoId=second["algoId"])) == 2
    call("placeAlgoOrder", algoType="CONDITIONAL", symbol=SYMBOL, side="BUY", type="TRAILING_STOP_MARKET", quantity="0.01", activatePrice="50000",
         callbackRate="1", priceProtect=True, priceMatch="NONE", timeInForce="GTD", goodTillDate=now_ms() + 3_600_000)
    call("cancelAlgoOrders", symbol=SYMBOL)
    assert call("placeFuturesOrder", 400, symbol=SYMBOL, side="BUY", type="STOP_MARKET", quantity="0.01")["code"] == -4120
    assert call("forceOrders", symbol=SYMBOL, autoCloseType="LIQUIDATION", limit=5, recvWindow=5000, **last_hours()) == []


def walk_keys(call, feed):
    for operation_id in ("openListenKey", "keepListenKey", "closeListenKey"):
        method, path, _ = call.by_id[operation_id]
        call.checked(operation_id, call.rest.call(method, path, {}), 200)
    # Use a number far ahead of the feed thread's, which numbers its prices by time. No later step needs the index.
    feed("feedPrice", symbol=SYMBOL, price="60000", feedTime=now_ms(), number=(now_ms() + 60_000) * 1_000_000, recvWindow=5000)
    call("feedPrice", 401, symbol=SYMBOL, price="60000")
    feed("placeFuturesOrder", 401, **limit("BUY", "50000"))
    feed("futuresBalance3", 401)


def test_every_operation_matches_its_schema(market):
    call, other, feed = caller(market.maker), caller(market.taker), caller(market.feeds.feeds[0])
    other.tried = feed.tried = call.tried
    call("placeFuturesOrder", **limit("BUY", "59000"))
    call("placeFuturesOrder", **limit("SELL", "60000", "0.5"))
    walk_settings(other)
    walk_orders(call, other)
    walk_changes(call)
    walk_triggers(call)
    walk_account(call)
    walk_market(call)
    walk_keys(call, feed)
    for operation_id, (_, _, operation) in call.by_id.items():
        documented = {resolve(each, OPENAPI_FUTURES)["name"] for each in operation.get("parameters", [])} - {"signature"}
        assert call.tried[operation_id, 200] >= documented, f"{operation_id}: a parameter was never sent"


def test_an_unknown_symbol_is_rejected(market):
    call = caller(market.maker)
    for operation_id in ("futuresDepth", "premiumIndex", "futuresKlines"):
        more = {"interval": "1m"} if operation_id == "futuresKlines" else {}
        assert call(operation_id, 400, symbol="NOSUCH", **more)["code"] == -1121
