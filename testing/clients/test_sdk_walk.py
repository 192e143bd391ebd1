"""Walks every REST endpoint, WebSocket API method, parameter and enum value of Binance's three Python SDKs on a running exchange.
Whatever is not served must be in the table of docs/trade/binance-differences.md, and the table must list nothing that is served.

A parameter is served if a sample that has it succeeds (sdk_samples.py), and fails with nonsense in its place. An enum value is served
if it does not get the error of that nonsense. Each response must fit the SDK's model. Other tests check what each parameter does."""

import contextlib
import dataclasses
import fnmatch
import hashlib
import hmac
import http.client
import itertools
import json
import re
import time
import urllib.parse

import pytest
from documents import ROOT, endpoint_table, is_futures_path
from exchange import Exchange
from futures import Market
from local_processes import TIMEOUT_S
from rest import Rest, text_of
from sdk_operations import all_operations
from sdk_samples import ADDRESS, EXPECTED_ERRORS, SAMPLES, SYMBOL, usual
from websockets.sync.client import connect

NONSENSE = "?!"
PAGE = "docs/trade/binance-differences.md"
# The table's outcomes that the walk checks, each with what the walk observes.
OBSERVED_AS = {"refused": "refused", "ignored": "ignored", "not validated": "ignored", "other weight": "other weight", "other response": "other response"}


@dataclasses.dataclass(frozen=True, order=True)
class Difference:
    request: str
    parameter: str  # "name" or "name=value"; "" for the whole request
    outcome: str
    evidence: str = dataclasses.field(compare=False)


@dataclasses.dataclass(frozen=True)
class Response:
    status: int
    result: object  # or the error
    message: object  # what the SDK parses

    @property
    def code(self):
        return None if self.status == 200 else self.result["code"]


