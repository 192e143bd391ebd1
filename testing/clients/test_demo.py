"""`./dev demo` starts with a past that is as true as any other log, and its bots continue that past."""

import itertools
import subprocess
import sys
import time
from decimal import Decimal

import pytest
import requests
from demo_process import running_demo
from documents import ROOT
from exchange import LOCKSTEP, wait_until
from rest import Rest, now_ms

SPOT, FUTURES = "/api/v3", "/fapi/v1"
BTC, ETH, PERPETUAL = (SPOT, "BTCUSDT"), (SPOT, "ETHUSDT"), (FUTURES, "BTCUSDT")
MARKETS = [BTC, ETH, PERPETUAL, (SPOT, "SOLUSDT"), (SPOT, "XRPUSDT"), (SPOT, "DOGEUSDT")]
MINUTE_MS = 60_000
MINUTES = {"1m": 1, "5m": 5, "15m": 15, "1h": 60, "4h": 240, "1d": 1440}
each_market = pytest.mark.parametrize("market", MARKETS, ids="/".join)


@pytest.fixture(scope="module")
def demo(tmp_path_factory):
    with running_demo(tmp_path_factory.mktemp("demo")) as running:
        yield running


def lockstep(*arguments, check=True):
    return subprocess.run([LOCKSTEP, *map(str, arguments)], capture_output=True, text=True, timeout=120, check=check)


def get(demo, market, name, **parameters):
    response = requests.get(f"http://{demo.address}{market[0]}/{name}", {"symbol": market[1]} | parameters, timeout=20)
    assert response.ok, response.text
    return response.json()


def poll(condition):
    """Waits slowly enough for the rate limits."""
    wait_until(lambda: condition() or time.sleep(0.5), seconds=120)


def await_trade(demo, market, after_ms):
    poll(lambda: any(trade["time"] > after_ms for trade in get(demo, market, "trades", limit=1)))


def merged(candles):
    """Returns the open, high, low, close and volume."""
    opens, highs, lows, closes, volumes = ([Decimal(candle[column]) for candle in candles if candle[8]] for column in range(1, 6))
    return opens[0], max(highs), min(lows), closes[-1], sum(volumes)


@each_market
def test_each_interval_has_full_candles_that_add_up_to_the_next(demo, market):
    end_ms = now_ms() - 15 * MINUTE_MS
    series = {interval: get(demo, market, "klines", interval=interval, endTime=end_ms, limit=500)[1:-1] for interval in MINUTES}
    for interval, candles in series.items():
        assert len(candles) >= (118 if interval == "1d" else 498)
        assert all(candle[8] >= 4 for candle in candles)
        assert all(after[0] == before[6] + 1 and after[1] == before[4] for before, after in itertools.pairwise(candles))
        volumes = [Decimal(candle[5]) for candle in candles]
        assert max(volumes) > 1.5 * float(min(volumes))
    for short, long in itertools.pairwise(MINUTES):
        for candle in series[long][-50:]:
            assert merged([part for part in series[short] if candle[0] <= part[0] <= candle[6]]) == merged([candle])


