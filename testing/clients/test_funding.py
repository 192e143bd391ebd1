"""Unmodified clients go through a funding settlement and a margin call. The exchange's clock skips ahead by an hour, in steps of 5 s."""

import asyncio
import json
import subprocess

import pytest
import rest
from binance import BinanceSocketManager
from documents import ROOT
from exchange import Exchange, wait_until
from freqtrade_bot import FREQTRADE, futures_bot
from futures import FEEDS, await_user_stream, open_contract, usdm
from rest import Rest
from sleeping_machine import AFTER_FUNDING, BEFORE_FUNDING, HOUR_S, SleepingMachine

SYMBOL = "BTC/USDT:USDT"
NODE_HOME = ROOT / "build/clients/node"


class FastMarket:
    """A contract with hourly funding. The maker has sold 0.5 BTC to the taker, who has 1,000 USDT."""

    def __init__(self, machine, exchange_class=Exchange):
        self.machine = machine
        self.exchange = exchange_class("--dev-feeds", environment=machine.environment)
        address, data = self.exchange.address, self.exchange.data
        open_contract(address, data, 60_000, contract_options=["--funding-hours", "1"], environment=machine.environment)
        files = [json.loads((data / f"feed-{account}.json").read_text()) for account in FEEDS]
        self.feeds = [Rest(address, {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}) for key in files]
        self.maker, self.taker = (Rest(address, self.exchange.keys[account]) for account in ("maker", "taker"))
        self.pass_time(20, 60_000)
        for trader, amount, side in ((self.maker, 100_000, "SELL"), (self.taker, 1_000, "BUY")):
            trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=amount, type=1)
            trader.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=50)
            trader.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=0.5, price=60_000)

    def pass_time(self, seconds, price):
        for _ in range(seconds // 5):
            self.machine.sleep(5)
            for feed in self.feeds:
                feed.signed("POST", "/fapi/v1/feedPrice", symbol="BTCUSDT", price=price)

    def pass_until(self, second_of_hour):
        while self.machine.second_of_hour() < second_of_hour:
            self.pass_time(5, 60_000)


@pytest.fixture
def market(tmp_path, monkeypatch):
    machine = SleepingMachine(tmp_path)
    real_ms = rest.now_ms
    monkeypatch.setattr(rest, "now_ms", lambda: real_ms() + machine.ahead_ms())
    running = FastMarket(machine)
    yield running
    assert running.exchange.stop() == 0


async def event_named(socket, name):
    async with asyncio.timeout(20):
        while (event := await socket.recv())["e"] != name:
            pass
    return event


async def test_the_long_pays_the_short_and_gets_a_margin_call(market):
    address = market.exchange.address
    market.pass_until(BEFORE_FUNDING)
    short = usdm(address, market.exchange.keys["maker"])
    await short.load_time_difference()
    long = await market.exchange.async_python_binance("taker")
    BinanceSocketManager.FSTREAM_URL = f"ws://{address}/fstream/"
    try:
        before = (await short.fetch_balance())["USDT"]["total"]
        watched = asyncio.create_task(short.watch_balance())
        async with BinanceSocketManager(long).futures_user_socket() as user:
            await await_user_stream(short)
            market.pass_until(AFTER_FUNDING)
            # An eighth of 0.01 % of 30,000.
            paid = (await event_named(user, "ACCOUNT_UPDATE"))["a"]
            assert (paid["m"], float(paid["B"][0]["bc"])) == ("FUNDING_FEE", -0.375)
            assert (await asyncio.wait_for(watched, 20))["USDT"]["total"] == pytest.approx(before + 0.375)

            await short.load_time_difference()
            assert [row["amount"] for row in await short.fetch_funding_history(SYMBOL)] == [0.375]
            [funding] = await short.fetch_funding_rate_history(SYMBOL)
            assert (funding["fundingRate"], funding["timestamp"] // 1000 % HOUR_S < 6) == (0.0000125, True)

            # 984.625 USDT remain, which is 5/4 of the 1 % maintenance margin at 58,765.32. With this bid, the mark price equals the index.
            market.maker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity=0.01, price=1_000)
            market.pass_time(5, 60_000)
            market.pass_time(10, 58_700)
            [position] = (await event_named(user, "MARGIN_CALL"))["p"]
            assert (position["s"], position["mt"], float(position["pa"])) == ("BTCUSDT", "CROSSED", 0.5)
            assert float(position["mm"]) == pytest.approx(float(position["mp"]) / 200)
            assert 58_616 < float(position["mp"]) < 58_766

            market.pass_time(10, 60_000)
            market.taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="SELL", type="LIMIT", timeInForce="GTC", quantity=0.1, price=61_000)
            placed = (await event_named(user, "ORDER_TRADE_UPDATE"))["o"]
            assert (float(placed["b"]), float(placed["a"])) == (0, 6_100)
    finally:
        await short.close()
        await long.close_connection()


@pytest.mark.skipif(not (NODE_HOME / "node_modules").exists(), reason="the Node clients are not installed")
def test_the_binance_client_sees_funding_announced_paid_and_listed(market):
    market.pass_until(BEFORE_FUNDING)
    script = (ROOT / "testing/clients/funding_watcher.mjs").read_text()
    command = ["node", "--input-type=module", "--eval", script, market.exchange.address, json.dumps(market.exchange.keys["taker"])]
    with subprocess.Popen(["timeout", "240", *command], cwd=NODE_HOME, env=market.machine.environment, stdout=subprocess.PIPE, text=True) as watcher:
        market.pass_time(5, 60_000)
        announced = json.loads(watcher.stdout.readline())
        market.pass_until(AFTER_FUNDING)
        seen = json.loads(watcher.stdout.readline())
    assert (float(announced["r"]), announced["T"] % (HOUR_S * 1000)) == (0.0000125, 0)
    assert float(seen["paid"]["B"][0]["bc"]) == -0.375
    assert [float(row["income"]) for row in seen["income"]] == [-0.375]
    assert [float(row["fundingRate"]) for row in seen["rates"]] == [0.0000125]


@pytest.mark.skipif(not FREQTRADE.exists(), reason="freqtrade is not installed")
def test_freqtrade_includes_funding_in_its_trade(market):
    def quote(side, price, quantity):
        market.maker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price)

    quote("BUY", 60_000, 0.5)  # the bot starts without a position
    market.taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="SELL", type="MARKET", quantity=0.5)
    quote("SELL", 60_000, 1)
    quote("BUY", 59_990, 1)
    market.pass_until(BEFORE_FUNDING)
    order_types = {"entry": "limit", "exit": "limit", "stoploss": "limit", "stoploss_on_exchange": False}
    with futures_bot(market.exchange, "taker", market.machine.environment, stake_amount=300, order_types=order_types) as bot:
        market.pass_time(20, 60_000)  # the index went stale while the bot started
        trade = bot.request("POST", "forceenter", pair=SYMBOL, side="long", leverage=2)
        wait_until(lambda: bot.request("GET", "status")[0]["amount"] == 0.01)
        market.pass_until(AFTER_FUNDING)
        bot.request("POST", "forceexit", tradeid=str(trade["trade_id"]))
        wait_until(lambda: bot.request("GET", "trades")["trades_count"] == 1)
        # An eighth of 0.01 % of 600.
        assert bot.request("GET", "trades")["trades"][0]["funding_fees"] == pytest.approx(-0.0075, abs=1e-5)
