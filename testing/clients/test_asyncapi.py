"""Compares docs/reference/asyncapi.yaml with the running exchange: every stream, every method of the
WebSocket API, and every event of the user data stream."""

import itertools
import json
import re
import subprocess
import time

import pytest
from documents import ASYNCAPI, ROOT, asyncapi_errors, check, endpoint_table, is_futures_path, open_objects, resolve, validator
from exchange import LOCKSTEP, Exchange
from rest import Rest, now_ms, text_of
from websockets.sync.client import connect

DOCUMENT = "asyncapi.yaml"
NON_STREAM_CHANNELS = ("raw", "combined", "websocketApi")
# These parameters are the same as in the corresponding REST operation.
INTENTIONALLY_OPEN = ["/components/schemas/ApiRequest/properties/params"]
SYMBOL = "BTCUSDT"
AUCTION = f"/topic/market/auction/{SYMBOL}"
TIMEOUT_S = 30


@pytest.fixture(scope="module")
def own_exchange():
    exchange = Exchange()
    yield exchange
    assert exchange.stop() == 0


@pytest.fixture(scope="module")
def maker(own_exchange):
    return Rest(own_exchange.address, own_exchange.keys["maker"])


@pytest.fixture(scope="module")
def taker(own_exchange):
    return Rest(own_exchange.address, own_exchange.keys["taker"])


def order(side, price, quantity="0.001", **others):
    return {"symbol": SYMBOL, "side": side, "type": "LIMIT", "timeInForce": "GTC", "quantity": quantity, "price": str(price)} | others


def streams():
    """Yields (channel, message, name) for every stream in the document, with each value of each
    parameter."""
    for channel_id, channel in ASYNCAPI["channels"].items():
        if channel_id in NON_STREAM_CHANNELS:
            continue
        (message,) = channel["messages"]
        parameters = {name: resolve(one, ASYNCAPI) for name, one in channel.get("parameters", {}).items()}
        for values in itertools.product(*(one.get("enum", one.get("examples")) for one in parameters.values())):
            yield channel_id, message, channel["address"].removeprefix("/ws/").format(**dict(zip(parameters, values)))


def payload_of(message):
    return ASYNCAPI["components"]["messages"][message]["payload"]


def check_message(message, received, what):
    check(payload_of(message), DOCUMENT, received, what)


def encode_request(message, request):
    assert validator(payload_of(message), DOCUMENT).is_valid(request), request
    return json.dumps(request)


def test_the_document_is_valid_and_strict():
    assert asyncapi_errors(ASYNCAPI) == []
    assert asyncapi_errors(ASYNCAPI | {"channels": {"raw": {"adress": "/ws"}}})
    assert list(open_objects(ASYNCAPI)) == INTENTIONALLY_OPEN


def test_the_document_lists_every_stream():
    names = (ROOT / "src/market_data/stream_name.cc").read_text()
    names = re.sub(r"constexpr std::array k\w*Contract\w* = \{.*?\n\};", "", names, flags=re.DOTALL)  # asyncapi-futures.yaml covers these streams
    intervals = re.findall(r'\{"(\d+\w)", ', (ROOT / "src/protocol/candle.cc").read_text())
    per_symbol = re.findall(r'NamedKind\{"([^"!]+)"', names)
    assert len(intervals) == 16 and len(per_symbol) == 21
    known = {f"btcusdt@{name}" for name in per_symbol} | {f"btcusdt@kline_{interval}" for interval in intervals}
    known |= {f"btcusdt@kline_{interval}@+08:00" for interval in intervals if interval not in ("6h", "12h", "1d", "3d", "1w", "1M")}
    known |= set(re.findall(r'"(!\w+@[^"]+)"', names)) | {topic + SYMBOL for topic in re.findall(r'"(/topic/[^"]+)"', names)}
    assert {name for _, _, name in streams()} == known


class Market:
    """Moves the book and the price on demand, and fails the test after a deadline."""

    def __init__(self, maker, taker):
        self.maker = maker
        self.taker = taker
        self.deadline = time.monotonic() + TIMEOUT_S
        self.step = 0

    def move(self, waiting_for):
        assert time.monotonic() < self.deadline, f"no message on {sorted(waiting_for)}"
        self.step += 1
        price = 60000 + self.step
        self.maker.signed("POST", "/api/v3/order", **order("SELL", price))
        self.maker.signed("POST", "/api/v3/order", **order("BUY", 50000 + self.step % 7))
        self.taker.signed("POST", "/api/v3/order", **order("BUY", price, timeInForce="IOC"))


