"""Requests that Binance would serve, for test_sdk_walk.py. Together they use every parameter of Binance's Python SDKs.

A sample is a function from `call(verb, path, **parameters)`, which can prepare an order, to the request's parameters. The walk drops
the parameters that an operation does not have. Both markets trade at 60,000, and the account has an isolated long position."""

import functools
import itertools
import json
import time

SYMBOL = "BTCUSDT"
NUMBERS = itertools.count()


def new_id():
    return f"walk-{next(NUMBERS)}"


def in_an_hour():
    return int(time.time() + 3600) * 1000


def usual(_call, **others):
    """The sample of each request that SAMPLES does not list."""
    now = int(time.time()) * 1000
    return {"symbol": SYMBOL, "pair": SYMBOL, "startTime": now - 1_800_000, "endTime": now + 60_000, "limit": 5, "page": 1, "fromId": 1, "orderId": 1,
            "interval": "1m", "period": "5m", "timeZone": "0", "windowSize": "1h", "contractType": "PERPETUAL", "omitZeroBalances": True,
            "fromAllocationId": 1, "fromExecutionId": 1, "incomeType": "COMMISSION", "autoCloseType": "ADL", "algoType": "CONDITIONAL", "algoId": 1,
            "leverage": 25, "marginType": "ISOLATED", "dualSidePosition": False, "countdownTime": 0, "symbolStatus": "TRADING"} | others


def variants(function, *changes):
    """Returns one sample for each dictionary of changes. A value of None removes the parameter."""
    return [functools.partial(function, **change) for change in changes]


# ---- spot ----

PEG = {"pegPriceType": "PRIMARY_PEG", "pegOffsetType": "PRICE_LEVEL", "pegOffsetValue": 1}
LABELS = {"strategyId": 7, "strategyType": 1_000_000}
SHARED = {"symbol": SYMBOL, "newOrderRespType": "RESULT", "selfTradePreventionMode": "EXPIRE_TAKER"}
OF_LIST_ORDERS = ({"trailingDelta": 100}, {"icebergQty": "0.001"}, PEG)
OF_SPOT_ORDERS = ({"icebergQty": "0.001"}, PEG, {"type": "STOP_LOSS_LIMIT", "side": "SELL", "stopPrice": "59000", "trailingDelta": 100},
                  {"type": "MARKET", "quoteOrderQty": "100", "quantity": None, "price": None, "timeInForce": None})
SPOT_BID = {"symbol": SYMBOL, "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.002", "price": "59000"}


def spot_order(_call, **others):
    return SPOT_BID | SHARED | LABELS | {"newClientOrderId": new_id(), "computeCommissionRates": True} | others


def open_spot_order(call):
    placed = call("POST", "/api/v3/order", **SPOT_BID)
    return {"symbol": SYMBOL, "orderId": placed["orderId"], "origClientOrderId": placed["clientOrderId"], "newClientOrderId": new_id(),
            "cancelRestrictions": "ONLY_NEW", "newQty": "0.001"}


def replacement(call, **others):
    old = open_spot_order(call)
    return spot_order(call, cancelOrderId=old["orderId"], cancelOrigClientOrderId=old["origClientOrderId"], cancelNewClientOrderId=new_id(),
                      cancelRestrictions="ONLY_NEW", cancelReplaceMode="STOP_ON_FAILURE", orderRateLimitExceededMode="DO_NOTHING", **others)


def prefixed(prefix, parameters):
    return {prefix + name[0].upper() + name[1:]: value for name, value in parameters.items()}


def leg(prefix, kind, price, others):
    trigger = {} if kind == "LIMIT" else {"stopPrice": price}
    return prefixed(prefix, {"type": kind, "price": price, "timeInForce": "GTC", "clientOrderId": new_id()} | trigger | LABELS | others)


def order_list(_call, **others):
    """Has the parameters of every kind of list. `others` apply to each order."""
    sell = {"side": "SELL", "quantity": "0.002"}
    pair = leg("above", "TAKE_PROFIT_LIMIT", "61000", others) | leg("below", "STOP_LOSS_LIMIT", "58000", others)
    return (SHARED | {"listClientOrderId": new_id()} | sell | pair | leg("working", "LIMIT", "59000", others | sell | {"side": "BUY"}) |
            leg("pending", "STOP_LOSS_LIMIT", "58000", others | sell) | prefixed("pending", pair))


