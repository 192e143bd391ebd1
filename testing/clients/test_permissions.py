"""Tries every request on every port with every kind of credential, and compares the outcome with docs/reference/permissions.md.

The tests share one exchange, and the last one sends what is allowed, which leaves nothing intact."""

import dataclasses
import functools
import json
import struct

import pytest
from binary_client import COMMANDS, REQUEST_ID, SAMPLES, BinaryClient, error_of, template_of
from customer_venue import open_venue
from exchange import LOCKSTEP, wait_until
from fix_client import FixClient
from permission_ports import ADMIN, COORDINATOR, NODE, OWN_QUERIES, PERMISSIONS, TRADING, Operation, binary_port, fix_port, http_port, websocket_port
from permission_venue import SECRET, PermissionVenue
from rest import Rest
from service_host import run
from test_openapi_auth import PASSWORD

CUSTOMER_PORTS = ("REST", "WebSocket API", "binary", "standard FIX", "Binance's FIX", "edge", "edge's WebSocket API")
PORTS = (*CUSTOMER_PORTS, "admin API", "cluster API", "Coordinator")
# A Coordinator refuses these for everybody (docs/operate/clusters.md).
NOT_RELAYED = ("/account/fees", "/account/group", "/fees/tier", "/v1/fees", "/transfer", "/transfers", "/transfers/in", "/transfers/end",
               "/transfers/out", "/transfers/shortfalls", "/v1/terms", "/moves/step", "/moves/import")


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    with open_venue(tmp_path_factory.mktemp("auth"), PermissionVenue) as running:
        running.open()
        yield running


def binary_address(venue):
    return f"127.0.0.1:{venue.http['A', 0] + 1}"


def attempts(venue, port, credential):
    def values(operation):
        return venue.values_of(operation.method, operation.path, operation.names, operation.required)

    def coordinator_values(operation):
        # The Coordinator forwards a request before anybody checks its key, so the request must name a cluster that exists.
        is_forwarded = operation.path.endswith(("/symbol", "/symbols"))
        return values(operation) | ({"cluster": "A", "symbolId": 9} if is_forwarded else {})

    def fix(is_binance):
        return fix_port(venue.fix_address(("A", 0)), venue.fix_market_address(("A", 0)), is_binance, SECRET, venue.fix[is_binance].sender, credential)

    own_paths = {(one.method, one.path.replace("/coordinator/", "/admin/")) for one in COORDINATOR}
    relayed = [one for one in ADMIN if (one.method, one.path) not in own_paths and not one.path.endswith(NOT_RELAYED) and (one.method, one.path) != ("POST", "/admin/v1/account")]
    fields = {"symbol": 1, "orderId": venue.order, "cancelOrderId": venue.order, "orderListId": venue.order_list, "targetAccount": venue.owner}
    return {
        "REST": lambda: http_port(venue.node, "Trading API", TRADING, values, credential),
        "WebSocket API": lambda: websocket_port(venue.node, values, credential),
        "binary": lambda: binary_port(binary_address(venue), fields, credential),
        "standard FIX": functools.partial(fix, False),
        "Binance's FIX": functools.partial(fix, True),
        "edge": lambda: http_port(venue.edge, "Trading API", TRADING, values, credential),
        "edge's WebSocket API": lambda: websocket_port(venue.edge, values, credential),
        "admin API": lambda: http_port(venue.node, "Operators' API", ADMIN, values, credential),
        "cluster API": lambda: http_port(venue.member, "Operators' API", NODE, values, credential),
        "Coordinator": lambda: http_port(venue.coordinator, "Operators' API", [*relayed, *COORDINATOR, Operation("GET", "/metrics")], coordinator_values, credential),
    }[port]()


def wrong_outcomes(venue, port, credentials, is_allowed):
    """Sends the attempts that the manual allows, or those that it forbids."""
    wrong, count = [], 0
    for name, credential in credentials.items():
        for attempt in attempts(venue, port, credential):
            if attempt.is_allowed == is_allowed:
                is_refused, response = attempt.send()
                count += 1
                if is_refused == is_allowed:
                    wrong.append(f"{name}: {attempt.name}: {response[:200]}")
    print(f"{port}: {count} {'allowed' if is_allowed else 'forbidden'} attempts")
    assert count > 0
    return wrong


@pytest.mark.parametrize("port", PORTS)
def test_what_the_manual_forbids_is_refused_and_changes_nothing(venue, port):
    before = venue.read_everything()
    wrong = wrong_outcomes(venue, port, venue.credentials | venue.neighbours, False)
    assert not wrong, "\n".join(wrong)
    assert venue.read_everything() == before


