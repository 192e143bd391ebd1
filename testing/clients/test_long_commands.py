"""A cancel-all that takes several log entries has one response on every port, and an order at the fill limit names its reason."""

import contextlib
import json
import re
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import requests
from binary_client import COMMANDS, SAMPLES, BinaryClient, error_of, template_of
from cluster import Cluster
from clusters import Clusters
from exchange import ROOT, Exchange, wait_until
from fix_client import limit_order
from fix_exchange import FixExchange
from futures import FEEDS, Market, open_contract
from rest import Rest, now_ms
from sleeping_machine import SleepingMachine
from websockets.sync.client import connect

SYMBOL = "BTCUSDT"
ORDERS = 2_500
# Their list is too long for the response cache and for a WebSocket.
MANY = 30_000
MAX_FILLS = int(re.findall(r"kMaxFillsPerOrder = ([\d']+)", (ROOT / "src/base/limits.h").read_text())[0].replace("'", ""))
BUY, SELL = 1, 2
REPORT, REPLAYED = SAMPLES["CancelAllReport"], SAMPLES["RequestReplayed"]


@pytest.fixture(scope="module")
def exchange() -> Iterator[FixExchange]:
    with FixExchange() as running:
        yield running


def rest_orders(address: str, keys: dict[str, str], count: int, side: int = BUY, **fields: int) -> None:
    """By default, each order is for 0.01 BTC: a bid at 1,000 or an offer at 2,000."""
    with BinaryClient(address, keys) as client:
        for first in range(0, count, 500):
            orders = [COMMANDS["NewOrder"].encode(**{"side": side, "price": 100_000 * side, "quantity": 1_000} | fields)[:-10] + b"%d%09d" % (side, number)
                      for number in range(first, min(first + 500, count))]
            client.socket.sendall(b"".join(orders[:-1]))
            assert {template_of(frame) for frame in client.ask(orders[-1])} <= {SAMPLES[name].template for name in ("ExecutionReport", "HoldingUpdate", "Heartbeat")}


def quote(exchange: FixExchange, count: int, side: int = BUY) -> None:
    rest_orders(exchange.binary_address, exchange.keys["maker"], count, side)


def cancel_all(trader: Rest, timestamp: int) -> requests.Response:
    return trader.call("DELETE", "/api/v3/openOrders", {"symbol": SYMBOL, "timestamp": timestamp, "recvWindow": 60_000}, signed=True)


def total_of(client: BinaryClient) -> int:
    while template_of(frame := client.receive()) not in (REPORT.template, REPLAYED.template):
        assert not error_of(frame)
    return REPORT.read(frame, "cancelledCount") if template_of(frame) == REPORT.template else REPLAYED.read(frame, "cumulativeQuantity")


@pytest.mark.parametrize("count", [ORDERS, MANY])
def test_rest_lists_every_order_and_responds_to_repeats(exchange: FixExchange, count: int) -> None:
    quote(exchange, count)
    timestamp = now_ms()
    listed = cancel_all(exchange.rest(), timestamp).json()
    assert [order["origClientOrderId"] for order in listed] == [f"1{number:09}" for number in range(count)]
    assert exchange.rest().signed("GET", "/api/v3/openOrders", symbol=SYMBOL) == []
    wait_until(lambda: exchange.rest().call("GET", "/api/v3/depth", {"symbol": SYMBOL}).json()["bids"] == [])
    repeated = listed if count == ORDERS else {"code": -1006, "msg": f"All {count} orders were cancelled, but this response cannot list them."}
    assert cancel_all(exchange.rest(), timestamp).json() == repeated
    exchange.crash_and_restart()
    assert cancel_all(exchange.rest(), timestamp).json() == repeated


@pytest.mark.parametrize(("count", "expected"), [(ORDERS, (200, ORDERS)), (MANY, (409, 0))])
def test_the_websocket_api_responds(exchange: FixExchange, count: int, expected: tuple[int, int]) -> None:
    quote(exchange, count)
    trader = exchange.rest()
    parameters = {"apiKey": trader.key, "recvWindow": 60_000, "symbol": SYMBOL, "timestamp": now_ms()}
    parameters["signature"] = trader.sign("&".join(f"{name}={value}" for name, value in parameters.items()))
    with connect(f"ws://{exchange.address}/ws-api/v3", max_size=None) as socket:
        socket.send(json.dumps({"id": 1, "method": "openOrders.cancelAll", "params": parameters}))
        response = json.loads(socket.recv(60))
    assert (response["status"], len(response.get("result", []))) == expected


