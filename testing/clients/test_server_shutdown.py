"""Binance's serverShutdown event, on every kind of WebSocket: from an exchange, a node, an edge, and a node behind an edge."""

import contextlib
import json
import time

import pytest
from cluster import Cluster
from clusters import Clusters
from documents import ASYNCAPI, check
from exchange import wait_until
from futures import open_contract
from local_processes import TIMEOUT_S
from rest import Rest, now_ms
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

MARKET = {"/ws/btcusdt@trade": "shutdown", "/stream?streams=btcusdt@trade": "wrappedShutdown", "/ws?timeUnit=MICROSECOND": "shutdown",
          "/fstream/stream": "wrappedShutdown"}
API = {"/ws-api/v3": "apiShutdown", "/ws-api/v3?timeUnit=MICROSECOND": "apiShutdown"}
# An edge relays these to one node. {} is a listenKey.
FUTURES = {"/ws-fapi/v1": "apiShutdown", "/private/ws/{}": "shutdown", "/private/stream?listenKey={}": "wrappedShutdown", "/fstream/ws/{}": "shutdown",
           "/fstream/stream?streams={}": "wrappedShutdown"}
SUBSCRIBED = {"/ws-api/v3?subscribed": "apiShutdown"}
ALL = MARKET | API | FUTURES | SUBSCRIBED


def ask(socket, method, parameters=None):
    socket.send(json.dumps({"id": 1, "method": method} | ({"params": parameters} if parameters else {})))
    response = json.loads(socket.recv(TIMEOUT_S))
    assert response.get("id") == 1, response
    return response


def open_sockets(stack, address, keys, paths):
    """Each socket has had a response, so a relayed one has reached its node."""
    sockets, trader = {}, Rest(address, keys["taker"])
    for path in paths:
        socket = sockets[path] = stack.enter_context(connect(f"ws://{address}{path.format(trader.key)}"))
        if path in SUBSCRIBED:
            parameters = {"apiKey": trader.key, "timestamp": now_ms()}
            parameters["signature"] = trader.sign("&".join(f"{name}={value}" for name, value in parameters.items()))
            assert ask(socket, "userDataStream.subscribe.signature", parameters)["status"] == 200
        elif "{}" in path:
            assert ask(socket, "SUBSCRIBE", [trader.key])["result"] is None
        else:
            ask(socket, "ping" if "api/" in path else "LIST_SUBSCRIPTIONS")
    return sockets


def assert_warned_once_and_closed(sockets):
    for path, socket in sockets.items():
        message = json.loads(socket.recv(TIMEOUT_S))
        check(ASYNCAPI["components"]["messages"][ALL[path]]["payload"], "asyncapi.yaml", message, path)
        event = message.get("event", message.get("data", message))
        assert event["E"] / (1e6 if "MICROSECOND" in path else 1e3) == pytest.approx(time.time(), abs=3_600), path
        with pytest.raises(ConnectionClosed, match="received 1012"):
            socket.recv(TIMEOUT_S)


def test_an_exchange_and_its_edges_warn_the_clients_that_lose_their_connection():
    with contextlib.ExitStack() as stack:
        clusters = Clusters(nodes=1, edges=2, names="A")
        stack.callback(clusters.stop)
        open_contract(clusters.coordinator, clusters.data / "keys", 60_000, "--cluster", "A", "--id", "3")
        for edge in clusters.edges:
            wait_until(lambda: Rest(edge, clusters.keys["taker"]).call("GET", "/fapi/v1/depth", {"symbol": "BTCUSDT"}).ok)
        direct, staying, leaving = (open_sockets(stack, address, clusters.keys, ALL) for address in (clusters.address("A"), *clusters.edges))

        clusters.processes["edge1"].terminate()
        assert_warned_once_and_closed(leaving)
        assert clusters.processes["edge1"].wait(TIMEOUT_S) == 0

        clusters.processes["A0"].terminate()
        assert_warned_once_and_closed(direct)
        assert_warned_once_and_closed({path: staying[path] for path in FUTURES | SUBSCRIBED})
        assert clusters.processes["A0"].wait(TIMEOUT_S) == 0
        clusters.start(("A", 0))
        clusters.await_leader("A")
        for path in MARKET | API:
            ask(staying[path], "ping" if path in API else "LIST_SUBSCRIPTIONS")


def test_a_leader_and_a_follower_warn_their_clients():
    with contextlib.ExitStack() as stack:
        cluster = Cluster()
        stack.callback(cluster.stop)
        leader = cluster.await_leader()
        for member, paths in (((leader + 1) % 3, MARKET), (leader, ALL)):
            wait_until(lambda: cluster.serves(member))
            sockets = open_sockets(stack, f"127.0.0.1:{cluster.http[member]}", cluster.keys, paths)
            assert cluster.shut_down(member) == 0
            assert_warned_once_and_closed(sockets)
            cluster.start(member)
            wait_until(lambda: cluster.serves(member))
