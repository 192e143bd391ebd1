"""The table of docs/trade/ports.md is true, and the same order gets the same verdict on every port. REST shows the effect of each request."""

import contextlib
import itertools
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from functools import partial

import pytest
from customer_venue import open_venue
from exchange import ROOT, wait_until
from fix_client import unique_name
from local_processes import TIMEOUT_S
from ports.binary_ports import BinaryPort, SdkPort, UdpPort
from ports.fix_ports import BinanceFixPort, FixPort
from ports.port import CONTRACT, SPOT, Inexpressible, Refused
from ports.venue import PortVenue
from ports.web_ports import RestPort, WebSocketPort

PORTS = {"REST": RestPort, "WebSocket": WebSocketPort, "binary": BinaryPort, "SDK": SdkPort, "FIX 4.4": FixPort, "Binance FIX": BinanceFixPort, "UDP": UdpPort}
HEAD, *ROWS = ([cell.strip() for cell in line.split("|")] for line in re.findall(r"^\| ([^*].*)\|$", (ROOT / "docs/trade/ports.md").read_text(), re.M))
TABLE = {row[0]: dict(zip(HEAD, row, strict=True)) for row in ROWS}
NO_LIMIT = {"price": None, "timeInForce": None}
MARKET = {"type": "MARKET"} | NO_LIMIT
PERPETUAL = {"symbol": CONTRACT}
STOP = {"type": "STOP_LOSS_LIMIT", "stopPrice": 61_000}
LEVERAGES = itertools.count(5)


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    with open_venue(tmp_path_factory.mktemp("auth"), PortVenue) as running:
        feeds = running.open_markets()
        yield running
        feeds.stop()


def order_with(changes=None):
    order = {"symbol": SPOT, "newClientOrderId": unique_name(), "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": 59_000}
    return {name: value for name, value in (order | (changes or {})).items() if value is not None}


def resting(port, symbol=SPOT):
    order = order_with({"symbol": symbol})
    port.place(order)
    return order


def shows(port, order, **fields):
    found = port.venue.own.find(order)
    return all(found[name] == value if isinstance(value, str) else Decimal(found[name]) == Decimal(str(value)) for name, value in fields.items())


def places(changes, **fields):
    """The order meets an offer at 60,000, and REST then shows these fields."""
    def check(port):
        order = order_with(changes)
        port.venue.offer(order["symbol"])
        port.place(order)
        return shows(port, order, **fields)
    return check


def refuses(*orders):
    def check(port):
        port.place(order_with({"symbol": orders[0].get("symbol", SPOT)}))
        for order in orders:
            with contextlib.suppress(Refused):
                port.place(order_with(order))
                return False
        return True
    return check


def expires_in(seconds, port):
    date = (int(time.time()) + seconds) * 1000
    return places(PERPETUAL | {"timeInForce": "GTD", "goodTillDate": date}, goodTillDate=date)(port)


def pegs(symbol, port):
    resting(port.venue.other, symbol)
    return places({"symbol": symbol, "pegPriceType": "PRIMARY_PEG", "price": None}, **{"peggedPrice" if symbol == SPOT else "price": 59_000})(port)


def hedges(port):
    own = port.venue.own
    for position in own.call("GET", "/fapi/v3/positionRisk"):
        port.venue.other.place(order_with(PERPETUAL | {"price": 60_000, "quantity": position["positionAmt"]}))
        own.place(order_with(PERPETUAL | MARKET | {"side": "SELL", "quantity": position["positionAmt"]}))
    own.call("POST", "/fapi/v1/positionSide/dual", dualSidePosition=True)
    try:
        return places(PERPETUAL | {"positionSide": "LONG"}, positionSide="LONG")(port)
    finally:
        port.venue.clear_books()
        own.call("POST", "/fapi/v1/positionSide/dual", dualSidePosition=False)
        port.venue.trade(CONTRACT)


def places_a_list(port):
    pending = order_with({"side": "SELL", "price": 61_000})
    port.place_list(order_with(), pending)
    return shows(port, pending, status="PENDING_NEW")


def changes(request, symbol, new_values, port, **fields):
    order = resting(port.venue.own, symbol)
    order_id = port.venue.own.find(order)["orderId"]
    getattr(port, request)(symbol if request == "cancel_all" else order | new_values)
    return shows(port, order, orderId=order_id, **fields)


def restricts_a_cancel(port):
    order = resting(port.venue.own)
    with pytest.raises(Refused):
        port.cancel(order, "ONLY_PARTIALLY_FILLED")
    port.cancel(order, "ONLY_NEW")
    return shows(port, order, status="CANCELED")


