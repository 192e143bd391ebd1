"""Compares docs/reference/openapi-admin.yaml with the running exchange: every operation with every parameter,
and every response with its schema. No operation may read a parameter that the document lacks."""

import base64
import json
import re
import struct

import pytest
from documents import OPENAPI_ADMIN, ROOT, check, open_objects, operations, resolve, validator
from exchange import Exchange
from openapi_spec_validator import validate
from opening_plan import leaf, node
from rest import Rest, now_ms

DOCUMENT = "openapi-admin.yaml"
FILTERS = {"tickSize": "0.01", "minPrice": "0.01", "maxPrice": "100000", "stepSize": "0.001", "minQty": "0.001", "maxQty": "1000", "minNotional": "5",
           "maxNotional": "1000000", "bidMultiplierUp": "5", "bidMultiplierDown": "0.2", "askMultiplierUp": "5", "askMultiplierDown": "0.2", "maxNumOrders": 200, "priceRange": "0.03",
           "maxNumAlgoOrders": 5, "maxNumIcebergOrders": 5, "maxNumOrderLists": 20, "maxPosition": "9000"}
FEES = {"makerFee": "-0.0001", "takerFee": "0.0005"}
MAX_PARAMETERS = 64  # of a request


def possible_names():
    """Returns every word that the code behind the admin API has in quotes, and that could be a parameter's name."""
    files = [*(ROOT / "src/admin").rglob("*"), *(ROOT / "src/gateway/ledger").iterdir(), *(ROOT / "src/gateway/api").glob("authorization.*")]
    text = "".join(file.read_text() for file in files if file.suffix in (".h", ".cc"))
    return set(re.findall(r'"([a-z][A-Za-z0-9]*)"', text)) - {"apiKey"}  # the security scheme describes that one


def test_the_document_is_valid_and_strict():
    validate(OPENAPI_ADMIN)
    # Only the parameters of a logged operation have no fixed names.
    assert list(open_objects(OPENAPI_ADMIN)) == ["/components/schemas/AuditLine/properties/parameters"]


class Caller:
    """Sends operations, checks the responses, and records which parameters were used."""

    def __init__(self, rest):
        self.rest = rest
        self.operations = {(method.upper(), path.removeprefix("/admin/v1/")): operation for method, path, operation in operations(OPENAPI_ADMIN)}
        self.tried = {}
        self.possible_names = possible_names()

    def parameters_of(self, operation):
        return {one["name"]: one for one in (resolve(each, OPENAPI_ADMIN) for each in self.operations[operation]["parameters"])}

    def assert_reads_nothing_else(self, operation, valid):
        """Adds undocumented names to a valid request. The exchange must reject it, and count only the valid parameters as read."""
        method, name = operation
        others = sorted(self.possible_names - set(self.parameters_of(operation)))
        count = len(valid) + 1  # with the signature

        def are_unread(names):
            # One name is certainly unknown, so that the request never executes.
            extra = dict.fromkeys([*names, "no_such_name"], "1")
            response = self.rest.call(method, f"/admin/v1/{name}", valid | extra | {"timestamp": now_ms()}, signed=True)
            return f"read '{count}' parameter(s) but was sent '{count + len(extra)}'" in response.text

        assert are_unread([]), f"{operation} does not reject an unknown parameter"
        room = MAX_PARAMETERS - count - 1
        for names in (others[start:start + room] for start in range(0, len(others), room)):
            assert are_unread(names), f"{operation} reads {[one for one in names if not are_unread([one])]}: add that to admin_endpoint.cc"

    def __call__(self, method, name, status=200, /, **parameters):
        operation = (method, name)
        parameters = {"timestamp": now_ms(), "nonce": str(now_ms()), "recvWindow": 60_000, "signedRoute": f"{method} /admin/v1/{name}"} | parameters
        documented = self.parameters_of(operation)
        if status == 200:
            assert {key for key, one in documented.items() if one.get("required")} <= set(parameters) | {"signature"}, operation
            for key, value in parameters.items():
                assert validator(documented[key]["schema"], DOCUMENT).is_valid(value), (operation, key, value)
            self.tried.setdefault(operation, {"signature"}).update(parameters)
            self.assert_reads_nothing_else(operation, parameters)
        response = self.rest.call(method, f"/admin/v1/{name}", parameters, signed=True)
        assert response.status_code == status, f"{operation} {parameters}: {response.text}"
        spec = resolve(self.operations[operation]["responses"][str(status)], OPENAPI_ADMIN)
        check(spec["content"]["application/json"]["schema"], DOCUMENT, response.json(), str(operation))
        return response.json()


