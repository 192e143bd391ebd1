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


def open_contract(address, keys, price, *options, terms=(), environment=None):
    """`keys`: the directory with dev-keys.json. `options` are those of the symbol, `terms` those of the contract."""
    for command in (["symbol", "create", "BTCUSDT.P", "--base", "BTC", "--quote", "USDT", "--price-scale", "2", "--quantity-scale", "3",
                     "--maker-fee", "0.0002", "--taker-fee", "0.0005", *options],
                    ["contract", "set", "BTCUSDT.P", "--feeds", ",".join(map(str, FEEDS)), "--fund", "2000", "--mark", str(price), "--tiers", TIERS, *terms]):
        done = subprocess.run([LOCKSTEP, "admin", "--http", address, "--keys", str(keys / "dev-keys.json"), *command],
                              capture_output=True, text=True, timeout=30, env=environment)
        assert done.returncode == 0, done.stdout + done.stderr


def futures_urls(address):
    """ccxt's addresses for an exchange. Its futures streams have a prefix."""
    return replaced(ccxt.pro.binanceusdm().urls["api"], address)


def usdm(address, keys):
    client = ccxt.pro.binanceusdm({"apiKey": keys["apiKey"], "secret": keys["apiSecret"]})
    client.urls["api"] = futures_urls(address)
    return client


def takes_orders(trader):
    """A contract takes new orders when its index has lived for 3 s."""
    time.sleep(0.1)
    order = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "IOC", "quantity": 0.001, "price": 50_000, "timestamp": now_ms()}
    return trader.call("POST", "/fapi/v1/order", order, signed=True).ok


async def await_user_stream(client):
    """Returns when ccxt's user data stream is open. It does not wait for the answers to its subscriptions, so they get some time."""
    async with asyncio.timeout(20):
        while not any("private" in url and socket.connected.done() for url, socket in client.clients.items()):
            await asyncio.sleep(0.05)
    await asyncio.sleep(2)


class Feeds:
    """Posts `price` for all feeds, five times a second, until it is stopped."""

    def __init__(self, address, keys, price):
        files = [json.loads((keys / f"feed-{account}.json").read_text()) for account in FEEDS]
        self.feeds = [Rest(address, {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}) for key in files]
        self.price = price
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.post, daemon=True)
        self.thread.start()

    def post(self):
        while not self.ended.wait(0.2):
            for feed in self.feeds:
                feed.call("POST", "/fapi/v1/feedPrice", {"symbol": "BTCUSDT", "price": self.price, "timestamp": now_ms()}, signed=True)

    def stop(self):
        self.ended.set()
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
        wait_until(lambda: takes_orders(self.maker))

    def quote(self, side, price, quantity=1):
        return self.maker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price)

    def stop(self):
        self.feeds.stop()
        assert self.exchange.stop() == 0
