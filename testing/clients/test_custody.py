"""Deposits, withdrawals, sub-accounts and the operator's funds, as customers, operators and the example connector use them."""

import functools
import itertools
import subprocess
import time
from decimal import Decimal

import pytest
import requests
from clusters import Clusters
from custody import EXAMPLE, NO_RATE_LIMITS, ConnectorProcess, api_at, name_custody_cluster
from documents import check
from exchange import LOCKSTEP, Exchange, ccxt_at, wait_until
from futures import Market
from play_chain import RESERVE, PlayChain
from rest import Rest, now_ms
from signed_api import Rejected
from test_openapi import Caller
from test_openapi_auth import PASSWORD, totp

NUMBERS = itertools.count(1)
HOME = "play-home"


def code_of(action, *arguments, **parameters):
    """Returns the error code, or 0 for success."""
    try:
        action(*arguments, **parameters)
        return 0
    except Rejected as error:
        return error.code


class Operator:
    def __init__(self, address, keys):
        self.keys = keys
        self.api = api_at(address, keys)

    def __call__(self, method, name, **parameters):
        return self.api.call(method, f"/admin/v1/{name}", **parameters)

    def step(self, name, withdrawal, **parameters):
        return self("POST", f"custody/withdrawal/{name}", id=withdrawal, **parameters)["state"]

    def set_terms(self, network, **terms):
        self("PUT", "custody/terms", **{"asset": "USDT", "network": network, "withdrawalFee": 1, "approvalAbove": 10**9, "addressDelaySeconds": 0} | terms)

    def lift_limits(self, network):
        """The limits belong to the asset, so an earlier test may have set them."""
        self.set_terms(network, dailyLimit=0, dailyCount=100, secondApprovalAbove=10**9)

    def fund(self, book):
        row, = (row for row in self("GET", "funds")["funds"] if (row["book"], row["asset"]) == (book, "USDT"))
        return Decimal(row["balance"]), Decimal(row["collectable"])

    def free(self, account, **cluster):
        return sum(Decimal(row["free"]) for row in self("GET", "account", accountId=account, **cluster)["balances"] if row["asset"] == "USDT")


class Customer:
    """A new user with 1,000 USDT, who may withdraw to HOME on a network that no other test uses."""

    def __init__(self, address, admin):
        self.address, self.admin = address, admin
        self.network = f"NET{next(NUMBERS)}"
        self.login = {"name": f"user-{self.network}", "password": PASSWORD}
        self.headers = {}
        self.account = self.auth("POST", "user", **self.login)["accounts"][0]["accountId"]
        self.log_in()
        self.keys = self.create_key()
        self.api = api_at(address, self.keys)
        self.use_network(self.network)
        self.deposit(1000)

    def use_network(self, network):
        self.network = network
        self.admin.lift_limits(network)
        self.allow(HOME)

    def allow(self, address):
        self.admin("POST", "custody/withdrawal-address", accountId=self.account, network=self.network, address=address)

    def auth(self, method, path, status=200, **body):
        response = requests.request(method, f"http://{self.address}/auth/v1/{path}", json=body, headers=self.headers, timeout=20)
        assert response.status_code == status, response.text
        return response.json()

    def log_in(self, **more):
        self.headers = {"Authorization": f"Bearer {self.auth('POST', 'login', **self.login, **more)['accessToken']}"}

    def create_key(self, permissions=("READ", "TRADE", "TRANSFER", "WITHDRAW"), **more):
        key = self.auth("POST", "key", permissions=permissions, addresses=["127.0.0.1"], password=PASSWORD, **more)
        return {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}

    def capital(self, method, name, **parameters):
        return self.api.call(method, f"/sapi/v1/capital/{name}", **parameters)

    def deposit(self, amount, **changes):
        deposit = {"externalId": f"tx-{next(NUMBERS)}", "asset": "USDT", "network": self.network, "amount": amount, "accountId": self.account}
        return self.admin("POST", "custody/deposit", **deposit | changes)

    def withdraw(self, amount, **changes):
        return self.capital("POST", "withdraw/apply", **{"coin": "USDT", "network": self.network, "address": HOME, "amount": amount} | changes)["id"]

    def status(self, withdrawal):
        return self.capital("GET", "withdraw/history", idList=withdrawal)[0]["status"]

    def free(self):
        return self.admin.free(self.account)


