"""The symbols, funds and positions with which a run starts. BTCUSDT and its contract trade at 60,000, as sdk_samples.py expects."""

import itertools
from typing import Any

from fix_client import timestamp
from greedy.connections import Binary, Call, Connection, Fix, Http, binary_call
from greedy.venue import Venue
from local_processes import wait_until
from sdk_samples import SPOT_BID

BTC, CONTRACT, DUST, ICEBERGS, FIRST_SPARE = 1, 3, 4, 5, 10  # symbol ids
FEEDS = (901, 902, 903)
PRICE = 60_000
ADDRESS = {"network": "PLAY", "address": "home"}
BTC_LOTS = 100_000  # in one BTC
STALE_INDEX = "-4105"  # the feeds may pause on a busy machine


def bid(port: type[Connection], btc: float = 0.002, rests: bool = True) -> Call:
    """Returns an order for BTCUSDT far below the market."""
    price = PRICE // 2
    if issubclass(port, Binary):
        return binary_call("NewOrder", price=price * 100, quantity=round(btc * BTC_LOTS), timeInForce=1 if rests else 2)
    if issubclass(port, Fix):
        return Call("D", {11: "{}", 55: "BTCUSDT", 54: 1, 38: btc, 40: 2, 44: price, 59: 1 if rests else 3} | ({} if port.is_binance else {60: timestamp()}))
    return Call("POST /api/v3/order" if port is Http else "order.place", SPOT_BID | {"price": price, "quantity": btc, "timeInForce": "GTC" if rests else "IOC"})


def cancel(port: type[Connection], order: int) -> Call:
    if issubclass(port, Binary):
        return binary_call("CancelOrder", orderId=order)
    if issubclass(port, Fix):
        return Call("F", {11: "{}", 55: "BTCUSDT", 37: order if port.is_binance else f"{BTC}-{order}"})
    return Call("DELETE /api/v3/order" if port is Http else "order.cancel", {"symbol": "BTCUSDT", "orderId": order})


def list_symbol(venue: Venue, number: int, name: str, **filters: Any) -> None:
    venue.operate("POST", "symbol", symbolId=number, symbol=name, baseAsset="BTC", quoteAsset="USDT", priceScale=2, quantityScale=3, **filters)


def list_contract(venue: Venue) -> None:
    list_symbol(venue, CONTRACT, "BTCUSDT.P")
    venue.operate("PUT", "contract", symbol="BTCUSDT.P", feeds=",".join(map(str, FEEDS)), fundAccountId=2000, firstMark=PRICE, tiers="0:50:0.01")


def open_market(venue: Venue, spare_symbols: int) -> None:
    """Requires a contract whose feeds are running."""
    users, maker, deposits = venue.users, venue.dev_key("maker"), itertools.count(1)
    main = users.greedy[0]
    for number, name in ((DUST, "DUST"), (ICEBERGS, "ICEBERGS")):
        list_symbol(venue, number, name, maxNumOrders=1_000_000, maxNumIcebergOrders=1_000)
    for number in range(FIRST_SPARE, FIRST_SPARE + spare_symbols):
        list_symbol(venue, number, f"SPARE{number}")
    funds = [(key["accountId"], "USDT", 1_000_000) for key in (*users.greedy, users.suspect, users.honest)] + [(main["accountId"], "BTC", 1_000)]
    for account, asset, amount in funds:
        venue.operate("POST", "deposit", accountId=account, asset=asset, amount=amount, source=7, number=next(deposits))
    venue.operate("PUT", "custody/terms", asset="USDT", network="PLAY", addressDelaySeconds=0)
    venue.operate("POST", "custody/deposit-address", network="PLAY", address="vault")
    venue.operate("POST", "custody/withdrawal-address", accountId=main["accountId"], **ADDRESS)
    for key in (maker, users.honest, main):
        venue.ask(key, "POST /sapi/v1/futures/transfer", asset="USDT", amount=400_000, type=1)
    venue.ask(main, "POST /fapi/v1/marginType", symbol="BTCUSDT", marginType="ISOLATED")
    wait_until(lambda: not venue.ask({}, "GET /fapi/v1/marketStatus", symbol="BTCUSDT")["indexStale"], venue.tail)
    # The honest trader closes a long position lot by lot, against the maker's bid.
    for api, key, side, quantity, price in (("api/v3", maker, "SELL", 0.002, PRICE), ("api/v3", main, "BUY", 0.002, PRICE), ("api/v3", maker, "BUY", 1, 59_500),
                                            ("api/v3", maker, "SELL", 1, 60_500), ("fapi/v1", maker, "SELL", 51, PRICE), ("fapi/v1", main, "BUY", 1, PRICE),
                                            ("fapi/v1", users.honest, "BUY", 50, PRICE), ("fapi/v1", maker, "BUY", 51, PRICE)):
        venue.ask(key, f"POST /{api}/order", STALE_INDEX, **SPOT_BID | {"side": side, "quantity": quantity, "price": price})
