"""Compares docs/reference/asyncapi-futures.yaml with the running exchange: every stream, every method of the
WebSocket API, and every event of the user data stream."""

import itertools
import json
import re
import subprocess
import time

import pytest
from documents import ASYNCAPI_FUTURES, ROOT, asyncapi_errors, check, endpoint_table, is_futures_path, open_objects, resolve
from exchange import LOCKSTEP, Exchange
from futures import Market
from rest import now_ms, text_of
from websockets.sync.client import connect

DOCUMENT = "asyncapi-futures.yaml"
MESSAGES = ASYNCAPI_FUTURES["components"]["messages"]
SYMBOL = "BTCUSDT"
TIMEOUT_S = 60


@pytest.fixture
def market():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


def streams():
    """Maps every market stream in the document, with each value of each parameter, to its message."""
    messages = {}
    for channel in ASYNCAPI_FUTURES["channels"].values():
        if channel["address"].startswith("/fstream/ws/"):
            parameters = {name: resolve(one, ASYNCAPI_FUTURES) for name, one in channel.get("parameters", {}).items()}
            for values in itertools.product(*(one.get("enum", one.get("examples")) for one in parameters.values())):
                (messages[channel["address"].removeprefix("/fstream/ws/").format(**dict(zip(parameters, values)))],) = channel["messages"]
    return messages


def check_message(message, received):
    check(MESSAGES[message]["payload"], DOCUMENT, received, message)


def move_to(market, price):
    """Moves the index and the book to `price`, which also moves the mark price."""
    market.maker.signed("DELETE", "/fapi/v1/allOpenOrders", symbol=SYMBOL)
    market.quote("BUY", price - 10)
    market.quote("SELL", price + 10)
    market.feeds.price = price


def buy_with_little_margin(market):
    """The position gets a margin call at 59,520, and is liquidated at 59,330."""
    market.taker.signed("POST", "/fapi/v1/marginType", symbol=SYMBOL, marginType="ISOLATED")
    market.taker.signed("POST", "/fapi/v1/leverage", symbol=SYMBOL, leverage=50)
    market.quote("SELL", 60_000, 0.1)
    market.taker.signed("POST", "/fapi/v1/order", symbol=SYMBOL, side="BUY", type="MARKET", quantity=0.1)


def test_the_document_is_valid_and_strict():
    assert asyncapi_errors(ASYNCAPI_FUTURES) == []
    assert list(open_objects(ASYNCAPI_FUTURES)) == []


def test_the_document_lists_every_futures_only_stream():
    source = (ROOT / "src/market_data/stream_name.cc").read_text()
    tables = "".join(re.findall(r"constexpr std::array k\w*Contract\w* = \{.*?\n\};", source, flags=re.DOTALL))
    known = {name.replace(".p@", "@") if name.startswith("!") else f"btcusdt@{name}" for name in re.findall(r'NamedKind\{"([^"]+)"', tables)}
    assert len(known) == 28 and known - set(streams()) == {"!bookTicker@arr"}  # clients get this array's elements as !bookTicker


def test_every_stream_matches_its_schema(market):
    messages = streams()
    waiting = set(messages)
    with connect(f"ws://{market.exchange.address}/fstream/stream", max_queue=None) as socket:
        socket.send(json.dumps({"method": "SUBSCRIBE", "params": sorted(waiting), "id": 1}))
        assert json.loads(socket.recv(timeout=TIMEOUT_S)) == {"result": None, "id": 1}
        buy_with_little_margin(market)
        move_to(market, 59_330)
        deadline = time.monotonic() + TIMEOUT_S
        while waiting:
            assert time.monotonic() < deadline, f"no message on {sorted(waiting)}"
            received = json.loads(socket.recv(timeout=TIMEOUT_S))
            check_message(messages[received["stream"]], received["data"])
            waiting.discard(received["stream"])