def test_user_streams_get_a_burst_whole_and_in_order(exchange: FixExchange) -> None:
    quote(exchange, ORDERS)
    trader = exchange.rest()
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(connect(f"ws://{exchange.address}/ws-api/v3", max_queue=None)) for _ in range(3)]
        for socket in sockets:
            parameters = {"apiKey": trader.key, "recvWindow": 60_000, "timestamp": now_ms()}
            parameters["signature"] = trader.sign("&".join(f"{name}={value}" for name, value in parameters.items()))
            socket.send(json.dumps({"id": 1, "method": "userDataStream.subscribe.signature", "params": parameters}))
            assert json.loads(socket.recv(60))["status"] == 200
        cancelled = [order["orderId"] for order in cancel_all(trader, now_ms()).json()]
        sockets.pop().close()
        for socket in sockets:
            reported: list[int] = []
            while len(reported) < ORDERS:
                event = json.loads(socket.recv(60))["event"]
                reported += [event["i"]] if event.get("x") == "CANCELED" else []
            assert reported == cancelled
            assert {float(balance["l"]) for balance in json.loads(socket.recv(60))["event"]["B"]} == {0}


def test_parts_without_events_and_the_operators_cancel(exchange: FixExchange) -> None:
    quote(exchange, ORDERS)
    quote(exchange, 3, SELL)
    assert len(exchange.rest().signed("DELETE", "/api/v3/openOrders", symbol=SYMBOL, side="SELL")) == 3
    assert exchange.rest("admin").signed("DELETE", "/admin/v1/account/orders", accountId=1)["cancelledOrders"] == ORDERS


def test_each_binary_session_that_sent_the_request_learns_the_total(exchange: FixExchange) -> None:
    quote(exchange, MANY)
    request = COMMANDS["CancelAll"].encode(side=0)
    with BinaryClient(exchange.binary_address, exchange.keys["maker"]) as first, BinaryClient(exchange.binary_address, exchange.keys["maker"]) as second:
        first.socket.sendall(request * 2)
        second.socket.sendall(request)
        assert (total_of(first), total_of(second)) == (MANY, MANY)


@pytest.mark.parametrize("binance", [False, True])
def test_a_fix_mass_cancel_ends_with_its_report(exchange: FixExchange, binance: bool) -> None:
    quote(exchange, ORDERS)
    with exchange.session(binance=binance) as client:
        client.send("q", {11: "all", 55: SYMBOL, 530: 1})
        for _ in range(ORDERS):
            client.expect("8", {150: 4})
        client.expect("r", {11: "all", 533: ORDERS})
        assert client.sync() == []


def test_the_fill_limit_has_a_name(exchange: FixExchange) -> None:
    quote(exchange, MAX_FILLS + 100)
    quantity = MAX_FILLS // 100 + 1
    for binance in (False, True):
        with exchange.session("taker", binance=binance) as client:
            client.send("D", limit_order("large", SELL, quantity, 1000) | {59: 4} | ({60: None} if binance else {}))
            client.expect("8", {150: 0})
            assert float(client.expect("8", {58: "FILL_LIMIT"})[14]) == 0
    order = exchange.rest("taker").signed("POST", "/api/v3/order", symbol=SYMBOL, side="SELL", type="LIMIT", timeInForce="GTC", quantity=quantity, price=1000)
    assert (order["status"], order["expiryReason"], len(order["fills"])) == ("EXPIRED", "FILL_LIMIT", MAX_FILLS)
    assert len(cancel_all(exchange.rest(), now_ms()).json()) == 100