def old_oco(_call, **others):
    return (SHARED | {"side": "SELL", "quantity": "0.002", "price": "61000", "stopPrice": "58000", "stopLimitPrice": "58000", "stopLimitTimeInForce": "GTC",
                      "listClientOrderId": new_id(), "limitClientOrderId": new_id(), "stopClientOrderId": new_id()} |
            prefixed("limit", LABELS) | prefixed("stop", LABELS) | others)


def open_order_list(call):
    placed = call("POST", "/api/v3/order/oco", **old_oco(call))
    return {"symbol": SYMBOL, "orderListId": placed["orderListId"], "listClientOrderId": placed["listClientOrderId"],
            "origClientOrderId": placed["listClientOrderId"], "newClientOrderId": new_id()}


def subscription(call):
    call("", "userDataStream.unsubscribe")
    return call("", "userDataStream.subscribe.signature")


# ---- futures ----

FUTURES_BID = SPOT_BID | {"positionSide": "BOTH", "reduceOnly": False}
STOP = FUTURES_BID | {"algoType": "CONDITIONAL", "type": "STOP", "side": "SELL", "triggerPrice": "59000"}
PRICE_MATCH = {"priceMatch": "QUEUE", "price": None}
AT_MARKET = {"price": None, "timeInForce": None}


def futures_order(_call, base=FUTURES_BID, **others):
    expiry = {"goodTillDate": in_an_hour()} if others.get("timeInForce") == "GTD" else {}
    return base | SHARED | {"newClientOrderId": new_id(), "clientAlgoId": new_id()} | expiry | others


def open_futures_order(call, **others):
    placed = call("POST", "/fapi/v1/order", **FUTURES_BID)
    return {"symbol": SYMBOL, "orderId": placed["orderId"], "origClientOrderId": placed["clientOrderId"], "side": "BUY", "quantity": "0.003",
            "price": "59001"} | others


def amended_order(call):
    change = open_futures_order(call)
    call("PUT", "/fapi/v1/order", **change)
    return usual(call) | change


def open_algo_order(call):
    placed = call("POST", "/fapi/v1/algoOrder", **STOP)
    return {"algoId": placed["algoId"], "clientAlgoId": placed["clientAlgoId"]}


def cancel_batch(call, name, key):
    return {"symbol": SYMBOL, name: json.dumps([open_futures_order(call)[key]])}


OF_FUTURES_ORDERS = ({}, PRICE_MATCH, {"timeInForce": "GTD"})
TRAILING = AT_MARKET | {"type": "TRAILING_STOP_MARKET", "triggerPrice": None, "callbackRate": "1"}
BY_SYMBOLS = variants(usual, {"type": "FULL"}, {"symbol": None, "symbols": f'["{SYMBOL}"]'})

# ---- wallet ----

ADDRESS = {"network": "PLAY", "address": "play-walk", "addressTag": "7"}  # on the allowlist, and the deposit address
TO_FUTURES = {"type": "MAIN_UMFUTURE", "asset": "USDT", "amount": "1", "current": 1, "size": 5}
PAYMENT_PAGE = {"coin": "USDT", "offset": 0}


def withdrawal(_call):
    return ADDRESS | {"coin": "USDT", "amount": "2", "withdrawOrderId": new_id(), "transactionFeeFlag": False, "name": "at home", "walletType": 0}


def requested_withdrawal(call):
    request = withdrawal(call)
    made = call("POST", "/sapi/v1/capital/withdraw/apply", **request)
    return usual(call, **PAYMENT_PAGE, status=4, withdrawOrderId=request["withdrawOrderId"], idList=made["id"])