@pytest.fixture(scope="module")
def market(tmp_path_factory):
    settings = tmp_path_factory.mktemp("custody") / "exchange.toml"
    settings.write_text(NO_RATE_LIMITS)
    running = Market(Exchange("--auth", "--dev-feeds", "--config", str(settings)))
    yield running
    running.stop()


@pytest.fixture(scope="module")
def admin(market):
    return Operator(market.exchange.address, market.exchange.keys["admin"])


@pytest.fixture(scope="module")
def staff(market):
    """Returns a function that creates a key with a role, for an operator."""

    def auth(*arguments):
        return subprocess.check_output([LOCKSTEP, "auth", "--data", market.exchange.data / "auth", *arguments], input=PASSWORD, text=True)

    create_user = functools.cache(lambda name: auth("user", "create", name, "--operator"))

    def create(name, role):
        create_user(name)
        printed = dict(line.split("=", 1) for line in auth("key", "create", name, "--permissions", role).splitlines() if "=" in line)
        operator = Operator(market.exchange.address, {"apiKey": printed["LOCKSTEP_API_KEY"], "apiSecret": printed["LOCKSTEP_API_SECRET"]})
        wait_until(lambda: code_of(operator, "GET", "custody/terms") == 0)
        return operator

    return create


@pytest.fixture(scope="module")
def connector(market, admin, staff, tmp_path_factory):
    admin.set_terms("PLAY")
    with ConnectorProcess(market.exchange.address, staff("connector", "CUSTODY").keys, tmp_path_factory.mktemp("chain")) as running:
        wait_until(lambda: any(terms["unusedAddresses"] for terms in admin("GET", "custody/terms") if terms["network"] == "PLAY"))
        yield running


@pytest.fixture
def alice(market, admin):
    return Customer(market.exchange.address, admin)


def play_chain(*arguments):
    return subprocess.run([EXAMPLE / "play_chain.py", *arguments], capture_output=True, text=True)


async def test_ccxt_deposits_withdraws_and_reads_the_histories(connector, alice):
    alice.use_network("PLAY")
    started = now_ms()
    async with ccxt_at(alice.address, alice.keys) as client:
        address = (await client.fetch_deposit_address("USDT", {"network": "PLAY"}))["address"]
        transaction = play_chain(connector.file, "send", address, "USDT", "500.25").stdout.strip()
        wait_until(lambda: alice.free() == Decimal("1500.25"))
        deposit, = await client.fetch_deposits("USDT", since=started)
        assert [deposit[name] for name in ("txid", "address", "amount", "status")] == [transaction, address, 500.25, "ok"]

        requested = await client.withdraw("USDT", 200, HOME, params={"network": "PLAY"})
        wait_until(lambda: alice.status(requested["id"]) == 6)
        payment = connector.chain.transfers()[-1]
        assert (payment["address"], Decimal(payment["amount"])) == (HOME, 199)

        await client.transfer("USDT", 30, "spot", "linear")
        assert [(one["amount"], one["status"]) for one in await client.fetch_transfers("USDT")] == [(30, "ok")]
        assert await client.fetch_deposits("BTC") == []  # an asset without custody terms
        withdrawal, = await client.fetch_withdrawals("USDT")
        assert [withdrawal[name] for name in ("id", "txid", "amount", "status")] == [requested["id"], payment["id"], 199, "ok"]
        assert withdrawal["fee"]["cost"] == 1 and abs(withdrawal["timestamp"] - started) < 600_000
    assert alice.free() == Decimal("1270.25")


