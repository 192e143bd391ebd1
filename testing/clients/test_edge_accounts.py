"""A user who knows only an edge registers, logs in and trades ETHUSDT on cluster B with funds that
were deposited on cluster A."""

import itertools
import json
import subprocess
import types
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal

import pytest
import requests
from clusters import Clusters
from documents import OPENAPI, OPENAPI_FUTURES
from exchange import LOCKSTEP, wait_until
from local_processes import free_ports
from rest import Rest, now_ms
from test_long_commands import MANY, ORDERS, cancel_all, rest_orders
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

DEPOSITS = itertools.count(1)
BUY = {"symbol": "ETHUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "price": "100", "quantity": "1"}


class WithAuth(Clusters):
    """The first edge relays to an Auth service; the second does not."""

    def __init__(self, data):
        self.auth = f"127.0.0.1:{free_ports(10)}"
        subprocess.run([LOCKSTEP, "auth", "feed-secret", f"{data}/secret"], check=True, capture_output=True)
        self.auth_arguments = ["auth", "--data", f"{data}/auth", "serve", "--listen", self.auth, "--feed-secret", f"{data}/secret"]
        super().__init__(nodes=1, edges=2, sections=f'[auth]\nservice = "{self.auth}"\nsecret = "{data}/secret"\n')

    def start_edge(self, edge=0):
        if edge > 0:
            super().start_edge(edge)
            return
        self._run("auth", *self.auth_arguments)
        self._run("edge0", "edge", "--coordinator", self.coordinator, "--listen", self.edge, "--auth", self.auth)
        wait_until(lambda: self._responds(f"http://{self.edge}/.well-known/jwks.json"))


class User:
    def __init__(self, clusters):
        self.clusters = clusters
        self.headers = {}
        login = {"name": "olga", "password": "a long enough password"}
        self.auth("POST", "user", login)
        self.headers = {"Authorization": f"Bearer {self.auth('POST', 'login', login)['accessToken']}"}
        key = self.auth("POST", "key", {"permissions": ["READ", "TRADE"]})
        key["apiSecret"] = key["secretKey"]
        self.account = key["accountId"]
        self.rest = Rest(clusters.edge, key)
        for name in "AB":
            node = Rest(clusters.address(name), key)
            wait_until(lambda node=node: node.call("GET", "/api/v3/account", {"timestamp": now_ms()}, signed=True).status_code == 200)

    def auth(self, method, path, body=None):
        response = requests.request(method, f"http://{self.clusters.edge}/auth/v1/{path}", json=body, headers=self.headers, timeout=20)
        assert response.status_code == 200, response.text
        return response.json()

    def deposit(self, cluster, asset, amount):
        operator = Rest(self.clusters.address(cluster), self.clusters.keys["admin"])
        deposit = {"accountId": self.account, "asset": asset, "amount": amount, "source": 1000, "number": next(DEPOSITS)}
        wait_until(lambda: operator.call("POST", "/admin/v1/deposit", {"timestamp": now_ms()} | deposit, signed=True).status_code == 200)

    def free(self, cluster, asset):
        node = Rest(self.clusters.address(cluster), {"apiKey": self.rest.key, "apiSecret": self.rest.secret})
        return sum(Decimal(row["free"]) for row in node.signed("GET", "/api/v3/account")["balances"] if row["asset"] == asset)

    def open_orders(self):
        return self.rest.signed("GET", "/api/v3/openOrders", symbol="ETHUSDT")

    def socket(self):
        return connect(f"ws://{self.clusters.edge}/ws-api/v3", additional_headers=self.headers, proxy=None)


@pytest.fixture(scope="module")
def clusters(tmp_path_factory):
    running = WithAuth(tmp_path_factory.mktemp("auth"))
    yield running
    running.stop()


@pytest.fixture(scope="module")
def user(clusters):
    return User(clusters)


def ask(socket, method, **parameters):
    socket.send(json.dumps({"id": 1, "method": method, "params": parameters}))
    return json.loads(socket.recv(20))


def test_the_session_shows_the_users_own_client(user):
    assert "python-requests" in json.dumps(user.auth("GET", "sessions"))


def test_the_auth_services_errors_pass_through(clusters):
    response = requests.get(f"http://{clusters.edge}/auth/v1/user", timeout=20)
    assert (response.status_code, response.json()["code"]) == (401, -9106)


def test_a_token_in_the_handshake_logs_the_websocket_on(user):
    with user.socket() as socket:
        assert ask(socket, "account.status")["result"]["uid"] == user.account


def test_a_bad_token_in_the_handshake_closes_the_websocket(clusters):
    with connect(f"ws://{clusters.edge}/ws-api/v3", additional_headers={"Authorization": "Bearer wrong"}, proxy=None) as socket:
        refusal = json.loads(socket.recv(20))
        assert (refusal["id"], refusal["status"], refusal["error"]["code"]) == (None, 401, -1002)
        with pytest.raises(ConnectionClosed, match="1008"):
            socket.recv(20)


@pytest.mark.parametrize(("edge", "path", "cause"), [
    (1, "/auth/v1/user", "without --auth"), (1, "/.well-known/jwks.json", "without --auth"), (0, "/auth/v1/feed", "key feed"),
    (0, "/admin/v1/symbols", "to a node"), (0, "/cluster/v1/status", "to a node"), (0, "/sbe", "to a node")])
def test_a_path_that_the_edge_does_not_serve_names_the_cause(clusters, edge, path, cause):
    response = requests.get(f"http://{clusters.edges[edge]}{path}", timeout=20)
    assert response.status_code == 404 and cause in response.json()["msg"]


def test_every_documented_endpoint_reaches_a_node(clusters):
    with requests.Session() as session:
        for path, methods in (OPENAPI["paths"] | OPENAPI_FUTURES["paths"]).items():
            for method in methods.keys() & {"get", "post", "put", "delete"}:
                assert session.request(method, f"http://{clusters.edge}{path}", timeout=20).status_code != 404, path


def test_concurrent_orders_that_count_on_the_same_free_balance_are_all_funded(user):
    user.deposit("A", "USDT", 10_000)
    user.deposit("B", "USDT", 60)
    before = len(user.open_orders())

    def place(_):
        return requests.post(f"http://{user.clusters.edge}/api/v3/order", data=BUY, headers=user.headers, timeout=20)

    with ThreadPoolExecutor(3) as pool:
        responses = list(pool.map(place, range(3)))
    assert [response.status_code for response in responses] == [200] * 3, [response.text for response in responses]
    assert len(user.open_orders()) == before + 3


@pytest.fixture
def poor_on_b(user):
    """Leaves the user without open orders, with plenty of funds on A and none on B."""
    user.rest.call("DELETE", "/api/v3/openOrders", {"timestamp": now_ms(), "symbol": "ETHUSDT"}, signed=True)
    operator = Rest(user.clusters.address("B"), user.clusters.keys["admin"])
    for asset, amount in (("USDT", 10_000), ("ETH", 10)):
        user.deposit("A", asset, amount)
        if free := user.free("B", asset):
            operator.signed("POST", "/admin/v1/transfer", accountId=user.account, asset=asset, amount=free, to="A")
    wait_until(lambda: not any(pair["open"] for pair in operator.signed("GET", "/admin/v1/transfers")["clusters"]))
    return user


def signed(user, **parameters):
    parameters |= {"apiKey": user.rest.key, "timestamp": now_ms()}
    return parameters | {"signature": user.rest.sign("&".join(f"{name}={value}" for name, value in sorted(parameters.items())))}


def test_a_signed_order_on_the_websocket_api_is_funded_and_placed_once(poor_on_b):
    order = signed(poor_on_b, **BUY, recvWindow=60_000)
    with connect(f"ws://{poor_on_b.clusters.edge}/ws-api/v3", proxy=None) as socket:
        first, again = (ask(socket, "order.place", **order) for _ in range(2))
    assert first["result"]["status"] == "NEW" and again["result"] == first["result"]
    assert len(poor_on_b.open_orders()) == 1


def test_pipelined_orders_of_a_logged_on_websocket_are_each_placed_once(poor_on_b):
    poor_on_b.deposit("B", "USDT", 60)
    with poor_on_b.socket() as socket:
        for number in range(3):
            socket.send(json.dumps({"id": number, "method": "order.place", "params": BUY}))
        responses = [json.loads(socket.recv(20)) for _ in range(3)]
    assert {response["id"]: response["status"] for response in responses} == dict.fromkeys(range(3), 200), responses
    assert len(poor_on_b.open_orders()) == 3


def test_an_order_that_all_wallets_cannot_cover_gets_the_usual_rejection(poor_on_b):
    with poor_on_b.socket() as socket:
        response = ask(socket, "order.place", **BUY | {"quantity": "5000"})
    assert (response["status"], response["error"]) == (400, {"code": -2010, "msg": "Account has insufficient balance for requested action."})


def test_a_batch_gets_both_assets_and_places_each_order_once(poor_on_b):
    poor_on_b.deposit("B", "USDT", 150)
    batch = {"symbol": "ETHUSDT", "batchOrders": json.dumps([BUY, BUY, BUY | {"side": "SELL", "price": "200"}, BUY])}
    response = requests.post(f"http://{poor_on_b.clusters.edge}/api/v3/batchOrders", data=batch, headers=poor_on_b.headers, timeout=20)
    assert [order.get("status") for order in response.json()] == ["NEW"] * 4, response.text
    assert len(poor_on_b.open_orders()) == 4


def test_a_client_that_a_node_throttles_gets_429_from_the_edge():
    limited = Clusters(nodes=1, names="A", sections="[customers]\nmessages_per_second = 1\n")
    try:
        maker = Rest(limited.edge, limited.keys["maker"])
        with ThreadPoolExecutor(16) as pool:
            responses = pool.map(lambda price: maker.call("POST", "/api/v3/order", BUY | {"symbol": "BTCUSDT", "price": price, "timestamp": now_ms()}, signed=True),
                                 range(100, 116))
            assert {response.status_code for response in responses} == {200, 429}
    finally:
        limited.stop()


def test_an_order_that_goes_directly_to_a_node_is_funded(poor_on_b):
    response = requests.post(f"http://{poor_on_b.clusters.address('B')}/api/v3/order", data=BUY, headers=poor_on_b.headers, timeout=20)
    assert response.json().get("status") == "NEW", response.text


@pytest.mark.parametrize("target", ["A", "B", "NOWHERE"])
def test_a_header_moves_no_funds(poor_on_b, target):
    headers = poor_on_b.headers | {"X-Lockstep-Fetch": f"{target} USDT 100"}
    response = requests.post(f"http://{poor_on_b.clusters.address('A')}/api/v3/order", data=BUY, headers=headers, timeout=20)
    assert response.status_code == 400 and "cluster" in response.json()["msg"]


WORKING = {"symbol": "ETHUSDT", "workingType": "LIMIT", "workingSide": "BUY", "workingPrice": "100", "workingQuantity": "1", "workingTimeInForce": "GTC"}
PENDING = {"pendingType": "LIMIT", "pendingSide": "SELL", "pendingPrice": "200", "pendingTimeInForce": "GTC"}
OCO = {"symbol": "ETHUSDT", "side": "BUY", "quantity": "1", "belowType": "LIMIT_MAKER", "belowPrice": "100",
       "aboveType": "STOP_LOSS_LIMIT", "aboveStopPrice": "120", "abovePrice": "121", "aboveTimeInForce": "GTC"}


@pytest.fixture(scope="module")
def last_price(clusters):
    """A stop order needs a last price."""
    for account, side in (("maker", "SELL"), ("taker", "BUY")):
        Rest(clusters.edge, clusters.keys[account]).signed("POST", "/api/v3/order", **BUY | {"side": side, "price": "110"})


@pytest.mark.usefixtures("last_price")
@pytest.mark.parametrize("on_socket", [False, True])
@pytest.mark.parametrize(("kind", "parameters"), [("oto", WORKING | PENDING | {"pendingQuantity": "1"}), ("opo", WORKING | PENDING), ("oco", OCO)])
def test_an_order_list_is_funded(poor_on_b, kind, parameters, on_socket):
    if on_socket:
        with poor_on_b.socket() as socket:
            response = ask(socket, f"orderList.place.{kind}", **parameters)
            assert response["status"] == 200, response
    else:
        poor_on_b.rest.signed("POST", f"/api/v3/orderList/{kind}", **parameters)
    assert len(poor_on_b.open_orders()) == 2


def test_cancel_replace_needs_only_what_the_cancel_does_not_free(poor_on_b):
    surplus = poor_on_b.free("A", "USDT") - 300
    Rest(poor_on_b.clusters.address("A"), poor_on_b.clusters.keys["admin"]).signed(
        "POST", "/admin/v1/withdrawal", accountId=poor_on_b.account, asset="USDT", amount=surplus, source=1000, number=next(DEPOSITS))
    first = poor_on_b.rest.signed("POST", "/api/v3/order", **BUY)
    replace = BUY | {"cancelReplaceMode": "STOP_ON_FAILURE"}
    second = poor_on_b.rest.signed("POST", "/api/v3/order/cancelReplace", **replace | {"cancelOrderId": first["orderId"], "quantity": "2"})
    with poor_on_b.socket() as socket:
        third = ask(socket, "order.cancelReplace", **replace | {"cancelOrderId": second["newOrderResponse"]["orderId"], "quantity": "3"})
    assert (third["result"]["cancelResult"], third["result"]["newOrderResult"]) == ("SUCCESS", "SUCCESS")
    assert ([Decimal(order["origQty"]) for order in poor_on_b.open_orders()], poor_on_b.free("B", "USDT")) == ([3], 0)


def quote_on_a(clusters, count, **fields):
    rest_orders(f"127.0.0.1:{clusters.http['A', 0] + 1}", clusters.keys["maker"], count, **fields)
    return Rest(clusters.edge, clusters.keys["maker"])


@pytest.mark.parametrize("count", [ORDERS, MANY])
def test_a_long_cancel_all_has_one_response_through_the_edge(clusters, count):
    maker, timestamp = quote_on_a(clusters, count), now_ms()
    while (response := cancel_all(maker, timestamp)).status_code == 503:
        pass
    if response.status_code == 409 and count == MANY:  # on a busy machine, the edge has repeated the request
        assert response.json()["msg"].startswith(f"All {count} orders")
    else:
        assert len({order["orderId"] for order in response.json()}) == count
    while (response := maker.call("GET", "/api/v3/openOrders", {"symbol": "BTCUSDT", "timestamp": now_ms()}, signed=True)).status_code == 503:
        pass  # the query waits for history, which may take longer than the edge does
    assert response.json() == []


def test_a_long_cancel_all_on_the_edges_websocket(clusters):
    maker = types.SimpleNamespace(rest=quote_on_a(clusters, 6 * ORDERS))
    with connect(f"ws://{clusters.edge}/ws-api/v3", max_size=None, proxy=None) as socket:
        assert len(ask(socket, "openOrders.cancelAll", **signed(maker, symbol="BTCUSDT"))["result"]) == 6 * ORDERS


@pytest.mark.parametrize(("method", "path", "more"), [("DELETE", "orders", {}), ("PUT", "status", {"status": "DISABLED"})])
def test_the_coordinator_counts_all_parts_of_a_cancel_or_freeze(clusters, method, path, more):
    maker, operator = quote_on_a(clusters, ORDERS), Rest(clusters.coordinator, clusters.keys["admin"])
    number = operator.signed(method, f"/coordinator/v1/account/{path}", accountId=1, **more)["number"]
    operator.signed("PUT", "/coordinator/v1/account/status", accountId=1, status="ACTIVE")
    wait_until(lambda: operator.signed("GET", "/coordinator/v1/actions")["actions"] == [])
    action = next(one for one in operator.signed("GET", "/coordinator/v1/actions", all=True)["actions"] if one["number"] == number)
    assert [(one["state"], one["response"]["cancelledOrders"]) for one in action["clusters"]] == [("DONE", ORDERS), ("DONE", 0)]
    assert maker.signed("GET", "/api/v3/openOrders") == []


@pytest.mark.parametrize("transport", ["rest", "socket"])
def test_orders_that_need_funds_are_placed_while_their_symbol_migrates(clusters, user, transport):
    def place(quantity):
        order = BUY | {"price": "1", "quantity": str(quantity)}
        placed = user.rest.signed("POST", "/api/v3/order", **order) if transport == "rest" else ask(socket, "order.place", **order)
        assert placed.get("result", placed).get("status") == "NEW", placed

    # Each order needs all the free funds, wherever they are.
    with user.socket() as socket, ThreadPoolExecutor(1) as pool:
        user.deposit("A", "USDT", 10)
        place((user.free("A", "USDT") + user.free("B", "USDT")) // 1)
        for to in "ABAB":
            migration = pool.submit(clusters.admin, "symbol", "move", "ETHUSDT", "--to", to)
            for cluster in itertools.takewhile(lambda _, migration=migration: not migration.done(), "AB" * 20):
                user.deposit(cluster, "USDT", 10)
                place(10)
            migration.result()
    user.rest.signed("DELETE", "/api/v3/openOrders", symbol="ETHUSDT")
