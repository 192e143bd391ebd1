"""Compares docs/reference/openapi.yaml with the running exchange: every operation with every parameter, and
every response with its schema."""

import functools
import itertools
import json
import subprocess

import pytest
from documents import OPENAPI, check, endpoint_table, is_futures_path, open_objects, operations, resolve, validator
from exchange import LOCKSTEP, Exchange, wait_until
from openapi_spec_validator import validate
from rest import Rest, now_ms

DOCUMENT = "openapi.yaml"
NON_BINANCE_OPERATIONS = {("get", "/healthz"), ("get", "/leaderz"), ("get", "/metrics")}
SYMBOL = "BTCUSDT"
OPERATIONS = list(operations(OPENAPI))


def test_the_document_is_valid_and_strict():
    validate(OPENAPI)
    assert list(open_objects(OPENAPI)) == []


def test_the_document_matches_the_endpoint_table():
    table = {(row.method, row.path): row for row in endpoint_table() if row.path and not is_futures_path(row.path)}
    document = {(method, path): operation for method, path, operation in OPERATIONS}
    assert set(document) - NON_BINANCE_OPERATIONS == set(table)
    for key, row in table.items():
        assert document[key]["x-weight"] == row.weight, key
        assert ("security" in document[key]) == row.signed, key


class Caller:
    """Calls operations by their id, checks the responses, and records which parameters were used."""

    def __init__(self, rest, document=OPENAPI, name=DOCUMENT):
        self.rest = rest
        self.document = document
        self.name = name
        self.by_id = {operation["operationId"]: (method, path, operation) for method, path, operation in operations(document)}
        self.tried = {}

    def __call__(self, operation_id, status=200, /, **parameters):
        method, path, operation = self.by_id[operation_id]
        signed = "security" in operation
        if signed:
            parameters = {"timestamp": now_ms()} | parameters
        documented = {parameter["name"]: parameter for parameter in (resolve(each, self.document) for each in operation.get("parameters", []))}
        assert set(parameters) <= set(documented), operation_id
        if status == 200:
            assert {name for name, one in documented.items() if one.get("required")} <= set(parameters) | {"signature"}, operation_id
            for name, value in parameters.items():
                assert validator(documented[name]["schema"], self.name).is_valid(value), (operation_id, name, value)
        response = self.rest.call(method, path, parameters, signed)
        return self.checked(operation_id, response, status, parameters)

    def checked(self, operation_id, response, status, parameters=()):
        what = f"{operation_id} {dict(parameters)}"
        assert response.status_code == status, f"{what}: {response.text}"
        spec = resolve(self.by_id[operation_id][2]["responses"][str(status)], self.document)
        for name, header in spec.get("headers", {}).items():
            assert validator(resolve(header, self.document)["schema"], self.name).is_valid(response.headers.get(name)), f"{what}: {name}"
        (media, content), *_ = spec["content"].items()
        assert response.headers["Content-Type"].split(";")[0] == media
        body = json.loads(response.text) if media == "application/json" else response.text.strip() if operation_id in ("health", "leader") else response.text
        check(content["schema"], self.name, body, what)
        self.tried.setdefault((operation_id, status), set()).update(parameters)
        return body


@pytest.fixture(scope="module")
def own_exchange():
    """A separate exchange: these tests need their own market, and use so much request weight that
    they would disturb other tests."""
    exchange = Exchange()
    yield exchange
    assert exchange.stop() == 0


def limit(side, price, quantity="0.01", **others):
    return {"symbol": SYMBOL, "side": side, "type": "LIMIT", "timeInForce": "GTC", "quantity": quantity, "price": price} | others


def one_level_behind(prefix=""):
    """Returns the parameters that peg an order to the second best price on its own side."""
    peg = f"{prefix}Peg" if prefix else "peg"
    return {f"{peg}PriceType": "PRIMARY_PEG", f"{peg}OffsetType": "PRICE_LEVEL", f"{peg}OffsetValue": 1}


