"""Where Binance's futures differ from its spot API: parameters, error codes, limits and statuses."""

import json
import subprocess
import time

import pytest
from exchange import LOCKSTEP, Exchange, wait_until
from futures import Market, usdm
from local_processes import TIMEOUT_S
from rest import now_ms
from websockets.sync.client import connect

SYMBOL = "BTCUSDT"
BID = {"symbol": SYMBOL, "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": "50000"}
# go-binance sends the first one with every order.
LOOSE = {"newOrderRespType": "", "newClientOrderId": "", "stopPrice": "", "recvWindow": "", "brokerId": "x"}


@pytest.fixture(scope="module")
def market():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


def send(market, request, **parameters):
    verb, path = request.split()
    return market.taker.call(verb, path if path.startswith("/") else f"/fapi/v1/{path}", parameters | {"timestamp": now_ms()}, signed=True)


def ask(market, method, **parameters):
    """Sends a signed request to the WebSocket API."""
    parameters |= {"apiKey": market.taker.key, "timestamp": now_ms()}
    parameters["signature"] = market.taker.sign("&".join(f"{name}={value}" for name, value in sorted(parameters.items())))
    with connect(f"ws://{market.exchange.address}/ws-fapi/v1") as socket:
        socket.send(json.dumps({"id": 1, "method": method, "params": parameters}))
        response = json.loads(socket.recv(TIMEOUT_S))
    return response.get("result", response.get("error"))


def place_over_rest(market, order):
    return send(market, "POST order", **order).json()


def place_in_batch(market, order):
    # Binance's Python SDK adds the last two members to each order.
    return send(market, "POST batchOrders", batchOrders=json.dumps([order | {"priceMatch": None, "additionalProperties": {}}]), page="").json()[0]


def place_over_socket(market, order):
    return ask(market, "order.place", **order)


@pytest.mark.parametrize("place", [place_over_rest, place_in_batch, place_over_socket])
def test_only_parameters_without_a_meaning_are_ignored(market, place):
    assert place(market, BID | LOOSE)["status"] == "NEW"
    assert place(market, BID | {"price": ""})["code"] == -1102
    assert place(market, BID | {"stopPrice": "49000"}) == {"code": -1106, "msg": "Parameter 'stopPrice' sent when not required."}
    # The account has no position, so this order fails only if the flag is read.
    assert place(market, BID | {"reduceonly": "true"})["code"] == -2022
    assert place(market, BID | {"PRICE": "40000"})["code"] == -1101


def test_spot_stays_strict(market):
    assert send(market, "POST /api/v3/order/test", **BID, brokerId="x").json()["code"] == -1104
    assert send(market, "POST /api/v3/order/test", **BID, newOrderRespType="").json()["code"] == -1105
    assert send(market, "POST /api/v3/order/test", **BID | {"price": "50000.001"}).json()["code"] == -1013


def test_a_batch_may_nest_an_unknown_member_deeply(market):
    nested = json.dumps([BID | {"extra": "here"}]).replace('"here"', "[" * 1000 + "]" * 1000)
    assert send(market, "POST batchOrders", batchOrders=nested).json()[0]["status"] == "NEW"


async def test_ccxt_fetches_the_book_over_the_websocket_api(market):
    market.quote("SELL", 70_000)
    client = usdm(market.exchange.address, market.exchange.keys["taker"])
    try:
        deadline = time.monotonic() + TIMEOUT_S
        while not (asks := (await client.fetch_order_book_ws("BTC/USDT:USDT"))["asks"]):
            assert time.monotonic() < deadline
        assert asks == [[70_000, 1]]
    finally:
        await client.close()


@pytest.mark.parametrize("endpoint", ["POST order", "POST order/test"])
@pytest.mark.parametrize(("change", "code"), [
    ({"price": "50000.001"}, -1111), ({"quantity": "0.0001"}, -1111), ({"quantity": "NaN"}, -1102), ({"price": "0"}, -4001), ({"price": "-1"}, -4001),
    ({"quantity": "0"}, -4003), ({"quantity": "-1"}, -4003), ({"price": "9" * 20}, -4002), ({"quantity": "9" * 20}, -4005), ({"symbol": "BTC/USDT"}, -1121),
    ({"quantity": "9" * 12}, -4005), ({"newClientOrderId": "x" * 37}, -4015), ({"newOrderRespType": "ALL"}, -1136), ({"positionSide": "UP"}, -4060),
    ({"selfTradePreventionMode": "NEVER"}, -5039), ({"priceMatch": "BEST"}, -5037)])
