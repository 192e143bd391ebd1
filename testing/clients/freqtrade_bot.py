"""Runs freqtrade in its own process, with a strategy that never enters a trade on its own."""

import json
import subprocess

import ccxt.pro
import requests
from exchange import ROOT, replaced, wait_until
from futures import futures_urls
from local_processes import free_ports

FREQTRADE = ROOT / "build/freqtrade/bin/freqtrade"
PAIR = "BTC/USDT"
PERPETUAL = "BTC/USDT:USDT"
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
    """Enters a trade when the test requests one through the bot's API, then manages the trade itself."""

    def __init__(self, exchange, account, /, environment=None, **changes):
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
                cwd=home, env=environment, stdout=log, stderr=subprocess.STDOUT)

    def __enter__(self):
        try:
            wait_until(self.is_up)
        except AssertionError:
            self.process.kill()
            print(self.log.read_text()[-5000:])
            raise
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait(timeout=30)

    def is_up(self):
        assert self.process.poll() is None, self.log.read_text()[-5000:]
        try:
            return requests.get(f"{self.url}/ping", timeout=1).ok
        except requests.RequestException:
            return False

    def request(self, method, path, **body):
        response = requests.request(method, f"{self.url}/{path}", auth=USER, json=body or None, timeout=20)
        assert response.ok, response.text + self.log.read_text()[-5000:]
        return response.json()


def futures_bot(exchange, account, environment=None, **changes):
    settings = {"pair_whitelist": [PERPETUAL], "ccxt_config": {"urls": {"api": futures_urls(exchange.address)}}}
    return Bot(exchange, account, environment, trading_mode="futures", margin_mode="isolated", exchange=settings, **changes)
