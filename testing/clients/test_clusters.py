"""Clients that know only one address of a two-cluster deployment: any node redirects them, and an
edge serves them without redirects."""

import asyncio
import json
import subprocess
import time

import pytest
import requests
from binance import AsyncClient, BinanceSocketManager
from clusters import Clusters
from documents import OPENAPI_COORDINATOR, ROOT, check
from exchange import LOCKSTEP, ccxt_at, wait_until
from openapi_spec_validator import validate
from rest import Rest, now_ms

PRICES = {"BTCUSDT": "60000", "ETHUSDT": "3000"}


def order(symbol, side="BUY", quantity="0.01", **more):
    return {"symbol": symbol, "side": side, "type": "LIMIT", "timeInForce": "GTC", "quantity": quantity, "price": PRICES[symbol], **more}


@pytest.fixture(scope="module")
def clusters():
    running = Clusters(nodes=1)
    yield running
    running.stop()


def test_coordinator_responses_match_their_schemas(clusters):
    validate(OPENAPI_COORDINATOR, base_uri=(ROOT / "docs/reference/openapi-coordinator.yaml").as_uri())
    for path in ("map", "nodes", "exchangeInfo", "moves"):
        response = requests.get(f"http://{clusters.coordinator}/coordinator/v1/{path}", timeout=5)
        documented = OPENAPI_COORDINATOR["paths"][f"/coordinator/v1/{path}"]["get"]["responses"]["200"]
        check(documented["content"]["application/json"]["schema"], "openapi-coordinator.yaml", response.json(), path)
    known = requests.get(f"http://{clusters.coordinator}/coordinator/v1/map", timeout=5)
    again = requests.get(known.url, headers={"If-None-Match": known.headers["ETag"]}, timeout=5)
    assert (again.status_code, again.text) == (304, "")


def rest(clusters, address, account="maker"):
    return Rest(address, clusters.keys[account])


def test_curl_follows_the_redirect_to_the_owner(clusters):
    client = rest(clusters, clusters.address("A"))
    command = ["curl", "-sS", "-L", "-H", f"X-MBX-APIKEY: {client.key}", "--data", client.signed_text(**order("ETHUSDT")), f"http://{client.address}/api/v3/order"]
    response = json.loads(subprocess.run(command, check=True, capture_output=True, text=True).stdout)
    assert (response["symbol"], response["status"]) == ("ETHUSDT", "NEW")
    # Resending the same bytes returns the same order.
    assert json.loads(subprocess.run(command, check=True, capture_output=True, text=True).stdout) == response


def test_requests_follows_a_redirect_that_names_the_owner(clusters):
    client = rest(clusters, clusters.address("B"))
    request = {"url": f"http://{client.address}/api/v3/order", "data": client.signed_text(**order("BTCUSDT")), "headers": {"X-MBX-APIKEY": client.key}, "timeout": 10}
    redirect = requests.post(**request, allow_redirects=False)
    assert redirect.status_code == 307
    assert redirect.headers["Location"] == f"http://{clusters.address('A')}/api/v3/order"
    body = redirect.json()
    assert body["cluster"] == "A"
    assert [node["rest"] for node in body["nodes"]] == [f"http://{clusters.address('A')}"]
    assert body["epoch"] == requests.get(f"http://{clusters.coordinator}/coordinator/v1/map", timeout=5).json()["epoch"]
    response = requests.post(**request)
    assert (response.status_code, response.json()["status"], len(response.history)) == (200, "NEW", 1)


async def test_ccxt_trades_through_a_cluster_that_does_not_own_the_symbol(clusters):
    client = ccxt_at(clusters.address("A"), clusters.keys["maker"])
    try:
        placed = await client.create_order("ETH/USDT", "limit", "sell", 0.5, 3500)
        assert placed["status"] == "open"
        assert (await client.fetch_order_book("ETH/USDT"))["asks"][-1][0] == 3500
        assert (await client.cancel_order(placed["id"], "ETH/USDT"))["status"] == "canceled"
    finally:
        await client.close()


def place(client, symbol, price="1000"):
    return client.call("POST", "/api/v3/order", {"timestamp": now_ms(), **order(symbol, price=price)}, signed=True)


def test_operators_reach_the_owner_through_the_coordinator(clusters):
    assert "SET_SYMBOL_STATUS status=HALT" in clusters.admin("symbol", "status", "ETHUSDT", "HALT")
    try:
        assert place(rest(clusters, clusters.edge), "ETHUSDT").status_code == 400
        assert clusters.admin("symbol", "fees", "BTCUSDT", "--maker-fee", "0.0005")
    finally:
        clusters.admin("symbol", "status", "ETHUSDT", "TRADING")


