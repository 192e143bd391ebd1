"""Clients disconnect in the middle of requests, streams and sessions. Operators must still get
responses, and the process must exit quickly and cleanly."""

import asyncio
import json
import os
import pty
import socket
import struct
import subprocess

import pytest
from curl import Curl, now_ms, signature_of
from exchange import LOCKSTEP, Exchange, wait_until
from websockets.asyncio.client import connect

RESTING = {"symbol": "ETHUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "1", "price": "1000"}


@pytest.fixture
def exchange():
    """A new exchange for each test, because each test checks the shutdown."""
    running = Exchange("--auth")
    yield running
    assert running.stop() == 0, "the exchange did not shut down cleanly"


def operate(exchange):
    """Runs an operator's usual commands; each must succeed."""
    for arguments in (["deposit", "2", "USDT", "5", "--source", "5", "--number", "1"], ["halt", "--symbol", "BTCUSDT"], ["resume", "--symbol", "BTCUSDT"],
                      ["symbol", "filters", "ETHUSDT", "--tick-size", "0.01"], ["asset", "list"], ["account", "show", "2"]):
        done = subprocess.run([LOCKSTEP, "admin", "--http", exchange.address, "--keys", str(exchange.data / "dev-keys.json"), *arguments],
                              capture_output=True, text=True, timeout=60)
        assert done.returncode == 0, f"{arguments}: {done.stderr}"


async def watch_and_leave(exchange, account):
    """ccxt: subscribes to the user data stream by userDataStream.subscribe.signature, receives one
    event and closes the connection."""
    client = exchange.ccxt(account)
    orders = asyncio.create_task(client.watch_orders("ETH/USDT"))
    while not orders.done():
        order = await client.create_order("ETH/USDT", "limit", "buy", 1, 1000)
        await client.cancel_order(order["id"], "ETH/USDT")
        await asyncio.wait([orders], timeout=0.2)
    assert orders.result()
    await client.close()


async def test_two_clients_close_their_user_data_streams(exchange):
    await watch_and_leave(exchange, "maker")
    await watch_and_leave(exchange, "taker")
    operate(exchange)


async def test_admin_commands_work_while_user_data_streams_are_open(exchange):
    clients = [exchange.ccxt(account) for account in ("maker", "taker", "maker", "taker")]
    watching = [asyncio.create_task(client.watch_balance()) for client in clients]
    await asyncio.wait(watching, timeout=5)
    await asyncio.to_thread(operate, exchange)
    for client in clients:
        await client.close()


def reset(connection):
    """Resets the connection, as when a process is killed or a page is closed."""
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    connection.close()


def test_abandoned_http_requests(exchange):
    host, port = exchange.address.split(":")
    maker, admin = Curl(exchange.address, exchange.keys["maker"]), Curl(exchange.address, exchange.keys["admin"])
    login = json.dumps({"name": "nobody", "password": "correct horse battery"})
    requests = [
        ("POST", "/api/v3/order", lambda: maker.signed_text(RESTING), maker.key),
        ("GET", "/api/v3/allOrders", lambda: maker.signed_text({"symbol": "ETHUSDT"}), maker.key),
        ("GET", "/api/v3/account", lambda: maker.signed_text({}), maker.key),
        ("POST", "/admin/v1/deposit", lambda: admin.signed_text({"accountId": 2, "asset": "USDT", "amount": 1, "source": 6, "number": 1}), admin.key),
        ("POST", "/auth/v1/login", lambda: login, ""),
        ("POST", "/auth/v1/user", lambda: login, ""),
    ]
    for leave in (reset, socket.socket.close):
        for method, path, text_of, key in requests * 3:
            text = text_of()
            target, body = (path, text) if method == "POST" else (f"{path}?{text}", "")
            connection = socket.create_connection((host, int(port)))
            connection.sendall(f"{method} {target} HTTP/1.1\r\nHost: x\r\nX-MBX-APIKEY: {key}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
            leave(connection)
    operate(exchange)


async def test_abandoned_websockets(exchange):
    maker = Curl(exchange.address, exchange.keys["maker"])
    names = ["btcusdt@ticker", "btcusdt@depth", "ethusdt@bookTicker", "!miniTicker@arr"]
    for round in range(3):
        async with connect(f"ws://{exchange.address}/stream?streams={'/'.join(names)}"):
            pass
        streams = await connect(f"ws://{exchange.address}/ws")
        await streams.send(json.dumps({"method": "SUBSCRIBE", "params": names, "id": 1}))
        streams.transport.abort()
        requests = await connect(f"ws://{exchange.address}/ws-api/v3")
        for number in range(20):
            parameters = RESTING | {"apiKey": maker.key, "newClientOrderId": f"gone-{round}-{number}", "timestamp": now_ms()}
            text = "&".join(f"{name}={parameters[name]}" for name in sorted(parameters))
            await requests.send(json.dumps({"id": number, "method": "order.place", "params": parameters | {"signature": signature_of(text, maker.secret)}}))
        requests.transport.abort()
    operate(exchange)


def test_binary_sessions_whose_clients_were_killed(exchange):
    for _ in range(3):
        ours, terminal = pty.openpty()
        watching = subprocess.Popen([LOCKSTEP, "top", "--keys", str(exchange.data / "dev-keys.json"), "--sbe", exchange.binary_address],
                                    stdin=terminal, stdout=terminal)
        os.close(terminal)
        shown = b""
        while b"BTCUSDT" not in shown:
            shown += os.read(ours, 4096)
        watching.kill()
        watching.wait()
        os.close(ours)
    host, port = exchange.binary_address.split(":")
    half = socket.create_connection((host, int(port)))  # never logs on
    wait_until(lambda: half.recv(1))
    reset(half)
    operate(exchange)
