"""The operator's list of the accounts nearest to liquidation agrees with what their owners see."""

import pytest
import requests
from exchange import Exchange
from futures import Market
from rest import Rest

ACCOUNTS_PER_PAGE = 512


@pytest.fixture
def market():
    running = Market(Exchange("--auth", "--dev-feeds"))
    yield running
    running.stop()


def new_trader(address, admin):
    def post(path, token="", **fields):
        return requests.post(f"http://{address}/auth/v1/{path}", json=fields, headers={"Authorization": f"Bearer {token}"}, timeout=60).json()

    login = {"name": "latecomer", "password": "a long enough password"}
    account = post("user", **login)["accounts"][0]["accountId"]
    key = post("key", post("login", **login)["accessToken"], label="bot", permissions=["READ", "TRADE", "TRANSFER"])
    admin.signed("POST", "/admin/v1/deposit", accountId=account, asset="USDT", amount=10_000, source=2, number=1)
    trader = Rest(address, {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]})
    trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=10_000, type=1)
    return trader


def test_the_weakest_account_comes_first_even_from_a_later_page(market):
    admin = Rest(market.exchange.address, market.exchange.keys["admin"])
    for number in range(ACCOUNTS_PER_PAGE):
        admin.signed("POST", "/admin/v1/account", accountId=3_000 + number)
    trader = new_trader(market.exchange.address, admin)
    assert admin.signed("GET", "/admin/v1/risk")["accounts"] == []
    assert admin.signed("GET", "/admin/v1/accounts", disabled="true")["accounts"] == [], "an insurance fund is not a frozen account"
    trader.signed("POST", "/fapi/v1/marginType", symbol="BTCUSDT", marginType="ISOLATED")
    market.quote("SELL", 60_000)
    trader.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=1)

    report = admin.signed("GET", "/admin/v1/risk")
    isolated, cross = report["accounts"]
    assert [(row["symbol"], float(row["openInterest"])) for row in report["contracts"]] == [("BTCUSDT.P", 1)]
    assert (isolated["marginType"], isolated["symbol"], cross["marginType"]) == ("isolated", "BTCUSDT.P", "cross")
    for row, owner in ((isolated, trader), (cross, market.maker)):
        assert row["accountId"] == owner.signed("GET", "/api/v3/account")["uid"]
        assert float(row["notional"]) == pytest.approx(60_000, abs=10)  # the mark may include the funding basis
        assert float(row["maintMargin"]) == pytest.approx(float(row["notional"]) / 100)
        assert float(row["marginRatio"]) == pytest.approx(float(row["maintMargin"]) / float(row["marginBalance"]), abs=2e-6)
    assert float(cross["marginBalance"]) == pytest.approx(float(market.maker.signed("GET", "/fapi/v3/account")["totalMarginBalance"]), abs=10)
    assert [row["accountId"] for row in admin.signed("GET", "/admin/v1/risk", limit=1)["accounts"]] == [isolated["accountId"]]
