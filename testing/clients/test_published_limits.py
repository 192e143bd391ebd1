"""Every symbol limit that exchangeInfo publishes is enforced. The tests iterate over the published filters and their fields, so a new
limit fails them until it has an order that violates it."""

import subprocess
from decimal import Decimal

import pytest
from exchange import LOCKSTEP, Exchange, wait_until
from futures import Feeds, open_contract
from rest import Rest, now_ms

SPOT, FUTURES = "/api/v3/order", "/fapi/v1/order"
# Fields that describe a limit but are not limits themselves.
NON_LIMIT_FIELDS = {"filterType", "avgPriceMins", "multiplierDecimal"}


class Venue:
    """A spot symbol that has traded at 100, and a contract at 60,000. Limits that are not set here have their default values."""

    def __init__(self):
        self.exchange = Exchange("--dev-feeds")
        self.maker, self.taker = (Rest(self.exchange.address, self.exchange.keys[name]) for name in ("maker", "taker"))
        self.admin_ok("asset create SOL --scale 8")
        self.admin_ok("symbol create SOLUSDT --base SOL --quote USDT --price-scale 2 --quantity-scale 3 --tick-size 0.05 --min-price 10 --max-price 1000 "
                  "--step-size 0.01 --min-qty 0.02 --max-qty 100 --min-notional 5 --max-notional 20000 --max-position 500")
        self.admin_ok("deposit 1 SOL 1000 --source 50 --number 1")
        self.spot(self.maker, "SELL", 100, 1)
        assert self.spot(self.taker, "BUY", 100, 1).json()["status"] == "FILLED"
        open_contract(self.exchange.address, self.exchange.data, 60_000, *"--tick-size 0.1 --min-price 1000 --max-price 90000 --step-size 0.002 "
                      "--min-qty 0.004 --max-qty 10 --min-notional 300".split())
        for trader in (self.maker, self.taker):
            trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=100_000, type=1)
        self.feeds = Feeds(self.exchange.address, self.exchange.data, 60_000)
        wait_until(lambda: self.futures(self.maker, "BUY", 50_000, 1, timeInForce="IOC").ok)

    def admin(self, command_line):
        command = [LOCKSTEP, "admin", "--http", self.exchange.address, "--keys", str(self.exchange.data / "dev-keys.json"), *command_line.split()]
        return subprocess.run(command, capture_output=True, text=True, timeout=30)

    def admin_ok(self, command_line):
        done = self.admin(command_line)
        assert done.returncode == 0, done.stdout + done.stderr

    @staticmethod
    def place(trader, path, symbol, side, price, quantity, **more):
        parameters = {"type": "MARKET"} if price is None else {"type": "LIMIT", "timeInForce": "GTC", "price": price}
        amount = {} if quantity is None else {"quantity": quantity}
        return trader.call("POST", path, {"symbol": symbol, "side": side, **parameters, **amount, **more, "timestamp": now_ms()}, signed=True)

    def spot(self, trader, side, price, quantity, **more):
        return self.place(trader, SPOT, "SOLUSDT", side, price, quantity, **more)

    def futures(self, trader, side, price, quantity, **more):
        return self.place(trader, FUTURES, "BTCUSDT", side, price, quantity, **more)

    def clear(self):
        for trader in (self.maker, self.taker):
            trader.call("DELETE", "/api/v3/openOrders", {"symbol": "SOLUSDT", "timestamp": now_ms()}, signed=True)
            trader.call("DELETE", "/fapi/v1/allOpenOrders", {"symbol": "BTCUSDT", "timestamp": now_ms()}, signed=True)


@pytest.fixture(scope="module")
def venue():
    running = Venue()
    yield running
    running.feeds.stop()
    assert running.exchange.stop() == 0


def one_more_than(count, place):
    for _ in range(int(count)):
        assert (response := place()).ok, response.text
    return place()