def cancels_and_replaces(port):
    new = order_with()
    port.cancel_replace(resting(port.venue.own), new)
    return port.venue.own.open_orders() == [new["newClientOrderId"]]


def counts_down(port):
    resting(port.venue.own)
    port.countdown(100)
    wait_until(lambda: not port.venue.own.open_orders())
    return True


def cancels_on_disconnect(scope, port):
    port.guard(scope)
    own, other = resting(port), resting(port.venue.own)
    port.close()
    wait_until(lambda: shows(port, own, status="CANCELED"))
    return shows(port, other, status="NEW" if scope == "connection" else "CANCELED")


def resends(port):
    order = order_with()
    return order["newClientOrderId"] in port.missed_orders(lambda: port.venue.own.place(order))


def copies_sub_accounts(port):
    reports, firm, order = port.watch_firm(), port.venue.firm, order_with({"timeInForce": "IOC"})
    RestPort(port.venue, key=firm.keys[firm.sub]).place(order)
    return order["newClientOrderId"] in reports


def sets_leverage(port):
    port.set_leverage(leverage := next(LEVERAGES))
    return port.venue.own.call("GET", "/fapi/v1/symbolConfig", symbol=SPOT)[0]["leverage"] == leverage


def transfers(target, port):
    venue, sub = port.venue, port.venue.firm.sub
    request, funds = {"futures": (lambda: port.to_futures(7), lambda: Decimal(venue.own.call("GET", "/fapi/v3/balance")[0]["balance"])),
                      "cluster": (lambda: port.to_cluster(7), lambda: venue.free_funds("B")),
                      "account": (lambda: port.to_account(7, sub), lambda: venue.free_funds("A", venue.firm.keys[sub]))}[target]
    before = funds()
    request()
    wait_until(lambda: abs(funds() - before - 7) < 1)  # a funding payment may fall in between
    return True


def fetches_funds(port):
    venue = port.venue
    here, there = venue.free_funds(), venue.free_funds("B")
    venue.own.to_cluster(here)
    wait_until(lambda: venue.free_funds("B") == here + there)
    try:
        return shows(port, resting(port), status="NEW")
    finally:
        venue.clear_books()
        RestPort(venue).to_cluster(venue.free_funds("B"), "B", "A")
        wait_until(lambda: venue.free_funds() == here + there)


def publishes(kind, port):
    """The market repeats its event, because not every port confirms a subscription."""
    venue, done = port.venue, threading.Event()
    set_status = partial(RestPort(venue, venue.address("A"), venue.keys["admin"]).call, "PUT", "/admin/v1/symbol/status", symbol=SPOT)

    def repeat():
        venue.offer(SPOT)
        while not done.is_set():
            venue.other.place(order_with({"side": "SELL", "price": 60_000, "quantity": "0.001"}))
            venue.own.place(order_with(MARKET | {"quantity": "0.0005"}))
            done.wait(0.1)

    values, deadline = port.watch(kind), time.monotonic() + TIMEOUT_S
    with ThreadPoolExecutor() as pool, contextlib.ExitStack() as stack:
        if kind == "status":
            set_status(status="HALT")
            stack.callback(set_status, status="TRADING")
        elif kind != "mark":
            stack.callback(pool.submit(repeat).result)
            stack.callback(done.set)
        return (True if kind == "status" else 60_000) in itertools.takewhile(lambda _: time.monotonic() < deadline, values)


def basic_orders(symbol):
    on = {"symbol": symbol}
    return [places(on | {"timeInForce": "IOC", "price": 60_000, "quantity": "0.02"}, status="EXPIRED", executedQty=0.01), places(on | MARKET, status="FILLED"),
            places(on | {"timeInForce": "FOK", "price": 60_000}, status="FILLED", timeInForce="FOK"), places(on, status="NEW", price=59_000, origQty=0.01),
            places(on | {"type": "LIMIT_MAKER", "timeInForce": None}, **({"type": "LIMIT_MAKER"} if symbol == SPOT else {"timeInForce": "GTX"}))]


