"""What the clients of all ports have in common.

An order is a dict of the spot REST API's parameters, with those of the futures API that spot lacks. A contract has its full name."""

SPOT, CONTRACT = "BTCUSDT", "BTCUSDT.P"
REQUESTS = {"place", "place_list", "cancel", "cancel_all", "reduce", "replace", "cancel_replace", "countdown", "open_orders", "balances", "set_leverage",
            "to_futures", "to_cluster", "to_account", "guard", "watch", "missed_orders", "watch_firm"}
# The schema's enumerations, which the SDK shares.
SIDES = {"BUY": 1, "SELL": 2}
TYPES = {"LIMIT": 1, "MARKET": 2, "LIMIT_MAKER": 3, "STOP_LOSS": 4, "STOP_LOSS_LIMIT": 5, "TAKE_PROFIT": 6, "TAKE_PROFIT_LIMIT": 7}
TIMES_IN_FORCE = {"GTC": 1, "IOC": 2, "FOK": 3}
STP_MODES = {"NONE": 0, "EXPIRE_TAKER": 1, "EXPIRE_MAKER": 2, "EXPIRE_BOTH": 3, "DECREMENT": 4}
RESTRICTIONS = {None: 0, "ONLY_NEW": 1, "ONLY_PARTIALLY_FILLED": 2}


class Refused(Exception):
    """The argument is the port's reason: a name, or Binance's error code."""


class Inexpressible(Refused):
    """The port has no message or field for the request."""


def forbid(order, *names):
    if found := order.keys() & names:
        raise Inexpressible(found)


class Port:
    """`watch` subscribes, and returns an iterator of prices, or of whether the symbol is halted. `guard` turns on cancel on disconnect."""

    def __init__(self, venue):
        self.venue = venue
        self.closers = []

    def __getattr__(self, name):
        raise (Inexpressible if name in REQUESTS else AttributeError)(name)

    def close(self):
        while self.closers:
            self.closers.pop()()