def test_a_bad_item_does_not_block_the_connector(connector, alice):
    alice.use_network("PLAY")
    alice.allow("invalid")
    alice.deposit(10_000)
    address = alice.capital("GET", "deposit/address", coin="USDT", network="PLAY")["address"]
    unknown = connector.chain.send(address, "NOSUCH", "1")
    connector.chain.send(address, "USDT", "50")
    too_big, invalid, good = alice.withdraw(10_000), alice.withdraw(10, address="invalid"), alice.withdraw(20)
    wait_until(lambda: [alice.status(one) for one in (too_big, invalid, good)] == [4, 5, 6] and alice.free() == 1030)
    wait_until(lambda: all(text in connector.log.read_text() for text in (f"{unknown} failed", "the wallet is short")))
    connector.kill()
    connector.chain.send(RESERVE, "USDT", "10000")
    connector.start()
    wait_until(lambda: alice.status(too_big) == 6)


def test_the_play_chain_pays_once_and_rejects_bad_input(tmp_path):
    file = tmp_path / "chain.db"
    assert "does not exist" in play_chain(file, "holdings").stderr
    chain = PlayChain(file, create=True)
    chain.send(RESERVE, "USDT", "10")
    assert chain.pay_once(1, HOME, "", "USDT", "2.5") == PlayChain(file).pay_once(1, HOME, "", "USDT", "2.5")
    with pytest.raises(ValueError, match="the id was used"):
        chain.pay_once(1, HOME, "", "USDT", "3")
    for bad in (("elsewhere", "USDT", "1"), (RESERVE, "a,b", "1"), (RESERVE, "USDT", "0"), (RESERVE, "USDT", "NaN")):
        assert play_chain(file, "send", *bad).returncode == 2
    assert play_chain(file, "holdings").stdout == "asset,amount\nUSDT,7.5\n"


def test_a_deposit_is_credited_once(admin, alice):
    first, again = (alice.deposit(5, externalId="once") for _ in range(2))
    assert (first["alreadyApplied"], again["alreadyApplied"], again["id"]) == (False, True, first["id"])
    assert code_of(alice.deposit, 6, externalId="once") == code_of(alice.deposit, 5, externalId="once", accountId=1) == -9019
    own_address = functools.partial(alice.capital, "GET", "deposit/address", coin="USDT", network=alice.network)
    assert code_of(own_address) == -4041
    for address in ("first", "first", "second"):
        admin("POST", "custody/deposit-address", network=alice.network, address=address)
    assert own_address()["address"] == own_address()["address"] == "first"
    assert code_of(admin, "POST", "custody/deposit", externalId="stray", asset="USDT", network=alice.network, amount=1, address="second") == -9023
    assert alice.free() == 1005


def test_a_new_address_needs_the_authenticator_and_a_delay(admin, alice):
    admin.set_terms(alice.network, addressDelaySeconds=3600)
    new = {"network": alice.network, "address": "new", "addressTag": "7"}

    def post_with_token(name, **more):
        return requests.post(f"http://{alice.address}/sapi/v1/capital/withdraw/{name}", data=new | more, headers=alice.headers, timeout=20)

    assert code_of(alice.capital, "POST", "withdraw/address", **new) == -4013
    assert post_with_token("address").status_code == 401
    alice.auth("POST", "login", 403, **alice.login, permissions=["WITHDRAW"])
    secret = alice.auth("POST", "authenticator", password=PASSWORD)["secret"]
    alice.auth("PUT", "authenticator", code=totp(secret))
    alice.log_in(code=totp(secret, 1), permissions=["READ", "WITHDRAW"])
    assert code_of(alice.withdraw, 5, **new) == -4035
    Caller(None).checked("allowAddress", post_with_token("address"), 200)
    assert code_of(alice.withdraw, 5, **new) == -4036
    admin.set_terms(alice.network, addressDelaySeconds=1)
    usable_ms, = (row["usableTime"] for row in alice.capital("GET", "withdraw/address/list") if row["address"] == "new")
    time.sleep(max(0, usable_ms + 100 - now_ms()) / 1000)
    assert post_with_token("apply", coin="USDT", amount=5).ok
    assert code_of(alice.withdraw, 5, **new | {"addressTag": "8"}) == -4035
    alice.capital("DELETE", "withdraw/address", **new)
    assert (code_of(alice.withdraw, 5, **new), alice.free()) == (-4035, 995)
    admin("PUT", "account/status", accountId=alice.account, status="DISABLED")
    assert post_with_token("address").json()["code"] == -4015