@each_market
def test_the_ticker_agrees_with_the_candles(demo, market):
    def agrees():
        ticker = get(demo, market, "ticker/24hr")
        candles = get(demo, market, "klines", interval="1m", startTime=ticker["openTime"] // MINUTE_MS * MINUTE_MS, limit=1000)
        candles += get(demo, market, "klines", interval="1m", startTime=candles[-1][6] + 1, limit=1000)
        shown = [Decimal(ticker[name]) for name in ("openPrice", "highPrice", "lowPrice", "lastPrice", "volume")]
        # The bots trade between the requests.
        return shown == pytest.approx(list(merged(candles)), rel=Decimal("0.001"))

    poll(agrees)


@each_market
def test_the_bots_continue_the_price_with_a_deep_and_uneven_book(demo, market):
    await_trade(demo, market, demo.keys_file.stat().st_mtime * 1000)
    prices = [float(trade["price"]) for trade in get(demo, market, "trades", limit=500)]
    assert len(set(prices)) > 5
    assert all(abs(after / before - 1) < 0.01 for before, after in itertools.pairwise(prices))
    poll(lambda: all(len({quantity for _, quantity in get(demo, market, "depth", limit=100)[side]}) >= 30 for side in ("bids", "asks")))


def test_the_perpetual_has_paid_funding_and_has_open_interest(demo):
    assert Decimal(get(demo, PERPETUAL, "fundingRate", startTime=now_ms() - 1440 * MINUTE_MS)[-1]["fundingRate"]) > 0
    assert Decimal(get(demo, PERPETUAL, "openInterest")["openInterest"]) > 100


def test_the_bots_fill_the_rest_of_an_order_that_sweeps_their_quotes(demo):
    taker = Rest(demo.address, demo.keys("taker"))
    asks = get(demo, ETH, "depth", limit=20)["asks"]
    order = taker.signed("POST", "/api/v3/order", symbol="ETHUSDT", side="BUY", type="LIMIT", timeInForce="GTC", price=asks[-1][0],
                         quantity=sum(Decimal(quantity) for _, quantity in asks) + 5)
    poll(lambda: taker.signed("GET", "/api/v3/order", symbol="ETHUSDT", orderId=order["orderId"])["status"] == "FILLED")


def test_the_bots_outlast_a_halt(demo):
    admin = ("admin", "--http", demo.address, "--keys", demo.keys_file)
    lockstep(*admin, "halt", "--symbol", "ETHUSDT")
    await_trade(demo, BTC, now_ms() + 1000)
    lockstep(*admin, "resume", "--symbol", "ETHUSDT")
    await_trade(demo, ETH, now_ms())


def test_a_restart_keeps_the_past_and_funds_the_bots_only_once(tmp_path):
    end_ms = now_ms() - 120 * MINUTE_MS
    lockstep("demo", "history", "--data", tmp_path / "data", "--days", 1, "--seed", 7)
    runs = []
    for _ in range(2):
        with running_demo(tmp_path, "--keep") as running:
            await_trade(running, BTC, now_ms())
            runs.append([get(running, market, "klines", interval="1h", endTime=end_ms) for market in MARKETS])
            balances = Rest(running.address, running.keys("taker")).signed("GET", "/api/v3/account")["balances"]
            assert [float(row["free"]) for row in balances if row["asset"] == "SOL"] == pytest.approx([34_000], rel=0.1)
    assert runs[0] == runs[1] and all(runs[0])
    lockstep("inspect", "audit", tmp_path / "data")


def test_existing_data_gets_bots_but_no_past(demo, tmp_path):
    data = tmp_path / "data"
    command = [LOCKSTEP, "exchange", "--dev", "--data", data, "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as exchange:
        assert any(line.startswith("ready") for line in exchange.stdout)
        exchange.terminate()
    refused = lockstep("demo", "history", "--data", data, check=False)
    assert refused.returncode == 2 and "is not empty" in refused.stderr
    with running_demo(tmp_path, "--keep") as running:
        for market in (BTC, ETH, PERPETUAL):
            await_trade(running, market, 0)
            assert len(get(running, market, "klines", interval="1h")) <= 2
        for market in (BTC, ETH):
            assert get(running, market, "exchangeInfo")["symbols"] == get(demo, market, "exchangeInfo")["symbols"]


def test_play_money_is_deposited_and_withdrawn_and_the_example_reads_the_same_chain(demo):
    data, taker = demo.keys_file.parent, Rest(demo.address, demo.keys("taker"))
    address = taker.signed("GET", "/sapi/v1/capital/deposit/address", coin="SOL", network="PLAY")["address"]
    refused = lockstep("demo", "send", "--data", data, address, "SOL", "1,5", check=False)
    assert refused.returncode == 2 and "'1,5' is not a positive amount" in refused.stderr
    lockstep("demo", "send", "--data", data, address, "SOL", "1.5")
    for command in (("deposit", "SOL", "2"), ("withdraw", "SOL", "3")):
        subprocess.run([sys.executable, ROOT / "examples/custody/play_customer.py", f"http://{demo.address}", data, *command], check=True, timeout=120)
    poll(lambda: sorted(Decimal(row["amount"]) for row in taker.signed("GET", "/sapi/v1/capital/deposit/hisrec", coin="SOL") if row["network"])
         == [Decimal("1.5"), 2])
    poll(lambda: [row["status"] for row in taker.signed("GET", "/sapi/v1/capital/withdraw/history", coin="SOL")] == [6])
    transfers = subprocess.check_output([sys.executable, ROOT / "examples/custody/play_chain.py", data / "play-chain.db", "transfers"], text=True, timeout=120)
    assert transfers.count("SOL from wallet to play-taker") == 1


def test_the_demo_deletes_neither_foreign_files_nor_a_running_demos_data(demo, tmp_path):
    (tmp_path / "letter").write_text("")
    for directory, reason in ((tmp_path, "no demo has created"), (demo.keys_file.parent, "another demo runs")):
        refused = lockstep("demo", "--data", directory, check=False)
        assert refused.returncode == 2 and reason in refused.stderr
    assert (tmp_path / "letter").exists() and demo.keys_file.exists()
    for options in (("--cluster", "--keep"), ("--nodes", 1), ("--cluster", "--port", 0), ("--seconds", -1), ("--seconds", 1, "history")):
        assert lockstep("demo", *options, "--data", tmp_path / "new", check=False).returncode == 2, options
    assert not (tmp_path / "new").exists()
