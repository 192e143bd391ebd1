"""The binary protocol, the UDP feed, and the SDK."""

import functools
import pathlib
import socket
import struct
import subprocess
from decimal import Decimal
from xml.etree import ElementTree

from binary_client import SAMPLES, BinaryClient, error_of, template_of
from exchange import LOCKSTEP, ROOT
from local_processes import TIMEOUT_S
from ports.port import CONTRACT, RESTRICTIONS, SIDES, SPOT, STP_MODES, TIMES_IN_FORCE, TYPES, Inexpressible, Port, Refused, forbid

ENUMS = {enum.get("name"): {value.get("name"): int(value.text) for value in enum} for enum in ElementTree.parse(ROOT / "schema/lockstep.xml").iter("enum")}
REASONS = {number: name for name, number in ENUMS["RejectReason"].items()}
SYMBOLS = {SPOT: (1, 5), CONTRACT: (3, 3), "NOPE": (99, 5)}  # the id, and the decimals of a quantity
USDT = 1
BLOCK_START = 14
FEEDS = {"trades": ("TRADES", "Trade"), "depth": ("DEPTH", "DepthUpdate"), "orders": ("ORDERS", "BookUpdate"), "status": ("STATUS", "StatusUpdate"),
         "mark": ("MARK_PRICE", "MarkPriceUpdate")}
SCOPES = {"account": 1, "connection": 2}


def units(value, decimals):
    scaled = Decimal(value or 0).scaleb(decimals)
    if scaled % 1:
        raise Inexpressible(value)
    return int(scaled)


def block_end(frame):
    return BLOCK_START + struct.unpack_from("<H", frame, 6)[0]


def encode(name, *data, **fields):
    """All other fields are 0."""
    sample = SAMPLES[name]
    end = block_end(sample.frame)
    assert fields.keys() <= sample.fields.keys(), fields
    zeros = {field: 0 for field, (offset, size) in sample.fields.items() if BLOCK_START <= offset < end and size}
    body = sample.encode(**zeros | fields)[4:end] + b"".join(bytes([len(one)]) + (one.encode() if isinstance(one, str) else one) for one in data)
    return struct.pack(">I", 4 + len(body)) + body


def only(name, frames):
    return (frame for frame in frames if template_of(frame) == SAMPLES[name].template)


def client_ids(frames):
    return [frame[block_end(frame) + 1:][:frame[block_end(frame)]].decode() for frame in only("ExecutionReport", frames)]


def order_fields(order):
    symbol, decimals = SYMBOLS[order["symbol"]]
    return {"symbol": symbol, "price": units(order.get("price"), 2), "quantity": units(order.get("quantity"), decimals),
            "quoteQuantity": units(order.get("quoteOrderQty"), 8), "side": SIDES[order["side"]], "orderType": TYPES[order["type"]],
            "timeInForce": TIMES_IN_FORCE.get(order.get("timeInForce"), 2 if order["type"] == "MARKET" else 1),
            "selfTradePrevention": STP_MODES[order.get("selfTradePreventionMode", "NONE")]}