def test_limits_and_suspension(admin, alice):
    admin.set_terms(alice.network, minWithdrawal=10, dailyLimit=100, dailyCount=3)
    first = alice.withdraw(60, withdrawOrderId="mine")
    assert alice.withdraw(60, withdrawOrderId="mine") == first
    assert code_of(alice.withdraw, 10, withdrawOrderId="mine") == -4001
    assert [code_of(alice.withdraw, amount) for amount in ("9.99999999", "40.00000001", 40)] == [-4022, -4023, 0]
    admin.set_terms(alice.network, dailyLimit=0)
    assert [code_of(alice.withdraw, 10) for _ in range(2)] == [0, -4023]
    admin.set_terms(alice.network, withdrawEnable="false")
    assert (code_of(alice.withdraw, 10), code_of(admin.step, "claim", first, claimant=1), alice.free()) == (-4019, -9025, 890)


def test_a_large_daily_total_needs_two_approvers_and_each_step_is_audited(admin, staff, alice):
    admin.set_terms(alice.network, approvalAbove=100, secondApprovalAbove=200)
    fiona, fionas_other_key, frank, custody = staff("fiona", "FINANCE"), staff("fiona", "FINANCE"), staff("frank", "FINANCE"), staff("connector", "CUSTODY")
    first, second, third = (alice.withdraw(100) for _ in range(3))
    assert [alice.status(one) for one in (first, second, third)] == [4, 2, 2]
    assert code_of(custody.step, "approve", second) == code_of(fiona.step, "claim", first, claimant=1) == -2015
    assert (fiona.step("approve", second), fiona.step("approve", third)) == ("APPROVED", "HELD")
    assert code_of(fionas_other_key.step, "approve", third) == -9022
    assert code_of(custody.step, "claim", third, claimant=1) == -9021
    frank.step("approve", third)
    custody.step("claim", third, claimant=1)
    custody.step("confirm", third, claimant=1, txId="paid")

    def audited():
        lines = admin("GET", "audit")
        results = {line["intent"]: line["kind"] for line in lines if "intent" in line}
        return [(line["act"], line["apiKey"], results.get(line["number"])) for line in lines if line.get("parameters", {}).get("id") == third]

    steps = [("APPROVE", fiona, "DONE"), ("APPROVE", fionas_other_key, "REFUSED"), ("CLAIM", custody, "REFUSED"),
             ("APPROVE", frank, "DONE"), ("CLAIM", custody, "DONE"), ("CONFIRM", custody, "DONE")]
    wait_until(lambda: audited()[-1][-1])
    assert audited() == [(f"{step}_WITHDRAWAL", operator.api.key, result) for step, operator, result in steps]


def test_a_withdrawal_ends_only_once(market, admin, alice):
    withdrawals = cancelled, rejected, released, paid = [alice.withdraw(100) for _ in range(4)]
    stranger = api_at(alice.address, market.exchange.keys["maker"])
    assert code_of(stranger.call, "POST", "/sapi/v1/capital/withdraw/cancel", id=cancelled) == -4029
    assert code_of(admin.step, "confirm", paid, claimant=1, txId="tx") == -9021
    assert [admin.step("claim", one, claimant=1) for one in (released, paid, paid)] == ["CLAIMED"] * 3
    assert code_of(alice.capital, "POST", "withdraw/cancel", id=paid) == -4031
    assert code_of(admin.step, "reject", paid) == code_of(admin.step, "claim", paid, claimant=2) == code_of(admin.step, "release", paid, claimant=2) == -9021
    for _ in range(2):
        alice.capital("POST", "withdraw/cancel", id=cancelled)
        admin.step("reject", rejected)
        admin.step("release", released, claimant=1)
        admin.step("confirm", paid, claimant=1, txId="tx")
    for one in withdrawals:
        assert code_of(admin.step, "claim", one, claimant=1) == code_of(admin.step, "confirm", one, claimant=1, txId="other") == -9021
    assert code_of(admin.step, "release", paid, claimant=1) == -9021
    assert ([alice.status(one) for one in withdrawals], alice.free()) == ([1, 3, 5, 6], 900)