def receive_all(socket, seconds):
    """Returns all messages until none has arrived for this long."""
    received = []
    while True:
        try:
            received.append(json.loads(socket.recv(timeout=seconds)))
        except TimeoutError:
            return received


def names_of(topics):
    """Returns either the topics or the streams. A topic is an alias for a stream, and a connection
    can use only one name per stream."""
    return {name: message for channel_id, message, name in streams() if channel_id.endswith("Topic") == topics}


@pytest.mark.parametrize("topics", [False, True])
def test_every_stream_matches_its_schema(own_exchange, maker, taker, topics):
    messages = names_of(topics)
    waiting = set(messages) - {AUCTION}
    market = Market(maker, taker)
    with connect(f"ws://{own_exchange.address}/stream") as socket:
        socket.send(encode_request("streamRequest", {"method": "SUBSCRIBE", "params": sorted(waiting), "id": "all"}))
        check_message("streamResult", json.loads(socket.recv(timeout=TIMEOUT_S)), "SUBSCRIBE")
        while waiting:
            market.move(waiting)
            for received in receive_all(socket, 0.2):
                check_message("wrapped", received, received["stream"])
                check_message(messages[received["stream"]], received["data"], received["stream"])
                waiting.discard(received["stream"])


@pytest.mark.parametrize("channel_id", [one for one in ASYNCAPI["channels"] if one not in NON_STREAM_CHANNELS and "Topic" not in one])
def test_a_raw_stream_url_delivers_its_stream(own_exchange, maker, taker, channel_id):
    message, name = next((message, name) for channel, message, name in streams() if channel == channel_id)
    market = Market(maker, taker)
    with connect(f"ws://{own_exchange.address}/ws/{name}") as socket:
        received = []
        while not received:
            market.move([name])
            received = receive_all(socket, 0.2)
        for one in received:
            check_message(message, one, name)


def test_auction_events_match_their_schema(own_exchange):
    admin = Rest(own_exchange.address, own_exchange.keys["admin"])
    states = []
    with connect(f"ws://{own_exchange.address}/ws") as socket:
        socket.send(encode_request("streamRequest", {"method": "SUBSCRIBE", "params": [AUCTION], "id": 1}))
        check_message("streamResult", json.loads(socket.recv(timeout=TIMEOUT_S)), "SUBSCRIBE")
        for status in ("AUCTION", "TRADING"):
            admin.signed("PUT", "/admin/v1/symbol/status", symbol=SYMBOL, status=status)
            received = json.loads(socket.recv(timeout=TIMEOUT_S))
            check_message("auction", received, AUCTION)
            states.append(received["x"])
    assert states == ["STARTED", "DONE"]


CONTROLS = [
    ("streamResult", {"method": "SUBSCRIBE", "params": ["btcusdt@trade"], "id": 1}),
    ("streamResult", {"method": "LIST_SUBSCRIPTIONS", "id": "list"}),
    ("streamResult", {"method": "GET_PROPERTY", "params": ["combined"], "id": 2}),
    ("streamResult", {"method": "SET_PROPERTY", "params": ["combined", True], "id": 3}),
    ("streamResult", {"method": "UNSUBSCRIBE", "params": ["btcusdt@trade"], "id": None}),
    ("streamError", {"method": "SET_PROPERTY", "params": ["colour", True], "id": 4}),
    ("streamError", {"method": "SET_PROPERTY", "params": ["combined", "yes"], "id": 5}),
]


@pytest.mark.parametrize("path", ["/ws", "/stream"])
def test_control_responses_match_their_schemas(own_exchange, path):
    with connect(f"ws://{own_exchange.address}{path}") as socket:
        for message, request in CONTROLS:
            socket.send(encode_request("streamRequest", request))
            response = json.loads(socket.recv(timeout=TIMEOUT_S))
            check_message(message, response, str(request))
            assert response["id"] == request["id"]
        for text, code in (("{", 3), ('{"method":"SELL","id":1}', 2)):
            socket.send(text)
            response = json.loads(socket.recv(timeout=TIMEOUT_S))
            check_message("streamError", response, text)
            assert response["error"]["code"] == code