def walk(venue, filters, breaches):
    """`breaches` maps each (filter, field) to a function that violates the published value, and to the expected rejection text."""
    published = {(one["filterType"], field): value for one in filters for field, value in one.items() if field not in NON_LIMIT_FIELDS}
    assert set(published) == set(breaches)
    for key, value in published.items():
        breach, text = breaches[key]
        response = breach(value if isinstance(value, bool) else Decimal(value))
        assert response.status_code == 400 and text in response.text, (key, response.text)
        venue.clear()


def test_spot(venue):
    def buy(price, quantity, **more):
        return venue.spot(venue.taker, "BUY", price, quantity, **more)

    def sell(price, quantity, **more):
        return venue.spot(venue.maker, "SELL", price, quantity, **more)

    def trailing(order, delta):
        return order(100, 1, type="STOP_LOSS_LIMIT", trailingDelta=delta)

    def pair():
        parameters = {"symbol": "SOLUSDT", "workingType": "LIMIT", "workingSide": "BUY", "workingPrice": 90, "workingQuantity": 1, "workingTimeInForce": "GTC",
                 "pendingType": "LIMIT", "pendingSide": "SELL", "pendingPrice": 110, "pendingQuantity": 1, "pendingTimeInForce": "GTC"}
        return venue.taker.call("POST", "/api/v3/orderList/oto", parameters | {"timestamp": now_ms()}, signed=True)

    def budget(maximum):
        assert sell(100, maximum).ok and sell(100, maximum).ok
        assert "LOT_SIZE" in buy(None, maximum + 1).text
        return buy(None, None, quoteOrderQty=(maximum + 1) * 100)

    def largest_at_market(_):
        venue.admin_ok("symbol filters SOLUSDT --max-notional 5000")
        response = buy(None, 51)
        venue.admin_ok("symbol filters SOLUSDT --max-notional 20000")
        return response

    tick, lot = Decimal("0.05"), Decimal("0.01")
    band = "PERCENT_PRICE_BY_SIDE"
    walk(venue, venue.taker.call("GET", "/api/v3/exchangeInfo", {"symbol": "SOLUSDT"}).json()["symbols"][0]["filters"], {
        ("PRICE_FILTER", "minPrice"): (lambda minimum: buy(minimum - tick, 1), "PRICE_FILTER"),
        ("PRICE_FILTER", "maxPrice"): (lambda maximum: sell(maximum + tick, 1), "PRICE_FILTER"),
        ("PRICE_FILTER", "tickSize"): (lambda step: buy(90 + step / 5, 1), "PRICE_FILTER"),
        ("LOT_SIZE", "minQty"): (lambda minimum: buy(90, minimum - lot), "LOT_SIZE"),
        ("LOT_SIZE", "maxQty"): (lambda maximum: buy(90, maximum + lot), "LOT_SIZE"),
        ("LOT_SIZE", "stepSize"): (lambda step: buy(90, 1 + step / 2), "LOT_SIZE"),
        ("MARKET_LOT_SIZE", "minQty"): (lambda minimum: buy(None, minimum - lot), "LOT_SIZE"),
        ("MARKET_LOT_SIZE", "maxQty"): (budget, "LOT_SIZE"),
        ("MARKET_LOT_SIZE", "stepSize"): (lambda step: buy(None, 1 + step / 2), "LOT_SIZE"),
        ("NOTIONAL", "minNotional"): (lambda minimum: buy(minimum * 10 - tick, "0.1"), "NOTIONAL"),
        ("NOTIONAL", "maxNotional"): (lambda maximum: sell(maximum / 100 + tick, 100), "NOTIONAL"),
        ("NOTIONAL", "applyMinToMarket"): (lambda _: buy(None, "0.04"), "NOTIONAL"),
        ("NOTIONAL", "applyMaxToMarket"): (largest_at_market, "NOTIONAL"),
        (band, "bidMultiplierUp"): (lambda factor: buy(100 * factor + tick, 1), band),
        (band, "bidMultiplierDown"): (lambda factor: buy(100 * factor - tick, 1), band),
        (band, "askMultiplierUp"): (lambda factor: sell(100 * factor + tick, 1), band),
        (band, "askMultiplierDown"): (lambda factor: sell(100 * factor - tick, 1), band),
        ("ICEBERG_PARTS", "limit"): (lambda maximum: buy(90, (maximum + 1) / 10, icebergQty="0.1"), "ICEBERG_PARTS"),
        ("TRAILING_DELTA", "minTrailingAboveDelta"): (lambda minimum: trailing(buy, minimum - 1), "TRAILING_DELTA"),
        ("TRAILING_DELTA", "maxTrailingAboveDelta"): (lambda maximum: trailing(buy, maximum + 1), "TRAILING_DELTA"),
        ("TRAILING_DELTA", "minTrailingBelowDelta"): (lambda minimum: trailing(sell, minimum - 1), "TRAILING_DELTA"),
        ("TRAILING_DELTA", "maxTrailingBelowDelta"): (lambda maximum: trailing(sell, maximum + 1), "TRAILING_DELTA"),
        ("MAX_NUM_ORDERS", "maxNumOrders"): (lambda maximum: one_more_than(maximum, lambda: sell(110, 1)), "MAX_NUM_ORDERS"),
        ("MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders"): (lambda maximum: one_more_than(maximum, lambda: trailing(sell, 100)), "MAX_NUM_ALGO_ORDERS"),
        ("MAX_NUM_ICEBERG_ORDERS", "maxNumIcebergOrders"): (lambda maximum: one_more_than(maximum, lambda: sell(110, 2, icebergQty=1)), "MAX_NUM_ICEBERG_ORDERS"),
        ("MAX_NUM_ORDER_LISTS", "maxNumOrderLists"): (lambda maximum: one_more_than(maximum, pair), "MAX_NUM_ORDER_LISTS"),
        ("MAX_POSITION", "maxPosition"): (lambda maximum: one_more_than(maximum / 100 - 1, lambda: buy(90, 100)), "MAX_POSITION"),
    })


