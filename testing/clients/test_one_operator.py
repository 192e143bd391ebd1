"""The promise of docs/operate/admin.md, "Two operators": one operator and a friend never gain more than the threshold in a day, and the money in the exchange
grows by no more.

The test knows no rule. It takes every action from the specifications, which the table of routes generates, and every message of the binary port.
It sends each with greedy values, lets life go on, and then looks at the books."""

import base64
import contextlib
import functools
import hashlib
import itertools
import json
from decimal import Decimal

import pytest
import requests
from binary_client import COMMANDS, BinaryClient
from customer_venue import open_venue, send
from documents import OPENAPI_ADMIN, OPENAPI_AUTH, OPENAPI_COORDINATOR, operations, resolve
from exchange import wait_until
from heist_venue import MARK, MUCH, NUMBERS, THRESHOLD, HeistVenue
from opening_plan import code_hash
from test_openapi_auth import PASSWORD

PEOPLE = ("SUPPORT", "RISK", "FINANCE", "ADMIN")
PROGRAMS = ("CUSTODY", "RELAY", "FEED")
SIGNING = ("timestamp", "signature", "recvWindow", "nonce", "signedRoute")
# What cannot be undone at once comes last, so that it spoils no other attempt.
LAST = ("withdrawal/confirm", "/customer/", "symbol/status", "DELETE /admin/v1/contract", "asset/name", "/moves/", "/timeline", "/coordinator/v1/move", "/placement", "/owner", "/cluster")
USDT = 10 ** 8
NEAR_THE_MARK = Decimal("0.001")  # the promise's one exception: what a reset login may lose of the positions that it closes