# A WebSocket API method has the samples of its REST endpoint.
SAMPLES = {
    "POST /api/v3/order": variants(spot_order, *OF_SPOT_ORDERS),
    "POST /api/v3/order/test": variants(spot_order, *OF_SPOT_ORDERS),
    "POST /api/v3/order/cancelReplace": variants(replacement, *OF_SPOT_ORDERS),
    **{name: [open_spot_order] for name in ("GET /api/v3/order", "DELETE /api/v3/order", "PUT /api/v3/order/amend/keepPriority", "DELETE /api/v3/openOrders")},
    **{f"POST /api/v3/orderList/{kind}": variants(order_list, *OF_LIST_ORDERS) for kind in ("oco", "oto", "otoco", "opo", "opoco")},
    "POST /api/v3/order/oco": variants(old_oco, {"trailingDelta": 100}, {"limitIcebergQty": "0.001", "stopIcebergQty": "0.001"}),
    **{f"{verb} /api/v3/orderList": [open_order_list] for verb in ("GET", "DELETE")},
    "GET /api/v3/myPreventedMatches": variants(usual, {"fromPreventedMatchId": 1}, {"orderId": None, "preventedMatchId": 1}),
    "GET /api/v3/exchangeInfo": variants(usual, {"symbolStatus": None, "showPermissionSets": False}, {"symbol": None, "permissions": "SPOT"},
                                         {"symbol": None, "symbolStatus": None, "symbols": f'["{SYMBOL}"]'}),
    **{f"GET /api/v3/ticker{kind}": BY_SYMBOLS for kind in ("", "/24hr", "/tradingDay", "/price", "/bookTicker")},
    "spot userDataStream.subscribe.signature": [lambda call: call("", "userDataStream.unsubscribe")],
    "spot userDataStream.unsubscribe": [subscription],
    "POST /fapi/v1/order": variants(futures_order, *OF_FUTURES_ORDERS),
    "POST /fapi/v1/order/test": variants(futures_order, *OF_FUTURES_ORDERS, {"closePosition": False, "priceProtect": False, "workingType": "MARK_PRICE"},
                                         {"type": "STOP", "stopPrice": "61000"}, TRAILING | {"activationPrice": "59000"}),
    "PUT /fapi/v1/order": variants(open_futures_order, {"reduceOnly": False}, PRICE_MATCH, {"modifyId": 7}, {"stopPrice": "61000"},
                                   {"timestamp": 1}),
    "POST /fapi/v1/algoOrder": variants(functools.partial(futures_order, base=STOP), {"workingType": "MARK_PRICE"}, PRICE_MATCH, {"timeInForce": "GTD"},
                                        {"priceProtect": True}, TRAILING | {"activatePrice": "61000"},
                                        AT_MARKET | {"type": "STOP_MARKET", "closePosition": True, "quantity": None, "reduceOnly": None}),
    **{name: [open_futures_order] for name in ("GET /fapi/v1/order", "DELETE /fapi/v1/order", "GET /fapi/v1/openOrder")},
    **{f"{verb} /fapi/v1/algoOrder": [open_algo_order] for verb in ("GET", "DELETE")},
    **{name: [lambda call: call("POST", "/fapi/v1/listenKey")] for name in ("PUT /fapi/v1/listenKey", "futures userDataStream.ping")},
    "GET /fapi/v1/orderAmendment": [amended_order],
    "POST /fapi/v1/batchOrders": [lambda _call: {"batchOrders": json.dumps([FUTURES_BID])}],
    "PUT /fapi/v1/batchOrders": [lambda call: {"batchOrders": json.dumps([open_futures_order(call)])}],
    "DELETE /fapi/v1/batchOrders": variants(cancel_batch, {"name": "orderIdList", "key": "orderId"}, {"name": "origClientOrderIdList", "key": "origClientOrderId"}),
    "POST /fapi/v1/positionMargin": variants(usual, {"amount": "1", "type": 1, "positionSide": "BOTH"}),
    "GET /fapi/v1/positionMargin/history": variants(usual, {"type": 1}),
    **{f"{verb} /sapi/v1/asset/transfer": variants(usual, TO_FUTURES, TO_FUTURES | {"fromSymbol": SYMBOL}, TO_FUTURES | {"toSymbol": SYMBOL})
       for verb in ("POST", "GET")},
    **{name: variants(usual, {"asset": "USDT", "needBtcValuation": False, "accountType": "SPOT"})
       for name in ("GET /sapi/v1/asset/assetDetail", "GET /sapi/v1/asset/assetDividend", "GET /sapi/v1/asset/dribblet",
                    "POST /sapi/v1/asset/get-funding-asset", "POST /sapi/v3/asset/getUserAsset")},
    **{f"GET /sapi/v1/capital/deposit/address{kind}": variants(usual, ADDRESS | {"coin": "USDT"}, {"coin": "USDT", "amount": "1"}) for kind in ("", "/list")},
    "GET /sapi/v1/capital/deposit/hisrec": variants(usual, PAYMENT_PAGE | {"status": 1, "includeSource": True}, {"txId": "walk"}),
    "POST /sapi/v1/capital/withdraw/apply": [withdrawal],
    "GET /sapi/v1/capital/withdraw/history": [requested_withdrawal],
}

# Binance also responds to these samples with an error: they ask for the current setting, or need an Ed25519 key.
EXPECTED_ERRORS = {"POST /fapi/v1/marginType": -4046, "POST /fapi/v1/positionSide/dual": -4059, "spot session.logon": -4056,
                   "spot userDataStream.subscribe": -1002}
