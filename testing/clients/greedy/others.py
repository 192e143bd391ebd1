"""The honest trader, the index feeds and the operator. Whatever the exchange refuses them is a finding."""

import contextlib
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from binary_client import SAMPLES
from greedy.connections import BinanceFix, Binary, Call, Connection, Fix, FixMarket, Http, ListenKeyStream, Node, Refused, Streams, UserStream, binary_call
from greedy.market import FEEDS, PRICE, bid, cancel
from greedy.venue import Finding, Venue


def place(connection: Connection) -> int:
    """Returns the id of a new resting order."""
    response = connection.ask(bid(type(connection)))
    if isinstance(connection, Binary):
        return SAMPLES["ExecutionReport"].read(response[-1], "orderId")
    return int(response[37].rpartition("-")[2]) if isinstance(connection, Fix) else response["orderId"]


@contextlib.contextmanager
def never_refused(what: str) -> Iterator[None]:
    try:
        yield
    except Refused as refusal:
        raise Finding(f"{what} was refused: {refusal}") from refusal


class Others:
    """They log on again for each step, and place at most one order in it."""

    MAX_MESSAGES_PER_STEP = 8

    def __init__(self, venue: Venue) -> None:
        self.venue, self.trader = venue, venue.users.honest
        self.feed_lock = threading.Lock()  # a feed's prices must not overtake each other

    def work(self) -> None:
        """Does everything once."""
        venue = self.venue
        for port in (Binary, Fix, BinanceFix, UserStream, Http):
            with never_refused(f"the honest trader on {port.__name__}"):
                venue.insist(lambda node: self._trade(node, port))
        for port, call in ((FixMarket, Call("x", {320: "{}", 559: 0, 55: "BTCUSDT"})), (Streams, Call("SUBSCRIBE", ["btcusdt@trade"])),
                           (ListenKeyStream, Call("LIST_SUBSCRIPTIONS", [])), (Http, Call("GET /api/v3/account")),
                           (Http, Call("GET /api/v3/openOrders", {"symbol": "BTCUSDT"}))):
            with never_refused(f"the honest trader on {port.__name__}"):
                venue.insist(lambda node: venue.ask_once(node, self.trader, call, port))
        self.do_what_is_urgent()

    def do_what_is_urgent(self) -> None:
        venue, suspect = self.venue, self.venue.users.suspect["accountId"]
        with never_refused("a closing order"):
            venue.ask(self.trader, "POST /fapi/v1/order", symbol="BTCUSDT", side="SELL", type="MARKET", quantity=0.001, reduceOnly=True)
        self._post_price(FEEDS[0])
        with never_refused("the operator"):
            for market, account in (("HALT", "DISABLED"), ("TRADING", "ACTIVE")):
                venue.operate("PUT", "symbol/status", symbol="ETHUSDT", status=market)
                venue.operate("PUT", "account/status", accountId=suspect, status=account)

    def _trade(self, node: Node, port: type[Connection]) -> None:
        with port(node, self.trader) as connection:
            order = place(connection)
            if port is Binary:
                connection.ask(binary_call("Query"))
            connection.ask(cancel(port, order))

    def _post_price(self, feed: int) -> None:
        with self.feed_lock, never_refused("an index price"):
            self.venue.ask(self.venue.dev_key(f"feed-{feed}"), "POST /fapi/v1/feedPrice", symbol="BTCUSDT", price=PRICE)

    @contextlib.contextmanager
    def feeding(self) -> Iterator[None]:
        """Keeps the index live."""
        stopped = threading.Event()

        def feed() -> None:
            while not stopped.is_set():
                for account in FEEDS:
                    self._post_price(account)
                stopped.wait(1)

        with ThreadPoolExecutor(1) as thread:
            running = thread.submit(feed)
            try:
                yield
            finally:
                stopped.set()
            running.result()