@pytest.fixture(scope="module")
def venue():
    running = Exchange()
    yield running
    assert running.stop() == 0


def walk_markets(call):
    asset = {"asset": "SOL", "scale": 8, "assetId": 9, "supply": "6e8", "usdPrice": "150", "stepSize": "0.001"}
    symbol = {"symbol": "SOLUSDT", "baseAsset": "SOL", "quoteAsset": "USDT", "price": "150", "priceScale": 2, "quantityScale": 3, "symbolId": 7,
              "status": "HALT", "market": "SPOT"}
    call("GET", "preview/asset", **asset)
    call("GET", "preview/symbol", **symbol, baseScale=8, quoteScale=8, **FILTERS, **FEES)
    call("POST", "asset", **asset)
    call("POST", "asset", 409, asset="SOL", scale=8)
    assert "'cluster'" in call("POST", "symbol", 400, **symbol, cluster="B")["msg"]  # a standalone exchange belongs to no cluster
    call("POST", "symbol", **symbol, **FILTERS, **FEES)
    call.tried["POST", "symbol"].add("cluster")
    call("POST", "symbol", 404, symbol="NONEUSDT", baseAsset="NONE", quoteAsset="USDT", priceScale=2, quantityScale=3)
    call("PUT", "symbol/status", symbol="SOLUSDT", status="TRADING")
    call("PUT", "symbol/status", symbol="SOLUSDT", status="AUCTION")
    call("PUT", "symbol/status", all=True, status="HALT")
    assert len(call("PUT", "symbol/status", **{"from": "HALT"}, all=True, status="TRADING")["symbols"]) == 3
    assert call("PUT", "symbol/filters", symbol="SOLUSDT", **(FILTERS | {"minQty": "0.01"}))["minQty"].rstrip("0") == "0.01"
    call("PUT", "symbol/filters", 400, symbol="SOLUSDT")
    call("PUT", "symbol/fees", symbol="SOLUSDT", **FEES)
    assert call("PUT", "asset/name", asset="SOL", newName="SOL2")["formerNames"] == ["SOL"]
    call("PUT", "asset/name", 409, asset="BTC", newName="SOL")
    assert call("PUT", "symbol/delisting", symbol="SOLUSDT", delistTime=4_000_000_000_000)["status"] == "TRADING"
    call("PUT", "symbol/delisting", 400, symbol="SOLUSDT", delistTime=4_000_000_000)  # seconds
    assert len(call("GET", "symbols")) == 3 and len(call("GET", "symbols", symbol="SOLUSDT")) == 1 and len(call("GET", "assets")) == 4


def walk_accounts(call):
    call("POST", "account", accountId=7)
    call("POST", "account", 409, accountId=7)
    paid = {"accountId": 7, "asset": "USDT", "source": 2}
    assert call("POST", "deposit", **paid, amount="250.5", number=1)["alreadyApplied"] is False
    call("POST", "withdrawal", **paid, amount="50", number=2)
    call("POST", "withdrawal", 400, **paid, amount="300", number=3)
    assert call("GET", "account", accountId=7)["balances"]
    call("GET", "account", 404, accountId=8)
    call("PUT", "account/status", accountId=7, status="DISABLED")
    call("PUT", "account/status", accountId=7, status="ACTIVE")
    call("PUT", "account/status", 400, accountId=7, status="ASLEEP")
    call("PUT", "account/fees", accountId=7, makerFee="-0.0001", takerFee="0.0003")
    call("PUT", "account/fees", accountId=7, futures=True, makerFee="0", takerFee="0.0002")
    assert call("GET", "account", accountId=7)["makerFee"] == "-0.00010000"
    call("PUT", "account/fees", accountId=7, standard=True)
    call("PUT", "account/group", accountId=7, tradeGroupId=3)
    call("PUT", "fees/tier", tier=1, asset="USDT", volume=1_000_000, makerFee="0.0008", takerFee="0.0009")
    assert [tier["tier"] for tier in call("GET", "fees")] == [1]
    call("PUT", "fees/tier", 400, tier=10, asset="USDT", volume=0)
    page = call("GET", "terms", **{"from": 0})
    terms = page["terms"].split(";")
    assert call("POST", "terms", terms=";".join(term for term in terms if not term.startswith("STATUS")))["rows"] > 1
    call("POST", "terms", 400, terms=next(term for term in terms if term.startswith("STATUS")))
    assert call("GET", "terms", revision=page["revision"])["terms"] == ""
    call("POST", "terms", 400, terms="FEES,7")


