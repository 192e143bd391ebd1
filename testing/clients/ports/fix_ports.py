"""Both dialects of FIX. Where FIX has a message or a tag for a feature that the exchange lacks, these clients send it."""

import contextlib
import datetime
import functools
from decimal import Decimal

from fix_client import FixClient, timestamp, unique_name
from ports.port import CONTRACT, RESTRICTIONS, SIDES, SPOT, STP_MODES, Port, Refused, forbid

ORDER_TYPES = {"MARKET": 1, "LIMIT": 2, "LIMIT_MAKER": 2, "STOP_LOSS": 3, "STOP_LOSS_LIMIT": 4, "TAKE_PROFIT": 3, "TAKE_PROFIT_LIMIT": 4}
ENTRY_TYPES = {"trades": "2", "depth": "01", "orders": "01", "mark": "6"}
HALTED = "2"  # SecurityTradingStatus (326)


def checked(messages):
    for message in messages:
        if message.type in ("3", "5", "9", "j", "Y", "XAR") or message.get(150) == "8" or message.get(531) == "0" or message.get(431) == "7":
            raise Refused(int(message[25016]) if 25016 in message else message[58].partition(":")[0])
    return messages


class FixPort(Port):
    is_binance = False

    def connect(self, logon=None, market=False):
        address = (self.venue.fix_market_address if market else self.venue.fix_address)(("A", 0))
        client = FixClient(address, self.venue.key, *((None, None) if self.is_binance else ("PORTS", "A")), self.is_binance)
        client.send_logon({141: "Y"} | (logon or {}))
        checked([client.receive()])

        def log_out():
            with contextlib.suppress(OSError):
                client.logout()

        self.closers.append(log_out)
        return client

    @functools.cached_property
    def client(self):
        return self.connect()

    def guard(self, scope):
        self.client = self.connect({8013: "Y", 20004: "Y" if scope == "connection" else None})

    def call(self, kind, fields):
        self.client.sync()
        self.client.send(kind, fields)
        return checked([self.client.next(), *self.client.sync()])

    def common_fields(self, order):
        forbid(order, "positionSide", "workingType")
        expiry = datetime.datetime.fromtimestamp(order.get("goodTillDate", 0) // 1000, datetime.UTC)
        return {11: order["newClientOrderId"], 55: order["symbol"], 54: SIDES[order["side"]], 40: "P" if "pegPriceType" in order else ORDER_TYPES[order["type"]],
                38: order.get("quantity"), 152: order.get("quoteOrderQty"), 44: order.get("price"), 111: order.get("icebergQty"),
                59: {"GTC": 1, "IOC": 3, "FOK": 4, "GTD": 6}.get(order.get("timeInForce")), 126: f"{expiry:%Y%m%d-%H:%M:%S}" if "goodTillDate" in order else None,
                18: 6 if order["type"] == "LIMIT_MAKER" else None, 77: "C" if "reduceOnly" in order else None, 7940: order.get("strategyId"),
                25001: STP_MODES.get(order.get("selfTradePreventionMode"), -1) + 1 or None}

    def fields(self, order):
        fields = self.common_fields(order) | {60: timestamp(), 99: order.get("stopPrice")}
        if "trailingDelta" in order:
            fields |= {18: "a", 211: order["trailingDelta"], 836: 1}
        return fields | ({40: "J"} if order["type"].startswith("TAKE_PROFIT") else {})

    def place(self, order):
        self.call("D", self.fields(order))

    def place_list(self, working, pending):
        self.call("E", [(25014, unique_name()), (1385, 2), (73, 2), *self.fields(working).items(), *self.fields(pending).items(),
                        (25010, 1), (25011, 3), (25012, 0), (25013, 1)])

    def cancel(self, order, restriction=None):
        self.call("F", {11: unique_name(), 41: order["newClientOrderId"], 55: order["symbol"], 25002: RESTRICTIONS[restriction] or None})

    def cancel_all(self, symbol):
        self.call("q", {11: unique_name(), 530: 1, 55: symbol})

    def replace(self, order):
        self.call("G", self.fields(order) | {41: order["newClientOrderId"]})

    reduce = replace

    def cancel_replace(self, old, new):
        self.call("XCN", self.fields(new) | {25033: 1, 25034: unique_name(), 41: old["newClientOrderId"]})

    def open_orders(self):
        return [report[11] for report in self.call("AF", {584: "all", 585: 1, 55: SPOT})]

    def balances(self):
        return self.call("BB", {909: "collateral"})

    def missed_orders(self, place):
        self.client.logout()
        place()
        self.client.connect()
        self.client.send_logon()
        checked([self.client.receive()])
        self.client.send("2", {7: 1, 16: 0})
        return [report.get(11) for report in self.client.sync()]

    def watch_firm(self):
        return (report.get(11) for report in iter(self.connect({9406: "Y", 20003: "Y"}).next, None))

    def watch(self, kind):
        client = self.connect(market=True)
        if kind == "status":
            client.send("e", {324: kind, 55: SPOT, 263: 1})
        else:
            client.send("V", [(262, kind), (263, 1), (264, 5), (266, "N" if kind == "orders" else "Y"), (146, 1), (55, CONTRACT if kind == "mark" else SPOT),
                              (267, len(ENTRY_TYPES[kind])), *((269, entry) for entry in ENTRY_TYPES[kind])])
        for message in iter(client.next, None):
            checked([message])
            yield from [message[326] == HALTED] if kind == "status" else map(Decimal, message.all(270))


class BinanceFixPort(FixPort):
    is_binance = True

    def fields(self, order):
        fields = self.common_fields(order)
        if fields[40] in (3, 4) or "stopPrice" in order:
            rises = order["type"].startswith("STOP") == (order["side"] == "BUY")
            fields |= {1100: 4, 1101: 1, 1107: 2, 1102: order.get("stopPrice"), 1109: "U" if rises else "D", 25009: order.get("trailingDelta")}
        return fields | ({835: 1, 1094: 5} if "pegPriceType" in order else {})

    def reduce(self, order):
        self.call("XAK", {11: order["newClientOrderId"], 41: order["newClientOrderId"], 55: SPOT, 38: order["quantity"]})
