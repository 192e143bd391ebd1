"""freqtrade, unchanged, in live spot and futures mode: it buys, leaves its stop on the exchange, and the stop sells when the price falls."""

import json
import subprocess
import time

import ccxt.pro
import pytest
import requests
from exchange import ROOT, Exchange, replaced, wait_until
from futures import Market, futures_urls
from local_processes import free_ports

FREQTRADE = ROOT / "build/freqtrade/bin/freqtrade"
PAIR = "BTC/USDT"
SYMBOL = "BTCUSDT"
USER = ("bot", "correct horse battery")
STRATEGY = """
from freqtrade.strategy import IStrategy


class Patient(IStrategy):
    timeframe = "1m"
    minimal_roi = {"0": 10}
    stoploss = -0.05
    order_types = {"entry": "limit", "exit": "limit", "stoploss": "limit", "stoploss_on_exchange": True}

    def populate_indicators(self, dataframe, metadata):
        return dataframe

    def populate_entry_trend(self, dataframe, metadata):
        return dataframe

    def populate_exit_trend(self, dataframe, metadata):
        return dataframe
"""


class Bot:
    """Buys when its own API asks for it; the rest is its own doing."""

    def __init__(self, exchange, account, /, **changes):
        port = free_ports(1)
        keys = exchange.keys[account]
        best = {"price_side": "other", "use_order_book": True, "order_book_top": 1}
        config = {
            "dry_run": False, "trading_mode": "spot", "max_open_trades": 1, "stake_currency": "USDT", "stake_amount": 1000, "entry_pricing": best, "exit_pricing": best,
            "pairlists": [{"method": "StaticPairList"}], "force_entry_enable": True, "initial_state": "running", "internals": {"process_throttle_secs": 1},
            "api_server": {"enabled": True, "listen_ip_address": "127.0.0.1", "listen_port": port, "username": USER[0], "password": USER[1], "jwt_secret_key": "known to nobody but this very test"},
            "exchange": {"name": "binance", "key": keys["apiKey"], "secret": keys["apiSecret"], "pair_whitelist": [PAIR],
                         "ccxt_config": {"urls": {"api": replaced(ccxt.pro.binance().urls["api"], exchange.address)}}},
        }
        config |= changes | {"exchange": config["exchange"] | changes.get("exchange", {})}
        home = exchange.data / "freqtrade"
        (home / "strategies").mkdir(parents=True)
        (home / "strategies/patient.py").write_text(STRATEGY)
        (home / "config.json").write_text(json.dumps(config))
        self.url = f"http://127.0.0.1:{port}/api/v1"
        self.log = home / "log"
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [FREQTRADE, "trade", "--userdir", home, "-c", home / "config.json", "--strategy", "Patient", "--db-url", f"sqlite:///{home}/trades.sqlite"],
                cwd=home, stdout=log, stderr=subprocess.STDOUT)

    def __enter__(self):
        wait_until(self.is_up, 60)
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait(timeout=30)

    def is_up(self):
        assert self.process.poll() is None, self.log.read_text()[-5000:]
        try:
            return requests.get(f"{self.url}/ping", timeout=1).ok
        except requests.ConnectionError:
            return False

    def ask(self, method, path, **body):
        answer = requests.request(method, f"{self.url}/{path}", auth=USER, json=body or None, timeout=20)
        assert answer.ok, answer.text + self.log.read_text()[-5000:]
        return answer.json()


@pytest.fixture
def exchange():
    running = Exchange()
    yield running
    assert running.stop() == 0


@pytest.mark.skipif(not FREQTRADE.exists(), reason="freqtrade is not installed")
def test_its_stop_on_the_exchange_sells_when_the_price_falls(exchange):
    maker, trader = exchange.python_binance("maker"), exchange.python_binance("taker")
    maker.order_limit_sell(symbol=SYMBOL, quantity="1", price="60000")
    maker.order_limit_buy(symbol=SYMBOL, quantity="1", price="59900")
    with Bot(exchange, "taker") as bot:
        bot.ask("POST", "forceenter", pair=PAIR, side="long")
        wait_until(lambda: trader.get_open_orders(symbol=SYMBOL), 30)
        (stop,) = trader.get_open_orders(symbol=SYMBOL)
        assert (stop["type"], stop["side"], stop["isWorking"], float(stop["stopPrice"])) == ("STOP_LOSS_LIMIT", "SELL", False, 57000)

        maker.order_limit_buy(symbol=SYMBOL, quantity="1", price="57000")
        maker.order_limit_sell(symbol=SYMBOL, quantity="2", price="57000")  # through both bids
        maker.order_limit_buy(symbol=SYMBOL, quantity="1", price="56900")
        wait_until(lambda: trader.get_order(symbol=SYMBOL, orderId=stop["orderId"])["status"] == "FILLED")
        wait_until(lambda: bot.ask("GET", "trades")["trades_count"] == 1, 30)
        (trade,) = bot.ask("GET", "trades")["trades"]
        assert (trade["is_open"], trade["exit_reason"]) == (False, "stoploss_on_exchange")


@pytest.fixture
def market():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


@pytest.mark.skipif(not FREQTRADE.exists(), reason="freqtrade is not installed")
def test_it_holds_a_perpetual_until_its_stop_sells(market):
    pair = "BTC/USDT:USDT"
    market.quote("SELL", 60_000)
    market.quote("BUY", 59_900, 0.01)
    settings = {"pair_whitelist": [pair], "ccxt_config": {"urls": {"api": futures_urls(market.exchange.address)}}}
    with Bot(market.exchange, "taker", trading_mode="futures", margin_mode="isolated", exchange=settings) as bot:
        bot.ask("POST", "forceenter", pair=pair, side="long", leverage=2)
        wait_until(lambda: time.sleep(0.1) or market.taker.signed("GET", "/fapi/v1/openAlgoOrders"), 30)
        (stop,) = market.taker.signed("GET", "/fapi/v1/openAlgoOrders")
        assert (stop["orderType"], stop["side"], stop["reduceOnly"], float(stop["triggerPrice"])) == ("STOP", "SELL", True, 58_500)
        (position,) = market.taker.signed("GET", "/fapi/v2/positionRisk")
        assert (position["leverage"], position["marginType"]) == ("2", "isolated")

        market.quote("BUY", 58_500)
        market.maker.signed("POST", "/fapi/v1/order", symbol=SYMBOL, side="SELL", type="MARKET", quantity=0.02, selfTradePreventionMode="NONE")
        wait_until(lambda: bot.ask("GET", "trades")["trades_count"] == 1, 30)
        (trade,) = bot.ask("GET", "trades")["trades"]
        assert (trade["is_open"], trade["exit_reason"], trade["close_rate"]) == (False, "stoploss_on_exchange", 58_500)