def test_one_admin_action_lists_and_places_a_symbol(clusters):
    # Assets belong to a single cluster.
    subprocess.run([LOCKSTEP, "admin", "--http", clusters.address("B"), "--keys", str(clusters.data / "keys/dev-keys.json"), "asset", "create", "XRP", "--scale", "8"], check=True, capture_output=True)
    clusters.admin("symbol", "create", "XRPUSDT", "--base", "XRP", "--quote", "USDT", "--price-scale", "4", "--quantity-scale", "1", "--id", "3", "--cluster", "B")
    try:
        wait_until(lambda: requests.get(f"http://{clusters.address('A')}/api/v3/depth?symbol=XRPUSDT", timeout=5).status_code == 200)
        wait_until(lambda: "XRPUSDT" in requests.get(f"http://{clusters.address('A')}/api/v3/exchangeInfo", timeout=5).text)
        with pytest.raises(subprocess.CalledProcessError):  # the symbol already has an owner
            clusters.admin("symbol", "create", "XRPUSDT", "--base", "XRP", "--quote", "USDT", "--price-scale", "4", "--quantity-scale", "1", "--id", "3",
                           "--cluster", "A")
    finally:
        clusters.admin("symbol", "displace", "XRPUSDT")
    wait_until(lambda: requests.get(f"http://{clusters.address('B')}/api/v3/depth?symbol=XRPUSDT", timeout=5).status_code == 400)


def test_the_edge_merges_account_wide_queries_across_clusters(clusters):
    edge = rest(clusters, clusters.edge, "taker")
    for symbol in PRICES:
        assert place(edge, symbol).status_code == 200
    assert {one["symbol"] for one in edge.signed("GET", "/api/v3/openOrders")} == set(PRICES)

    def total(address):
        balances = rest(clusters, address, "taker").signed("GET", "/api/v3/account")["balances"]
        return {row["asset"]: float(row["free"]) + float(row["locked"]) for row in balances}

    parts = [total(clusters.address(name)) for name in "AB"]
    assert total(clusters.edge) == {asset: parts[0].get(asset, 0) + parts[1].get(asset, 0) for asset in parts[0] | parts[1]}
    for query in ({}, {"symbols": '["BTCUSDT","ETHUSDT"]'}):
        prices = requests.get(f"http://{clusters.edge}/api/v3/ticker/price", params=query, timeout=5).json()
        assert sorted(one["symbol"] for one in prices) == sorted(PRICES)


def test_the_edge_finds_an_order_list_on_any_cluster(clusters):
    edge = rest(clusters, clusters.edge, "taker")
    entry = {"workingType": "LIMIT", "workingSide": "BUY", "workingPrice": "1000", "workingQuantity": "0.01", "workingTimeInForce": "GTC",
             "pendingType": "LIMIT", "pendingSide": "SELL", "pendingPrice": "2000", "pendingQuantity": "0.01", "pendingTimeInForce": "GTC"}
    placed = [edge.signed("POST", "/api/v3/orderList/oto", symbol=symbol, **entry) for symbol in PRICES]
    for one in placed:
        assert edge.signed("GET", "/api/v3/orderList", orderListId=one["orderListId"])["symbol"] == one["symbol"]
    for path in ("openOrderList", "allOrderList"):
        assert {one["orderListId"] for one in edge.signed("GET", f"/api/v3/{path}")} == {one["orderListId"] for one in placed}
    for one in placed:
        edge.signed("DELETE", "/api/v3/orderList", symbol=one["symbol"], orderListId=one["orderListId"])
    assert edge.signed("GET", "/api/v3/openOrderList") == []


async def test_user_events_from_both_clusters_arrive_on_one_socket(clusters):
    AsyncClient.API_URL = f"http://{clusters.edge}/api"
    AsyncClient.WS_API_URL = f"ws://{clusters.edge}/ws-api/v3"
    keys = clusters.keys["maker"]
    client = await AsyncClient.create(keys["apiKey"], keys["apiSecret"])
    try:
        async with BinanceSocketManager(client).user_socket() as socket:
            for symbol, price in PRICES.items():
                placed = await client.ws_create_order(symbol=symbol, side="BUY", type="LIMIT", timeInForce="GTC", quantity="0.02", price=price)
                while True:
                    message = await asyncio.wait_for(socket.recv(), 10)
                    event = message.get("event", message)
                    if event["e"] == "executionReport":
                        break
                assert (event["s"], event["i"], event["x"]) == (symbol, placed["orderId"], "NEW")
    finally:
        await client.close_connection()


def test_trading_continues_without_the_coordinator(clusters):
    clusters.kill("coordinator")
    try:
        # A node that starts now uses its saved map.
        clusters.kill("A0")
        clusters.start(("A", 0))
        clusters.await_leader("A")
        for address in (clusters.address("A"), clusters.address("B"), clusters.edge):
            for symbol in PRICES:
                response = place(rest(clusters, address), symbol)
                assert response.status_code == 200, (address, symbol, response.text)
    finally:
        clusters.start_coordinator()


def test_a_stopped_cluster_does_not_affect_the_other(clusters):
    edge = rest(clusters, clusters.edge)

    def timed(symbol):
        started = time.monotonic()
        return place(edge, symbol), time.monotonic() - started

    clusters.kill("B0")
    try:
        response, seconds = timed("ETHUSDT")
        assert response.status_code == 503 and "Cluster B" in response.json()["msg"], response.text
        assert seconds < 5  # clients give up after 10 s
        for _ in range(20):
            response, seconds = timed("BTCUSDT")
            assert response.status_code == 200 and seconds < 1, (response.text, seconds)
        account = edge.call("GET", "/api/v3/account", {"timestamp": now_ms()}, signed=True)
        assert (account.status_code, account.headers["X-Lockstep-Missing"]) == (200, "B")
    finally:
        clusters.start(("B", 0))
        clusters.await_leader("B")
    wait_until(lambda: timed("ETHUSDT")[0].status_code == 200)
