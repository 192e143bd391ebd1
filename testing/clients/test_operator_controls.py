"""What limits operators, and what an operator's freeze, reset or limit does to a customer."""

import itertools
import re
import subprocess

import pytest
import requests
from binary_client import COMMANDS, BinaryClient, error_of
from customer_venue import admin
from exchange import LOCKSTEP, wait_until
from fix_exchange import FixExchange
from rest import Rest, now_ms
from test_openapi_auth import PASSWORD

STRICT = '[operators]\ninternal_addresses = "127.0.0.1"\nrequire_signed_routes = true\nsecond_operator_above = "usdt=1000, BTC=0.5"\n'
NUMBERS = itertools.count(1)


class Venue(FixExchange):
    """An exchange with an embedded Auth service that offers USDT on the network PLAY."""

    def __init__(self, *options):
        super().__init__("--auth", *options)
        self.run("custody terms USDT PLAY --address-delay-seconds 0 --approval-above 5000 --withdrawal-fee 1")

    def manage(self, command):
        return subprocess.run([LOCKSTEP, "auth", "--data", self.data / "auth", *command.split()], input=PASSWORD + "\n", check=True, capture_output=True, text=True).stdout

    def run(self, command, key=None, code=0):
        done = admin(self.address, key or self.keys["admin"], command, code)
        return done.stdout + done.stderr

    def key(self, arguments, permissions):
        key = dict(zip(("apiKey", "apiSecret"), re.findall("=(.*)", self.manage(f"key create {arguments} --permissions READ,{permissions} --address 127.0.0.0/8"))))
        wait_until(lambda: self.call(key, "GET", "/api/v3/account").ok)
        return key | {"accountId": self.call(key, "GET", "/api/v3/account").json()["uid"]}

    def hire(self, name, role):
        self.manage(f"user create {name} --roles {role}")
        return self.key(name, role)

    def customer(self, name):
        """Has 500 USDT, and a withdrawal address."""
        self.manage(f"user create {name}")
        key = self.key(name, "TRADE,TRANSFER,WITHDRAW")
        self.run(f"deposit {key['accountId']} USDT 500 --source 9 --number {next(NUMBERS)}")
        self.run(f"custody allow {key['accountId']} PLAY home")
        return key

    def call(self, key, method, path, source=None, **parameters):
        return Rest(self.address, key, source).call(method, path, {"timestamp": now_ms()} | parameters, signed=True)

    def withdraw(self, key, amount=100, network="PLAY"):
        return self.call(key, "POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", network=network, address="home", amount=amount).json()

    def usdt(self, key):
        return sum(float(one["free"]) for one in self.call(key, "GET", "/api/v3/account").json()["balances"] if one["asset"] == "USDT")


@pytest.fixture(scope="module")
def upgraded():
    """Has no [operators] section."""
    with Venue() as venue:
        yield venue


@pytest.fixture(scope="module")
def strict(tmp_path_factory):
    settings = tmp_path_factory.mktemp("settings") / "exchange.toml"
    settings.write_text(STRICT)
    with Venue("--config", settings) as venue:
        yield venue


@pytest.mark.parametrize("more", [{}, {"nonce": "first"}])
def test_a_claim_in_the_old_way_is_no_release_even_after_a_restart(upgraded, more):
    alice, connector = upgraded.customer(f"alice{len(more)}"), upgraded.hire(f"connector{len(more)}", "CUSTODY")
    signed = Rest(upgraded.address, connector).signed_text(id=upgraded.withdraw(alice)["id"], claimant=1, recvWindow=60_000, **more)

    def send(step):
        return requests.post(f"http://{upgraded.address}/admin/v1/custody/withdrawal/{step}?{signed}", headers={"X-MBX-APIKEY": connector["apiKey"]}, timeout=20).json()

    assert send("claim")["state"] == "CLAIMED"
    assert send("release")["code"] == -1022
    assert send("claim")["state"] == "CLAIMED"
    upgraded.crash_and_restart()
    assert send("release")["code"] == -9021
    assert upgraded.usdt(alice) == 400


def test_a_signed_route_counts_only_on_that_route(strict, upgraded):
    for venue, without_route in ((upgraded, 200), (strict, 400)):
        def status(path, **parameters):
            return venue.call(venue.keys["admin"], "GET", path, **parameters).status_code

        assert status("/admin/v1/assets") == without_route
        assert status("/admin/v1/assets", signedRoute="GET /admin/v1/assets") == 200
        assert {status("/admin/v1/assets", signedRoute=other) for other in ("GET /admin/v1/symbols", "POST /admin/v1/assets", "")} == {400}
    both = upgraded.hire("both", "RISK")
    assert upgraded.call(both, "GET", "/fapi/v2/balance", signedRoute="GET /admin/v1/assets").json()["code"] == -1022