def terms(order):
    return struct.pack("<q16xIB11xq8xBBxB36xqq8x", units(order.get("stopPrice"), 2), order.get("trailingDelta", 0), "pegPriceType" in order,
                       units(order.get("icebergQty"), SYMBOLS[order["symbol"]][1]), "positionSide" in order, "reduceOnly" in order, "workingType" in order,
                       order.get("goodTillDate", 0) // 1000, order.get("strategyId", 0))


def feed_values(kind, frames):
    sample = SAMPLES[FEEDS[kind][1]]
    for frame in frames:
        if template_of(frame) != sample.template:
            yield None
        elif kind == "status":
            yield sample.read(frame, "status") == ENUMS["TradingStatus"]["HALT"]
        elif kind == "depth":
            yield Decimal(int.from_bytes(frame[-24:-16], "little")) / 100  # of the last level
        else:
            yield Decimal(sample.read(frame, "markPrice")) / 10**8 if kind == "mark" else Decimal(sample.read(frame, "price")) / 100


class BinaryPort(Port):
    scope = 0

    @functools.cached_property
    def client(self):
        client = BinaryClient(f"127.0.0.1:{self.venue.http['A', 0] + 1}", self.venue.key, self.scope)
        self.closers.append(client.__exit__)
        assert client.logon_error is None
        return client

    def guard(self, scope):
        self.scope = SCOPES[scope]

    def call(self, name, *data, last=None, **fields):
        frames = self.client.ask(encode(name, *data, **fields), last)
        if error_of(frames[-1]) or template_of(frames[-1]) == SAMPLES["Reject"].template:
            raise Refused(error_of(frames[-1]) or REASONS[SAMPLES["Reject"].read(frames[-1], "reason")])
        return frames

    def place(self, order):
        self.call("NewOrder", order["newClientOrderId"], terms(order), **order_fields(order))

    def place_list(self, working, pending):
        def listed(order):
            return int.from_bytes(struct.pack("<qq20xBBBx", *map(order_fields(order).get, ("price", "quantity", "side", "orderType", "timeInForce"))), "little")

        self.call("PlaceOrderList", "", working["newClientOrderId"], pending["newClientOrderId"], "", symbol=1, working=listed(working), first=listed(pending))

    def cancel(self, order, restriction=None):
        self.call("CancelOrder", order["newClientOrderId"], "", symbol=SYMBOLS[order["symbol"]][0], reserved=RESTRICTIONS[restriction])

    def cancel_all(self, symbol):
        self.call("CancelAll", symbol=SYMBOLS[symbol][0])

    def reduce(self, order):
        self.call("AmendOrder", order["newClientOrderId"], "", symbol=1, newQuantity=order_fields(order)["quantity"])

    def replace(self, order):
        self.call("ReplaceOrder", order["newClientOrderId"], symbol=SYMBOLS[order["symbol"]][0], newPrice=order_fields(order)["price"])

    def cancel_replace(self, old, new):
        self.call("CancelReplace", old["newClientOrderId"], new["newClientOrderId"], mode=1, **order_fields(new))

    def countdown(self, milliseconds):
        self.call("CancelAllAfter", countdownMs=milliseconds)

    def open_orders(self):
        return client_ids(self.call("Query", "", last="QueryEnd", kind=2, symbol=1, maxRows=100))

    def balances(self):
        rows = only("BalanceRow", self.call("Query", "", last="QueryEnd", kind=3, maxRows=100))
        return [Decimal(SAMPLES["BalanceRow"].read(row, "free")) / 10**8 for row in rows]

    def missed_orders(self, place):
        place()
        return client_ids(self.call("ResendRequest", last="ResendEnd", fromSequence=1))

    def set_leverage(self, leverage):
        self.call("ChangeHolding", symbol=3, change=ENUMS["HoldingChange"]["LEVERAGE"], value=leverage)

    def to_futures(self, amount):
        self.call("ChangeHolding", change=ENUMS["HoldingChange"]["WALLET"], value=units(amount, 8))

    def to_cluster(self, amount):
        self.call("TransferOut", "B", asset=USDT, amount=units(amount, 8))

    def to_account(self, amount, account):
        self.call("InternalTransfer", asset=USDT, amount=units(amount, 8), targetAccount=account)

    def watch(self, kind):
        self.call("Subscribe", last="SubscribeAck", requestIdLow=1, symbol=3 if kind == "mark" else 1, kind=ENUMS["MarketDataKind"][FEEDS[kind][0]])
        return feed_values(kind, iter(self.client.receive, None))


class UdpPort(Port):
    def watch(self, kind):
        if kind == "depth":
            raise Inexpressible(kind)
        receiver = socket.socket(type=socket.SOCK_DGRAM)
        self.closers.append(receiver.close)
        receiver.settimeout(TIMEOUT_S)
        receiver.bind(("127.0.0.1", self.venue.udp_port))

        def frames():
            while packet := receiver.recv(2048):
                while size := int.from_bytes(packet[:4], "big"):
                    yield packet[:size]
                    packet = packet[size:]

        return feed_values(kind, frames())


def sdk_order(order):
    """The words that sdk_driver.cc reads as an order."""
    forbid(order, "strategyId")
    return [order["symbol"], order["newClientOrderId"], SIDES[order["side"]], TYPES[order["type"]], (TIMES_IN_FORCE | {"GTD": 4})[order.get("timeInForce", "GTC")],
            STP_MODES[order.get("selfTradePreventionMode", "NONE")],
            *(order.get(name, 0) for name in ("price", "quantity", "quoteOrderQty", "stopPrice", "icebergQty", "trailingDelta")),
            *(int(name in order) for name in ("pegPriceType", "positionSide", "reduceOnly", "workingType")), order.get("goodTillDate", 0) // 1000]


class SdkPort(Port):
    scope, after_sequence = 0, -1

    @functools.cached_property
    def driver(self):
        driver = subprocess.Popen([pathlib.Path(LOCKSTEP).with_name("sdk_driver")], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
        self.closers += [driver.communicate, driver.kill]
        key = self.venue.key
        print(f"127.0.0.1:{self.venue.http['A', 0] + 1}", key["apiKey"], key["apiSecret"], self.scope, self.after_sequence, file=driver.stdin)
        return driver

    def guard(self, scope):
        self.scope = SCOPES[scope]

    def call(self, *words):
        print(*words, file=self.driver.stdin)
        verdict, _, rest = self.driver.stdout.readline().strip().partition(" ")
        if verdict == "refused":
            raise Refused(rest)
        assert verdict == "done", rest
        return rest.split()

    def place(self, order):
        self.call("place", *sdk_order(order))

    def place_list(self, working, pending):
        self.call("place_list", *sdk_order(working), *sdk_order(pending))

    def cancel(self, order, restriction=None):
        self.call("cancel", *sdk_order(order), RESTRICTIONS[restriction])

    def reduce(self, order):
        self.call("reduce", *sdk_order(order))

    def replace(self, order):
        self.call("replace", *sdk_order(order))

    def cancel_replace(self, old, new):
        self.call("cancel_replace", *sdk_order(old), *sdk_order(new))

    cancel_all = functools.partialmethod(call, "cancel_all")
    countdown = functools.partialmethod(call, "countdown")
    open_orders = functools.partialmethod(call, "open_orders", SPOT)
    set_leverage = functools.partialmethod(call, "set_leverage", CONTRACT)
    to_futures = functools.partialmethod(call, "to_futures")
    to_cluster = functools.partialmethod(call, "to_cluster", "B")
    to_account = functools.partialmethod(call, "to_account")

    def balances(self):
        return map(Decimal, self.call("balances"))

    def missed_orders(self, place):
        place()
        self.after_sequence = 0
        return map(str.strip, self.driver.stdout)

    def watch(self, kind):
        print("watch", kind, CONTRACT if kind == "mark" else SPOT, file=self.driver.stdin)
        return map(Decimal, self.driver.stdout)