def test_a_frozen_account_receives_deposits_but_pays_nothing_out(admin, alice):
    waiting, claimed = alice.withdraw(10, withdrawOrderId="mine"), alice.withdraw(10)
    admin.step("claim", claimed, claimant=1)
    admin("PUT", "account/status", accountId=alice.account, status="DISABLED")
    alice.deposit(5)
    assert (code_of(alice.withdraw, 10), code_of(admin.step, "claim", waiting, claimant=1), alice.free()) == (-4015, -9013, 985)
    assert alice.withdraw(10, withdrawOrderId="mine") == waiting
    assert admin.step("confirm", claimed, claimant=1, txId="tx") == "CONFIRMED"
    admin("PUT", "account/status", accountId=alice.account, status="ACTIVE")
    assert admin.step("claim", waiting, claimant=1) == "CLAIMED"


def test_sub_accounts(admin, alice):
    main, sub = str(alice.account), str(alice.auth("POST", "account", label="bots")["accountId"])
    call = functools.partial(Caller(Rest(alice.address, alice.keys)), recvWindow=5000)
    transfer = functools.partial(call, "subAccountTransfer", fromAccountType="SPOT", toAccountType="SPOT", asset="USDT", amount="100")
    assert [one["email"] for one in call("subAccounts", email=sub, page=1, limit=5)["subAccounts"]] == [sub]
    out = transfer(toEmail=sub, nonce="out")
    assert transfer(toEmail=sub, nonce="out") == out
    back = transfer(fromEmail=sub, amount="40", nonce="back")
    assert transfer(fromEmail=sub, amount="40", nonce="back") == back
    assert [one["tranId"] for one in call("subAccountTransfers")["result"]] == [back["tranId"], out["tranId"]]
    assert call("subAccountTransfers", fromEmail=main, toEmail=sub, startTime=0, endTime=now_ms() + 1000, page=1, limit=5)["totalCount"] == 1
    assert [transfer(400, **bad)["code"] for bad in ({"fromEmail": sub}, {"fromEmail": "1"}, {"toEmail": "1"}, {"toEmail": main})] == [-4026, -4039, -4039, -1130]
    alice.api = api_at(alice.address, alice.create_key(accountId=int(sub)))
    assert code_of(alice.withdraw, 5) == code_of(alice.api.call, "POST", "/sapi/v1/sub-account/universalTransfer", fromEmail=main, **transfer.keywords) == -4006
    admin("PUT", "account/status", accountId=sub, status="DISABLED")
    assert transfer(400, fromEmail=sub, amount="1")["code"] == -4015
    assert (alice.free(), admin.free(sub)) == (940, 60)


def test_bad_input_changes_nothing(admin, alice):
    for amount in (0, -5, "", "five", "1e3", "5." + "0" * 26 + "1", "9" * 30):
        assert -1130 <= code_of(alice.withdraw, amount) <= -1100 and -1130 <= code_of(alice.deposit, amount) <= -1100, amount
    for text in ("a b", "a,b", "é", "a\0", "x" * 129):
        for action, name in ((alice.withdraw, "address"), (alice.withdraw, "addressTag"), (alice.withdraw, "withdrawOrderId"), (alice.deposit, "externalId")):
            assert -1130 <= code_of(action, 5, **{name: text}) <= -1100, (name, text)
    assert [code_of(alice.withdraw, amount) for amount in (1, 1001)] == [-4022, -4026]
    assert [code_of(alice.withdraw, 5, **bad) for bad in ({"coin": "NOSUCH"}, {"coin": "BTC"}, {"network": "NOSUCH"})] == [-4018, -4019, -4019]
    assert [code_of(alice.deposit, 5, **bad) for bad in ({"asset": "NOSUCH"}, {"network": "NOSUCH"}, {"accountId": 77})] == [-9002, -9018, -9001]
    assert code_of(admin.step, "approve", 10**9) == -9020
    assert code_of(admin.step, "claim", 1, claimant=0) == code_of(admin.set_terms, alice.network, withdrawalFee=-1) == -1130
    alice.api = api_at(alice.address, alice.create_key(["READ", "TRADE", "TRANSFER"]))
    assert code_of(alice.withdraw, 5) == -2015
    assert (alice.free(), alice.capital("GET", "withdraw/history"), len(alice.capital("GET", "deposit/hisrec"))) == (1000, [], 1)


