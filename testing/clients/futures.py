"""A perpetual contract for tests: BTCUSDT.P, whose index follows the development feeds."""

import asyncio
import json
import subprocess
import threading
import time

import ccxt.pro
from exchange import LOCKSTEP, replaced, wait_until
from rest import Rest, now_ms

TIERS = "0:50:0.01,1000000:20:0.02"
FEEDS = (901, 902, 903)


def open_contract(address, keys, price, *options, contract_options=(), environment=None, program=LOCKSTEP):
    """`keys` is the directory with dev-keys.json. `options` go to `symbol create`, and `contract_options` to `contract set`."""
    for command in (["symbol", "create", "BTCUSDT.P", "--base", "BTC", "--quote", "USDT", "--price-scale", "2", "--quantity-scale", "3",
                     "--maker-fee", "0.0002", "--taker-fee", "0.0005", *options],
                    ["contract", "set", "BTCUSDT.P", "--feeds", ",".join(map(str, FEEDS)), "--fund", "2000", "--mark", str(price), "--tiers", TIERS, *contract_options]):
        done = subprocess.run([program, "admin", "--http", address, "--keys", str(keys / "dev-keys.json"), *command],
                              capture_output=True, text=True, timeout=30, env=environment)
        assert done.returncode == 0, done.stdout + done.stderr


def futures_urls(address):
    """Returns ccxt's futures URLs for an exchange, whose futures streams have a path prefix."""
    return replaced(ccxt.pro.binanceusdm().urls["api"], address)


def usdm(address, keys):
    client = ccxt.pro.binanceusdm({"apiKey": keys["apiKey"], "secret": keys["apiSecret"]})
    client.urls["api"] = futures_urls(address)
    return client


def accepts_orders(trader):
    """A contract accepts new orders once its index has been live for 3 s."""
    time.sleep(0.1)
    order = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "IOC", "quantity": 0.001, "price": 50_000, "timestamp": now_ms()}
    return trader.call("POST", "/fapi/v1/order", order, signed=True).ok


async def await_user_stream(client):
    """Returns when ccxt's user data stream is open. ccxt does not wait for its subscriptions to be confirmed, so allow extra time."""
    async with asyncio.timeout(20):
        while not any("private" in url and socket.connected.done() for url, socket in client.clients.items()):
            await asyncio.sleep(0.05)
    await asyncio.sleep(2)


class Feeds:
    """Posts `price` on all feeds five times a second until stopped."""

    def __init__(self, address, keys, price):
        files = [json.loads((keys / f"feed-{account}.json").read_text()) for account in FEEDS]
        self.feeds = [Rest(address, {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}) for key in files]
        self.price = price
        self.stopped = threading.Event()
        self.thread = threading.Thread(target=self.post, daemon=True)
        self.thread.start()

    def post(self):
        while not self.stopped.wait(0.2):
            for feed in self.feeds:
                feed.call("POST", "/fapi/v1/feedPrice", {"symbol": "BTCUSDT", "price": self.price, "timestamp": now_ms()}, signed=True)

    def stop(self):
        self.stopped.set()
        self.thread.join()


class Market:
    """An exchange with the contract at 60,000, and 100,000 USDT in the futures wallets of maker and taker."""

    def __init__(self, exchange):
        self.exchange = exchange
        open_contract(exchange.address, exchange.data, 60_000)
        self.maker, self.taker = (Rest(exchange.address, exchange.keys[account]) for account in ("maker", "taker"))
        for trader in (self.maker, self.taker):
            trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=100_000, type=1)
        self.feeds = Feeds(exchange.address, exchange.data, 60_000)
        wait_until(lambda: accepts_orders(self.maker))

    def quote(self, side, price, quantity=1):
        return self.maker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price)

    def stop(self):
        self.feeds.stop()
        assert self.exchange.stop() == 0
