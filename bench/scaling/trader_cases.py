"""The customers' routes and commands. Each function is one round, and leaves the exchange about as large as it was."""

import json
import struct
import time
from typing import Any

from binary_client import BinaryClient
from case_runner import ROUTES, CaseRunner
from documents import resolve
from sized_venue import BUY, CONTRACT, PRICE, SELL, SPOT, UNIT

BTC = {"symbol": "BTCUSDT"}
ORDER = BTC | {"side": "SELL", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": "61000"}
WORKING = {"workingType": "LIMIT", "workingSide": "BUY", "workingQuantity": "0.01", "workingPrice": 50_000, "workingTimeInForce": "GTC", "pendingSide": "SELL"}
ONE_PENDING = WORKING | {"pendingType": "LIMIT", "pendingPrice": 70_000, "pendingTimeInForce": "GTC"}
TWO_PENDING = WORKING | {"pendingAboveType": "LIMIT_MAKER", "pendingAbovePrice": 70_000, "pendingBelowType": "STOP_LOSS", "pendingBelowStopPrice": 40_000}
LISTS: dict[str, dict[str, Any]] = {
    "order/oco": {"side": "SELL", "quantity": "0.01", "price": 70_000, "stopPrice": 40_000},
    "orderList/oco": {"side": "SELL", "quantity": "0.01", "aboveType": "LIMIT_MAKER", "abovePrice": 70_000, "belowType": "STOP_LOSS", "belowStopPrice": 40_000},
    "orderList/oto": ONE_PENDING | {"pendingQuantity": "0.01"}, "orderList/otoco": TWO_PENDING | {"pendingQuantity": "0.01"},
    "orderList/opo": ONE_PENDING, "orderList/opoco": TWO_PENDING}


def compact(value: object) -> str:
    return json.dumps(value, separators=(",", ":"))


def spot_orders(run: CaseRunner) -> None:
    run.call("POST /api/v3/order/test", **ORDER)
    own = BTC | {"orderId": run.call("POST /api/v3/order", **ORDER)["orderId"]}
    run.call("PUT /api/v3/order/amend/keepPriority", **own, newQty="0.009")
    run.call("POST /api/v3/order, trading", "taker", **BTC, side="BUY", type="MARKET", quantity="0.001")
    for path in ("order", "order/amendments", "myPreventedMatches", "myTrades, of an order"):
        run.read(f"GET /api/v3/{path}", **own)
    replaced = run.call("POST /api/v3/order/cancelReplace", **ORDER, cancelReplaceMode="STOP_ON_FAILURE", cancelOrderId=own["orderId"])
    run.call("DELETE /api/v3/order", **BTC, orderId=replaced["newOrderResponse"]["orderId"])
    batch = run.call("POST /api/v3/batchOrders", **BTC, batchOrders=compact(5 * [{name: ORDER[name] for name in ORDER.keys() - BTC.keys()}]))
    run.call("DELETE /api/v3/batchOrders", **BTC, orderIdList=compact([order["orderId"] for order in batch]))
    run.venue.ask("maker", "POST /api/v3/order", **ORDER | {"symbol": "ETHUSDT", "price": "3000"})
    run.call("DELETE /api/v3/openOrders", symbol="ETHUSDT")
    run.venue.ask("maker", "POST /api/v3/order", **ORDER)
    run.call("DELETE /api/v3/openOrders, one side", **BTC, side="SELL")
    for countdown_ms in (600_000, 0):
        run.call("POST /api/v3/countdownCancelAll", countdownTime=countdown_ms)
    for path, legs in LISTS.items():
        list_id = run.call(f"POST /api/v3/{path}", **BTC, **legs)["orderListId"]
        run.read("GET /api/v3/orderList", orderListId=list_id)
        run.read("GET /api/v3/openOrderList")
        run.call("DELETE /api/v3/orderList", **BTC, orderListId=list_id)


def futures_orders(run: CaseRunner) -> None:
    run.venue.await_index()
    run.call("POST /fapi/v1/feedPrice", "feed-901", **BTC, price=PRICE)
    run.call("POST /fapi/v1/order/test", **ORDER)
    own = BTC | {"orderId": run.call("POST /fapi/v1/order", **ORDER)["orderId"]}
    change = {"side": "SELL", "quantity": "0.01", "price": "61001"}
    run.call("PUT /fapi/v1/order", **own, **change)
    run.call("POST /fapi/v1/order, trading", "taker", **BTC, side="BUY", type="MARKET", quantity="0.001")
    for path in ("order", "openOrder", "orderAmendment"):
        run.read(f"GET /fapi/v1/{path}", **own)
    run.call("DELETE /fapi/v1/order", **own)
    ids = [order["orderId"] for order in run.call("POST /fapi/v1/batchOrders", batchOrders=compact(5 * [ORDER]))]
    run.call("PUT /fapi/v1/batchOrders", batchOrders=compact([BTC | change | {"orderId": one} for one in ids]))
    run.call("DELETE /fapi/v1/batchOrders", **BTC, orderIdList=compact(ids[1:]))
    run.call("DELETE /fapi/v1/allOpenOrders", **BTC)
    for _ in range(2):
        algo = run.call("POST /fapi/v1/algoOrder", **BTC, algoType="CONDITIONAL", side="SELL", type="STOP_MARKET", quantity="0.01", triggerPrice=50_000)
    run.read("GET /fapi/v1/algoOrder", clientAlgoId=algo["clientAlgoId"])
    run.call("DELETE /fapi/v1/algoOrder", algoId=algo["algoId"])
    run.call("DELETE /fapi/v1/algoOpenOrders", **BTC)
    for countdown_ms in (600_000, 0):
        run.call("POST /fapi/v1/countdownCancelAll", **BTC, countdownTime=countdown_ms)
    for method in ("POST", "PUT", "DELETE"):
        run.call(f"{method} /fapi/v1/listenKey")
    run.call("POST /fapi/v1/leverage", **BTC, leverage=21)
    run.call("POST /fapi/v1/fundPayment", **BTC, amount=1)


def small_account(run: CaseRunner) -> None:
    """The calls that need an account without positions, or that empty the account."""
    venue, account = run.venue, run.venue.ids["user"]
    run.call("POST /sapi/v1/futures/transfer", "user", asset="USDT", amount=1000, type=1)
    run.call("POST /sapi/v1/asset/transfer", "user", asset="USDT", amount=1, type="MAIN_UMFUTURE")
    run.call("POST /sapi/v1/sub-account/universalTransfer", "user", toEmail=venue.ids["sub"], fromAccountType="SPOT", toAccountType="SPOT", asset="USDT", amount=1)
    for is_hedged in (True, False):
        run.call("POST /fapi/v1/positionSide/dual", "user", dualSidePosition=is_hedged)
    run.call("POST /fapi/v1/marginType", "user", **BTC, marginType="ISOLATED")
    for who, side in (("maker", "SELL"), ("user", "BUY"), ("maker", "BUY")):
        venue.ask(who, "POST /fapi/v1/order", **ORDER | {"side": side, "price": str(PRICE)})
    run.call("POST /fapi/v1/positionMargin", "user", **BTC, amount=1, type=1)
    run.call("DELETE /admin/v1/account/positions", accountId=account)
    venue.await_success("user", "POST /fapi/v1/marginType", **BTC, marginType="CROSSED")
    venue.ask("user", "POST /api/v3/order", **ORDER | {"side": "BUY", "price": "50000"})
    run.read("GET /api/v3/account, one balance", "user", omitZeroBalances=True)
    run.read("GET /api/v3/openOrders, one order", "user")
    run.read("GET /admin/v1/account/overview, one order", accountId=account)
    run.call("DELETE /admin/v1/account/orders", accountId=account)


def binary_orders(run: CaseRunner) -> None:
    venue = run.venue
    with BinaryClient(venue.sbe, venue.keys["maker"]) as client:
        run.binary(client, "NewOrder", "a", side=SELL, price=7_000_000)
        run.binary(client, "Query, ORDER", "a", kind=1)
        run.binary(client, "AmendOrder", "a", "b", orderId=0)
        run.binary(client, "ReplaceOrder", "b", orderId=0, newPrice=7_000_001)
        run.binary(client, "CancelReplace", "b", "c", cancelOrderId=0)
        run.binary(client, "CancelOrder", "c", "", orderId=0)
        working, pending = (struct.pack("<4qI4B", price, 1000, 0, 0, 0, side, 1, 1, 1) for side, price in ((BUY, 5_000_000), (SELL, 7_000_000)))
        run.binary(client, "PlaceOrderList", "list", "", "", "", working=working, first=pending, second=0)
        run.binary(client, "CancelOrderList", "list", "", orderListId=0)
        run.binary(client, "CancelAllAfter", countdownMs=0)
        run.binary(client, "ChangeHolding", symbol=CONTRACT, value=22)
        for name, kind in (("OPEN_ORDERS", 2), ("BALANCES", 3), ("ACCOUNT", 5), ("TRANSFERS", 6), ("HOLDINGS", 10)):
            run.binary(client, f"Query, {name}", "", kind=kind, symbol=0)
        venue.send("maker", "GET /api/v3/exchangeInfo", {}, is_signed=False)
        run.binary(client, "Query, REFERENCE", "", kind=4)
        run.call("GET /api/v3/exchangeInfo, after a REFERENCE query")
    with BinaryClient(venue.sbe, venue.keys["user"]) as client:
        run.binary(client, "NewOrder", "", quantity=100)
        run.binary(client, "CancelAll", symbol=0, side=0)
    with BinaryClient(venue.sbe, venue.keys["feed-902"]) as client:
        venue.next_prices_at = time.monotonic() + 1  # another price would overtake this number
        run.binary(client, "PostPrice", symbol=CONTRACT, price=PRICE * UNIT, number=time.time_ns(), feedTimeNs=time.time_ns())


def last_page(run: CaseRunner) -> None:
    """Asks for the open orders after an id that is not open, behind all the account's other orders."""
    venue = run.venue
    order_id = venue.ask("maker", "POST /api/v3/order", **ORDER)["orderId"]
    with BinaryClient(venue.sbe, venue.keys["maker"]) as client:
        run.binary(client, "Query, the last page", "", kind=2, symbol=SPOT, afterOrderId=order_id - 1)
    venue.ask("maker", "DELETE /api/v3/order", **BTC, orderId=order_id)


def other_reads(run: CaseRunner) -> None:
    """Sends each of the exchange's remaining GET routes with its required parameters, and again with a symbol if that is optional."""
    values = BTC | {"pair": "BTCUSDT", "interval": "1m", "period": "5m", "contractType": "PERPETUAL", "coin": "USDT", "type": "MAIN_UMFUTURE",
                    "accountId": run.venue.ids["maker"], "symbolId": SPOT, "transactionType": 0}
    run.short_reads.clear()
    for path in ("ticker", "ticker/tradingDay"):
        run.read(f"GET /api/v3/{path}", **BTC)
    for path in ("v1/asset/get-funding-asset", "v3/asset/getUserAsset"):
        run.read(f"POST /sapi/{path}")
    run.read("GET /api/v3/depth, 5,000 levels", **BTC, limit=5000)
    for path in ("api/v3/allOrders", "api/v3/myTrades", "fapi/v1/userTrades", "fapi/v1/income"):
        run.read(f"GET /{path}, by time", **BTC, endTime=run.venue.ask("maker", f"GET /{path}", **BTC, limit=1000)[0]["time"], limit=10)
    run.read("GET /fapi/v1/income, a deep page", page=220, limit=10)
    if run.websockets:  # all of the account's orders would exceed a message's 8 MiB
        run.read("GET /api/v3/openOrders", symbol=f"S{run.venue.symbols[0]}USDT")
    for route, (operation, document) in ROUTES.items():
        if route.startswith("GET") and run.named(route) not in run.meter.costs and not route.startswith(("GET /auth", "GET /coordinator")):
            listed = [resolve(one, document) for one in operation.get("parameters", []) if one.get("$ref", "#").startswith("#")]
            required = {one["name"]: values[one["name"]] for one in listed if one.get("required") and one["name"] in values}
            run.read(route, **required)
            if "symbol" not in required and any(one["name"] == "symbol" for one in listed):
                run.read(f"{route}, one symbol", **required, **BTC)
    for case, send in 2 * run.short_reads:  # one busy moment can spoil all consecutive calls of a case
        for _ in range(2):
            run.measure(case, send)


ROUNDS = (spot_orders, futures_orders, small_account, binary_orders, last_page)