class Connections:
    """One account's connections. The walk sends thousands of requests, so it uses neither the SDKs' clients nor rest.py."""

    def __init__(self, stack, address, keys):
        self.key, self.secret = keys["apiKey"], keys["apiSecret"].encode()
        self.http = stack.enter_context(contextlib.closing(http.client.HTTPConnection(address, timeout=TIMEOUT_S)))
        self.sockets = {market: stack.enter_context(connect(f"ws://{address}{path}", max_queue=None))
                        for market, path in (("spot", "/ws-api/v3"), ("futures", "/ws-fapi/v1"))}
        self.ids = itertools.count(1)

    def sign(self, text):
        return hmac.new(self.secret, text.encode(), hashlib.sha256).hexdigest()

    def send(self, market, verb, target, parameters, is_signed):
        texts = {name: text_of(value) for name, value in parameters.items()}
        if is_signed:
            texts["timestamp"] = str(time.time_ns() // 1000)  # in microseconds, so that no request repeats another
        return self.over_http(verb, target, texts, is_signed) if verb else self.over_socket(market, target, texts, is_signed)

    def over_http(self, verb, path, texts, is_signed):
        query = urllib.parse.urlencode(texts)
        self.http.request(verb, f"{path}?{query}" + (f"&signature={self.sign(query)}" if is_signed else ""), headers={"X-MBX-APIKEY": self.key})
        response = self.http.getresponse()
        body = json.loads(response.read())
        return Response(response.status, body, body)

    def over_socket(self, market, method, texts, is_signed):
        if is_signed or (market == "futures" and method.startswith("userDataStream")):
            texts["apiKey"] = self.key
        if is_signed:
            texts["signature"] = self.sign("&".join(f"{name}={value}" for name, value in sorted(texts.items())))
        request_id = str(next(self.ids))
        self.sockets[market].send(json.dumps({"id": request_id, "method": method, "params": texts}))
        while (message := json.loads(self.sockets[market].recv(TIMEOUT_S))).get("id") != request_id:
            pass  # an event of the user data stream
        return Response(message["status"], message.get("result", message.get("error")), message)

    def call(self, verb, target, **parameters):
        """Sends a request that prepares a sample."""
        response = self.send("spot", verb, target, parameters, is_signed=bool(verb) or target.endswith(".signature"))
        assert response.status == 200, (target, parameters, response)
        return response.result

    def cancel_all(self):
        for path in ("/api/v3/openOrders", "/fapi/v1/allOpenOrders", "/fapi/v1/algoOpenOrders"):
            self.send("", "DELETE", path, {"symbol": SYMBOL}, is_signed=True)


def model_complaint(operation, response):
    """Returns None if the response fits the SDK's model."""
    if operation.model is None or operation.target.lower().endswith("klines"):
        return None  # the SDKs' models cannot parse an array of arrays
    try:
        operation.model.from_dict(response.message)
    except ValueError as error:
        return str(error)
    return None


class Walk:
    """Finds the differences of one operation."""

    def __init__(self, connections, operation, row):
        self.connections, self.operation, self.row = connections, operation, row
        key = f"{row.method.upper()} {row.path}" if row.path else operation.name
        self.samples = SAMPLES.get(key.replace("batchOrders", "order") if operation.in_batch else key, [usual])
        self.expected_codes = (None, EXPECTED_ERRORS.get(key))

    def prepare(self, sample):
        every = {"recvWindow": 60_000} | sample(self.connections.call)
        return {name: value for name, value in every.items() if name in self.operation.parameters and value is not None}

    def send(self, parameters):
        operation = self.operation
        sent = {"batchOrders": json.dumps([parameters])} if operation.in_batch else parameters
        if operation.is_signed and "recvWindow" not in sent:
            sent = sent | {"recvWindow": 60_000}
        response = self.connections.send(operation.market, operation.verb, operation.target, sent, operation.is_signed)
        if operation.in_batch and response.status == 200 and response.result[0].get("code", 0) < 0:
            response = Response(400, response.result[0], response.message)
        assert response.status == 200 or response.code in self.expected_codes or response.status == 400, (operation.name, parameters, response)
        return response

    def differences(self):
        operation = self.operation
        if operation.weight not in (None, self.row.weight):
            yield Difference(operation.name, "", "other weight", f"{self.row.weight} for {operation.weight}")
        served, refusals = {}, {}  # by parameter: the samples that succeed with it; the response to one that does not
        for sample in self.samples:
            parameters = self.prepare(sample)
            response = self.send(parameters)
            if response.code not in self.expected_codes:
                refusals |= dict.fromkeys(["", *parameters], response)
                continue
            for name in ("", *parameters):
                served.setdefault(name, []).append(sample)
            if response.status == 200 and (complaint := model_complaint(operation, response)):
                yield Difference(operation.name, "", "other response", complaint)
        if "" not in served:
            yield Difference(operation.name, "", "refused", str(refusals[""].result))
            return
        for name in operation.parameters:
            if name in served:
                yield from self.differences_of(name, served[name])
            else:
                assert name in refusals, f"no sample of sdk_samples.py sends {name} to {operation.name}"
                assert operation.market != "wallet" or f"'{name}'" in refusals[name].result["msg"], f"{operation.name} does not refuse {name} by name"
                yield Difference(operation.name, name, "refused", str(refusals[name].result))

    def differences_of(self, name, samples):
        def attempt(sample, value):
            return self.send(self.prepare(sample) | {name: value})

        nonsense = attempt(samples[0], NONSENSE)
        if nonsense.code in self.expected_codes:
            yield Difference(self.operation.name, name, "ignored", f"{NONSENSE} is accepted")
            return
        for value in self.operation.parameters[name]:
            if all(attempt(sample, value).code == nonsense.code for sample in samples):
                yield Difference(self.operation.name, f"{name}={value}", "refused", str(nonsense.result))
        if self.operation.parameters[name] and self.row.method != "get":
            self.connections.cancel_all()  # stay within the limits on open orders


def find_row(table, operation):
    """Returns the operation's row in src/gateway/api/endpoint.cc, or None."""
    for row in table:
        if operation.verb and (row.method, row.path) == (operation.verb.lower(), operation.target):
            return row
        if not operation.verb and row.name == operation.target and is_futures_path(row.path) == (operation.market == "futures"):
            return row
    return None


def unknown_operation(connections, operation):
    response = connections.send(operation.market, operation.verb, operation.target, {}, is_signed=False)
    assert (response.status, response.code) in ((404, -1000), (405, -1000), (400, -1020)), (operation.name, response)
    return Difference(operation.name, "", "refused", str(response.result))


def open_markets(market):
    """Both markets get a trade at 60,000 and two levels on each side, and the taker an isolated long position."""
    market.taker.signed("POST", "/fapi/v1/marginType", symbol=SYMBOL, marginType="ISOLATED")
    for path in ("/api/v3/order", "/fapi/v1/order"):
        for side, price in (("SELL", 60_000), ("SELL", 60_010), ("SELL", 60_020), ("BUY", 59_990), ("BUY", 59_980)):
            market.maker.signed("POST", path, symbol=SYMBOL, side=side, type="LIMIT", timeInForce="GTC", quantity=1, price=price)
        market.taker.signed("POST", path, symbol=SYMBOL, side="BUY", type="MARKET", quantity=1)


def open_wallet(market):
    """USDT gets a network, and the taker a deposit and an address on the allowlist."""
    operator = Rest(market.exchange.address, market.exchange.keys["admin"])
    account = market.taker.signed("GET", "/api/v3/account")["uid"]
    operator.signed("PUT", "/admin/v1/custody/terms", asset="USDT", network="PLAY", withdrawalFee=1, approvalAbove=1000, addressDelaySeconds=0)
    operator.signed("POST", "/admin/v1/custody/deposit-address", **ADDRESS)
    operator.signed("POST", "/admin/v1/custody/withdrawal-address", accountId=account, **ADDRESS)
    operator.signed("POST", "/admin/v1/custody/deposit", externalId="walk", asset="USDT", network="PLAY", amount=5, accountId=account)


@pytest.fixture(scope="module")
def found(tmp_path_factory):
    settings = tmp_path_factory.mktemp("walk") / "exchange.toml"
    settings.write_text("[limits]\nweight_per_minute = 0\n")
    with contextlib.ExitStack() as stack:
        market = Market(Exchange("--dev-feeds", "--config", str(settings)))
        stack.callback(market.stop)
        open_markets(market)
        open_wallet(market)
        connections = Connections(stack, market.exchange.address, market.exchange.keys["taker"])
        table, operations, differences = endpoint_table(), list(all_operations()), set()
        assert len(operations) > 250
        for operation in operations:
            row = find_row(table, operation)
            differences.update(Walk(connections, operation, row).differences() if row else [unknown_operation(connections, operation)])
        return differences


@dataclasses.dataclass(frozen=True)
class Row:
    """Covers each of its requests with each of its parameters. Both may have the wildcard *."""

    requests: tuple
    parameters: tuple
    outcome: str

    def matches(self, difference):
        """Returns the row's patterns that cover the difference; none if the row does not."""
        requests = [one for one in self.requests if fnmatch.fnmatchcase(difference.request, one)]
        parameters = [one for one in self.parameters if fnmatch.fnmatchcase(difference.parameter, one)]
        return {*requests, *parameters} if requests and parameters and self.outcome == difference.outcome else set()


def listed_rows():
    """Skips the rows of streams, and those whose outcome the walk cannot observe."""
    for line in (ROOT / PAGE).read_text().splitlines():
        cells = [cell.strip() for cell in line.strip("|").split("|")]
        requests = re.findall(r"`((?:[A-Z]+|\*|spot|futures) [^`]+)`", cells[0])
        if line.startswith("|") and requests and cells[2] in OBSERVED_AS:
            assert cells[3], f"{line}: the reason is missing"
            yield Row(tuple(requests), tuple(re.findall(r"`([^`]+)`", cells[1])) or ("",), OBSERVED_AS[cells[2]])


def test_every_difference_is_listed(found):
    rows = list(listed_rows())
    missing = [f"| `{one.request}` | {one.parameter and f'`{one.parameter}`'} | {one.outcome} | {one.evidence} |"
               for one in sorted(found) if not any(row.matches(one) for row in rows)]
    assert not missing, f"serve these, or add them to {PAGE} with their reason:\n" + "\n".join(missing)


def test_nothing_that_is_served_is_listed(found):
    stale = []
    for row in listed_rows():
        used = set().union(*map(row.matches, found))
        if unused := [one for one in (*row.requests, *row.parameters) if one and one not in used]:
            stale.append(f"{', '.join(unused)} in the row of {row.requests[0]}, {row.parameters[0] or 'no parameter'}, {row.outcome}")
    assert not stale, f"remove these from {PAGE}:\n" + "\n".join(stale)