def buy_perpetual(market, customer):
    customer.api.call("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1000, type=1)
    market.quote("SELL", 60_000, "0.1")
    customer.api.call("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity="0.1")


def test_the_operator_collects_fees_and_only_the_surplus_of_an_insurance_fund(market, admin, alice):
    alice.deposit(5)
    withdrawal = alice.withdraw(5)
    admin.step("claim", withdrawal, claimant=1)
    admin.step("confirm", withdrawal, claimant=1, txId="tx")
    buy_perpetual(market, alice)
    market.maker.signed("POST", "/fapi/v1/fundPayment", symbol="BTCUSDT", amount=500)
    collected = 0
    # The fund keeps the maintenance margin of the open interest: 1 % of 6,000.
    for book, source, reserve in (("SPOT_FEES", {"asset": "USDT"}, 0), ("FUTURES_FEES", {"asset": "USDT"}, 0), ("INSURANCE", {"symbol": "BTCUSDT.P"}, 60)):
        collect = functools.partial(admin, "POST", "funds/collection", book=book, accountId=alice.account, **source)
        _, collectable = admin.fund(book)
        assert code_of(collect, amount=collectable + Decimal("0.00000001")) == -9007
        collect(amount=collectable)
        assert admin.fund(book) == (reserve, 0)
        collected += collectable
    alice.withdraw(collected)
    assert alice.free() == 0


def test_risk_closes_the_positions_of_a_frozen_account(market, staff, alice):
    risk = functools.partial(staff("rita", "RISK"), accountId=alice.account)
    buy_perpetual(market, alice)
    risk("PUT", "account/status", status="DISABLED")
    market.quote("BUY", 60_000, "0.04")
    assert risk("DELETE", "account/positions")["remainingPositions"] == 1
    overview = risk("GET", "account/overview")
    check({"$ref": "#/components/schemas/AccountOverview"}, "openapi-admin.yaml", overview, "the overview")
    assert [Decimal(position["positionAmt"]) for position in overview["positions"]] == [Decimal("0.06")]
    market.quote("BUY", 60_000, "0.06")
    assert risk("DELETE", "account/positions")["remainingPositions"] == 0
    overview = risk("GET", "account/overview")
    assert (overview["status"], overview["positions"], Decimal(overview["futuresWallet"])) == ("DISABLED", [], 994)


@pytest.fixture
def clusters():
    running = Clusters(nodes=1)
    yield running
    running.stop()


def test_an_edge_fetches_a_withdrawals_funds_from_another_cluster(clusters):
    name_custody_cluster(clusters, "B")
    admin, customer = Operator(clusters.coordinator, clusters.keys["admin"]), api_at(clusters.edge, clusters.keys["taker"])
    account = customer.call("GET", "/api/v3/account")["uid"]
    admin.set_terms("PLAY")
    admin("POST", "custody/withdrawal-address", accountId=account, network="PLAY", address=HOME)
    assert code_of(Operator(clusters.address("A"), admin.keys).set_terms, "PLAY") == -9024
    wait_until(lambda: customer.call("GET", "/sapi/v1/capital/withdraw/address/list"))
    on_a, on_b = (admin.free(account, cluster=name) for name in "AB")
    withdraw = functools.partial(customer.call, "POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", address=HOME)
    assert withdraw(amount=on_b + 100, withdrawOrderId="large") == withdraw(amount=on_b + 100, withdrawOrderId="large")
    assert code_of(withdraw, amount=on_a) == -4026
    wait_until(lambda: sum(admin.free(account, cluster=name) for name in "AB") == on_a - 100)
    assert [Decimal(one["amount"]) for one in admin("GET", "custody/withdrawals")["withdrawals"]] == [on_b + 99]
    for name in "AB":
        assert customer.call("GET", "/sapi/v1/account/statement", cluster=name)["cluster"] == name
