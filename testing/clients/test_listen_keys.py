"""A listenKey's life on one exchange. test_futures_cluster.py covers several nodes and a failover."""

import json

import pytest
from exchange import Exchange
from rest import Rest
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import connect

TIMEOUT_S = 60


@pytest.fixture
def own_exchange():
    running = Exchange()
    yield running
    assert running.stop() == 0


def listen_key(trader, method):
    return trader.call(method, "/fapi/v1/listenKey", {}).json()


def test_a_listen_key_survives_a_restart_until_it_is_closed(own_exchange):
    trader = Rest(own_exchange.address, own_exchange.keys["taker"])
    assert listen_key(trader, "PUT")["code"] == -1125
    key = listen_key(trader, "POST")["listenKey"]
    assert key != trader.key
    assert Rest(own_exchange.address, {"apiKey": key, "apiSecret": ""}).call("POST", "/fapi/v1/listenKey", {}).status_code == 401

    own_exchange.process.terminate()
    assert own_exchange.process.wait(TIMEOUT_S) == 0
    own_exchange.start()
    trader = Rest(own_exchange.address, own_exchange.keys["taker"])
    url = f"ws://{own_exchange.address}/fstream/private/ws/{key}"
    with connect(url) as socket:
        assert listen_key(trader, "PUT") == listen_key(trader, "POST") == {"listenKey": key}
        assert listen_key(trader, "DELETE") == {}
        event = json.loads(socket.recv(timeout=TIMEOUT_S))
        assert (event["e"], event["listenKey"]) == ("listenKeyExpired", key)
        with pytest.raises(ConnectionClosed, match="1008"):
            socket.recv(timeout=TIMEOUT_S)
    with pytest.raises(InvalidStatus, match="400"):
        connect(url)
    assert listen_key(trader, "POST")["listenKey"] != key


def test_a_keep_alive_that_names_the_api_key_needs_no_stream(own_exchange):
    trader = Rest(own_exchange.address, own_exchange.keys["taker"])
    assert trader.call("PUT", "/fapi/v1/listenKey", {"listenKey": "a" * 64}).json()["code"] == -1125
    assert trader.call("PUT", "/fapi/v1/listenKey", {"listenKey": trader.key}).json() == {"listenKey": trader.key}


def test_an_api_key_in_use_as_a_listen_key_keeps_working(own_exchange):
    trader = Rest(own_exchange.address, own_exchange.keys["taker"])
    with connect(f"ws://{own_exchange.address}/fstream/private/ws/{trader.key}"):
        assert listen_key(trader, "PUT") == {"listenKey": trader.key}