def test_every_method_matches_its_schema(market):
    rows = {row.name: row for row in endpoint_table() if row.name and is_futures_path(row.path)}
    results = MESSAGES["apiAnswer"]["x-results"]
    called = set()
    with connect(f"ws://{market.exchange.address}/ws-fapi/v1") as socket:
        def request(method, **parameters):
            if method.startswith("userDataStream."):
                parameters["apiKey"] = market.taker.key
            elif rows[method].signed:
                parameters |= {"apiKey": market.taker.key, "timestamp": now_ms()}
                parameters["signature"] = market.taker.sign("&".join(f"{name}={text_of(value)}" for name, value in sorted(parameters.items())))
            socket.send(json.dumps({"id": len(called), "method": method, "params": parameters}))
            return json.loads(socket.recv(timeout=TIMEOUT_S))

        def call(method, **parameters):
            response = request(method, **parameters)
            check_message("apiAnswer", response | {"result": None})
            check(results[method], DOCUMENT, response["result"], method)
            called.add(method)
            return response["result"]

        buy_with_little_margin(market)
        bid = {"symbol": SYMBOL, "side": "BUY", "quantity": "0.01"}
        order = {"orderId": call("order.place", **bid, type="LIMIT", timeInForce="GTC", price="50000")["orderId"]}
        call("order.modify", **bid, **order, price="50001")
        call("order.status", symbol=SYMBOL, **order)
        call("order.cancel", symbol=SYMBOL, **order)
        stop = call("algoOrder.place", **bid, algoType="CONDITIONAL", type="STOP_MARKET", triggerPrice="70000")
        call("algoOrder.cancel", algoId=stop["algoId"])
        for method in ("depth", "ticker.price", "ticker.book"):
            call(method, symbol=SYMBOL)
        for method in rows:
            if "account." in method or method.startswith("userDataStream."):
                call(method)
        check_message("apiError", request("order.cancel", symbol=SYMBOL, **order))
    assert called == set(results) == set(rows)


def test_every_user_event_matches_its_schema(market):
    taker = market.taker
    listen_key = taker.call("POST", "/fapi/v1/listenKey", {}).json()["listenKey"]
    events = []
    kinds = {resolve(kind, ASYNCAPI_FUTURES)["properties"]["e"]["const"] for kind in ASYNCAPI_FUTURES["components"]["schemas"]["UserEvent"]["oneOf"]}
    with connect(f"ws://{market.exchange.address}/fstream/private/ws/{listen_key}?events={'/'.join(kinds)}") as socket:
        def await_event(is_wanted):
            while not any(is_wanted(event) for event in events):
                events.append(json.loads(socket.recv(timeout=TIMEOUT_S)))
                check_message("userEvent", events[-1])

        taker.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1, type=2)
        market.quote("SELL", 60_000, 0.3)
        taker.signed("POST", "/fapi/v1/order", symbol=SYMBOL, side="BUY", type="MARKET", quantity=0.3)
        for price, quantity in ((59_990, 0.1), (59_980, 0.2)):
            market.quote("BUY", price, quantity)
            taker.signed("POST", "/fapi/v1/order", symbol=SYMBOL, side="SELL", type="MARKET", quantity=quantity)
        buy_with_little_margin(market)
        taker.signed("POST", "/fapi/v1/algoOrder", symbol=SYMBOL, side="SELL", algoType="CONDITIONAL", type="TAKE_PROFIT_MARKET", triggerPrice=70_000,
                     closePosition=True)
        move_to(market, 59_520)
        await_event(lambda event: event["e"] == "MARGIN_CALL")
        trades = [event["a"]["P"][0] for event in events if event["e"] == "ACCOUNT_UPDATE" and event["a"]["m"] == "ORDER"]
        assert [(float(one["pa"]), float(one["cr"])) for one in trades] == [(0.3, 0), (0.2, -1), (0, -5), (0.1, 0)]
        move_to(market, 59_330)
        await_event(lambda event: event["e"] == "ACCOUNT_UPDATE" and event["a"]["m"] == "INSURANCE_CLEAR")
        subprocess.run([LOCKSTEP, "admin", "--keys", str(market.exchange.data / "dev-keys.json"), "key", "revoke", taker.key, "--node", market.exchange.address],
                       capture_output=True, timeout=TIMEOUT_S, check=True)
        await_event(lambda event: event["e"] == "listenKeyExpired")
    assert {event["e"] for event in events} == kinds