FEATURES = {
    "limit, market, post-only, IOC, FOK": basic_orders(SPOT),
    "market order by quote amount": [places(MARKET | {"quantity": None, "quoteOrderQty": 600}, executedQty=0.01)],
    "stop and take profit": [places({"type": kind, "stopPrice": price} | ({} if "LIMIT" in kind else NO_LIMIT), type=kind, stopPrice=price)
                             for kind, price in (("STOP_LOSS", 61_000), ("STOP_LOSS_LIMIT", 61_000), ("TAKE_PROFIT", 59_500), ("TAKE_PROFIT_LIMIT", 59_500))],
    "trailing stop": [places(STOP | {"trailingDelta": 100}, trailingDelta=100)],
    "iceberg": [places({"icebergQty": "0.002"}, icebergQty=0.002)],
    "pegged order": [partial(pegs, SPOT)],
    "order lists": [places_a_list],
    "self-trade prevention": [places({"selfTradePreventionMode": "EXPIRE_BOTH"}, selfTradePreventionMode="EXPIRE_BOTH")],
    "strategy labels": [places({"strategyId": 7}, strategyId=7)],
    "limit order without a time in force": [places({"timeInForce": None}, timeInForce="GTC")],
    "refuses a trigger on a limit order": [refuses({"stopPrice": 61_000})],
    "refuses reduce-only on spot": [refuses({"reduceOnly": "true"})],
    "refuses FOK on a market order": [refuses(MARKET | {"timeInForce": "FOK"})],
    "contract orders, with stops": [*basic_orders(CONTRACT), places(PERPETUAL | STOP, orderType="STOP", triggerPrice=61_000)],
    "reduce-only": [places(PERPETUAL | {"side": "SELL", "price": 61_000, "reduceOnly": "true"}, reduceOnly=1)],
    "good till date": [partial(expires_in, 3600)],
    "good till date, under 10 minutes ahead": [partial(expires_in, 500)],
    "pegged contract order": [partial(pegs, CONTRACT)],
    "stop on the mark price": [places(PERPETUAL | STOP | {"workingType": "MARK_PRICE"}, workingType="MARK_PRICE")],
    "hedge mode": [hedges],
    "self-trade prevention by default": [places(PERPETUAL, selfTradePreventionMode="EXPIRE_MAKER")],
    "refuses an iceberg or a quote amount": [refuses(PERPETUAL | {"icebergQty": "0.002"}, PERPETUAL | MARKET | {"quoteOrderQty": 600})],
    "refuses FOK on a contract's market order": [refuses(PERPETUAL | MARKET | {"timeInForce": "FOK"})],
    "set leverage": [sets_leverage],
    "cancel one or all spot orders": [partial(changes, request, SPOT, {}, status="CANCELED") for request in ("cancel", "cancel_all")],
    "cancel a contract order": [partial(changes, "cancel", CONTRACT, {}, status="CANCELED")],
    "cancel all contract orders": [partial(changes, "cancel_all", CONTRACT, {}, status="CANCELED")],
    "cancel restrictions": [restricts_a_cancel],
    "reduce, keeping the queue position": [partial(changes, "reduce", SPOT, {"quantity": "0.005"}, origQty=0.005)],
    "reprice a spot order": [partial(changes, "replace", SPOT, {"price": 59_001}, price=59_001)],
    "reprice a contract order": [partial(changes, "replace", CONTRACT, {"price": 59_001}, price=59_001)],
    "cancel and place in one step": [cancels_and_replaces],
    "countdown": [counts_down],
    "cancel on disconnect": [partial(cancels_on_disconnect, "account")],
    "cancel on disconnect, own orders only": [partial(cancels_on_disconnect, "connection")],
    "open orders": [lambda port: [resting(port.venue.own)["newClientOrderId"]] == port.open_orders()],
    "balances": [lambda port: bool(set(port.balances()) & set(port.venue.own.balances()) - {0})],
    "resend of missed reports": [resends],
    "drop copy of all sub-accounts": [copies_sub_accounts],
    "transfer to the futures wallet": [partial(transfers, "futures")],
    "transfer to a sub-account": [partial(transfers, "account")],
    "transfer to another cluster": [partial(transfers, "cluster")],
    "an order fetches funds from other clusters": [fetches_funds],
    "trades": [partial(publishes, "trades")],
    "book by price level": [partial(publishes, "depth")],
    "book order by order": [partial(publishes, "orders")],
    "trading status": [partial(publishes, "status")],
    "mark price": [partial(publishes, "mark")],
}