class Api:
    """One account's connection to the WebSocket API. Separates events from responses."""

    def __init__(self, socket, rest):
        self.socket = socket
        self.rest = rest
        self.events = []
        self.number = 0
        self.signed_methods = {row.name for row in endpoint_table() if row.name and row.signed and not is_futures_path(row.path)}

    def signed(self, parameters):
        parameters = {"apiKey": self.rest.key, "timestamp": now_ms()} | parameters
        text = "&".join(f"{name}={text_of(value)}" for name, value in sorted(parameters.items()))
        return parameters | {"signature": self.rest.sign(text)}

    def request(self, method, **parameters):
        self.number += 1
        request = {"id": self.number, "method": method, "params": self.signed(parameters) if method in self.signed_methods else parameters}
        self.socket.send(encode_request("apiRequest", request))
        while True:
            received = self.receive()
            if "event" not in received:
                assert received["id"] == self.number
                return received

    def receive(self):
        received = json.loads(self.socket.recv(timeout=TIMEOUT_S))
        if "event" in received:
            check_message("userEvent", received, str(received))
            self.events.append(received["event"])
        return received

    def __call__(self, method, **parameters):
        response = self.request(method, **parameters)
        check_message("apiAnswer", response | {"result": None}, method)
        check(ASYNCAPI["components"]["messages"]["apiAnswer"]["x-results"][method], DOCUMENT, response["result"], method)
        return response["result"]

    def rejected(self, method, **parameters):
        response = self.request(method, **parameters)
        check_message("apiError", response, method)
        return response["error"]["code"]

    def event(self, wanted):
        while not any(wanted(event) for event in self.events):
            self.receive()


@pytest.fixture
def api(own_exchange, maker):
    with connect(f"ws://{own_exchange.address}/ws-api/v3") as socket:
        yield Api(socket, maker)


def market_calls():
    one, many = {"symbol": SYMBOL}, {"symbols": '["BTCUSDT","ETHUSDT"]'}
    yield from (("ping", {}), ("time", {}), ("exchangeInfo", one), ("depth", one | {"limit": 5}), ("trades.recent", one), ("trades.historical", one | {"fromId": 1}))
    yield from (("trades.aggregate", one), ("klines", one | {"interval": "1m"}), ("uiKlines", one | {"interval": "1M"}), ("avgPrice", one))
    for method in ("ticker.24hr", "ticker.price", "ticker.book"):
        yield from ((method, one), (method, many), (method, {}))
    for method in ("ticker", "ticker.tradingDay"):
        yield from ((method, one), (method, many))


def call_lists(call):
    sell = {"symbol": SYMBOL, "side": "SELL", "quantity": "0.01"}
    profit = {"aboveType": "LIMIT_MAKER", "abovePrice": "90000"}
    loss = {"belowType": "STOP_LOSS", "belowStopPrice": "30000"}
    placed = call("orderList.place.oco", **sell, **profit, **loss)
    call("orderList.place", **sell, price="90000", stopPrice="30000")
    entry = {"symbol": SYMBOL, "workingType": "LIMIT", "workingSide": "BUY", "workingPrice": "40000", "workingQuantity": "0.01", "workingTimeInForce": "GTC",
             "pendingSide": "SELL", "pendingQuantity": "0.01"}
    call("orderList.place.oto", **entry, pendingType="STOP_LOSS", pendingStopPrice="30000")
    pending = {f"pending{name[0].upper()}{name[1:]}": value for name, value in (profit | loss).items()}
    call("orderList.place.otoco", **entry, **pending)
    del entry["pendingQuantity"]
    call("orderList.place.opo", **entry, pendingType="STOP_LOSS", pendingStopPrice="30000")
    call("orderList.place.opoco", **entry, **pending)
    call("orderList.status", orderListId=placed["orderListId"])
    assert len(call("openOrderLists.status")) == len(call("allOrderLists"))
    call("orderList.cancel", symbol=SYMBOL, orderListId=placed["orderListId"])


