"""python-binance's depth cache and ccxt's book stay equal to the REST depth while other clients
trade.

Each client builds its book from the stream. The test requests the REST depth independently. For the
update id of each REST answer, a client that was ever at that id must have had the same book.
LOCKSTEP_COMPARISONS sets how many books of each client are compared (default 120).
"""

import asyncio
import contextlib
import json
import os
import pathlib
import signal
import sys

from binance import DepthCacheManager
from local_processes import PATIENCE_S

SYMBOL = "BTCUSDT"
COMPARISONS = int(os.environ.get("LOCKSTEP_COMPARISONS", "120"))
# A depth request with this many levels has a weight of 5; the limit is 6,000 a minute.
LEVELS = 100
ALL_LEVELS = 5000
TRADERS = pathlib.Path(__file__).with_name("traders.py")


class Books:
    """The books of one client by update id. Compares each with the REST depth as soon as both are
    known."""

    def __init__(self, rest, moved):
        self.rest = rest
        self.moved = moved
        self.seen = {}
        self.compared = 0

    def take(self, update_id, bids, asks):
        self.seen[update_id] = (bids, asks)
        if update_id in self.rest:
            self.compare(update_id)
        self.moved.set()

    def compare(self, update_id):
        for side, ours, theirs in zip(("bids", "asks"), self.seen[update_id], self.rest[update_id]):
            assert ours[:LEVELS] == theirs, f"{side} at {update_id}"
        self.compared += 1

    async def reach(self, update_id):
        while max(self.seen, default=0) < update_id:
            self.moved.clear()
            await self.moved.wait()


def levels(rows):
    return [[float(price), float(quantity)] for price, quantity, *_ in rows]


async def watch_ccxt(client, books):
    while True:
        book = await client.watch_order_book("BTC/USDT")
        books.take(book["nonce"], levels(book["bids"]), levels(book["asks"]))


async def watch_depth_cache(socket, books):
    while True:
        cache = await socket.recv()
        books.take(socket._last_update_id, levels(cache.get_bids()), levels(cache.get_asks()))


async def ask_rest(client, rest, watched, moved):
    """Requests the depth once for each change of either book, when its update id may still be the
    newest."""
    while True:
        await moved.wait()
        moved.clear()
        depth = await client.get_order_book(symbol=SYMBOL, limit=LEVELS)
        update_id = depth["lastUpdateId"]
        if update_id not in rest:
            rest[update_id] = (levels(depth["bids"]), levels(depth["asks"]))
            for books in watched:
                if update_id in books.seen:
                    books.compare(update_id)


@contextlib.asynccontextmanager
async def trading(exchange):
    """Runs the traders. Whatever the test finds, they are gone before the next one."""
    traders = await asyncio.create_subprocess_exec(sys.executable, str(TRADERS), exchange.address, str(exchange.data / "dev-keys.json"), stdout=asyncio.subprocess.PIPE)
    try:
        yield traders
    finally:
        if traders.returncode is None:
            traders.kill()
            await traders.wait()


async def test_the_books_of_both_clients_equal_rest_depth(exchange, record_property):
    rest, moved = {}, asyncio.Event()
    ccxt_books, cache_books = Books(rest, moved), Books(rest, moved)
    ccxt_client = exchange.ccxt("taker")
    client = await exchange.async_python_binance("maker")
    tasks = []
    # The cache reads the book, connects, and then needs every change since. If one is missing, it reads
    # the book again and applies the older change to it. So nobody trades until it is connected.
    async with DepthCacheManager(client, SYMBOL, limit=1000, ws_interval=100) as socket, trading(exchange) as traders:
        try:
            watching = [watch_ccxt(ccxt_client, ccxt_books), watch_depth_cache(socket, cache_books)]
            ended = asyncio.create_task(traders.wait())
            tasks = [asyncio.create_task(task) for task in (*watching, ask_rest(client, rest, (ccxt_books, cache_books), moved))]
            async with asyncio.timeout(PATIENCE_S + COMPARISONS):
                while min(ccxt_books.compared, cache_books.compared) < COMPARISONS:
                    done, _ = await asyncio.wait([*tasks, ended], timeout=0.2, return_when=asyncio.FIRST_COMPLETED)
                    assert not done, [task.exception() or task.result() for task in done]
            traders.send_signal(signal.SIGTERM)
            output, _ = await traders.communicate()
            assert await ended == 0
            tasks.pop().cancel()
            # After the load, compare the complete books once more.
            depth = await client.get_order_book(symbol=SYMBOL, limit=ALL_LEVELS)
            for books in (ccxt_books, cache_books):
                await asyncio.wait_for(books.reach(depth["lastUpdateId"]), PATIENCE_S)
                assert books.seen[depth["lastUpdateId"]] == (levels(depth["bids"]), levels(depth["asks"]))
        finally:
            for task in tasks:
                task.cancel()
            await client.cancel_all_open_orders(symbol=SYMBOL)
            await ccxt_client.cancel_all_orders("BTC/USDT")
    await client.close_connection()
    await ccxt_client.close()
    counts = json.loads(output)
    record_property("compared", f"ccxt {ccxt_books.compared}, depth cache {cache_books.compared} of {len(rest)} REST depths; traders {counts}")
    assert sum(counts.values()) >= COMPARISONS and counts["taken"] > 0
