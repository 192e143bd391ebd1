"""ccxt, unchanged, keeps one balance from the user data stream while it trades on three clusters."""

import asyncio
import contextlib
import time

import pytest
from exchange import ccxt_at
from one_exchange.venue import BASES, QUOTE, Venue

ASSETS = (QUOTE, *BASES.values())
PATIENCE_S = 30


@pytest.fixture
def venue(tmp_path):
    with contextlib.closing(Venue(tmp_path, dict.fromkeys("ABC", 1))) as running:
        yield running


def amounts(balance):
    return {asset: (balance["free"].get(asset, 0), balance["used"].get(asset, 0)) for asset in ASSETS}


async def test_watch_balance_and_fetch_balance_agree(venue):
    keys, maker_keys = venue.new_customer()
    venue.deposit(keys, QUOTE, 10_000, "C")
    for base in BASES.values():
        venue.deposit(maker_keys, base, 100, "A")
    bot, maker = ccxt_at(venue.edge, keys), ccxt_at(venue.edge, maker_keys)
    watched, usdt_totals = {}, set()

    async def watch():
        while True:
            balance = await bot.watch_balance()
            watched.update(amounts(balance))
            usdt_totals.add(balance["total"][QUOTE])

    async def assert_agreement(usdt):
        fetched, deadline = amounts(await bot.fetch_balance()), time.monotonic() + PATIENCE_S
        assert fetched[QUOTE] == usdt
        while watched != fetched and not watcher.done() and time.monotonic() < deadline:
            await asyncio.sleep(0.01)
        assert watched == fetched

    watcher = asyncio.create_task(watch())
    try:
        while not watched and not watcher.done():  # ccxt does not tell when it has subscribed
            order = await bot.create_order("ADA/USDT", "limit", "buy", 1, 50)
            await bot.cancel_order(order["id"], "ADA/USDT")
            await asyncio.sleep(0.05)
        total = 10_000
        totals = {total}
        for base in BASES.values():
            symbol = f"{base}/{QUOTE}"
            await bot.create_order(symbol, "limit", "buy", 70, 100)
            await assert_agreement((total - 7_000, 7_000))
            await maker.create_order(symbol, "limit", "sell", 10, 100)
            totals.add(total := total - 1_000)
            await assert_agreement((total - 6_000, 6_000))
            await bot.cancel_all_orders(symbol)
            await assert_agreement((total, 0))
        await bot.transfer(QUOTE, 2_500, "C", "A")
        await bot.create_order("XRP/USDT", "limit", "buy", 70, 100)
        await assert_agreement((0, 7_000))
        assert usdt_totals == totals
    finally:
        watcher.cancel()
        await asyncio.gather(watcher, bot.close(), maker.close(), return_exceptions=True)