def test_every_method_matches_its_schema(api, maker, taker):
    Market(maker, taker).move([])
    called = set()

    def call(method, **parameters):
        called.add(method)
        return api(method, **parameters)

    placed = call("order.place", **order("BUY", 50000, "0.01"))
    call("order.test", **order("BUY", 50000), computeCommissionRates=True)
    call("order.status", symbol=SYMBOL, orderId=placed["orderId"])
    call("order.amend.keepPriority", symbol=SYMBOL, orderId=placed["orderId"], newQty="0.005")
    assert len(call("order.amendments", symbol=SYMBOL, orderId=placed["orderId"])) == 1
    replaced = call("order.cancelReplace", **order("BUY", 50001), cancelReplaceMode="STOP_ON_FAILURE", cancelOrderId=placed["orderId"])
    call("order.cancel", symbol=SYMBOL, orderId=replaced["newOrderResponse"]["orderId"], returnRateLimits=False)
    call("order.place", **order("BUY", 50000))
    call_lists(call)
    for method in ("openOrders.status", "allOrders", "myTrades", "myAllocations", "myFilters", "account.commission", "openOrders.cancelAll"):
        call(method, symbol=SYMBOL)
    call("openOrders.cancelAllAfter", countdownTime=0)
    call("myPreventedMatches", symbol=SYMBOL, orderId=placed["orderId"])
    for method in ("account.status", "account.rateLimits.orders", "userDataStream.subscribe.signature", "session.subscriptions", "session.status",
                   "userDataStream.unsubscribe", "session.logout"):
        call(method)
    for method, parameters in market_calls():
        call(method, **parameters)
    message = ASYNCAPI["components"]["messages"]["apiAnswer"]
    assert called == set(message["x-results"])
    assert called | set(message["x-refused"]) == {row.name for row in endpoint_table() if row.name and not is_futures_path(row.path)}


def test_rejections_match_their_schema(api):
    for method in ASYNCAPI["components"]["messages"]["apiAnswer"]["x-refused"]:
        assert api.rejected(method) < 0
    assert api.rejected("depth", symbol="NOSUCH") == -1121
    assert api.rejected("no.such") == -1020
    gone = {"cancelReplaceMode": "STOP_ON_FAILURE", "cancelOrderId": 999_999_999}
    assert api.rejected("order.cancelReplace", **order("BUY", 50000), **gone) == -2022
    api.rest = Rest(api.rest.address, {"apiKey": api.rest.key, "apiSecret": "0" * 64})
    assert api.rejected("order.place", **order("BUY", 50000)) == -1022


def deposit(exchange, tmp_path):
    """Uses `lockstep replay`, which deposits funds before it sends its tape; here the tape is one order."""
    tape = tmp_path / "one.csv"
    tape.write_text("1000000000,A,1,B,100000,1,0\n")
    done = subprocess.run([LOCKSTEP, "replay", "--format", "lobster-flow", "--symbol", "ONEUSDT", "--sbe", exchange.binary_address, "--keys",
                           str(exchange.data / "dev-keys.json"), str(tape)], capture_output=True, text=True, timeout=60)
    assert done.returncode == 0, done.stdout + done.stderr


def test_every_user_event_matches_its_schema(own_exchange, api, taker, tmp_path):
    api("userDataStream.subscribe.signature")
    assert api.rejected("userDataStream.subscribe.signature") == -2035
    first = api("order.place", **order("SELL", 70000, "0.01"))
    api("order.amend.keepPriority", symbol=SYMBOL, orderId=first["orderId"], newQty="0.005", newClientOrderId="smaller")
    pegged = api("order.place", **order("SELL", 70000, "0.01", pegPriceType="PRIMARY_PEG"))
    api("order.cancel", symbol=SYMBOL, orderId=pegged["orderId"])
    api.event(lambda event: (event.get("gP"), event.get("gp")) == ("PRIMARY_PEG", "70000.00000000"))
    taker.signed("POST", "/api/v3/order", **order("BUY", 70000, "0.001"))
    api("order.place", **order("BUY", 70000, selfTradePreventionMode="EXPIRE_TAKER"))
    api("order.place", **order("BUY", 30000, timeInForce="FOK"))
    api("order.cancel", symbol=SYMBOL, orderId=first["orderId"])
    deposit(own_exchange, tmp_path)
    for kind in ("NEW", "REPLACED", "TRADE", "TRADE_PREVENTION", "EXPIRED", "CANCELED"):
        api.event(lambda event, kind=kind: event["e"] == "executionReport" and event["x"] == kind)
    api.event(lambda event: event["e"] == "outboundAccountPosition")
    api.event(lambda event: event["e"] == "balanceUpdate")
    (cancelled,) = [event for event in api.events if event.get("x") == "CANCELED" and event["i"] == first["orderId"]]
    assert cancelled["C"] == "smaller" != cancelled["c"]
    api("userDataStream.unsubscribe")
    api.event(lambda event: event["e"] == "eventStreamTerminated")