def test_above_the_threshold_a_credit_needs_two_people(strict):
    olga, peter = strict.hire("olga", "ADMIN"), strict.hire("peter", "ADMIN")
    account = olga["accountId"]
    strict.run(f"deposit {account} USDT 600 --source 3 --number 1", olga)
    credit = f"deposit {account} USDT 401 --source 3 --number 2"
    for key in (olga, strict.key("olga", "ADMIN")):
        assert "-9022" in strict.run(credit, key, code=1)
    for command in (f"withdraw {account} USDT 500 --source 4 --number 1", f"deposit {account} ETH 0.1 --source 4 --number 1", f"custody deposit USDT PLAY 500 --id tx --account {account}"):
        assert "-9022" in strict.run(command, olga, code=1)
    with BinaryClient(strict.binary_address, olga) as client:
        assert error_of(client.ask(COMMANDS["Deposit"].encode(targetAccount=account))[-1]) == "PERMISSION_DENIED"
    strict.run(f"deposit {account} USDT 1000 --source 5 --number 1", peter)
    assert "-9022" in strict.run(credit.replace("401", "402"), peter, code=1)
    assert strict.usdt(olga) == 1600
    strict.crash_and_restart()
    strict.run(credit, peter)
    assert "alreadyApplied=true" in strict.run(credit, olga)
    assert strict.usdt(olga) == 2001


def test_above_the_threshold_a_repair_needs_two_people(strict, tmp_path):
    rita, tina = strict.hire("rita", "ADMIN"), strict.hire("tina", "ADMIN")

    def send(key, method, path, **parameters):
        return strict.call(key, method, path, signedRoute=f"{method} {path}", **parameters).json()

    usdt, = (row for row in send(rita, "GET", "/admin/v1/assets") if row["asset"] == "USDT")
    credit = {"step": "CORRECT", "peer": "B", "number": 1, "accountId": rita["accountId"], "assetId": usdt["assetId"], "units": 5000 * 10 ** usdt["scale"]}
    send(rita, "POST", "/admin/v1/timeline", step="HOLD")
    assert [send(key, "POST", "/admin/v1/timeline", **credit).get("code") for key in (rita, rita, tina, rita)] == [-9022, -9022, None, None]

    (tmp_path / "paid.csv").write_text("kind,id,account,asset,amount,txId\n" + "".join(f"withdrawal,{number},{rita['accountId']},USDT,2000,t{number}\n" for number in (901, 902)))
    reconcile = f"reconcile --apply --trust-file --custody {tmp_path}/paid.csv"
    for _ in range(2):
        assert "to approve 2 of the repairs" in strict.run(reconcile, rita, code=1)
    assert strict.usdt(rita) == 5000 and send(rita, "GET", "/admin/v1/timeline")["held"]
    strict.run(reconcile, tina)
    assert strict.usdt(rita) == 1000 and not send(rita, "GET", "/admin/v1/timeline")["held"]


def test_finance_never_pays_itself_alone(upgraded):
    fred, carol = upgraded.hire("fred", "FINANCE"), upgraded.customer("carol")
    withdrawal = upgraded.withdraw(carol)["id"]
    for step, more in (("claim", {}), ("confirm", {"txId": "paid"})):
        upgraded.rest("admin").signed("POST", f"/admin/v1/custody/withdrawal/{step}", id=withdrawal, claimant=1, **more)
    upgraded.run(f"funds collect SPOT_FEES 0.25 --asset USDT --account {carol['accountId']}", fred)
    collect = f"funds collect SPOT_FEES 0.25 --asset USDT --account {fred['accountId']}"
    assert "-9022" in upgraded.run(collect, fred, code=1)
    assert upgraded.usdt(fred) == 0


def test_finance_collects_with_a_second_operator_in_a_new_installation(tmp_path):
    (tmp_path / "exchange.toml").write_text("[operators]\nfinance_collects_alone = false\n")
    with Venue("--config", tmp_path / "exchange.toml") as venue:
        fred, fiona = venue.hire("fred", "FINANCE"), venue.hire("fiona", "FINANCE")
        for account, side in (("maker", "BUY"), ("taker", "SELL")):
            venue.rest(account).signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=1, price=1000)
        collect = "funds collect SPOT_FEES 0.25 --asset USDT --account 1"
        assert "-9022" in venue.run(collect, fred, code=1)
        venue.run(collect, fiona)
        assert "-9022" in venue.run(collect, fiona, code=1)