def walk_contracts(call):
    call("POST", "symbol", symbol="BTCUSDT.P", baseAsset="BTC", quoteAsset="USDT", priceScale=2, quantityScale=3)
    contract_spec = {"symbol": "BTCUSDT.P", "feeds": "7:2,8,9:1:own", "tiers": "0:50:0.01,1000000:20:0.02", "fundingHours": 4, "fundingInterest": "0.0001",
             "fundingCap": "0.003", "liquidationFee": "0.005"}
    call("PUT", "contract", **contract_spec, fundAccountId=2_000, firstMark="60000")
    call("PUT", "contract", **contract_spec)
    call("PUT", "contract", 400, symbol="BTCUSDT.P", feeds="7:2")
    call("DELETE", "contract", symbol="BTCUSDT.P")


def walk_transfers(call):
    call("POST", "transfer", accountId=7, asset="USDT", amount="5", to="B")
    sent = call("GET", "transfers", cluster="B", awaitShortfalls=True)
    credited = call("POST", "transfers/in", source="C", settled=0, list=json.dumps(sent))  # as if they came from another cluster
    assert [one["state"] for one in credited["results"]] == ["CREDITED"]
    settled = call("POST", "transfers/end", target="B", credited="1", refused="2")
    assert [one["state"] for one in settled["results"]] == ["FINISHED", "NOT_OPEN"]
    assert call("POST", "transfers/shortfalls")["shortfalls"] == call("POST", "transfers/shortfalls", arrived="1", empty="2")["shortfalls"] == []
    lacking = [{"accountId": account, "assetId": sent["transfers"][0]["assetId"], "units": 3} for account in (777, 7)]
    fetched = call("POST", "transfers/out", target="B", list=json.dumps({"shortfalls": lacking}))
    assert [(one["state"], one["units"]) for one in fetched["results"]] == [("REFUSED", 0), ("SENT", 3)]
    call("POST", "transfers/end", target="B", refused="2")


def walk_migrations(call):
    """SOLUSDT migrates to another cluster and back."""

    def step(number, step, **parts):
        return call("POST", "moves/step", symbolId=7, number=number, cluster="B", step=step, **parts)

    assert call("GET", "moves", symbolId=7)["role"] == "OPEN"
    assert step(1, "EXPORT_AHEAD")["role"] == "LEAVING"
    history = call("GET", "moves", symbolId=7, what="HISTORY")
    call("GET", "moves", symbolId=7, what="HISTORY", place=history["place"])
    call("GET", "moves", symbolId=7, what="REQUESTS", since=1, after=0)
    frozen = step(1, "EXPORT_SYMBOL")
    rows = call("GET", "moves", symbolId=7, what="PARTS")["rows"]
    assert frozen["role"] == "FROZEN" and frozen["parts"] == len(rows)
    assert step(1, "EXPORT_DONE")["role"] == "AWAY"
    assert call("POST", "moves/import", symbolId=7, number=2, copier=1, list=rows[0])["role"] == "COMING"
    every_word = struct.pack("<IQ", 160, 2**40 - 1)
    packed = base64.urlsafe_b64encode(b"".join(every_word + bytes.fromhex(row) for row in rows[1:])).decode().rstrip("=")
    call("POST", "moves/import", 400, symbolId=7, number=2, copier=1, packed=packed, count=len(rows))
    assert call("POST", "moves/import", symbolId=7, number=2, copier=1, packed=packed, count=len(rows) - 1)["role"] == "COMING"
    assert step(2, "OPEN_IMPORTED", parts=frozen["parts"], hash=frozen["hash"])["role"] == "OPEN"