def test_an_invalid_order_gets_the_futures_code(market, endpoint, change, code):
    response = send(market, endpoint, **BID | change)
    assert (response.status_code, response.json()["code"]) == (400, code), response.text


@pytest.mark.parametrize(("endpoint", "parameters", "code", "text"), [
    ("POST order", BID | {"price": "50000.001"}, -1111, "Precision is over the maximum defined for this asset."),
    ("POST leverage", {"symbol": SYMBOL, "leverage": 51}, -4028, "Leverage 51 is not valid"),
    ("POST positionMargin", {"symbol": SYMBOL, "amount": 0, "type": 1}, -4055, "Amount must be positive."),
    ("POST batchOrders", {"batchOrders": "{"}, -1130, "Data sent for parameter 'batchOrders' is not valid."),
    ("POST batchOrders", {"batchOrders": json.dumps([{}] * 21)}, -4082, "Invalid number of batch place orders."),
    ("DELETE batchOrders", {"symbol": SYMBOL, "orderidlist": json.dumps([1] * 21)}, -4032, "Exceed maximum cancel order size."),
    ("GET aggTrades", {"symbol": SYMBOL, "startTime": 2, "endTime": 1}, -1023, "Start time is greater than end time."),
    ("GET aggTrades", {"symbol": SYMBOL, "startTime": "9" * 20}, -1130, "Data sent for parameter 'startTime' is not valid."),
    ("GET continuousKlines", {"pair": "NOSUCH", "contractType": "PERPETUAL", "interval": "1m"}, -4144, "Invalid pair."),
    ("GET continuousKlines", {"pair": SYMBOL, "contractType": "NEXT_QUARTER", "interval": "1m"}, -4104, "Invalid contract type.")])
def test_an_invalid_request_gets_the_futures_error(market, endpoint, parameters, code, text):
    assert send(market, endpoint, **parameters).json() == {"code": code, "msg": text}


def test_isolated_margin_names_the_balance_that_is_too_low(market):
    send(market, "DELETE allOpenOrders", symbol=SYMBOL).raise_for_status()
    send(market, "POST marginType", symbol=SYMBOL, marginType="ISOLATED").raise_for_status()
    for side, other in (("BUY", "SELL"), ("SELL", "BUY")):
        market.quote(other, 60_000, "0.01")
        assert place_over_rest(market, BID | {"side": side, "price": "60000"})["status"] == "FILLED"
        if side == "BUY":
            assert [send(market, "POST positionMargin", symbol=SYMBOL, amount=200_000, type=kind).json()["code"] for kind in (1, 2)] == [-4050, -4051]


def test_the_default_depth_exceeds_that_of_spot(market):
    bids = [BID | {"price": str(51_000 + level), "quantity": "0.001"} for level in range(120)]
    for first in range(0, len(bids), 20):
        send(market, "POST batchOrders", batchOrders=json.dumps(bids[first:first + 20])).raise_for_status()
    wait_until(lambda: len(send(market, "GET depth", symbol=SYMBOL).json()["bids"]) >= len(bids))  # spot's default is 100 levels
    send(market, "DELETE allOpenOrders", symbol=SYMBOL).raise_for_status()


def set_status(market, status):
    command = [LOCKSTEP, "admin", "--http", market.exchange.address, "--keys", str(market.exchange.data / "dev-keys.json"), "symbol", "status", "BTCUSDT.P", status]
    subprocess.run(command, check=True, capture_output=True, timeout=TIMEOUT_S)
    return send(market, "GET exchangeInfo").json()["symbols"][0]["status"]


# This test comes last: after a halt, the index needs 3 s to become live again.
def test_a_halted_contract_has_a_futures_status(market):
    placed = place_over_rest(market, BID)
    assert set_status(market, "POST_ONLY") == "TRADING"
    for status in ("CANCEL_ONLY", "HALT"):
        assert set_status(market, status) == "TRADING_HALT"
        assert [send(market, endpoint, **BID).json()["code"] for endpoint in ("POST order", "POST order/test")] == [-4140, -4140]
        assert send(market, "PUT order", **BID | {"orderId": placed["orderId"], "price": "50001"}).json()["code"] == -5024
    assert set_status(market, "TRADING") == "TRADING"
