"""Queries of an account with many orders and assets return exactly what the account holds, in order."""

import json
import random
import struct

import pytest
import websocket
from binary_client import COMMANDS, SAMPLES, BinaryClient, template_of
from local_processes import TIMEOUT_S
from rest import Rest

SEED = 1
REPORT = SAMPLES["ExecutionReport"]


def without_ids(name, strings, **fields):
    """Encodes a command whose strings are all empty."""
    frame = COMMANDS[name].encode(**fields)
    body = frame[4:14 + frame[6]] + bytes(strings)
    return struct.pack(">I", 4 + len(body)) + body


def send_all(exchange, who, frames):
    with BinaryClient(exchange.binary_address, exchange.keys[who]) as client:
        client.socket.sendall(b"".join(frames[:-1]))
        assert SAMPLES["Reject"].template not in map(template_of, client.ask(frames[-1]))


@pytest.fixture(scope="module")
def open_ids(exchange):
    """The maker's orders: 1 to 900 less a random third, and then 300 lists of two after the taker's 100 orders."""
    send_all(exchange, "admin", [COMMANDS["SetSymbolRules"].encode(filters=0)])
    for who, count in (("maker", 900), ("taker", 100)):
        send_all(exchange, who, [without_ids("NewOrder", 1, quantity=20) for _ in range(count)])
    working, pending = (int.from_bytes(struct.pack("<4qI4B", side * 4_000_000, 20, 0, 0, 0, side, 1, 1, 1), "little") for side in (1, 2))
    send_all(exchange, "maker", [without_ids("PlaceOrderList", 4, working=working, first=pending, second=0) for _ in range(300)])
    cancelled = random.Random(SEED).sample(range(1, 901), 300)
    send_all(exchange, "maker", [without_ids("CancelOrder", 2, orderId=order_id) for order_id in cancelled])
    return sorted({*range(1, 901), *range(1001, 1601)} - set(cancelled))


def test_a_page_starts_after_any_id(exchange, open_ids):
    with BinaryClient(exchange.binary_address, exchange.keys["maker"]) as client:
        for after in range(0, 1610, 4):
            rows = client.ask(COMMANDS["Query"].encode(afterOrderId=after, maxRows=2), "QueryEnd")
            assert [REPORT.read(row, "orderId") for row in rows if template_of(row) == REPORT.template] == [one for one in open_ids if one > after][:2], after


def test_the_pieces_make_the_whole_list_also_after_a_restart(exchange, open_ids):
    def check():
        maker = Rest(exchange.address, exchange.keys["maker"])
        assert [order["orderId"] for order in maker.signed("GET", "/api/v3/openOrders")] == open_ids
        assert [order["orderId"] for one in maker.signed("GET", "/api/v3/openOrderList") for order in one["orders"]] == open_ids[-600:]
        assert maker.signed("GET", "/api/v3/openOrders", symbol="ETHUSDT") == maker.signed("GET", "/fapi/v1/openOrders") == []

    check()
    exchange.process.terminate()
    assert exchange.process.wait(TIMEOUT_S) == 0
    exchange.start()
    check()


def test_reads_that_wait_for_their_turn_are_all_served(exchange):
    socket = websocket.create_connection(f"ws://{exchange.address}/ws-api/v3", TIMEOUT_S, http_no_proxy=["*"])
    for number in range(100):
        socket.send(json.dumps({"id": number, "method": "klines", "params": {"symbol": "BTCUSDT", "interval": "1m"}}))
    responses = [json.loads(socket.recv()) for _ in range(100)]
    socket.close()
    assert [(one["id"], one["status"]) for one in responses] == [(number, 200) for number in range(100)]


def test_balances_come_by_asset_id_whatever_the_order_of_creation(exchange):
    admin, maker = (Rest(exchange.address, exchange.keys[who]) for who in ("admin", "maker"))
    account, assets = maker.signed("GET", "/api/v3/account")["uid"], random.Random(SEED).sample(range(10, 1000), 20)
    for number, asset in enumerate(assets, 1):
        admin.signed("POST", "/admin/v1/asset", asset=f"A{asset}", assetId=asset, scale=8)
        admin.signed("POST", "/admin/v1/deposit", accountId=account, asset=f"A{asset}", amount=asset, source=77, number=number)
    assert [float(row["free"]) for row in maker.signed("GET", "/api/v3/account")["balances"][3:]] == sorted(assets)