def test_futures_respond_after_the_last_part_and_reach_deep_pages() -> None:
    with contextlib.ExitStack() as stack:
        market = Market(Exchange("--dev-feeds"))
        stack.callback(market.stop)
        address, keys = market.exchange.address, market.exchange.keys
        contract = Rest(address, keys["admin"]).signed("PUT", "/admin/v1/symbol/filters", symbol=f"{SYMBOL}.P", maxNumOrders=0)
        rest_orders(market.exchange.binary_address, keys["maker"], ORDERS, symbol=contract["symbolId"], price=590_000, quantity=2)
        for path, left in (("algoOpenOrders", ORDERS), ("allOpenOrders", 0)):
            assert market.maker.signed("DELETE", f"/fapi/v1/{path}", symbol=SYMBOL)["code"] == 200
            assert len(market.maker.signed("GET", "/fapi/v1/openOrders", symbol=SYMBOL)) == left
        for who, side in (("maker", BUY), ("taker", SELL)):
            rest_orders(market.exchange.binary_address, keys[who], ORDERS, side, symbol=contract["symbolId"], price=6_000_000, quantity=1)
        for page, trades in ((3, range(2_001, ORDERS + 1)), (9, ())):
            fees = market.maker.signed("GET", "/fapi/v1/income", incomeType="COMMISSION", startTime=now_ms() - 3_600_000, limit=1_000, page=page)
            assert [int(fee["tradeId"]) for fee in fees] == list(trades)


def test_a_delisting_through_the_coordinator_cancels_every_order(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> None:
    machine, real_ns = SleepingMachine(tmp_path), time.time_ns
    monkeypatch.setattr(time, "time_ns", lambda: real_ns() + machine.ahead_ms() * 10**6)
    for name, value in machine.environment.items():
        monkeypatch.setenv(name, value)
    clusters = Clusters(nodes=1, names="A", sections="[limits]\nweight_per_minute = 0")
    request.addfinalizer(clusters.stop)
    open_contract(clusters.coordinator, clusters.data / "keys", 60_000, "--id", "3", "--cluster", "A")
    files = [json.loads((clusters.data / f"keys/feed-{account}.json").read_text()) for account in FEEDS]
    feeds = [Rest(clusters.address("A"), {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}) for key in files]
    maker, operator = Rest(clusters.address("A"), clusters.keys["maker"]), Rest(clusters.coordinator, clusters.keys["admin"])

    def pass_time(seconds: int) -> None:
        for _ in range(seconds // 5):
            machine.sleep(5)
            for feed in feeds:
                feed.signed("POST", "/fapi/v1/feedPrice", symbol=SYMBOL, price=60_000)

    operator.signed("PUT", "/admin/v1/symbol/filters", symbol=f"{SYMBOL}.P", maxNumOrders=0)
    wait_until(lambda: maker.call("GET", "/fapi/v1/depth", {"symbol": SYMBOL}).ok)
    maker.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=100_000, type=1)
    pass_time(20)
    rest_orders(f"127.0.0.1:{clusters.http['A', 0] + 1}", clusters.keys["maker"], ORDERS, symbol=3, price=590_000, quantity=2)
    operator.signed("DELETE", "/admin/v1/contract", symbol=f"{SYMBOL}.P")
    assert len(maker.signed("GET", "/fapi/v1/openOrders")) == ORDERS
    pass_time(31 * 60)
    wait_until(lambda: Rest(clusters.edge, clusters.keys["maker"]).call("GET", "/fapi/v1/openOrders", {"timestamp": now_ms()}, signed=True).json() == [], 60)


def test_a_cancel_all_outlives_its_leader() -> None:
    with contextlib.ExitStack() as stack:
        cluster = Cluster()
        stack.callback(cluster.stop)
        keys = cluster.keys["maker"]

        def binary_address() -> str:
            return f"127.0.0.1:{cluster.http[cluster.await_leader()] + 1}"

        rest_orders(binary_address(), keys, MANY)
        request, leader = COMMANDS["CancelAll"].encode(side=0), cluster.await_leader()
        stack.enter_context(BinaryClient(binary_address(), keys)).ask(request)
        cluster.kill(leader)
        client = stack.enter_context(BinaryClient(binary_address(), keys))
        client.socket.sendall(request)
        assert total_of(client) == MANY