def test_a_threshold_follows_its_asset_to_a_new_name(tmp_path):
    (tmp_path / "exchange.toml").write_text('[operators]\nsecond_operator_above = "ETH=10"\n')
    with Venue("--config", tmp_path / "exchange.toml") as venue:
        venue.run("asset rename ETH ETH2")
        venue.run("deposit 1 ETH2 10 --source 9 --number 1")
        assert "-9022" in venue.run("deposit 1 ETH 1 --source 9 --number 2", code=1)


def test_a_reset_suspends_withdrawals_for_the_set_time(upgraded):
    dave, erin = upgraded.customer("dave"), upgraded.customer("erin")
    assert "suspended for 24 hours" in upgraded.manage("user password dave --without-authenticator")
    upgraded.manage("user password erin --hold-hours 0")
    upgraded.key("erin", "TRADE")  # follows both resets in the feed
    refusal = upgraded.withdraw(dave)
    assert refusal["code"] == -4019 and abs(int(re.search(r"until (\d+)", refusal["msg"])[1]) - now_ms() - 86_400_000) < 600_000
    assert "id" in upgraded.withdraw(erin)
    upgraded.crash_and_restart()
    assert upgraded.withdraw(dave)["code"] == -4019


def test_a_frozen_customer_trades_neither_in_a_new_account_nor_in_a_market_that_reopens(upgraded):
    order = {"symbol": "ETHUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.1", "price": 1000}
    gina = upgraded.customer("gina")
    assert upgraded.call(gina, "POST", "/api/v3/order", **order).ok
    upgraded.run("symbol status ETHUSDT CLOSED")
    upgraded.run("customer freeze gina")
    upgraded.run("symbol status ETHUSDT TRADING")
    assert upgraded.call(gina, "GET", "/api/v3/openOrders").json() == []

    base = f"http://{upgraded.address}/auth/v1"
    token = requests.post(f"{base}/login", json={"name": "gina", "password": PASSWORD}, timeout=20).json()["accessToken"]
    account = requests.post(f"{base}/account", json={"label": "new"}, headers={"Authorization": f"Bearer {token}"}, timeout=20).json()["accountId"]
    key = upgraded.key(f"gina --account {account}", "TRADE")
    upgraded.run(f"deposit {account} USDT 500 --source 9 --number {next(NUMBERS)}")
    assert "disabled" in upgraded.call(key, "POST", "/api/v3/order", **order).text
    upgraded.run("customer unfreeze gina")
    assert upgraded.call(key, "POST", "/api/v3/order", **order).ok


def test_withdrawal_limits_belong_to_the_asset(upgraded):
    hans = upgraded.customer("hans")
    upgraded.run("custody terms USDT PLAY --daily-limit 150")
    upgraded.run("custody terms USDT OTHER --address-delay-seconds 0")
    upgraded.run(f"custody allow {hans['accountId']} OTHER home")
    assert "id" in upgraded.withdraw(hans)
    assert upgraded.withdraw(hans, network="OTHER")["code"] == -4023
    upgraded.run("custody terms USDT OTHER --daily-limit 200")
    assert "id" in upgraded.withdraw(hans)
    assert {float(one["dailyLimit"]) for one in upgraded.rest("admin").signed("GET", "/admin/v1/custody/terms")} == {200}


def test_metrics_and_status_are_for_operators_and_listed_addresses(strict, upgraded):
    def get(venue, path, source="127.0.0.2", **headers):
        return Rest(venue.address, venue.keys["maker"], source).session.get(f"http://{venue.address}{path}", headers=headers, timeout=20)

    assert get(upgraded, "/metrics").ok and "digest" in get(upgraded, "/cluster/v1/status").json()
    assert get(strict, "/metrics", "127.0.0.1").ok and "digest" in get(strict, "/cluster/v1/status", "127.0.0.1").json()
    assert get(strict, "/metrics").status_code == get(strict, "/metrics", **{"X-Forwarded-For": "127.0.0.1"}).status_code == 403
    assert get(strict, "/metrics", "127.0.0.1", **{"X-Forwarded-For": "192.0.2.1"}).status_code == 403, "a proxy on this host"
    assert get(strict, "/healthz").ok and get(strict, "/leaderz").ok
    public = get(strict, "/cluster/v1/status").json()
    assert public["takesCommands"] and not {"digest", "pools", "version"} & public.keys()
    support = strict.hire("sam", "SUPPORT")
    for path, text in (("/metrics", "lockstep_engine_pool_used"), ("/cluster/v1/status", "digest")):
        assert text in strict.call(support, "GET", path, "127.0.0.2", signedRoute=f"GET {path}").text
        assert text not in strict.call(strict.keys["maker"], "GET", path, "127.0.0.2", signedRoute=f"GET {path}").text