def walk_custody(call, customer):
    account = customer.signed("GET", "/api/v3/account")["uid"]
    call("PUT", "custody/terms", asset="USDT", network="PLAY", minWithdrawal="2", withdrawalFee="1", dailyLimit="1000", dailyCount=9, approvalAbove="0",
         secondApprovalAbove="500", addressDelaySeconds=0, withdrawEnable=True)
    address = {"network": "PLAY", "address": "play-one", "addressTag": "7"}
    call("POST", "custody/deposit-address", **address)
    assert call("GET", "custody/terms")[0]["unusedAddresses"] == 1
    customer.signed("GET", "/sapi/v1/capital/deposit/address", coin="USDT")
    call("POST", "custody/deposit", externalId="one", asset="USDT", amount="5", **address)
    call("POST", "custody/deposit", externalId="two", asset="USDT", amount="5", network="PLAY", accountId=7, arrivalSeconds=now_ms() // 1000)
    call("PUT", "custody/terms", asset="USDT", network="PLAY", withdrawalStep="0.01", depositEnable=True, minDeposit="1", memoRequired=False,
         addressRegex=".+", memoRegex=".+")
    small = {"externalId": "small", "asset": "USDT", "amount": "0.5000000001"}
    call("POST", "custody/deposit", **small, **address)
    assert len(call("GET", "custody/deposits", **{"from": 0})["deposits"]) == 1
    assert call("GET", "custody/deposits", onlyShortfalls=True)["deposits"] == []
    call("POST", "custody/deposit/approve", externalId="small")
    call("POST", "custody/deposit/reverse", **small, **address)
    call("POST", "custody/deposit/reverse", externalId="two", asset="USDT", amount="5", network="PLAY", accountId=7)
    call("POST", "custody/deposit-address", accountId=account, **address)
    call("DELETE", "custody/deposit-address", **address)
    call("POST", "custody/withdrawal-address", accountId=account, **address)
    paid, released, rejected = (int(customer.signed("POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", amount=5, **address)["id"]) for _ in range(3))
    call("DELETE", "custody/withdrawal-address", accountId=account, **address)
    assert len(call("GET", "custody/withdrawals", state="HELD", **{"from": 0})["withdrawals"]) == 3
    for withdrawal in (paid, released):
        call("POST", "custody/withdrawal/approve", id=withdrawal)
        call("POST", "custody/withdrawal/claim", id=withdrawal, claimant=1)
    call("POST", "custody/withdrawal/confirm", id=paid, claimant=1, txId="three")
    call("POST", "custody/withdrawal/release", id=released, claimant=1)
    call("POST", "custody/withdrawal/reject", id=rejected)
    customer.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT_MAKER", quantity="0.01", price=50_000)
    assert call("GET", "account/overview", accountId=account)["orders"]
    assert call("DELETE", "account/orders", accountId=account)["cancelledOrders"] == 1
    call("DELETE", "account/positions", accountId=account)


def walk_timeline(call):
    """A lost transfer is booked on a new timeline."""
    call("POST", "timeline", step="BEGIN", position=call("GET", "timeline")["position"], closeMarkets=True)
    first = call("GET", "timeline")
    assert first["moneyWaits"] and first["closedMarkets"]
    lost = {"timeline": first["timeline"], "peer": "B", "number": 9}
    correction = {"step": "CORRECT", "accountId": 7, "assetId": 2, "symbolId": 0, "units": 3, "sent": True, **lost}
    assert "STALE_REPAIR" in call("POST", "timeline", 409, **correction)["msg"]
    call("POST", "timeline", step="PROCEED", timeline=first["timeline"], position=first["position"], confirmsStart=True, confirmsKeys=True)
    call("POST", "timeline", step="HOLD")
    call("POST", "timeline", **correction)
    call("POST", "timeline", step="END", credited=True, **lost)
    assert [row["units"] for row in call("GET", "timeline", after=first["next"])["rows"] if row["kind"] == "CROSSING"][-1] == 3
    assert [row.get("state") for row in call("GET", "timeline", withdrawals="999", deposits="one,none")["rows"]] == [None, 4, None]
    call("POST", "timeline", step="RESUME", timeline=first["timeline"], resumeWithdrawals=True)
    assert call("GET", "timeline")["closedMarkets"] == 0


def walk_books(call):
    call("GET", "funds")
    assert call("GET", "risk", limit=5)["contracts"]
    assert "ADMIN" in call("GET", "operator")["permissions"]
    call("POST", "funds/collection", book="SPOT_FEES", asset="USDT", amount="1", accountId=7)
    assert call("POST", "funds/collection", 400, book="INSURANCE", symbol="BTCUSDT.P", amount="1", accountId=7)["code"] == -9007
    call.tried["POST", "funds/collection"].add("symbol")
    period = {"startTime": 0, "endTime": (now_ms() // 60_000 + 1) * 60_000, "format": "json"}
    first = call("GET", "ledger", accountId=7, limit=1, **period)
    assert call("GET", "ledger", accountId=7, after=first["next"], **period)["rows"]
    assert call("GET", "trial-balance", **period)["rows"]
    call("GET", "accounts", disabled=True, **{"from": 0})
    assert call("GET", "accounts")["accounts"][0]["balances"]
    # A standalone exchange belongs to no cluster.
    for operation, specified in call.operations.items():
        if {"$ref": "#/components/parameters/cluster"} in specified["parameters"]:
            assert call(*operation, 409, cluster="B")["code"] == -9024
            call.tried[operation].add("cluster")


def walk_import(call):
    call("POST", "account", accountId=70)
    first, second = "70,USDT,1.5;70,BTC,2", "70,ETH,3"
    batch = {"name": "old", "rows": first, "proof": leaf("old", second)}
    call("POST", "import/balances", 409, **batch)
    call("POST", "import/approval", plan=node(leaf("old", first), leaf("old", second)))
    for forged in ({"rows": "70,USDT,1500"}, {"name": "other"}, {"proof": leaf("old", first)}):
        assert call("POST", "import/balances", 409, **(batch | forged))["code"] == -9022
    for _ in range(2):
        assert call("POST", "import/balances", **batch)["rows"] == 2
    assert [float(row["amount"]) for row in call("GET", "import", what="BALANCES", name="old", **{"from": 0})["balances"]] == [1.5, 2]
    assert sorted(float(row["free"]) for row in call("GET", "account", accountId=70)["balances"]) == [1.5, 2]
    call("PUT", "custody/terms", asset="USDT", network="OLD")
    assert call("POST", "import/addresses", 400, rows="70,OLD,a,;x,OLD,b,")["msg"].startswith("Row 2: ")
    call("POST", "import/addresses", rows="70,OLD,a,")
    call("POST", "import/cutoffs", rows="70", arrivalSeconds=500)
    assert call("POST", "custody/deposit", 409, externalId="old", asset="USDT", amount=1, network="OLD", address="a", arrivalSeconds=500)["code"] == -9015
    assert {"accountId": 70, "network": "OLD", "address": "a", "addressTag": ""} in call("GET", "import", what="ADDRESSES")["addresses"]
    assert call("GET", "import")["accounts"] > 0
    call("GET", "import", 409, cluster="B")
    call.tried["GET", "import"].add("cluster")


def test_every_operation_matches_its_schema(venue):
    call = Caller(Rest(venue.address, venue.keys["admin"]))
    walk_markets(call)
    walk_accounts(call)
    walk_contracts(call)
    walk_transfers(call)
    walk_migrations(call)
    walk_custody(call, Rest(venue.address, venue.keys["maker"]))
    walk_import(call)
    walk_timeline(call)
    walk_books(call)
    lines = call("GET", "audit", **{"from": 1}, limit=1000)
    for line in lines:  # the schema check above only covers the first line
        check(OPENAPI_ADMIN["components"]["schemas"]["AuditLine"], DOCUMENT, line, "a line of the audit log")
    assert {line["kind"] for line in lines} == {"INTENT", "DONE", "REFUSED", "ATTEMPT"}
    for method, name in call.operations:
        call(method, name, 400, recvWindow=60001)
        assert call.tried[method, name] >= set(call.parameters_of((method, name))), f"{method} {name}: a parameter was never sent"
