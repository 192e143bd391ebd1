"""Sends each call of a customer once, in a form that the exchange serves, and keeps it for the floods.

The lists of calls come from the endpoint table, the manual and the dictionaries. So a new call fails the walk until the walk can send it."""

import contextlib
import functools
import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterable
from typing import Any

import sdk_samples
import test_stream_names
from binary_client import COMMANDS, LAYOUTS, SAMPLES, samples_in
from documents import ASYNCAPI, ASYNCAPI_FUTURES, OPENAPI_AUTH, ROOT, Endpoint, operations
from fix_client import timestamp
from greedy.connections import (
    ENDPOINTS,
    BinanceFix,
    BinanceFixMarket,
    Binary,
    BinaryOverHttp,
    Call,
    Connection,
    Fix,
    FixMarket,
    FuturesStreams,
    FuturesWebSocket,
    Http,
    Key,
    Node,
    Refused,
    SpotWebSocket,
    Streams,
    binary_call,
    frames_named,
)
from greedy.market import ADDRESS, BTC, CONTRACT, PRICE, STALE_INDEX, bid, cancel
from greedy.others import place
from greedy.venue import TOO_FAST, Venue
from permission_ports import OWN_QUERIES, PERMISSIONS, TRADING, needs
from sdk_samples import FUTURES_BID, SPOT_BID
from test_openapi_auth import PASSWORD, totp

PARAMETERS = {f"{one.method} {one.path}": one.names for one in TRADING}
# The greedy customer is no feed, the exchange has one cluster and no proof of liabilities, and an open position fixes two settings.
REFUSED_HERE = {"POST /fapi/v1/feedPrice": "-1002", "PostPrice": "reason 72", "POST /sapi/v1/asset/transfer": "-1130", "GET /sapi/v1/account/liabilityProof": "No proof",
                "POST /fapi/v1/marginType": "-4046", "POST /fapi/v1/positionSide/dual": "-4059", "TransferOut": "INVALID_DEFINITION"}
OWN_IDS = re.compile(r"(?!orig|cancelOrig).*[cC]lient(Order|Algo)Id")  # a flood would repeat them
BINARY_RESPONSES = {"Challenge", "LogonAck", "SessionReject", "ResendEnd", "Redirect", "NewLeaderEvent", "SubscribeAck", "FeedResendEnd"}
FIX_RESPONSES = {"8", "9", "r", "W", "X", "Y", "f", "y"}
STREAMS = {Streams: [*test_stream_names.SPOT, *(f"/topic/market/{kind}/btcusdt" for kind in ("trade", "depth", "auction")), "/topic/cluster/leader"],
           FuturesStreams: [*test_stream_names.FUTURES, "btcusdt@forceOrder", "!forceOrder@arr"]}


def assert_all_used(what: str, listed: Iterable[str], used: Iterable[str]) -> None:
    unused = set(listed) - set(used)
    assert not unused, f"the greedy customer does not use these {what}: {sorted(unused)}"


