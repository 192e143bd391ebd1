"""A client sets a countdown and goes silent. Its orders are canceled, even after a failover and across several clusters."""

import json
import time

import pytest
import websockets
from cluster import Cluster
from clusters import Clusters
from exchange import wait_until
from rest import Rest, now_ms

COUNTDOWN = "/api/v3/countdownCancelAll"
SYMBOLS = ("BTCUSDT", "ETHUSDT")
ORDER = {"side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": "1000"}


def open_orders(client, symbols=SYMBOLS):
    return sum(len(client.signed("GET", "/api/v3/openOrders", symbol=symbol)) for symbol in symbols)


async def over_websocket(client):
    values = {"apiKey": client.key, "countdownTime": "1000", "timestamp": str(now_ms())}
    values["signature"] = client.sign("&".join(f"{name}={value}" for name, value in values.items()))
    async with websockets.connect(f"ws://{client.address}/ws-api/v3") as socket:
        await socket.send(json.dumps({"id": 1, "method": "openOrders.cancelAllAfter", "params": values}))
        return json.loads(await socket.recv())


@pytest.fixture
def cluster():
    running = Cluster()
    yield running
    running.stop()


@pytest.fixture
def clusters():
    running = Clusters(nodes=1)
    yield running
    running.stop()


def test_a_countdown_survives_a_failover(cluster):
    silent, alive = (Rest(cluster.address, cluster.keys[name]) for name in ("maker", "taker"))
    for client in (silent, alive):
        client.signed("POST", "/api/v3/order", symbol="BTCUSDT", **ORDER)
    started = time.monotonic()
    for client in (silent, alive):  # the election must finish within the countdown
        assert client.signed("POST", COUNTDOWN, countdownTime=10000) == {"countdownTime": "10000"}
    cluster.kill(cluster.await_leader())
    cluster.await_leader()

    def has_expired():
        alive.signed("POST", COUNTDOWN, countdownTime=60000)
        return not open_orders(silent, ["BTCUSDT"])

    wait_until(has_expired)
    assert time.monotonic() - started > 9.5
    assert silent.signed("GET", "/api/v3/allOrders", symbol="BTCUSDT")[-1]["status"] == "CANCELED"
    assert open_orders(alive, ["BTCUSDT"]) == 1


async def test_a_countdown_applies_to_all_clusters(clusters):
    client = Rest(clusters.edge, clusters.keys["maker"])

    def place():
        for symbol in SYMBOLS:
            client.signed("POST", "/api/v3/order", symbol=symbol, **ORDER)

    place()
    client.signed("POST", COUNTDOWN, countdownTime=60000)
    assert open_orders(client) == 2
    started = time.monotonic()
    assert client.signed("POST", COUNTDOWN, countdownTime=1000) == {"countdownTime": "1000"}
    wait_until(lambda: open_orders(client) < 2)
    assert time.monotonic() - started > 0.9
    wait_until(lambda: not open_orders(client))

    place()
    assert (await over_websocket(client))["result"] == {"countdownTime": "1000"}
    wait_until(lambda: not open_orders(client))

    # An unreachable cluster causes an error instead of being silently skipped.
    clusters.processes["B0"].kill()
    clusters.processes["B0"].wait()
    response = client.call("POST", COUNTDOWN, {"timestamp": now_ms(), "countdownTime": 1000}, signed=True)
    assert response.status_code >= 500, response.text
    for _ in range(2):  # the edge first discovers the failure, then already knows about it
        assert (await over_websocket(client))["status"] >= 500