def test_futures(venue):
    def buy(price, quantity):
        return venue.futures(venue.taker, "BUY", price, quantity)

    def sell(price, quantity):
        return venue.futures(venue.maker, "SELL", price, quantity)

    def beyond_bound(bound):
        assert sell(60_000 * (1 + bound) + tick, 1).ok
        return buy(None, 1)

    def below_min_notional(minimum):
        assert "-4164" in buy(None, "0.004").text
        return buy(minimum * 100 - tick, "0.01")

    tick, lot = Decimal("0.1"), Decimal("0.002")
    symbol = venue.taker.call("GET", "/fapi/v1/exchangeInfo", {}).json()["symbols"][0]
    walk(venue, [*symbol["filters"], {"filterType": "symbol", "marketTakeBound": symbol["marketTakeBound"]}], {
        ("PRICE_FILTER", "minPrice"): (lambda minimum: buy(minimum - tick, 1), "-4013"),
        ("PRICE_FILTER", "maxPrice"): (lambda maximum: sell(maximum + tick, 1), "-4002"),
        ("PRICE_FILTER", "tickSize"): (lambda step: buy(50_000 + step / 2, 1), "-4014"),
        ("LOT_SIZE", "minQty"): (lambda minimum: buy(50_000, minimum - lot), "-4004"),
        ("LOT_SIZE", "maxQty"): (lambda maximum: buy(50_000, maximum + lot), "-4005"),
        ("LOT_SIZE", "stepSize"): (lambda step: buy(50_000, 1 + step / 2), "-4023"),
        ("MARKET_LOT_SIZE", "minQty"): (lambda minimum: buy(None, minimum - lot), "-4004"),
        ("MARKET_LOT_SIZE", "maxQty"): (lambda maximum: buy(None, maximum + lot), "-4005"),
        ("MARKET_LOT_SIZE", "stepSize"): (lambda step: buy(None, 1 + step / 2), "-4023"),
        ("MIN_NOTIONAL", "notional"): (below_min_notional, "-4164"),
        ("MAX_NUM_ORDERS", "limit"): (lambda maximum: one_more_than(maximum, lambda: buy(50_000, "0.01")), "-2025"),
        ("PERCENT_PRICE", "multiplierUp"): (lambda factor: buy(60_000 * factor + tick, 1), "-4016"),
        ("PERCENT_PRICE", "multiplierDown"): (lambda factor: sell(60_000 * factor - tick, 1), "-4024"),
        ("symbol", "marketTakeBound"): (beyond_bound, "-4131"),
    })