class Walk:
    """`served` has the calls of each port."""

    def __init__(self, venue: Venue) -> None:
        self.venue, self.key = venue, venue.users.greedy[0]
        self.served: dict[type[Connection], list[Call]] = defaultdict(list)
        self.token: Key = {}  # of a user with an authenticator

    def run(self) -> dict[type[Connection], list[Call]]:
        self._auth(meanwhile=self._endpoints)
        for port, document in ((Streams, ASYNCAPI), (FuturesStreams, ASYNCAPI_FUTURES)):
            self._on(port, self._streams)
            patterns = [re.sub(r"\\\{\w+\\}", ".*", re.escape(one["address"].rpartition("/ws/")[2])) for one in document["channels"].values()
                        if re.search("[@!]|/topic", one["address"])]
            assert_all_used("streams", patterns, [pattern for pattern in patterns if any(re.fullmatch(pattern, name) for name in STREAMS[port])])
        session_messages = samples_in(LAYOUTS.partition("## Session messages")[2].partition("\n## ")[0]).keys() - BINARY_RESPONSES
        commands = {name for name in COMMANDS if name == "ChangeHolding" or needs("Binary protocol", name) & set(PERMISSIONS)}
        for port in (Binary, BinaryOverHttp):
            self._on(port, self._binary)
            assert_all_used("binary messages", session_messages | commands, ["Logon", "Logout", *(call.name for call in self.served[port])])
        for orders, market, dictionary in ((Fix, FixMarket, "lockstep-fix44.xml"), (BinanceFix, BinanceFixMarket, "binance-requests.xml")):
            self._on(orders, self._fix_orders)
            self._on(market, self._fix_market)
            listed = set(re.findall(r'msgtype="(\w+)"', (ROOT / "schema/fix" / dictionary).read_text())) - FIX_RESPONSES
            assert_all_used(f"messages of {dictionary}", listed, ["A", "5", *(call.name for call in self.served[orders] + self.served[market])])
        return self.served

    def _on(self, port: type[Connection], steps: Callable[[Any], None], key: Key | None = None) -> None:
        def attempt(node: Node) -> None:
            with port(node, key or self.key) as connection:
                steps(connection)

        self.venue.insist(attempt, STALE_INDEX, *TOO_FAST)

    def _ask(self, connection: Connection, call: Call) -> Any:
        self.served[type(connection)].append(call)
        try:
            return connection.ask(call)
        except Refused as refusal:
            if call.name not in REFUSED_HERE or not refusal.mentions(REFUSED_HERE[call.name]):
                raise
            return None

    def _auth(self, meanwhile: Callable[[], None]) -> None:
        users, used = self.venue.users, set()

        def ask(method: str, path: str, /, **fields: Any) -> Any:
            route = f"{method} {path if path[0] == '/' else '/auth/v1/' + path}"
            used.add(route)
            return users.ask(self.token, route, **fields)

        login = users.new_login()
        account = ask("POST", "user", **login)["accounts"][0]["accountId"]
        self.token = ask("POST", "refresh", refreshToken=ask("POST", "login", **login)["refreshToken"])
        ask("POST", "account", label="x" * 64)
        key = ask("PUT", "key", apiKey=ask("POST", "key")["apiKey"], addresses=[f"127.3.0.{low}" for low in range(50)])
        ask("DELETE", "key", apiKey=ask("POST", "key/rotation", apiKey=key["apiKey"], overlapSeconds=86_400)["apiKey"])
        for path in ("user", "sessions", "keys", "/.well-known/jwks.json"):
            ask("GET", path)
        codes = ask("PUT", "authenticator", code=totp(ask("POST", "authenticator", password=PASSWORD)["secret"]))["recoveryCodes"]
        self.token = ask("POST", "login", **login, code=codes.pop(), permissions=["READ", "TRADE", "TRANSFER", "WITHDRAW"])
        self.venue.ask(self.venue.dev_key("admin"), "POST /admin/v1/deposit", "-9001", accountId=account, asset="USDT", amount=1, source=8, number=account)
        meanwhile()
        ask("PUT", "password", password=PASSWORD, newPassword=PASSWORD + "!", code=codes.pop())
        ask("POST", "authenticator/removal", password=PASSWORD + "!", code=codes.pop())
        ask("DELETE", "session")
        try:
            ask("POST", "password", name=login["name"], oneTimeCode="AAAA-BBBB-CCCC-DDDD", newPassword=PASSWORD)
        except Refused as refusal:
            assert refusal.mentions("-9118"), refusal
        else:
            raise AssertionError("a guessed one-time code has set a password")
        listed = {f"{method.upper()} {path}" for method, path, _ in operations(OPENAPI_AUTH)}
        for_operators = {"GET /auth/v1/customer", "POST /auth/v1/customer/reset", "POST /auth/v1/customer/lift-hold", "POST /auth/v1/customer/grant",
                         "GET /auth/v1/import", "POST /auth/v1/import", "POST /auth/v1/import/lift-holds"}
        assert_all_used("Auth endpoints", listed - for_operators, used)

    def _prepare(self, method: str, path: str, **fields: Any) -> Any:
        return self.venue.ask(self.key, f"{method} {path}", **fields)

    def _samples(self, route: str) -> list[Callable[..., dict[str, Any]]]:
        """Returns functions as in sdk_samples.py, but with the largest batches and pages."""
        payment = ADDRESS | {"coin": "USDT", "asset": "USDT", "amount": 1}
        usual = sdk_samples.usual(None, limit=5_000, countdownTime=3_600_000, price=PRICE, type=1, toEmail=self.venue.users.greedy[1]["accountId"],
                                  fromAccountType="SPOT", toAccountType="SPOT", **payment)
        own = {
            "POST /api/v3/batchOrders": lambda _: usual | {"batchOrders": json.dumps([{name: SPOT_BID[name] for name in SPOT_BID if name != "symbol"}] * 20)},
            "POST /fapi/v1/batchOrders": lambda _: {"batchOrders": json.dumps([FUTURES_BID] * 5)},
            "DELETE /api/v3/batchOrders": lambda _: usual | {"orderIdList": json.dumps(list(range(1, 21)))},
            "POST /sapi/v1/asset/transfer": lambda _: payment | {"type": "ISOLATEDMARGIN_ISOLATEDMARGIN", "fromSymbol": "A", "toSymbol": "B"},
            "GET /sapi/v1/fiat/orders": lambda _: {"transactionType": 0, "rows": 500},
            "GET /sapi/v1/asset/transfer": lambda _: {"type": "MAIN_UMFUTURE"},
            "POST /sapi/v1/capital/withdraw/cancel": lambda call: call("POST", "/sapi/v1/capital/withdraw/apply", **ADDRESS, coin="USDT", amount=1),
            "DELETE /sapi/v1/capital/withdraw/address": lambda _: self.venue.ask(self.token, "POST /sapi/v1/capital/withdraw/address", **ADDRESS) | ADDRESS,
            "GET /api/v3/exchangeInfo": lambda _: {},
        }
        if route in own:
            return [own[route]]
        if " /sapi/" in route:  # the SDK's samples need their own addresses
            return [lambda _: usual]
        # The later futures samples have parameters that Lockstep refuses.
        return sdk_samples.SAMPLES.get(route, [lambda _: usual])[:2 if "/api/v3/order" in route else 1]

    def _endpoint(self, endpoint: Endpoint, connection: Connection) -> None:
        route = f"{endpoint.method.upper()} {endpoint.path}"
        for sample in self._samples(route):
            fields = {name: value for name, value in sample(self._prepare).items() if name in PARAMETERS[route] and value is not None and not OWN_IDS.fullmatch(name)}
            self._ask(connection, Call(route if isinstance(connection, Http) else endpoint.name, fields))

    def _endpoints(self) -> None:
        for endpoint in (one for one in ENDPOINTS if one.path):
            steps = functools.partial(self._endpoint, endpoint)
            self._on(Http, steps, self.token if endpoint.path.endswith("withdraw/address") else None)
            if endpoint.name:
                self._on(FuturesWebSocket if endpoint.path.startswith("/fapi") else SpotWebSocket, steps)
            if endpoint.method == "post" and endpoint.path.startswith("/api/v3/order"):
                with contextlib.suppress(Refused):  # no order may be open
                    self._prepare("DELETE", "/api/v3/openOrders", symbol="BTCUSDT")
        self._on(SpotWebSocket, self._session_methods)
        assert_all_used("WebSocket methods", [one.name for one in ENDPOINTS if not one.path], [call.name for call in self.served[SpotWebSocket]])

    def _session_methods(self, connection: SpotWebSocket) -> None:
        self._ask(connection, Call("session.logon", {"accessToken": self.token["accessToken"]}))
        for name in ("userDataStream.subscribe", "userDataStream.subscribe.signature", "session.subscriptions", "session.status", "userDataStream.unsubscribe",
                     "session.logout"):
            self._ask(connection, Call(name))

    def _streams(self, connection: Streams) -> None:
        names = STREAMS[type(connection)]
        for method, values in {"SUBSCRIBE": names, "LIST_SUBSCRIPTIONS": [], "SET_PROPERTY": ["combined", True], "GET_PROPERTY": ["combined"], "UNSUBSCRIBE": names}.items():
            self._ask(connection, Call(method, values))

    def _binary(self, connection: Binary) -> None:
        def ask(name: str, **values: int) -> list[bytes]:
            return self._ask(connection, binary_call(name, **values))

        self._ask(connection, bid(Binary))
        self._ask(connection, cancel(Binary, place(connection)))
        ask("AmendOrder", orderId=place(connection), newQuantity=100)
        ask("ReplaceOrder", orderId=place(connection), newQuantity=300)
        ask("CancelReplace", cancelOrderId=place(connection), quantity=200, mode=1)
        offer = SAMPLES["PlaceOrderList"].read(SAMPLES["PlaceOrderList"].frame, "second") + PRICE * 100  # its first field is the price
        reports = frames_named("OrderListReport", ask("PlaceOrderList", second=offer) + ask("Query"))
        ask("CancelOrderList", orderListId=SAMPLES["OrderListReport"].read(reports[-1], "orderListId"))
        for kind in OWN_QUERIES:
            ask("Query", kind=kind, maxRows=1_000)
        ask("CancelAllAfter", countdownMs=3_600_000)
        ask("CancelAll", symbol=BTC, side=0)
        for change in (11, 12, 13):  # margin, wallet and fund
            ask("ChangeHolding", symbol=CONTRACT, change=change, value=1)
        ask("PostPrice")
        ask("InternalTransfer", targetAccount=self.venue.users.greedy[1]["accountId"], asset=1, amount=1)
        ask("TransferOut")
        ask("ResendRequest", fromSequence=1)
        ask("FeedResendRequest", count=256)
        ask("Heartbeat")
        for kind in (1, 2, 3, 4):
            ask("Subscribe", kind=kind)
        ask("Subscribe", symbol=CONTRACT, kind=5)
        connection.socket.sendall(connection.encode(binary_call("Logout")))

    def _fix_session(self, connection: Fix) -> None:
        messages = {"0": {}, "1": {112: "{}"}, "3": {45: 1}}
        if not connection.is_binance:
            messages |= {"4": {123: "Y"}, "j": {372: "8", 380: 0}, "2": {7: 1, 16: 0}}
        for name, fields in messages.items():
            self._ask(connection, Call(name, fields))
        connection.client.logout()

    def _fix_orders(self, connection: Fix) -> None:
        order, named = bid(type(connection)).fields, {11: "{}", 55: "BTCUSDT"}
        resting = self._ask(connection, Call("D", order))[11]
        self._ask(connection, cancel(type(connection), place(connection)))
        if connection.is_binance:
            legs = [*order.items(), *(order | {11: "{}2", 54: 2, 44: 2 * PRICE}).items(), (25010, 1), (25011, 3), (25012, 0), (25013, 1)]
            messages = {"XLQ": {6136: "{}"}, "XAK": named | {41: resting, 38: "0.001"}, "XCN": {25033: 2, 37: place(connection)} | order,
                        "E": [(25014, "{}"), (1385, 2), (73, 2), *legs], "q": named | {530: 1}}
        else:
            messages = {"H": named | {11: resting, 54: 1, 790: "{}"}, "AF": {584: "{}", 585: 7}, "G": order | {41: resting, 38: "0.001"},
                        "q": {11: "{}", 530: 7, 60: timestamp()}}
        for name, fields in messages.items():
            self._ask(connection, Call(name, fields))
        self._fix_session(connection)

    def _fix_market(self, connection: Fix) -> None:
        book = [(264, 5_000 if connection.is_binance else 0), (267, 2), (269, 0), (269, 1), (146, 1), (55, "BTCUSDT")]
        for kind in (1, 2) if connection.is_binance else (0, 1, 2):  # a snapshot, a subscription and its end
            self._ask(connection, Call("V", [(262, "book" if kind else "{}"), (263, kind), *book]))
        if not connection.is_binance:
            self._ask(connection, Call("e", {324: "{}", 55: "BTCUSDT", 263: 0}))
        self._ask(connection, Call("x", {320: "{}", 559: 4}))
        self._fix_session(connection)