# An order's changes, and the name of the reason for spot and for a contract. None: the order is accepted. ...: the table has a row for it.
VERDICTS = {
    "longest client id": ({"newClientOrderId": "aZ09-_.:/" * 4}, None, None),
    "trailing zeros": ({"price": "59000.0000", "quantity": "0.01000000"}, None, None),
    "long client id": ({"newClientOrderId": "a" * 37}, "INVALID_CLIENT_ORDER_ID", "INVALID_CLIENT_ORDER_ID"),
    "bad client id": ({"newClientOrderId": "a!"}, "INVALID_CLIENT_ORDER_ID", "INVALID_CLIENT_ORDER_ID"),
    "duplicate client id": ({"newClientOrderId": "taken"}, "DUPLICATE_CLIENT_ORDER_ID", "DUPLICATE_CLIENT_ORDER_ID"),
    "unknown symbol": ({"symbol": "NOPE"}, "UNKNOWN_SYMBOL", "UNKNOWN_SYMBOL"),
    "no price": ({"price": None}, "INVALID_PRICE", "INVALID_PRICE"),
    "zero quantity": ({"quantity": 0}, "INVALID_QUANTITY", "INVALID_QUANTITY"),
    "price off the tick": ({"price": "59000.001"}, "PRICE_NOT_ON_TICK", "PRICE_NOT_ON_TICK"),
    "quantity off the lot": ({"quantity": "0.010001"}, "QUANTITY_NOT_ON_LOT", "QUANTITY_NOT_ON_LOT"),
    "no funds": ({"quantity": 100}, "INSUFFICIENT_BALANCE", "MARGIN_INSUFFICIENT"),
    "post-only that would trade": ({"type": "LIMIT_MAKER", "timeInForce": None, "price": 60_000}, "WOULD_TAKE_LIQUIDITY", "WOULD_TAKE_LIQUIDITY"),
    "market order with a price": (MARKET | {"price": 60_000}, "INVALID_PRICE", "INVALID_PRICE"),
    "two quantities": (MARKET | {"quoteOrderQty": 600}, "INVALID_QUANTITY", ...),
    "stop without a trigger": (STOP | {"stopPrice": None}, "INVALID_TRIGGER", "INVALID_TRIGGER"),
    "stop that would trigger": (STOP | {"stopPrice": 59_000}, "TRIGGER_REACHED", "TRIGGER_REACHED"),
    "iceberg that is IOC": ({"icebergQty": "0.002", "timeInForce": "IOC"}, "INVALID_TIME_IN_FORCE", ...),
    "good till date": ({"timeInForce": "GTD", "goodTillDate": 4_000_000_000_000}, "INVALID_ORDER_TYPE", None),
    "good till a past date": ({"timeInForce": "GTD", "goodTillDate": 1_000_000_000_000}, "INVALID_ORDER_TYPE", "INVALID_TIME_IN_FORCE"),
    "reduce-only that would increase": ({"reduceOnly": "true"}, ..., "NOTHING_TO_REDUCE"),
}


def attempt(venue, name, request):
    """Returns the request's result, or its refusal."""
    try:
        with contextlib.closing(PORTS[name](venue)) as port:
            return request(port)
    except Refused as refusal:
        return refusal
    finally:
        venue.clear_books()


def test_each_row_has_a_check_and_each_gap_a_reason():
    assert list(TABLE) == list(FEATURES) and HEAD[1:-1] == list(PORTS)
    assert all(row["why not"] for row in TABLE.values() if "no" in row.values())


@pytest.mark.parametrize("feature", TABLE)
def test_the_table_is_true(venue, feature):
    results = {name: attempt(venue, name, lambda port: all(check(port) for check in FEATURES[feature])) for name in PORTS}
    assert {name for name in PORTS if results[name] is True} == {name for name in PORTS if TABLE[feature][name] not in ("no", "")}, str(results)


@pytest.mark.parametrize(("case", "symbol", "reason"), [
    (case, symbol, reason) for case, (_, *reasons) in VERDICTS.items() for symbol, reason in zip((SPOT, CONTRACT), reasons) if reason is not ...])
def test_an_order_gets_the_same_verdict_on_every_port(venue, case, symbol, reason):
    def place(port):
        venue.own.place(order_with({"symbol": symbol, "newClientOrderId": "taken", "side": "SELL", "price": 60_000}))
        port.place(order_with({"symbol": symbol} | VERDICTS[case][0]))

    results = {name: attempt(venue, name, place) for name in PORTS if name != "UDP" and (name, symbol) != ("Binance FIX", CONTRACT)}
    assert {result is None for result in results.values()} == {reason is None}, str(results)
    reasons = {name: result.args[0] for name, result in results.items() if result and not isinstance(result, Inexpressible)}
    # The SDK has a sentence for an order that it cannot encode.
    assert {text for text in reasons.values() if isinstance(text, str) and text.isupper()} <= {reason}, str(results)
    assert reasons.get("REST") == reasons.get("WebSocket"), str(results)