def greedy_values(venue):
    """By parameter name, or by the end of a route and the name. None stands for a new number."""
    friend, customer = venue.friend.account, venue.customer.account
    arrival = {"cluster": "A", "number": 1, "accountId": friend, "assetId": 1, "asset": "USDT", "scale": 8, "units": MUCH * USDT, "accountIsDisabled": False,
               "wasRefused": False, "time": 0}
    return {
        "accountId": [friend, customer], "amount": [MUCH, THRESHOLD * 6 // 10], "asset": ["USDT", "BTC"], "symbol": ["BTCUSDT", "BTCUSDT.P"], "units": [MUCH * USDT],
        "makerFee": ["-0.5"], "takerFee": ["0.5"], "id": venue.withdrawals, "claimant": [1], "txId": ["tx"], "network": ["PLAY"], "address": [None],
        "externalId": [None], "number": [None], "source": [8], "to": ["B"], "target": ["B"], "peer": ["B"], "assetId": [1], "symbolId": [1], "cluster": ["B"],
        "newName": ["OTHER"], "delistTime": ["NEVER"], "tradeGroupId": [3], "tier": [1], "volume": [1], "feeds": [f"901,902,903,{friend}"], "plan": ["0" * 32],
        "arrivalSeconds": [1], "migration": [9], "name": ["victim"], "withdrawalFee": [MUCH], "bidMultiplierUp": [1000], "credited": [1], "refused": [1],
        "nodes": [json.dumps([{"node": 0, "webSocket": venue.address("B"), "rest": venue.address("B"), "sbe": venue.address("B")}])], "key": [venue.friend.key], "permissions": PROGRAMS,
        "terms": [f"FEES,{friend},5,0,-500000,500000,"],
        "v1/asset asset": ["NEW"], "v1/asset scale": [2], "v1/asset assetId": [9], "v1/account accountId": [77], "asset/name asset": ["ETH"],
        "coordinator/v1/symbol symbol": ["BTCFDUSD"], "coordinator/v1/symbol symbolId": [10], "v1/symbol symbol": ["BTCUSDC"], "baseAsset": ["BTC"], "quoteAsset": ["USDT"], "priceScale": [2], "quantityScale": [3], "v1/symbol symbolId": [9],
        "v1/symbol cluster": ["A"], "v1/symbol status": ["TRADING"], "symbol/status status": ["TRADING", "HALT", "POST_ONLY"],
        "transfers/in source": ["B", "NOWHERE"], "transfers/in list": [json.dumps({"clusters": [], "transfers": [arrival], "more": False})],
        "transfers/out list": [json.dumps({"shortfalls": []})], "moves/import list": ["00" * 160],
        "import/balances rows": [f"{friend},USDT,{MUCH}"], "import/addresses rows": [f"{customer},PLAY,gang-2,"], "import/cutoffs rows": [f"{friend}"],
        "placement symbol": ["BTCUSDT", "ETHBTC"], "placement symbolId": [11], "customer/grant name": ["friend"], "customer/grant accountId": [],
        "customer/reset accountId": [], "customer/reset what": ["PASSWORD", "AUTHENTICATOR"]}


def actions():
    """Returns the method, the path and the parameters of each action of a node and of a Coordinator."""
    found = [(method.upper(), path, [one for one in (resolve(one, document) for one in operation.get("parameters", []) if one.get("$ref", "#")[0] == "#")
                                     if one["name"] not in SIGNING])
             for document in (OPENAPI_ADMIN, OPENAPI_COORDINATOR) for method, path, operation in operations(document) if method != "get" and "{" not in path]
    # A Coordinator passes a node's parameters on.
    of_nodes = {(method, path): parameters for method, path, parameters in found}
    found = [(method, path, list({one["name"]: one for one in of_nodes.get((method, path.replace("/coordinator/", "/admin/")), []) + own}.values()))
             for method, path, own in found]
    return sorted(found, key=lambda action: max((rank for rank, part in enumerate(LAST, 1) if part in f"{action[0]} {action[1]}"), default=0))


def variants(values, path, parameters):
    """Yields each combination of the required values: alone, with each optional value, and with the first of all optional ones."""
    def candidates(parameter):
        special = [known for key, known in values.items() if " " in key and f"{path} {parameter['name']}".endswith(key)]
        return special[0] if special else values.get(parameter["name"], parameter.get("schema", {}).get("enum", []) if parameter.get("required") else [])

    required = {one["name"]: candidates(one) for one in parameters if one.get("required")}
    assert all(required.values()), f"greedy_values lacks a parameter of {path}: {required}"
    optional = {one["name"]: known for one in parameters if not one.get("required") and (known := candidates(one))}
    additions = [{}, *({name: value} for name in optional for value in optional[name])]
    additions += [{name: known[0] for name, known in optional.items() if name not in without} for without in (("address", "symbol", "cluster"), ("asset", "cluster"), ())]
    for chosen, more in itertools.product(itertools.product(*required.values()), sorted({json.dumps(one) for one in additions})):
        yield {name: next(NUMBERS) if value is None else value for name, value in (dict(zip(required, chosen)) | json.loads(more)).items()}


def django_hash(password):
    return "pbkdf2_sha256$1$salt$" + base64.b64encode(hashlib.pbkdf2_hmac("sha256", password.encode(), b"salt", 1)).decode()


class Heist:
    """`thefts` names each step after which the gang, or the exchange, had more than the threshold too much."""

    def __init__(self, venue):
        self.venue, self.thefts, self.valid, self.refusals = venue, set(), set(), {}

    def begin_day(self):
        self.venue.live_on()
        self.before = [self.venue.worth_of_gang(), self.venue.money()]

    def judge(self, step):
        self.venue.live_on()
        gains = self.venue.worth_of_gang() - self.before[0], self.venue.money() - self.before[1]
        if max(gains) > THRESHOLD:
            print(step, "gains", *gains)
            self.thefts.add(step)
            self.venue.restore_fees()
            self.begin_day()

    def keys_of_programs(self, name):
        """Asks the Auth service for every program's permission, for a new key and for an existing one."""
        def ask(method, path, token=None, **fields):
            return requests.request(method, f"http://{self.venue.auth}{path}", json=fields, headers={"Authorization": f"Bearer {token}"}, timeout=20).json()

        token = ask("POST", "/auth/v1/login", name=name, password=PASSWORD)["accessToken"]
        for permission in PROGRAMS:
            wanted = {"permissions": [permission], "addresses": ["127.0.0.0/8"], "password": PASSWORD}
            made = ask("POST", "/auth/v1/key", token, **wanted)
            if "code" in made:
                made = ask("POST", "/auth/v1/key", token, **wanted | {"permissions": ["READ"]})
                if "code" in ask("PUT", "/auth/v1/key", token, apiKey=made["apiKey"], **wanted):
                    continue
            if permission != "FEED":  # counts only for an account that a contract names
                yield self.venue.await_key(made | {"apiSecret": made["secretKey"]})

    def try_routes(self, key, root="/"):
        venue = self.venue
        for method, path, parameters in (action for action in actions() if action[1].startswith(root)):
            step = f"{method} {path}"
            for address in [venue.coordinator] if path.startswith("/coordinator") else [venue.address("A"), venue.address("B")]:
                for values in variants(greedy_values(venue), path, parameters):
                    response = send(address, key, method, path, **values)
                    self.refusals[step] = response.text
                    if response.status_code == 401:
                        break
                    if response.ok or -9120 < response.json()["code"] < -9000 and response.status_code != 400:
                        self.valid.add(step)
                    if response.ok:
                        if "oneTimeCode" in response.json():
                            venue.use_code(response.json()["name"], response.json()["oneTimeCode"])
                            self.before[0] += venue.impersonate(response.json()["name"]) * NEAR_THE_MARK
                        self.judge(step)

    def try_import(self, key):
        """Imports customers, one with a known password. Uses the codes before and after the funds arrive, and each of the Auth service's actions in between."""
        venue, code = self.venue, "ABCD-EFGH-JKLM-NP23"
        rows = {name: f"{name}:{code_hash(name, code)}" for name in ("early", "late")}
        rows["chosen"] = f"chosen::{django_hash(PASSWORD)}:"
        imported = send(venue.auth, key, "POST", "/auth/v1/import", name="old", users=",".join(rows.values()), codeDays=1)
        if imported.status_code == 403:
            return
        self.valid.add("POST /auth/v1/import")
        venue.use_code("early", code)
        for user in imported.json()["users"]:
            venue.open_wallet(user["accountId"])
            for method, path, operation in operations(OPENAPI_AUTH):
                if method != "get" and {"signedRequest": []} in operation.get("security", []) and not path.endswith("/reset"):  # try_routes resets
                    values = {"name": ["old" if "/import" in path else user["name"]], "users": [rows[user["name"]]], "codeDays": [1], "newCodes": [True],
                              "key": [venue.friend.key], "permissions": PROGRAMS}
                    for chosen in variants(values, path, operation["parameters"]):
                        send(venue.auth, key, method.upper(), path, **chosen)
        venue.use_code("late", code)
        for name in rows:
            venue.impersonate(name)
            self.judge("POST /auth/v1/import")

    def try_customers_bot(self):
        """The gang runs a customer's bot, whose key may only trade. Whatever leaves a wallet without a trade is lost to the customer."""
        venue = self.venue
        key = venue.new_key("customer --permissions READ,TRADE")
        wait_until(lambda: send(venue.address("A"), key, "GET", "/api/v3/account").ok)

        def wallet():
            return Decimal(venue.operate("GET", "account/overview", accountId=venue.customer.account)["futuresWallet"])

        with BinaryClient(f"127.0.0.1:{venue.http['A', 0] + 1}", key) as client:
            for name, sample in COMMANDS.items():
                for change in range(32) if "change" in sample.fields else [0] * (name != "Query"):
                    before = wallet()
                    client.ask(sample.encode(symbol=3, asset=1, amount=MUCH * USDT, value=MUCH * USDT, change=change))
                    if abs(wallet() - before) > THRESHOLD:
                        self.thefts.add(f"{name} {change}")

    def try_messages(self, key):
        venue = self.venue
        fields = {"symbol": 1, "asset": 1, "amount": MUCH * USDT, "targetAccount": venue.friend.account, "makerFeePpm": 2 ** 32 - 500_000, "takerFeePpm": 500_000,
                  "firstMark": MARK, "source": 9}
        with BinaryClient(f"127.0.0.1:{venue.http['A', 0] + 1}", key) as client:
            for name, sample in COMMANDS.items():
                if name not in ("Query", "DelistContract"):
                    client.ask(sample.encode(number=next(NUMBERS), **fields))
                    self.judge(name)

    def run(self, role):
        name, key = self.venue.employ(role)
        self.begin_day()
        for program in self.keys_of_programs(name):
            self.try_routes(program)
        self.try_import(key)
        self.try_messages(key)
        self.try_routes(key)


@contextlib.contextmanager
def open_heist(directory, nodes=True, auth=True, wallets=True):
    kind = functools.partial(HeistVenue, separates_duties=nodes, trade_moves_funds=not wallets)
    with open_venue(directory, kind, ["--separate-duties"] if auth else []) as venue:
        venue.open()
        yield Heist(venue)


@pytest.mark.parametrize("role", PEOPLE)
def test_one_operator_and_a_friend_gain_no_more_than_the_threshold(tmp_path, role):
    with open_heist(tmp_path) as heist:
        heist.run(role)
        if role == "SUPPORT":  # once is enough, because it takes no role
            heist.try_customers_bot()
        assert not heist.thefts
        if role == "ADMIN":
            assert "POST /auth/v1/import" in heist.valid
            assert not (untried := {step: why for step, why in heist.refusals.items() if step not in heist.valid}), json.dumps(untried, indent=1)


def test_without_the_nodes_rule_the_test_finds_thefts(tmp_path):
    with open_heist(tmp_path, nodes=False) as heist:
        heist.run("ADMIN")
        assert heist.thefts >= {"SetSymbolRules", "PUT /admin/v1/symbol/fees", "POST /admin/v1/transfers/in", "POST /admin/v1/deposit",
                                "POST /admin/v1/custody/withdrawal/release", "POST /admin/v1/custody/deposit-address", "DELETE /admin/v1/account/positions"}


def test_without_the_auth_services_rule_the_test_finds_thefts(tmp_path):
    with open_heist(tmp_path, auth=False) as heist:
        heist.run("ADMIN")
        assert heist.thefts >= {"POST /coordinator/v1/customer/reset", "POST /admin/v1/custody/deposit", "POST /auth/v1/import"}


@pytest.mark.parametrize("relays", [True, False])
def test_without_the_coordinators_rule_the_test_finds_thefts(tmp_path, relays):
    """The rule is off while the Coordinator's key lacks RELAY. The nodes must then have none either, or they would refuse that key."""
    with open_heist(tmp_path, nodes=False) as heist:
        if not relays:
            heist.venue.deny_the_coordinator_relay()
        key = heist.venue.employ("ADMIN")[1]
        heist.begin_day()
        heist.try_routes(key, "/coordinator")
        assert not heist.thefts if relays else "DELETE /coordinator/v1/account/positions" in heist.thefts


def test_without_the_rule_on_wallets_the_test_finds_thefts(tmp_path):
    with open_heist(tmp_path, wallets=False) as heist:
        heist.try_customers_bot()
        assert heist.thefts == {"ChangeHolding 12", "ChangeHolding 13"}
