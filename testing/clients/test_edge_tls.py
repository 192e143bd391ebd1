"""An edge in front of clusters whose nodes use TLS. The edge works with trusted certificates, and
sends nothing to nodes with untrusted ones."""

import asyncio

import pytest
import requests
from binance import AsyncClient, BinanceSocketManager
from clusters import Clusters
from exchange import ccxt_at, wait_until, write_certificate
from rest import Rest, now_ms

SYMBOLS = {"BTCUSDT": "60000", "ETHUSDT": "3000"}


@pytest.fixture(scope="module")
def certificates(tmp_path_factory):
    """A certificate for the nodes, and an unrelated one."""
    directories = {name: str(tmp_path_factory.mktemp(name)) for name in ("nodes", "stranger")}
    for name, directory in directories.items():
        write_certificate(directory, name)
    return directories


async def test_an_edge_in_front_of_tls_nodes(certificates):
    clusters = await asyncio.to_thread(Clusters, nodes=1, certificate=certificates["nodes"])
    try:
        nodes = requests.get(f"http://{clusters.coordinator}/coordinator/v1/nodes", timeout=5).json()["nodes"]
        assert [node["role"] for node in nodes] == ["LEADER", "LEADER"]
        maker = ccxt_at(clusters.edge, clusters.keys["maker"])
        AsyncClient.API_URL = f"http://{clusters.edge}/api"
        AsyncClient.WS_API_URL = f"ws://{clusters.edge}/ws-api/v3"
        BinanceSocketManager.STREAM_URL = f"ws://{clusters.edge}/"
        taker = await AsyncClient.create(clusters.keys["taker"]["apiKey"], clusters.keys["taker"]["apiSecret"])
        try:
            async with BinanceSocketManager(taker).multiplex_socket([f"{symbol.lower()}@trade" for symbol in SYMBOLS]) as socket:
                for symbol, price in SYMBOLS.items():
                    data = {}
                    # This client does not show when a subscription is complete, so the first trades may be missed.
                    for _ in range(10):
                        assert (await maker.create_order(symbol.replace("USDT", "/USDT"), "limit", "sell", 0.01, float(price)))["status"] == "open"
                        # Over the WebSocket API.
                        taken = await taker.ws_create_order(symbol=symbol, side="BUY", type="LIMIT", timeInForce="GTC", quantity="0.01", price=price)
                        assert taken["status"] == "FILLED"
                        while data.get("s") != symbol:
                            try:
                                data = (await asyncio.wait_for(socket.recv(), 3))["data"]
                            except TimeoutError:
                                break
                        if data.get("s") == symbol:
                            break
                    assert float(data["p"]) == float(price)
        finally:
            await maker.close()
            await taker.close_connection()
    finally:
        clusters.stop()


def test_nodes_with_an_untrusted_certificate_receive_nothing(certificates):
    clusters = Clusters(nodes=1, certificate=certificates["nodes"], ca=f"{certificates['stranger']}/chain.pem")
    try:
        client = Rest(clusters.edge, clusters.keys["maker"])
        order = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": "1000"}
        reason = f"tls: https://{clusters.address('A')} is refused: certificate verify failed"

        def is_refused_for_its_certificate():
            """The edge connects only for a request, and gives up after a second. A busy node may not have shown its certificate by then."""
            response = client.call("POST", "/api/v3/order", {"timestamp": now_ms(), **order}, signed=True)
            assert response.status_code == 503 and "nothing was done" in response.json()["msg"], response.text
            return reason in (clusters.data / "edge0.log").read_text()

        wait_until(is_refused_for_its_certificate)
        wait_until(lambda: reason in (clusters.data / "coordinator.log").read_text())
        nodes = requests.get(f"http://{clusters.coordinator}/coordinator/v1/nodes", timeout=5).json()["nodes"]
        assert [node["role"] for node in nodes] == ["UNREACHABLE", "UNREACHABLE"]
        # The node is running and has not received the order.
        node = requests.get(f"https://{clusters.address('A')}/metrics", verify=f"{certificates['nodes']}/chain.pem", timeout=5).text
        assert "lockstep_web" in node and client.key not in node
    finally:
        clusters.stop()
