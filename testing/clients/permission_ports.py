"""Every request of every port, as the manual lists them, and what docs/reference/permissions.md says that each one needs.

A port yields attempts. Their parameters are real, so that a request that gets past a missing check does harm."""

import dataclasses
import fnmatch
import functools
import hmac
import itertools
import json
import re
import time
import urllib.parse
from collections.abc import Callable

import websocket
from binary_client import COMMANDS, SAMPLES, BinaryClient, error_of
from customer_venue import ROLES
from documents import DOCUMENTS, ROOT, endpoint_table, operations, resolve
from fix_client import FixClient, limit_order, timestamp, unique_name
from local_processes import TIMEOUT_S
from rest import Rest

PERMISSIONS = ("READ", "TRADE", "TRANSFER", "WITHDRAW", "FEED")
MANUAL = (ROOT / "docs/reference/permissions.md").read_text()
OWN_QUERIES = (1, 2, 3, 4, 5, 6, 10)  # the kinds that a client may send
SOURCES = (f"127.1.{high}.{low}" for high in range(250) for low in range(1, 250))  # each has its own rate limit


def needs(section, request):
    """Returns the permissions of which one suffices; none: the request is public."""
    text = MANUAL.partition(f"## {section}\n")[2].partition("\n## ")[0]
    for patterns, need in re.findall(r"^\| (`.*`) \| (.*) \|$", text, re.M):
        if any(fnmatch.fnmatchcase(name, pattern) for name in (request, request.replace("/coordinator/", "/admin/")) for pattern in re.findall("`(.*?)`", patterns)):
            found = set(re.findall("|".join(PERMISSIONS + ROLES), need))
            return found | {"ADMIN"} if found and section == "Operators' API" else found
    raise AssertionError(f"docs/reference/permissions.md has no row for {request}")


@dataclasses.dataclass(frozen=True)
class Credential:
    permissions: frozenset  # that the manual gives it; None: it is invalid
    key: dict | None = None
    token: str | None = None

    def has(self, needed):
        return not needed or bool(needed & (self.permissions or set()))


@dataclasses.dataclass(frozen=True)
class Attempt:
    name: str
    is_allowed: bool
    send: Callable  # returns whether the port has refused the credential, and the response


def signature(key, text):
    return hmac.new(key["apiSecret"].encode(), text.encode(), "sha256").hexdigest()


@dataclasses.dataclass(frozen=True)
class Operation:
    method: str
    path: str
    names: tuple = ()  # of the parameters
    required: tuple = ()
    schemes: tuple = ("apikey", "token")  # none: public

    def is_allowed(self, section, credential):
        if not self.schemes:
            return True
        return ("token" if credential.token else "apikey") in self.schemes and credential.has(needs(section, f"{self.method} {self.path}"))


@functools.cache
def operations_of(*names):
    found = []
    for document in map(DOCUMENTS.get, names):
        for method, path, operation in operations(document):
            parameters = [resolve(one, document) if one.get("$ref", "#")[0] == "#" else {"name": ""} for one in operation.get("parameters", [])]
            schemes = [name.lower() for scheme in operation.get("security", []) for name in scheme]
            for act in ("status", "filters", "fees") if "{act}" in path else ("",):
                found.append(Operation(method.upper(), path.replace("{act}", act), tuple(one["name"] for one in parameters),
                                       tuple(one["name"] for one in parameters if one.get("required") and one["name"] not in ("timestamp", "signature", "act")),
                                       tuple(schemes) if "x-weight" in operation else ("apikey", "token")))
    return [one for one in found if one.path not in ("/healthz", "/leaderz", "/metrics", "/coordinator/v1/map/stream")]


TRADING = operations_of("openapi.yaml", "openapi-futures.yaml")
ADMIN = operations_of("openapi-admin.yaml")
COORDINATOR = operations_of("openapi-coordinator.yaml")
# These have no specification, so their source lists them.
NODE = [Operation(method, path) for method, path in re.findall(r"^//   (GET|POST) +(/cluster\S+)", (ROOT / "src/admin/cluster_handler.h").read_text(), re.M)
        if not path.endswith("/status")] + [Operation("POST", "/node/v1/revocation", ("key",), ("key",)), Operation("GET", "/metrics")]