@pytest.mark.parametrize("port", CUSTOMER_PORTS)
def test_other_accounts_neither_see_nor_change_the_owner_and_a_frozen_one_changes_nothing(venue, port):
    before = venue.read_owner(), venue.read_account(venue.frozen)
    for name, credential in venue.neighbours.items():
        for attempt in attempts(venue, port, credential):
            # A FIX response, and the response to a cancel, repeat the client order id that the request has named.
            response = attempt.send()[1]
            assert SECRET not in response or "FIX" in port, f"{name}: {attempt.name}: {response}"
    assert (venue.read_owner(), venue.read_account(venue.frozen)) == before


def test_no_port_has_a_way_around(venue):
    """An edge serves no operator, a Coordinator relays only what the manual says, and the binary port has no other messages or queries."""
    admin = venue.credentials["ADMIN"]
    before = venue.read_everything()

    def values(operation):
        return venue.values_of(operation.method, operation.path, operation.names, operation.required)

    for address, operations in ((venue.edge, ADMIN + NODE[:-1]), (venue.coordinator, [one for one in ADMIN if one.path.endswith(NOT_RELAYED)])):
        for attempt in http_port(address, "Operators' API", operations, values, admin):
            assert attempt.send()[1].startswith('{"code":-'), attempt.name
    key = venue.new_key("owner --permissions READ,TRADE,TRANSFER,WITHDRAW,FEED,ADMIN --address 127.0.0.1")
    wait_until(lambda: Rest(venue.node, key).call("POST", "/fapi/v1/listenKey", {}).ok)
    known = {sample.template for name, sample in SAMPLES.items() if name in (*COMMANDS, "Logon", "Logout", "Heartbeat", "ResendRequest", "Subscribe", "FeedResendRequest")}
    with BinaryClient(binary_address(venue), key) as client:
        for template in set(range(128)) - known:
            frame = bytearray(COMMANDS["Deposit"].encode())
            struct.pack_into("<H", frame, 8, template)
            assert error_of(client.ask(bytes(frame))[-1]) == "UNKNOWN_TEMPLATE", template
    with BinaryClient(binary_address(venue), venue.neighbours["another account"].key) as client:
        for kind in set(range(32)) - set(OWN_QUERIES):
            query = COMMANDS["Query"].encode(kind=kind, orderId=venue.owner)
            rows = [frame for frame in client.ask(query, "QueryEnd")[:-1] if query[REQUEST_ID] in frame]
            assert not rows, (kind, template_of(rows[0]))
    assert venue.read_everything() == before


def test_the_tools_read_a_status_with_an_operators_key(venue, tmp_path):
    """127.0.0.1 is not an internal address of this node."""
    (tmp_path / "keys.json").write_text(json.dumps(dict.fromkeys(("maker", "taker", "admin"), venue.staff["SUPPORT"] | {"account": 1})))
    for before, after in ((["cluster"], ["status"]), (["doctor"], [])):
        command = [LOCKSTEP, *before, "--node", venue.member]
        assert "shows only its public status" in run(*command, *after, code=1)
        run(*command, "--keys", tmp_path / "keys.json", *after)


def test_a_session_ends_when_its_key_moves_or_loses_what_the_session_needs(venue):
    token = venue.ask_auth("login", name="other", password=PASSWORD)["accessToken"]
    sub = venue.ask_auth("account", token, label="desk")["accountId"]
    for change, cancels in (({"accountId": sub}, False), ({"permissions": ["READ"]}, True)):
        key = venue.new_key("other --permissions READ,TRADE")
        wait_until(lambda: Rest(venue.node, key).call("POST", "/fapi/v1/listenKey", {}).ok)
        with BinaryClient(binary_address(venue), key, cancels) as binary, FixClient(venue.fix_address(("A", 0)), key, target="A") as fix:
            fix.logon()
            venue.ask_auth("key", token, "PUT", apiKey=key["apiKey"], **change)
            assert error_of(binary.until_closed()[-1]) == "BAD_CREDENTIALS"
            assert fix.until_closed()[-1].type == "5"


@pytest.mark.parametrize("port", PORTS)
def test_a_missing_check_would_be_noticed(venue, port):
    """A key that is stronger than the test believes looks like a port that forgets to check."""
    stronger = venue.neighbours["another account"] if port in CUSTOMER_PORTS else venue.credentials["SUPPORT"]
    believed = frozenset(PERMISSIONS) - {"TRADE"}
    assert wrong_outcomes(venue, port, {"planted": dataclasses.replace(stronger, permissions=believed)}, False)


def test_what_the_manual_allows_is_not_refused(venue):
    before = venue.read_owner()
    wrong = []
    for port in PORTS:
        wrong += wrong_outcomes(venue, port, {name: one for name, one in venue.credentials.items() if name != "ADMIN"}, True)
    assert venue.read_account(venue.owner) != before[:3], "the parameters are harmless"
    for port in ("binary", "Coordinator", "admin API", "cluster API"):
        wrong += wrong_outcomes(venue, port, {"ADMIN": venue.credentials["ADMIN"]}, True)
    assert not wrong, "\n".join(wrong)
