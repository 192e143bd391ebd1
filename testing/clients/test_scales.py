"""Ceilings and proposed scales, from the command line to the trade. With LOCKSTEP_ALL_MARKETS, lists every real market through the APIs."""

import asyncio
import collections
import csv
import itertools
import json
import os
import random
import re
import statistics
import subprocess
import time
from decimal import ROUND_UP, Decimal

import pytest
import requests
from cluster import Cluster
from exchange import LOCKSTEP, ROOT, Exchange, wait_until, write_certificate
from rest import Rest

MARKETS = ROOT.parent / "shared/data/markets/spot_markets.csv"
TYPICAL_TICKS = 5_000  # testing/real_markets/market_list.h explains the prices


def admin(exchange, line):
    command = [LOCKSTEP, "admin", "--http", exchange.address, "--keys", str(exchange.data / "dev-keys.json"), *line.split()]
    return subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL)


def test_the_ceilings_come_first_and_leave_the_output_for_scripts_alone(exchange):
    dry_run = admin(exchange, "asset create SHIB --scale 8 --dry-run")
    assert dry_run.returncode == 0 and "46,116,860,184.27387903" in dry_run.stdout
    refused = admin(exchange, "asset create SHIB --scale 8 --supply 589e12")
    assert refused.returncode == 1 and "less than the supply of 589e12: choose scale 3" in refused.stderr
    assert "SHIB" not in admin(exchange, "asset list").stdout

    created = admin(exchange, "asset create SHIB --supply 589e12 --usd-price 0.00001")
    assert re.fullmatch(r"CREATE_ASSET asset=SHIB assetId=\d+ scale=3 position=\d+ audit=\d+\n", created.stdout)
    assert "4,611,686,018,427,387.903" in created.stderr and "46,116,860,184" in created.stderr
    assert "already exists, with scale 3" in admin(exchange, "asset create SHIB --dry-run").stdout

    symbol = "symbol create SHIBUSDT --base SHIB --quote USDT"
    assert "the base asset has only 3" in admin(exchange, f"{symbol} --price 0.000012 --step-size 0.0001").stderr
    assert "price scale 8 and quantity scale 0" in admin(exchange, f"{symbol} --price 0.000012 --dry-run").stdout
    assert "SHIBUSDT" not in admin(exchange, "symbol list").stdout
    assert "priceScale=8 quantityScale=0" in admin(exchange, f"{symbol} --price 0.000012").stdout
    assert "-9003" in admin(exchange, f"{symbol} --price 0.000012 --dry-run").stderr


@pytest.fixture
def cluster():
    running = Cluster()
    yield running
    running.stop()


def test_open_market_creates_nothing_until_all_scales_are_valid(cluster, tmp_path):
    write_certificate(tmp_path, "authority")
    (tmp_path / "chain.pem").rename(tmp_path / "ca.pem")
    (tmp_path / "keys.json").write_text(json.dumps(cluster.keys))
    (tmp_path / "members.txt").write_text(",".join(f"http://127.0.0.1:{port}" for port in cluster.http))

    def scales():
        return {row["asset"]: row["scale"] for row in Rest(cluster.address, cluster.keys["admin"]).signed("GET", "/admin/v1/assets")}

    def open_market(options):
        command = [LOCKSTEP, "cluster", "open-market", "PEPE", "IDR", "--directory", str(tmp_path), *options.split()]
        return subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL)

    terms = "--base-supply 420e12 --quote-usd-price 0.00006 --tick-size 0.00001 --step-size 1"
    shown = open_market(f"{terms} --dry-run").stdout
    assert re.search(r"PEPE gets scale 3.+IDR gets scale 4.+PEPEIDR gets price scale 5 and quantity scale 0", shown, re.DOTALL), shown
    assert "below one tick" in open_market(f"{terms} --price 0.000001").stderr
    assert "less than the supply" in open_market(f"{terms} --base-scale 8").stderr
    assert "PEPE" not in scales()
    opened = open_market(terms)
    assert opened.stdout.startswith("PEPEIDR is open") and opened.stderr.endswith(shown)
    assert scales().items() >= {("PEPE", 3), ("IDR", 4)}
    assert "already exists" in open_market("--price-scale 2 --quantity-scale 0").stdout
    assert open_market(f"{terms} --base-scale 2").returncode != 0


def test_a_tick_of_ten_decimals_reaches_clients_whole(exchange):
    for line in ("asset create BTT --supply 990e12", "symbol create BTTUSDT --base BTT --quote USDT --tick-size 0.0000000001 --step-size 1",
                 "deposit 1 BTT 900000000000000 --source 70 --number 1"):
        assert admin(exchange, line).returncode == 0
    maker = Rest(exchange.address, exchange.keys["maker"])
    order = {"symbol": "BTTUSDT", "side": "SELL", "type": "LIMIT", "timeInForce": "GTC", "quantity": 20_000_000}
    assert maker.signed("POST", "/api/v3/order", **order, price="0.0000004321")["price"] == "0.0000004321"

    async def buy():
        client = exchange.ccxt("taker")
        try:
            return await client.create_order("BTT/USDT", "limit", "buy", 10_000_000, 0.0000004321)
        finally:
            await client.close()

    bought = asyncio.run(buy())
    assert (bought["status"], bought["price"], bought["cost"]) == ("closed", 0.0000004321, 4.321)

    def public(name, **more):
        return maker.call("GET", f"/api/v3/{name}", {"symbol": "BTTUSDT"} | more).json()

    wait_until(lambda: public("ticker/24hr")["count"] == 1)
    prices = {public("ticker/24hr")["weightedAvgPrice"], public("ticker")["weightedAvgPrice"], public("avgPrice")["price"], public("depth")["asks"][0][0],
              public("trades")[0]["price"], public("klines", interval="1m")[0][4], maker.signed("GET", "/api/v3/myTrades", symbol="BTTUSDT")[0]["price"]}
    assert prices == {"0.0000004321"}

    wait_until(lambda: 'lockstep_asset_ceiling_ratio{asset="BTT"} 0.195' in requests.get(f"http://{exchange.address}/metrics", timeout=20).text)