def http_port(address, section, all_operations, values, credential):
    """`values(operation)` returns its parameters."""
    key = credential.key or {"apiKey": "", "apiSecret": ""}
    session = Rest(address, key, source=next(SOURCES)).session

    def send(operation):
        query, headers = values(operation), {}
        if credential.key and operation.schemes and "listenKey" not in operation.path and (section == "Trading API" or needs(section, f"{operation.method} {operation.path}")):
            query |= {"timestamp": time.time_ns() // 1000, "recvWindow": 60_000}
            query |= {} if section == "Trading API" else {"signedRoute": f"{operation.method} {operation.path}"}
            query["signature"] = signature(key, urllib.parse.urlencode(query))
        if credential.key or credential.token:
            headers = {"Authorization": f"Bearer {credential.token}"} if credential.token else {"X-MBX-APIKEY": key["apiKey"]}
        response = session.request(operation.method, f"http://{address}{operation.path}?{urllib.parse.urlencode(query)}", headers=headers, timeout=TIMEOUT_S)
        return response.status_code in (401, 403) or response.text.startswith(('{"code":-4013', '{"code":-4006')), response.text

    with session:
        for operation in all_operations:
            yield Attempt(f"{operation.method} {operation.path}", operation.is_allowed(section, credential), functools.partial(send, operation))


def websocket_port(address, values, credential):
    by_route = {(one.method, one.path): one for one in TRADING}
    numbers = itertools.count()
    sockets = {}

    def send(path, name, operation):
        parameters = values(operation)
        if credential.key and operation.schemes:
            parameters["apiKey"] = credential.key["apiKey"]
            if "listenKey" not in operation.path:
                parameters |= {"timestamp": time.time_ns() // 1000, "recvWindow": 60_000}
                parameters["signature"] = signature(credential.key, "&".join(f"{name}={value}" for name, value in sorted(parameters.items())))
        elif operation.schemes:
            parameters["timestamp"] = time.time_ns() // 1000
        number = next(numbers)
        if path not in sockets:
            sockets[path] = websocket.create_connection(f"ws://{address}{path}", TIMEOUT_S, http_no_proxy=["*"])
            if credential.token:
                sockets[path].send(json.dumps({"id": "logon", "method": "session.logon", "params": {"accessToken": credential.token}}))
                sockets[path].recv()
        sockets[path].send(json.dumps({"id": number, "method": name, "params": parameters}))
        while (response := json.loads(sockets[path].recv())).get("id") != number:
            pass
        lacks_key = response["status"] == 400 and "'apiKey'" in response["error"]["msg"]
        return response["status"] == 401 or lacks_key, json.dumps(response)

    for endpoint in endpoint_table():
        operation = by_route.get((endpoint.method.upper(), endpoint.path))
        if endpoint.name and (operation or endpoint.name == "userDataStream.subscribe.signature"):
            path = "/ws-fapi/v1" if endpoint.path.startswith("/fapi") else "/ws-api/v3"
            is_allowed = operation.is_allowed("Trading API", credential) if operation else credential.has(needs("Trading API", endpoint.name))
            yield Attempt(f"{path} {endpoint.name}", is_allowed, functools.partial(send, path, endpoint.name, operation or Operation("", "")))
    for one in sockets.values():
        one.shutdown()


def binary_port(address, fields, credential):
    """`fields` replace the samples' values."""
    if not credential.key:
        return
    changes = {"LEVERAGE": 8, "MARGIN_TYPE": 9, "POSITION_MODE": 10, "MARGIN": 11, "WALLET": 12, "FUND": 13}
    messages = [(name, sample.encode(**fields), None) for name, sample in COMMANDS.items() if name not in ("Query", "ChangeHolding")]
    messages += [(f"ChangeHolding {name}", COMMANDS["ChangeHolding"].encode(change=value), None) for name, value in changes.items()]
    messages += [("Query", COMMANDS["Query"].encode(kind=kind, **fields), "QueryEnd") for kind in OWN_QUERIES]
    messages += [("ResendRequest", SAMPLES["ResendRequest"].encode(fromSequence=1), "ResendEnd")]

    def log_on_and_leave():
        with BinaryClient(address, credential.key, cancel_on_disconnect=True) as leaving:
            return leaving.logon_error in ("PERMISSION_DENIED", "BAD_CREDENTIALS"), str(leaving.logon_error)

    def send(frame, last):
        frames = [] if client.logon_error else client.ask(frame, last)
        return client.logon_error == "BAD_CREDENTIALS" or error_of(frames[-1]) == "PERMISSION_DENIED", str(frames)

    with BinaryClient(address, credential.key) as client:
        yield Attempt("Logon", credential.permissions is not None, lambda: (client.logon_error == "BAD_CREDENTIALS", str(client.logon_error)))
        for name, frame, last in messages:
            yield Attempt(name, credential.has(needs("Binary protocol", name)), functools.partial(send, frame, last))
    yield Attempt("Logon cancelOnDisconnect", credential.has(needs("Binary protocol", "Logon cancelOnDisconnect")), log_on_and_leave)


def fix_port(address, market_address, is_binance, order, sender, credential):
    """`order` is the client order id of a resting buy order of 0.01 BTC. `sender` is the name of a session that is logged on."""
    if not credential.key:
        return
    target = "SPOT" if is_binance else "A"
    new = {55: "BTCUSDT", 54: 1, 38: "0.01", 40: 2, 44: 1000, 59: 1}
    if is_binance:
        legs = [(11, unique_name()), *new.items(), (11, unique_name()), *(new | {54: 2, 44: 2000}).items(), (25010, 1), (25011, 3), (25012, 0), (25013, 1)]
        messages = {"XLQ": {6136: "limits"}, "D": {11: unique_name()} | new, "XAK": {11: unique_name(), 41: order, 55: "BTCUSDT", 38: "0.009"},
                    "XCN": {25033: 1, 25034: unique_name(), 41: order, 11: unique_name()} | new, "F": {11: unique_name(), 41: order, 55: "BTCUSDT"},
                    "E": [(25014, unique_name()), (1385, 2), (73, 2), *legs], "q": {11: unique_name(), 55: "BTCUSDT", 530: 1}}
    else:
        messages = {"H": {11: order, 55: "BTCUSDT", 54: 1}, "AF": {584: "all", 585: 7}, "D": limit_order(unique_name(), 1, "0.01", 1000),
                    "G": limit_order(unique_name(), 1, "0.009", 1000) | {41: order}, "F": {11: unique_name(), 41: order, 55: "BTCUSDT", 54: 1, 60: timestamp()},
                    "q": {11: unique_name(), 530: 7, 60: timestamp()}}

    def log_on(client, fields=None):
        client.send_logon({141: "Y"} | (fields or {}))
        response = client.receive()
        return response is None or response.type != "A", repr(response)

    def log_on_and_leave(at, name=None, fields=None):
        with FixClient(at, credential.key, name, target, is_binance) as leaving:
            return log_on(leaving, fields)

    def send(message_type):
        if is_refused:
            return True, logon
        client.send(message_type, messages[message_type])
        responses = repr([client.next(), *client.sync()])
        return bool(re.search(r"NOT_PERMITTED|25016=-1183", responses)), responses

    reads = credential.has(needs("FIX", "Logon"))
    yield Attempt("Logon for market data", credential.permissions is not None, functools.partial(log_on_and_leave, market_address))
    with FixClient(address, credential.key, None, target, is_binance) as client:
        is_refused, logon = log_on(client)
        yield Attempt("Logon", reads, lambda: (is_refused, logon))
        for name in messages:
            yield Attempt(name, reads and credential.has(needs("FIX", name)), functools.partial(send, name))
    if not is_binance:
        yield Attempt("Logon 8013=Y", reads and credential.has(needs("FIX", "Logon 8013=Y")), functools.partial(log_on_and_leave, address, None, {8013: "Y"}))
    if not reads:
        yield Attempt("Logon under the name of an open session", False, functools.partial(log_on_and_leave, address, sender))
