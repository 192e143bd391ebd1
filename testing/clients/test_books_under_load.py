"""python-binance's depth cache and ccxt's book stay equal to the REST depth while other clients
trade.

Each client builds its book from the stream. The test requests the REST depth independently. For the
update id in each REST response, a client that reached that id must have had the same book.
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
from local_processes import TIMEOUT_S

SYMBOL = "BTCUSDT"
COMPARISONS = int(os.environ.get("LOCKSTEP_COMPARISONS", "120"))
# A depth request with this many levels has a weight of 5; the limit is 6,000 a minute.
LEVELS = 100
ALL_LEVELS = 5000
TRADERS = pathlib.Path(__file__).with_name("traders.py")


class Books:
    """The books of one client by update id. Compares each with the REST depth as soon as both are
    known."""

    def __init__(self, rest, changed):
        self.rest = rest
        self.changed = changed
        self.seen = {}
        self.compared = 0

    def record(self, update_id, bids, asks):
        self.seen[update_id] = (bids, asks)
        if update_id in self.rest:
            self.compare(update_id)
        self.changed.set()

    def compare(self, update_id):
        for side, ours, theirs in zip(("bids", "asks"), self.seen[update_id], self.rest[update_id]):
            assert ours[:LEVELS] == theirs, f"{side} at {update_id}"
        self.compared += 1

    async def reach(self, update_id):
        while max(self.seen, default=0) < update_id:
            self.changed.clear()
            await self.changed.wait()


def levels(rows):
    return [[float(price), float(quantity)] for price, quantity, *_ in rows]


async def watch_ccxt(client, books):
    while True:
        book = await client.watch_order_book("BTC/USDT")
        books.record(book["nonce"], levels(book["bids"]), levels(book["asks"]))


async def watch_depth_cache(socket, books):
    while True:
        cache = await socket.recv()
        books.record(socket._last_update_id, levels(cache.get_bids()), levels(cache.get_asks()))


async def poll_rest(client, rest, watched, changed):
    """Requests the depth once for each change to either book, while that update id may still be the
    latest."""
    while True:
        await changed.wait()
        changed.clear()
        depth = await client.get_order_book(symbol=SYMBOL, limit=LEVELS)
        update_id = depth["lastUpdateId"]
        if update_id not in rest:
            rest[update_id] = (levels(depth["bids"]), levels(depth["asks"]))
            for books in watched:
                if update_id in books.seen:
                    books.compare(update_id)


@contextlib.asynccontextmanager
async def trading(exchange):
    """Runs the traders, and stops them before the next test even if this test fails."""
    traders = await asyncio.create_subprocess_exec(sys.executable, str(TRADERS), exchange.address, str(exchange.data / "dev-keys.json"), stdout=asyncio.subprocess.PIPE)
    try:
        yield traders
    finally:
        if traders.returncode is None:
            traders.kill()
            await traders.wait()


async def test_both_clients_books_equal_the_rest_depth(exchange, record_property):
    rest, changed = {}, asyncio.Event()
    ccxt_books, cache_books = Books(rest, changed), Books(rest, changed)
    ccxt_client = exchange.ccxt("taker")
    client = await exchange.async_python_binance("maker")
    tasks = []
    # The cache fetches the book, connects, and then needs every update since the fetch. After a gap, it
    # refetches the book and applies the older update to it. So trading starts only once it is connected.
    async with DepthCacheManager(client, SYMBOL, limit=1000, ws_interval=100) as socket, trading(exchange) as traders:
        try:
            watching = [watch_ccxt(ccxt_client, ccxt_books), watch_depth_cache(socket, cache_books)]
            exited = asyncio.create_task(traders.wait())
            tasks = [asyncio.create_task(task) for task in (*watching, poll_rest(client, rest, (ccxt_books, cache_books), changed))]
            async with asyncio.timeout(TIMEOUT_S + COMPARISONS):
                while min(ccxt_books.compared, cache_books.compared) < COMPARISONS:
                    done, _ = await asyncio.wait([*tasks, exited], timeout=0.2, return_when=asyncio.FIRST_COMPLETED)
                    assert not done, [task.exception() or task.result() for task in done]
            traders.send_signal(signal.SIGTERM)
            output, _ = await traders.communicate()
            assert await exited == 0
            tasks.pop().cancel()
            # After the load, compare the complete books once more.
            depth = await client.get_order_book(symbol=SYMBOL, limit=ALL_LEVELS)
            for books in (ccxt_books, cache_books):
                await asyncio.wait_for(books.reach(depth["lastUpdateId"]), TIMEOUT_S)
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
