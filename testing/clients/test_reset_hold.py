"""What a login can do at the gateways after an operator's reset. src/services/auth/separate_duties_test.cc has the Auth service's rules."""

import json
import re
import types

import pytest
import requests
from customer_venue import admin, send
from documents import ROOT
from exchange import wait_until
from futures import Market
from rest import Rest
from test_account_owners import Installation
from test_openapi_auth import PASSWORD


class Held:
    """Alice was long 1 BTC from 60,000 when sam reset her password. `token` is the login that the one-time code has given."""

    def __init__(self, site):
        self.site = site
        self.staff = {}
        for name in ("sam", "sue"):
            site.auth(f"user create {name} --roles SUPPORT")
            self.staff[name] = site.new_key(name, "READ,SUPPORT")
        account = site.new_user("alice")
        alice = Rest(site.address, site.new_key("alice", "READ,TRADE,TRANSFER"))
        Rest(site.address, site.operator).signed("POST", "/admin/v1/deposit", accountId=account, asset="USDT", amount=100_000, source=7, number=1)
        data = site.directory / "data"
        self.market = Market(types.SimpleNamespace(address=site.address, data=data, keys=json.loads((data / "dev-keys.json").read_text())))
        self.market.quote("SELL", 60_000)
        alice.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=50_000, type=1)
        alice.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=1)
        alice.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity="0.001", price=50_000)
        code = re.search(r"oneTimeCode=(\S+)", self.operate("sam", "reset-password").stdout)[1]
        self.ask_auth("password", name="alice", oneTimeCode=code, newPassword=PASSWORD)
        self.log_in()

    def operate(self, name, command, code=0):
        return admin(self.site.address, self.staff[name], f"customer {command} alice --auth {self.site.auth_address}", code)

    def ask_auth(self, path, **fields):
        response = requests.post(f"http://{self.site.auth_address}/auth/v1/{path}", json=fields, timeout=20)
        assert response.ok, response.text
        return response.json()

    def log_in(self):
        self.token = self.ask_auth("login", name="alice", password=PASSWORD)["accessToken"]
        wait_until(lambda: self.call("GET", "/api/v3/account").ok)

    def call(self, method, path, **parameters):
        return requests.request(method, f"http://{self.site.address}{path}", params=parameters, headers={"Authorization": f"Bearer {self.token}"}, timeout=20)

    def order(self, **parameters):
        return self.call("POST", "/fapi/v1/order", **{"symbol": "BTCUSDT", "side": "SELL", "quantity": "0.1", "reduceOnly": "true"} | parameters).json()


@pytest.fixture(scope="module")
def held(tmp_path_factory):
    site = Installation(tmp_path_factory.mktemp("hold"))
    try:
        site.start_auth("--separate-duties")
        site.start_exchange("--dev-feeds")
        running = Held(site)
        yield running
        running.market.feeds.stop()
    finally:
        for process in site.processes:
            process.kill()


def test_every_other_command_is_refused(held):
    table = (ROOT / "src/gateway/api/endpoint.cc").read_text()
    routes = re.findall(r'k(Post|Put),\s+"([^"]+)",\s+"[^"]*",\s+(?:Security::)?k(?:Trade|Transfer|Withdraw|Feed)\b', table)
    assert len(routes) > 25
    for method, path in set(routes) - {("Post", "/fapi/v1/order")}:
        assert held.call(method.upper(), path).json()["code"] == -2015, path
    assert len(held.call("DELETE", "/api/v3/openOrders", symbol="BTCUSDT").json()) == 1


@pytest.mark.parametrize("order", [
    {"type": "MARKET", "reduceOnly": "false"},
    {"type": "MARKET", "reduceOnly": "false", "side": "BUY", "positionSide": "LONG"},
    {"type": "LIMIT", "timeInForce": "GTC", "price": 60_000},
    {"type": "LIMIT", "timeInForce": "GTX", "price": 60_000},
    {"type": "LIMIT", "timeInForce": "IOC", "priceMatch": "OPPONENT"},
])
def test_an_order_that_may_open_rest_or_follow_the_book_is_refused(held, order):
    assert "has reset or imported this login" in held.order(**order)["msg"]


def test_a_position_closes_only_near_the_mark(held):
    held.market.quote("BUY", "59939.99")
    for order in ({"type": "MARKET"}, {"type": "LIMIT", "timeInForce": "IOC", "price": 59_000}):
        assert float(held.order(**order)["executedQty"]) == 0
    held.market.quote("BUY", 59_940, 2)
    assert float(held.order(type="LIMIT", timeInForce="IOC", price=59_950)["executedQty"]) == 0
    closed = held.order(type="MARKET", quantity=2)
    assert (float(closed["executedQty"]), float(closed["avgPrice"])) == (1, 59_940)
    assert held.order(type="MARKET")["code"] == -2022


def test_a_second_operator_lifts_the_hold(held):
    assert "another operator" in held.operate("sam", "lift-hold", code=1).stderr
    assert held.operate("sue", "lift-hold").stdout.startswith("LIFT_HOLD name=alice")
    held.log_in()
    assert held.call("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1, type=1).ok


def test_two_operators_grant_a_programs_permission(held):
    site = held.site
    site.new_user("feeder")
    key = site.new_key("feeder")
    site.auth("user create olga --operator")
    site.auth("user create oscar --operator")
    command = f"customer grant feeder --key {key['apiKey']} --permissions CUSTODY --auth {site.auth_address}"
    site.auth("user roles feeder CUSTODY")
    assert "another operator" in admin(site.address, site.new_key("olga", "READ,ADMIN"), command, 1).stderr
    assert "permissions=READ,CUSTODY" in admin(site.address, site.new_key("oscar", "READ,ADMIN"), command).stdout
    wait_until(lambda: send(site.address, key, "GET", "/admin/v1/custody/withdrawals", state="APPROVED").ok)
