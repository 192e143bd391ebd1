"""A futures bot on ccxt; see README.md. A stop-limit order protects the position. The settings also have ccxt's `urls`."""

import asyncio

import ccxt.pro
from command_loop import SETTINGS, empty_book, resync, serve

SYMBOL = "BTC/USDT:USDT"


def signed_size(positions):
    return sum(position["contracts"] * (-1 if position["side"] == "short" else 1) for position in positions)


class Bot:
    def __init__(self):
        self.client = ccxt.pro.binanceusdm({"apiKey": SETTINGS["apiKey"], "secret": SETTINGS["apiSecret"], "timeout": 60_000})
        self.client.urls["api"] = SETTINGS["urls"]
        self.book = empty_book()

    async def follow(self):
        await self.client.load_markets()
        while True:
            tasks = [asyncio.create_task(work) for work in (self.watch_wallet(), self.watch_position(), self.watch_mark(), resync(self.book, self.fetch))]
            try:
                await asyncio.gather(*tasks)
            except ccxt.NetworkError:
                for task in tasks:
                    task.cancel()
                await asyncio.sleep(0.2)

    async def fetch(self):
        balance = await self.client.fetch_balance()
        return balance["info"]["totalWalletBalance"], signed_size(await self.client.fetch_positions([SYMBOL]))

    async def watch_wallet(self):
        while True:
            balance = await self.client.watch_balance()
            self.book.update(wallet=balance["USDT"]["total"], updates=self.book["updates"] + 1)

    async def watch_position(self):
        while True:
            if positions := await self.client.watch_positions():
                self.book["position"] = signed_size(positions)

    async def watch_mark(self):
        while True:
            self.book["mark"] = (await self.client.watch_mark_price(SYMBOL))["markPrice"]

    async def open(self):
        await self.client.set_leverage(50, SYMBOL)
        await self.client.create_order(SYMBOL, "market", "buy", 0.5)

    async def protect(self):
        await self.client.create_order(SYMBOL, "limit", "sell", 0.1, 59_200, {"stopLossPrice": 59_400, "workingType": "MARK_PRICE", "reduceOnly": True})

    async def add(self):
        await self.client.create_order_ws(SYMBOL, "market", "buy", 0.1)


async def main():
    bot = Bot()
    await asyncio.gather(bot.follow(), serve(bot))


asyncio.run(main())