def test_an_account_pays_the_futures_rates_that_it_sees(venue):
    def rates_after(command_line):
        venue.admin_ok(command_line)
        for resting, taking in ((venue.taker, venue.maker), (venue.maker, venue.taker)):
            assert venue.futures(resting, "SELL", 60_000, "0.01").ok
            assert venue.futures(taking, "BUY", 60_000, "0.01").json()["status"] == "FILLED"
        fills = venue.taker.signed("GET", "/fapi/v1/userTrades", symbol="BTCUSDT")[-2:]
        paid = [Decimal(fill["commission"]) / Decimal(fill["quoteQty"]) for fill in fills]
        seen = venue.taker.signed("GET", "/fapi/v1/commissionRate", symbol="BTCUSDT")
        assert paid == [Decimal(seen["makerCommissionRate"]), Decimal(seen["takerCommissionRate"])]
        return [rate * 1_000_000 for rate in paid]

    for trader in (venue.maker, venue.taker):
        trader.signed("DELETE", "/fapi/v1/allOpenOrders", symbol="BTCUSDT")
    assert rates_after("symbol fees BTCUSDT.P --maker-fee 0.0002 --taker-fee 0.0005") == [200, 500]
    assert rates_after("account fees 2 --maker-fee 0.0008 --taker-fee 0.0003") == [200, 300]
    assert rates_after("account futures-fees 2 --maker-fee -0.0001 --taker-fee 0.0007") == [-100, 700]
    assert "futures fees: maker -0.0001" in venue.admin("account show 2").stdout
    spot = venue.taker.signed("GET", "/api/v3/account/commission", symbol="SOLUSDT")
    assert Decimal(spot["standardCommission"]["maker"]) == Decimal("0.0008")
    assert rates_after("account futures-fees 2 --maker-fee 0 --taker-fee 0") == [0, 0]
    assert rates_after("account standard-futures-fees 2") == [200, 300]


@pytest.mark.parametrize("command_line, reason", [
    ("symbol fees SOLUSDT --maker-fee -0.002 --taker-fee 0.001", "a rebate must not be above"),
    ("symbol fees BTCUSDT.P --taker-fee 0.01", "below the first tier's maintenance rate"),
    ("contract set BTCUSDT.P --feeds 901,902,903 --tiers 0:100:0.01", "at a leverage of 100"),
])
def test_unsafe_settings_are_rejected_with_the_reason(venue, command_line, reason):
    done = venue.admin(command_line)
    assert done.returncode != 0 and "-9016" in done.stderr and reason in done.stderr, done.stdout + done.stderr


@pytest.mark.parametrize("path, parameters", [
    ("/sapi/v1/futures/transfer", {"asset": "USDT", "type": 1}),
    ("/sapi/v1/futures/transfer", {"asset": "USDT", "type": 2}),
    ("/fapi/v1/fundPayment", {"symbol": "BTCUSDT"}),
    ("/fapi/v1/positionMargin", {"symbol": "BTCUSDT", "type": 1}),
])
@pytest.mark.parametrize("amount", ["0", "1000000000", "50000000000", "92233720368"])
def test_an_invalid_amount_gets_a_definite_rejection(venue, path, parameters, amount):
    response = venue.taker.call("POST", path, parameters | {"amount": amount, "timestamp": now_ms()}, signed=True)
    assert response.status_code == 400, response.text


def test_the_published_funding_cap_is_the_one_in_force(venue):
    done = venue.admin("contract set BTCUSDT.P --feeds 901,902,903 --tiers 0:100:0.005 --funding-cap 0.02")
    assert done.returncode == 0, done.stderr
    wait_until(lambda: [float(row["adjustedFundingRateCap"]) for row in venue.taker.call("GET", "/fapi/v1/fundingInfo", {}).json()] == [0.00375])