def usd_prices(markets):
    prices = dict.fromkeys(("USD", "USDT", "USDC", "BUSD"), 1.0)
    while True:
        estimates = collections.defaultdict(list)
        for base, quote, tick, _ in markets:
            if quote in prices and base not in prices:
                estimates[base].append(prices[quote] * (TYPICAL_TICKS * float(tick)))
            elif base in prices and quote not in prices:
                estimates[quote].append(prices[base] / (TYPICAL_TICKS * float(tick)))
        if not estimates:
            return prices
        prices |= {asset: statistics.median_high(values) for asset, values in estimates.items()}


class Venue:
    """Lists markets and trades on them. A prefix keeps their assets apart from those of the development exchange."""

    def __init__(self, exchange):
        self.operator, self.seller, self.buyer = (Rest(exchange.address, exchange.keys[name]) for name in ("admin", "maker", "taker"))
        self.numbers, self.random = itertools.count(1), random.Random(1)

    def send(self, rest, method, path, **parameters):
        timestamp = int(time.time() * 1000)
        return rest.call(method, path, parameters | {"timestamp": timestamp}, signed=True).json()

    def administer(self, method, name, **parameters):
        return self.send(self.operator, method, f"/admin/v1/{name}", **parameters)

    def book(self, action, account, asset, amount):
        response = self.administer("POST", action, accountId=account, asset=asset, amount=f"{amount:f}", source=70, number=next(self.numbers))
        return Decimal(response["free"]) + Decimal(response["locked"])

    def buy_with_exactly_the_cost(self, symbol, quote_scale, step_usd):
        price = Decimal(symbol["tickSize"]) * (TYPICAL_TICKS + self.random.randrange(1000))
        quantity = Decimal(symbol["stepSize"]) * (int(100 / step_usd) + 1 + self.random.randrange(1000))
        cost = (price * quantity).quantize(Decimal(10) ** -quote_scale, ROUND_UP)
        order = {"symbol": symbol["symbol"], "type": "LIMIT", "timeInForce": "GTC", "price": f"{price:f}", "quantity": f"{quantity:f}"}
        self.book("deposit", 1, symbol["baseAsset"], quantity)
        assert self.book("deposit", 2, symbol["quoteAsset"], cost) == cost
        assert self.send(self.seller, "POST", "/api/v3/order", side="SELL", **order).get("status") == "NEW", order
        bought = self.send(self.buyer, "POST", "/api/v3/order", side="BUY", **order)
        assert bought.get("status") == "FILLED", (order, bought)
        assert (Decimal(bought["price"]), Decimal(bought["cummulativeQuoteQty"])) == (price, cost), order
        assert self.book("withdrawal", 2, symbol["baseAsset"], quantity) == 0

    def list_and_trade(self, markets):
        """Returns how many markets were traded, and how many were refused with each error code."""
        prices, steps, counts, accepted = usd_prices(markets), {}, collections.Counter(), []
        for base, quote, tick, step in markets:
            preview = self.administer("GET", "preview/asset", asset=f"_{base}", usdPrice=prices[base], stepSize=step)
            if "code" in preview:
                assert ("64 bits hold" if base.isascii() else "Illegal characters") in preview["msg"]
                counts[preview["code"]] += 1
            else:
                steps[base] = min(step, steps.get(base, step), key=Decimal)
                accepted.append((base, quote, tick, step))
        scales = {asset: self.administer("POST", "asset", asset=f"_{asset}", usdPrice=prices[asset], stepSize=steps.get(asset, 0))["scale"]
                  for asset in sorted({asset for market in accepted for asset in market[:2]})}
        for base, quote, tick, step in accepted:
            name = f"_{base}{quote}" if base + quote in ("BTCUSDT", "ETHUSDT") else base + quote
            symbol = self.administer("POST", "symbol", symbol=name, baseAsset=f"_{base}", quoteAsset=f"_{quote}", tickSize=tick, stepSize=step,
                                     price=TYPICAL_TICKS * float(tick))
            assert "code" not in symbol, (name, symbol)
            self.buy_with_exactly_the_cost(symbol, scales[quote], prices[base] * float(step))
            counts["traded"] += 1
        return counts


@pytest.mark.skipif(not (os.environ.get("LOCKSTEP_ALL_MARKETS") and MARKETS.exists()), reason="./dev soak markets runs this, with ../shared/data/markets")
@pytest.mark.parametrize(("name", "expected"), [("binance", {"traded": 3646, -1100: 5}), ("coinbase", {"traded": 970}), ("kraken", {"traded": 1256, -9005: 6})])
def test_every_real_market_is_traded_or_refused_with_its_reason(tmp_path, name, expected):
    with MARKETS.open(encoding="utf-8") as file:
        markets = [(row["symbol"].removesuffix(row["quote_currency"]), row["quote_currency"], row["minimum_price_variation"], row["lot_size"])
                   for row in csv.DictReader(file) if row["market"] == name]
    settings = tmp_path / "exchange.toml"
    settings.write_text("[engine]\nmax_accounts = 1024\nmax_assets = 1024\nmax_symbols = 4096\n"
                        "[limits]\nweight_per_minute = 0\nrequests_per_5_minutes = 0\n")
    exchange = Exchange("--config", str(settings))
    try:
        assert Venue(exchange).list_and_trade(markets) == expected
    finally:
        assert exchange.stop() == 0
