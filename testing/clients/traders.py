"""A load generator: sends signed orders and cancels over REST at a fixed rate until SIGTERM.

    python traders.py ADDRESS KEYS_FILE

On exit it prints its request counts. It fails if a response is neither 200 nor a rejection that is
normal when several traders compete.
"""

import asyncio
import hashlib
import hmac
import json
import pathlib
import random
import signal
import sys
import time
import urllib.parse

import aiohttp

SYMBOL = "BTCUSDT"
REQUESTS_PER_SECOND = 50  # per trader
LEVELS = 60  # on each side, 0.50 apart
OPEN_ORDERS = 120  # maximum per trader
# The order was filled before its cancel arrived, or the opposite side of the book was empty.
EXPECTED_REJECTIONS = (-2011, -2010)


class Trader:
    def __init__(self, session, address, keys, seed):
        self.session = session
        self.url = f"http://{address}/api/v3/order"
        self.key = keys["apiKey"]
        self.secret = keys["apiSecret"].encode()
        self.random = random.Random(seed)
        self.open = []
        self.counts = {"placed": 0, "taken": 0, "cancelled": 0, "rejected": 0}

    async def call(self, method, **parameters):
        parameters["timestamp"] = int(time.time() * 1000)
        text = urllib.parse.urlencode(parameters)
        signature = hmac.new(self.secret, text.encode(), hashlib.sha256).hexdigest()
        async with self.session.request(method, f"{self.url}?{text}&signature={signature}", headers={"X-MBX-APIKEY": self.key}) as response:
            body = await response.json()
            if response.status == 200:
                return body
            if body["code"] not in EXPECTED_REJECTIONS:
                raise RuntimeError(f"{method} {parameters}: {response.status} {body}")
            self.counts["rejected"] += 1
            return None

    async def step(self):
        side = self.random.choice(("BUY", "SELL"))
        quantity = f"{self.random.randint(1, 40) / 10000:.5f}"
        chance = self.random.random()
        if chance < 0.1:
            self.counts["taken"] += await self.call("POST", symbol=SYMBOL, side=side, type="MARKET", quantity=quantity) is not None
        elif len(self.open) >= OPEN_ORDERS or (chance < 0.45 and self.open):
            order_id = self.open.pop(self.random.randrange(len(self.open)))
            self.counts["cancelled"] += await self.call("DELETE", symbol=SYMBOL, orderId=order_id) is not None
        else:
            away = self.random.randint(1, LEVELS) / 2
            price = f"{60000 - away if side == 'BUY' else 60000 + away:.2f}"
            order = await self.call("POST", symbol=SYMBOL, side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price)
            self.counts["placed"] += 1
            self.open.append(order["orderId"])

    async def run(self, stop):
        due = time.monotonic()
        while not stop.is_set():
            await self.step()
            due = max(due + 1 / REQUESTS_PER_SECOND, time.monotonic() - 1)
            await asyncio.sleep(max(0, due - time.monotonic()))


async def main(address, keys):
    stop = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stop.set)
    async with aiohttp.ClientSession() as session:
        traders = [Trader(session, address, keys[account], seed) for seed, account in enumerate(("maker", "taker", "maker", "taker"))]
        await asyncio.gather(*(trader.run(stop) for trader in traders))
    print(json.dumps({name: sum(trader.counts[name] for trader in traders) for name in traders[0].counts}))


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], json.loads(pathlib.Path(sys.argv[2]).read_text())))
