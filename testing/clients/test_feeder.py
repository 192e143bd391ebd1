"""`lockstep feeder` with a real exchange. Its sources are that exchange's own spot market, a file, and mock servers that imitate
other venues."""

import contextlib
import json
import queue
import signal
import subprocess
import threading
import time

import pytest
from exchange import LOCKSTEP, Exchange, wait_until
from futures import FEEDS, open_contract
from rest import Rest
from websockets.exceptions import ConnectionClosed
from websockets.sync.server import serve


@pytest.fixture
def exchange():
    running = Exchange("--dev-feeds")
    open_contract(running.address, running.data, 60_000)
    yield running
    assert running.stop() == 0


def command(exchange, *sources, addresses=None):
    feeds = [word for account, source in zip(FEEDS, sources, strict=False) for word in ("--feed", str(exchange.data / f"feed-{account}.json"), source)]
    return [LOCKSTEP, "feeder", "--http", addresses or exchange.address, "--symbol", "BTCUSDT.P", "--interval-ms", "200", *feeds]


@contextlib.contextmanager
def venue(message):
    """A mock venue that sends the message to a subscriber ten times a second. It drops its first connection."""
    subscriptions = queue.Queue()

    def talk(socket):
        subscriptions.put((socket.request.path, json.loads(socket.recv())))
        with contextlib.suppress(ConnectionClosed):
            while subscriptions.qsize() > 1:
                socket.send(json.dumps(message()))
                time.sleep(0.1)

    with serve(talk, "127.0.0.1", 0) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"127.0.0.1:{server.socket.getsockname()[1]}", subscriptions


def test_the_index_is_the_median_of_three_source_types(exchange, tmp_path):
    maker = Rest(exchange.address, exchange.keys["maker"])
    prices = tmp_path / "prices.csv"
    prices.write_bytes("Time;Price\r\n2026-05-01T12:00:00Z;59000\r\n\r\n2026-05-01T13:00:00Z;1\r\n".encode("utf-16"))

    def ticker():
        row = {"instId": "BTC-USDT", "last": "1", "bidPx": "61000", "askPx": "61002", "ts": str(int(time.time() * 1000))}
        return {"arg": {"channel": "tickers", "instId": "BTC-USDT"}, "data": [row]}

    def index_follows_spot():
        time.sleep(0.2)
        for side, price in (("BUY", 60_100), ("SELL", 60_101)):
            maker.signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=0.001, price=price)
        return float(maker.call("GET", "/fapi/v1/premiumIndex", {"symbol": "BTCUSDT"}).json()["indexPrice"]) == 60_100.5

    with venue(ticker) as (okx, subscriptions):
        # The first address is not an exchange.
        arguments = command(exchange, f"binance:BTCUSDT@{exchange.address}", f"file:{prices}", f"okx:BTC-USDT@{okx}", addresses=f"{okx},{exchange.address}")
        with subprocess.Popen(arguments, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as feeder:
            try:
                wait_until(index_follows_spot)
            finally:
                feeder.send_signal(signal.SIGTERM)
            output = feeder.stdout.read()
    assert feeder.returncode == 0 and output.count("posts prices") >= 3, output
    assert subscriptions.get() == ("/ws/v5/public", {"op": "subscribe", "args": [{"channel": "tickers", "instId": "BTC-USDT"}]})


def test_the_feeder_explains_its_errors(exchange, tmp_path):
    def run(arguments):
        done = subprocess.run(arguments, capture_output=True, text=True, timeout=30)
        return done.returncode, done.stderr

    prices = tmp_path / "prices.csv"
    for text, cause in (("time,price\n1777636801,5\n1777636800,5\n", "sort the rows"), ("time,price\n", "no price"), ("time,price\n1777636801,cheap\n", "cheap")):
        prices.write_text(text)
        code, output = run(command(exchange, f"file:{prices}"))
        assert code == 2 and cause in output, output
    prices.write_text("time,price\n1777636801,60000\n")
    assert run(command(exchange, f"file:{prices}"))[0] == 0
    arguments = command(exchange, f"file:{prices}")
    arguments[-2] = str(exchange.data / "visitor-key.json")
    code, output = run(arguments)
    assert code == 1 and "-2015" in output, output