def walk_orders(call, taker):
    kept = {"selfTradePreventionMode": "NONE", "strategyId": 1, "strategyType": 1_000_000, "recvWindow": 5000}
    ack = call("placeOrder", **limit("BUY", "50000", newOrderRespType="ACK", newClientOrderId="of-the-walk", nonce="1", **kept))
    result = call("placeOrder", **limit("BUY", "50001", newOrderRespType="RESULT"))
    full = call("placeOrder", **limit("SELL", "60000", "0.1"))
    call("placeOrder", symbol=SYMBOL, side="SELL", type="LIMIT_MAKER", quantity="0.01", price="60001")
    bought = taker.signed("POST", "/api/v3/order", symbol=SYMBOL, side="BUY", type="MARKET", quantity="0.02")
    assert bought["status"] == "FILLED"
    sold = call("placeOrder", symbol=SYMBOL, side="SELL", type="MARKET", quoteOrderQty="100")
    assert sold["fills"]
    expired = call("placeOrder", **limit("SELL", "50001", "1", timeInForce="IOC"))
    assert expired["status"] == "EXPIRED" and expired["expiryReason"]
    prevented = call("placeOrder", **limit("BUY", "60000", selfTradePreventionMode="EXPIRE_TAKER", newOrderRespType="FULL"))
    assert prevented["status"] == "EXPIRED_IN_MATCH" and prevented["preventedQuantity"]
    match, = call("myPreventedMatches", symbol=SYMBOL, orderId=prevented["orderId"], fromPreventedMatchId=0, limit=5, recvWindow=5000)
    assert (match["takerOrderId"], match["takerPreventedQuantity"], match["selfTradePreventionMode"]) == (prevented["orderId"], "0.01000000", "EXPIRE_TAKER")
    for named in ({"preventedMatchId": match["preventedMatchId"]}, {"orderId": match["makerOrderId"]}):
        assert call("myPreventedMatches", symbol=SYMBOL, **named) == [match]
    tests = itertools.chain([limit("BUY", "50000", newClientOrderId="tried", newOrderRespType="ACK", computeCommissionRates=True, **kept)],
                            [limit("BUY", "50000"), {"symbol": SYMBOL, "side": "BUY", "type": "MARKET", "quoteOrderQty": "100"}])
    for parameters in tests:
        call("testOrder", **parameters)
    stop = {"symbol": SYMBOL, "side": "SELL", "type": "STOP_LOSS", "quantity": "0.01", "stopPrice": "40000"}
    waiting = call("placeOrder", **stop, newOrderRespType="RESULT")
    stop["trailingDelta"] = 100
    assert call("placeOrder", **stop, newOrderRespType="RESULT")["trailingDelta"] == 100
    call("testOrder", **stop)
    assert call("cancelReplace", **stop, cancelReplaceMode="STOP_ON_FAILURE", cancelOrderId=waiting["orderId"])["cancelResponse"]["stopPrice"]
    iceberg = limit("BUY", "48000", "0.02", icebergQty="0.01")
    shown = call("placeOrder", **iceberg, newOrderRespType="RESULT")
    assert shown["icebergQty"] == "0.01000000"
    call("testOrder", **iceberg)
    call("cancelReplace", **iceberg, cancelReplaceMode="STOP_ON_FAILURE", cancelOrderId=shown["orderId"])
    # The bids are at 50,000 and 48,000.
    pegged = {"symbol": SYMBOL, "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01"} | one_level_behind()
    found = call("placeOrder", **pegged, newOrderRespType="RESULT")
    assert (found["price"], found["peggedPrice"]) == ("0.00000000", "48000.00000000")
    call("testOrder", **pegged)
    call("cancelReplace", **pegged, cancelReplaceMode="STOP_ON_FAILURE", cancelOrderId=found["orderId"])
    for order in (ack, result, full, sold, expired, prevented, waiting, shown, found):
        call("orderStatus", symbol=SYMBOL, orderId=order["orderId"], recvWindow=5000)
    call("orderStatus", symbol=SYMBOL, origClientOrderId="of-the-walk")
    call("amendOrder", symbol=SYMBOL, orderId=full["orderId"], newQty="0.05", nonce="1", recvWindow=5000)
    rest = limit("BUY", "49000", "0.02")
    call("placeOrder", **rest, newClientOrderId="to-amend")
    call("amendOrder", symbol=SYMBOL, origClientOrderId="to-amend", newQty="0.01", newClientOrderId="amended")
    call("amendOrder", 400, symbol=SYMBOL, origClientOrderId="amended", newQty="0.5")
    amended = call("orderStatus", symbol=SYMBOL, origClientOrderId="amended")["orderId"]
    change, = call("amendments", symbol=SYMBOL, orderId=amended, fromExecutionId=0, limit=10, recvWindow=5000)
    assert (change["origQty"], change["newQty"], change["origClientOrderId"], change["newClientOrderId"]) == ("0.02000000", "0.01000000", "to-amend", "amended")
    assert call("amendments", symbol=SYMBOL, orderId=amended, fromExecutionId=change["executionId"] + 1) == []
    for parameters in ({}, {"symbol": SYMBOL, "recvWindow": 5000}):
        assert call("openOrders", **parameters)
    one_day_ms = 24 * 3600 * 1000
    call("allOrders", symbol=SYMBOL, orderId=0, limit=5, recvWindow=5000)
    assert call("allOrders", symbol=SYMBOL, startTime=now_ms() - one_day_ms // 2, endTime=now_ms())
    replaced = call("cancelReplace", **limit("BUY", "49001", **kept), cancelReplaceMode="STOP_ON_FAILURE", cancelOrigClientOrderId="amended",
                    cancelNewClientOrderId="the-cancel", newClientOrderId="the-new", cancelRestrictions="ONLY_NEW", orderRateLimitExceededMode="DO_NOTHING",
                    newOrderRespType="RESULT", nonce="1")
    new_id = replaced["newOrderResponse"]["orderId"]
    again = call("cancelReplace", symbol=SYMBOL, side="BUY", type="MARKET", quoteOrderQty="100", cancelReplaceMode="ALLOW_FAILURE", cancelOrderId=new_id)
    assert again["newOrderResponse"]["status"] == "FILLED"
    # Three cases: both the cancel and the new order fail; only the cancel fails; the request is
    # invalid.
    gone = {"cancelReplaceMode": "STOP_ON_FAILURE", "cancelOrderId": new_id}
    assert call("cancelReplace", 400, **limit("BUY", "49001"), **gone)["data"]["newOrderResponse"] is None
    call("cancelReplace", 409, **limit("BUY", "49001"), **(gone | {"cancelReplaceMode": "ALLOW_FAILURE"}))
    assert "data" not in call("cancelReplace", 400, **limit("BUY", "0"), **gone)
    call("cancelOrder", symbol=SYMBOL, orderId=full["orderId"], cancelRestrictions="ONLY_PARTIALLY_FILLED", nonce="1", recvWindow=5000)
    call("cancelOrder", symbol=SYMBOL, origClientOrderId="of-the-walk", newClientOrderId="its-cancel")
    assert {order["side"] for order in call("cancelOpenOrders", symbol=SYMBOL, side="SELL")} == {"SELL"}
    assert call("cancelOpenOrders", symbol=SYMBOL, nonce="1", recvWindow=5000)
    order = '{"side":"BUY","type":"LIMIT","timeInForce":"GTC","quantity":"0.01","price":"41000","newClientOrderId":"%s"}'
    placed = call("placeBatch", symbol=SYMBOL, batchOrders=f"[{order % 'one'},{order % 'two'},{order % 'two'}]", nonce="1", recvWindow=5000)
    assert ["orderId" in response for response in placed] == [True, True, False]
    cancelled = call("cancelBatch", symbol=SYMBOL, orderIdList=f"[{placed[0]['orderId']}]", nonce="1", recvWindow=5000)
    cancelled += call("cancelBatch", symbol=SYMBOL, origClientOrderIdList='["two"]')
    assert [order["status"] for order in cancelled] == ["CANCELED", "CANCELED"]
    assert call("cancelAllAfter", countdownTime=0, nonce="1", recvWindow=5000)
    return full["orderId"]


def walk_lists(call):
    """The last price is 60,000; nothing trades."""
    others = {"selfTradePreventionMode": "NONE", "newOrderRespType": "RESULT", "nonce": "1", "recvWindow": 5000}

    def names(prefix):
        return {f"{prefix}IcebergQty": "0.01", f"{prefix}StrategyId": 1, f"{prefix}StrategyType": 1_000_000, f"{prefix}ClientOrderId": prefix}

    def place_bids():
        for price in ("40500", "40400"):
            call("placeOrder", **limit("BUY", price))

    above = {"aboveType": "TAKE_PROFIT_LIMIT", "abovePrice": "69000", "aboveStopPrice": "70000", "aboveTrailingDelta": 100, "aboveTimeInForce": "GTC"}
    below = {"belowType": "STOP_LOSS_LIMIT", "belowPrice": "39000", "belowStopPrice": "40000", "belowTrailingDelta": 100, "belowTimeInForce": "GTC"}
    above |= names("above") | one_level_behind("above")
    below |= names("below") | one_level_behind("below")
    pair = {"symbol": SYMBOL, "side": "SELL", "quantity": "0.01"}
    oco = call("placeOco", **pair, **above, **below, listClientOrderId="the-oco", **others)
    assert [order["status"] for order in oco["orderReports"]] == ["NEW", "NEW"]
    limit_leg = {"aboveType": "LIMIT_MAKER", "abovePrice": "70000"}
    full = call("placeOco", **pair, **limit_leg, belowType="STOP_LOSS", belowStopPrice="40000", newOrderRespType="FULL")
    old = call("placeOldOco", **pair, price="70000", stopPrice="40000", trailingDelta=100, stopLimitPrice="39000", stopLimitTimeInForce="GTC",
               listClientOrderId="the-old-oco", **others, **names("limit"), **names("stop"))
    working = {"symbol": SYMBOL, "workingType": "LIMIT", "workingSide": "BUY", "workingPrice": "41000", "workingQuantity": "0.01", "workingTimeInForce": "GTC"}
    pending = {"pendingSide": "SELL", "pendingQuantity": "0.01"}

    def renamed(leg):
        return {"pending" + name[0].upper() + name[1:]: value for name, value in leg.items()} | {f"pending{next(iter(leg))[:5].capitalize()}ClientOrderId": "p" + next(iter(leg))[:5]}

    single = {name.replace("below", "pending"): value for name, value in below.items()} | {"pendingClientOrderId": "pending"}
    place_bids()
    oto = call("placeOto", **working, **names("working"), **one_level_behind("working"), **pending, **single, listClientOrderId="the-oto", **others)
    assert [order["status"] for order in oto["orderReports"]] == ["NEW", "PENDING_NEW"]
    again = names("working") | one_level_behind("working") | {"workingClientOrderId": "working-again"}
    otoco = call("placeOtoco", **working, **again, **pending, **renamed(above), **renamed(below), listClientOrderId="the-otoco", **others)
    assert len(otoco["orders"]) == 3
    assert call("placeOco", 400, **pair, **limit_leg, belowType="LIMIT_MAKER", belowPrice="1")["code"] == -1168

    by_id = call("orderList", orderListId=oco["orderListId"], recvWindow=5000)
    assert by_id == call("orderList", origClientOrderId="the-oco") == {name: value for name, value in oco.items() if name != "orderReports"}
    lists = [oco, full, old, oto, otoco]
    assert [one["orderListId"] for one in call("openOrderLists", recvWindow=5000)] == [one["orderListId"] for one in lists]
    cancelled = call("cancelOrderList", symbol=SYMBOL, orderListId=otoco["orderListId"], listClientOrderId="the-otoco", newClientOrderId="gone", nonce="1", recvWindow=5000)
    assert {order["clientOrderId"] for order in cancelled["orderReports"]} == {"gone"}
    assert len([one for one in call("cancelOpenOrders", symbol=SYMBOL) if "orderReports" in one]) == 4
    del pending["pendingQuantity"]
    place_bids()
    for kind, legs in (("placeOpo", single), ("placeOpoco", renamed(above) | renamed(below))):
        paid = call(kind, **working, **again, **pending, **legs, listClientOrderId="paid", **others)
        assert [order["status"] for order in paid["orderReports"]][1:] == ["PENDING_NEW"] * (len(paid["orders"]) - 1)
        call("cancelOrderList", symbol=SYMBOL, orderListId=paid["orderListId"])
    assert len(call("allOrderLists", fromId=old["orderListId"], limit=2, recvWindow=5000)) == 2
    assert len(call("allOrderLists", startTime=now_ms() - 3_600_000, endTime=now_ms())) == 7


def walk_account(call, order_id):
    one_day_ms = 24 * 3600 * 1000
    assert call("myTrades", symbol=SYMBOL, orderId=order_id, recvWindow=5000)
    assert call("myTrades", symbol=SYMBOL, fromId=0, limit=3)
    assert call("myTrades", symbol=SYMBOL, startTime=now_ms() - one_day_ms // 2, endTime=now_ms())
    assert len(call("account", recvWindow=5000)["balances"]) == 3
    call("account", omitZeroBalances=True)
    assert len(call("orderRateLimit", recvWindow=5000)) == 2
    call("commission", symbol=SYMBOL, recvWindow=5000)
    assert len(call("tradeFees", recvWindow=5000)) == 2
    assert call("delistSchedule", recvWindow=5000) == []
    assert [fee["symbol"] for fee in call("tradeFees", symbol=SYMBOL)] == [SYMBOL]
    assert call("myFilters", symbol=SYMBOL, recvWindow=5000)["symbolFilters"] == call("exchangeInfo", symbol=SYMBOL)["symbols"][0]["filters"]
    allowed = {name for name, value in call("apiRestrictions", recvWindow=5000).items() if value}
    assert allowed == {"enableReading", "enableSpotAndMarginTrading", "enableFutures", "permitsUniversalTransfer", "enableWithdrawals", "enableInternalTransfer"}
    assert set(call("assetDetail", recvWindow=5000)) == {balance["asset"] for balance in call("account")["balances"]}
    assert list(call("assetDetail", asset="BTC")) == ["BTC"]
    assert (call("accountInfo", recvWindow=5000)["vipLevel"], call("accountStatus", recvWindow=5000)) == (0, {"data": "Normal"})
    held = {(one["asset"], one["free"], one["locked"]) for one in call("account", omitZeroBalances=True)["balances"]}
    assert {(one["asset"], one["free"], one["locked"]) for one in call("userAssets", recvWindow=5000)} == held
    assert [one["asset"] for one in call("userAssets", asset="BTC", needBtcValuation=False)] == ["BTC"]
    assert "'needBtcValuation'" in call("userAssets", 400, needBtcValuation=True)["msg"]
    assert call("systemStatus") == {"status": 0, "msg": "normal"}


def walk_market(call):
    call("ping")
    call("time")
    both = '["BTCUSDT","ETHUSDT"]'
    for parameters in ({}, {"symbol": SYMBOL}, {"symbols": both, "showPermissionSets": False}, {"permissions": "SPOT", "symbolStatus": "TRADING"}):
        assert call("exchangeInfo", **parameters)["symbols"]
    call("placeOrder", **limit("BUY", "50000"))
    call("placeOrder", **limit("SELL", "60000"))
    wait_until(lambda: call("depth", symbol=SYMBOL)["asks"])
    assert call("depth", symbol=SYMBOL, limit=5, symbolStatus="TRADING")["bids"]
    assert call("trades", symbol=SYMBOL, limit=2)
    assert call("tradesV1", symbol=SYMBOL, limit=2) == call("trades", symbol=SYMBOL, limit=2)
    assert call("historicalTrades", symbol=SYMBOL, fromId=1, limit=2)
    half_a_day = {"startTime": now_ms() - 12 * 3600 * 1000, "endTime": now_ms()}
    assert call("aggregateTrades", symbol=SYMBOL, fromId=1, limit=2)
    assert call("aggregateTrades", symbol=SYMBOL, **half_a_day)
    for operation in ("klines", "uiKlines"):
        assert call(operation, symbol=SYMBOL, interval="1m", timeZone="0", limit=10)
        assert call(operation, symbol=SYMBOL, interval="1M")
        call(operation, symbol=SYMBOL, interval="1s", **half_a_day)
    call("averagePrice", symbol=SYMBOL)
    assert call("marketStatus", symbol=SYMBOL) == {"symbol": SYMBOL, "tradingStatus": "TRADING"}
    for operation in ("ticker24h", "tickerPrice", "bookTicker"):
        for parameters in ({}, {"symbol": SYMBOL}, {"symbols": both}, {"symbolStatus": "TRADING"}):
            assert call(operation, **parameters)
    for operation, size in (("windowTicker", {"windowSize": "3h"}), ("dayTicker", {"timeZone": "8"})):
        for parameters in ({"symbol": SYMBOL}, {"symbols": both}, {"symbol": SYMBOL, "type": "MINI", "symbolStatus": "TRADING"} | size):
            assert call(operation, **parameters)
    assert call("tickerPrice", symbolStatus="HALT") == []
    assert call("bookTicker", 400, symbol=SYMBOL, symbolStatus="BREAK")["code"] == -1220
    for parameters in ({}, {"symbol": SYMBOL}):
        call("ticker24h", type="MINI", **parameters)


def walk_startup(call):
    for operation in ("dapiPing", "dapiTime", "dapiExchangeInfo"):
        call(operation)
    for operation in ("currencies", "marginPairs", "isolatedMarginPairs", *(one["operationId"] for _, _, one in OPERATIONS if one["tags"] == ["absent"])):
        call(operation, recvWindow=5000)
    assert call("allocations", symbol=SYMBOL, orderId=1, fromAllocationId=1, startTime=1, endTime=2, limit=5, recvWindow=5000) == []
    assert call("allocations", 400, symbol="NOSUCH")["code"] == -1121
    call("health")
    call("leader")  # a node without a cluster is its own leader
    call("metrics")


def walk_wallet(call, operator):
    call = functools.partial(call, recvWindow=5000)
    address = {"network": "PLAY", "address": "play-one", "addressTag": "7"}
    operator.signed("PUT", "/admin/v1/custody/terms", asset="BTC", network="PLAY", withdrawalFee="0.1", addressDelaySeconds=0)
    operator.signed("POST", "/admin/v1/custody/deposit-address", **address)
    operator.signed("POST", "/admin/v1/custody/withdrawal-address", accountId=call("account")["uid"], **address)
    assert call("currencies") and call("allowlist") and call("assetDetail")["BTC"]["withdrawFee"] == 0.1
    assert call("depositAddress", coin="BTC", network="PLAY")["tag"] == "7"
    assert [one["tag"] for one in call("depositAddresses", coin="BTC", network="PLAY")] == ["7"]
    operator.signed("POST", "/admin/v1/custody/deposit", externalId="one", asset="BTC", amount=1, **address)
    withdrawal = call("withdraw", coin="BTC", amount="1", withdrawOrderId="mine", walletType=0, name="home", transactionFeeFlag=True, **address)
    assert call("cancelWithdrawal", **withdrawal) == withdrawal
    call("disallowAddress", **address)
    page = {"startTime": 0, "endTime": now_ms() + 1000, "limit": 1}
    assert call("deposits", coin="BTC", status=1, txId="one", offset=0, **page)
    assert [one["transferType"] for one in call("deposits", coin="BTC", includeSource=True)] == [0, 1]
    operator.signed("POST", "/admin/v1/asset", asset="EUR", scale=2)
    operator.signed("POST", "/admin/v1/deposit", accountId=call("account")["uid"], asset="EUR", amount=5, source=70, number=1)
    assert call("fiatOrders", transactionType=0, beginTime=0, endTime=now_ms() + 1000, page=1, rows=5)["total"] == 1
    assert call("withdrawals", coin="BTC", status=1, withdrawOrderId="mine", idList=withdrawal["id"], offset=0, **page)
    assert call("statement", after=call("statement", **page)["next"], format="json", **page)["rows"]
    assert call("statement", 400, cluster="B")["code"] == -1130


def walk_proof(call, data):
    call("liabilityProof", 404)
    subprocess.run([LOCKSTEP, "inspect", "liabilities", data], check=True)
    assert call("liabilityProof", recvWindow=5000)["assets"]


# These operations need a user of the Auth service. test_custody.py compares them with the document.
OF_USERS = {"allowAddress", "subAccounts", "subAccountTransfer", "subAccountTransfers"}
# A standalone exchange rejects these operations. testing/system/transfers_test.cc tests them with two clusters.
BETWEEN_CLUSTERS = {"transfer", "transfers"}


def test_every_operation_matches_its_schema(own_exchange):
    call = Caller(Rest(own_exchange.address, own_exchange.keys["maker"]))
    taker = Rest(own_exchange.address, own_exchange.keys["taker"])
    order_id = walk_orders(call, taker)
    walk_lists(call)
    walk_account(call, order_id)
    walk_market(call)
    walk_startup(call)
    walk_wallet(call, Rest(own_exchange.address, own_exchange.keys["admin"]))
    walk_proof(call, own_exchange.data)
    for operation_id, (_, _, operation) in call.by_id.items():
        if operation_id in OF_USERS:
            continue
        if operation_id in BETWEEN_CLUSTERS:
            call(operation_id, 400)
            continue
        documented = {resolve(each, OPENAPI)["name"] for each in operation.get("parameters", [])} - {"signature", "cluster"}
        assert call.tried[operation_id, 200] >= documented, f"{operation_id}: a parameter was never sent"


SIGNED = [operation["operationId"] for _, _, operation in OPERATIONS if {"ApiKey": []} in operation.get("security", [])]


@pytest.mark.parametrize("operation_id", SIGNED)
def test_rejections_match_their_schemas(own_exchange, operation_id):
    call = Caller(Rest(own_exchange.address, own_exchange.keys["maker"]))
    call.rest.secret = "0" * 64
    if operation_id != "delistSchedule":  # the key suffices
        assert call(operation_id, 400)["code"] == -1022
    call.rest.key = "A" * 64
    assert call(operation_id, 401)["code"] == -2015


WITH_SYMBOL = [operation["operationId"] for _, _, operation in OPERATIONS
               if "security" not in operation and any(resolve(each, OPENAPI)["name"] == "symbol" for each in operation.get("parameters", []))]


@pytest.mark.parametrize("operation_id", WITH_SYMBOL)
def test_an_unknown_symbol_is_rejected(own_exchange, operation_id):
    call = Caller(Rest(own_exchange.address, own_exchange.keys["maker"]))
    assert call(operation_id, 400, symbol="NOSUCH")["code"] == -1121
