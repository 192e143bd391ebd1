"""Markets are delisted and an asset is renamed over two clusters, with migrations, outages and transfers in flight."""

import json
from decimal import Decimal

import ccxt
import pytest
import requests
from clusters import Clusters
from custody import name_custody_cluster
from customer_venue import admin
from exchange import replaced, wait_until
from rest import Rest, now_ms

FAR_AHEAD_MS = 4_000_000_000_000
SCHEDULE = "/sapi/v1/spot/delist-schedule"


@pytest.fixture(scope="module")
def clusters():
    running = Clusters(nodes=1)
    name_custody_cluster(running, "A")
    yield running
    running.stop()


def run(clusters, command, code=0, at=None):
    done = admin(clusters.address(at) if at else clusters.coordinator, clusters.keys["admin"], command, code)
    return done.stdout + done.stderr


def balances(address, key):
    rows = Rest(address, key).signed("GET", "/api/v3/account")["balances"]
    return {row["asset"]: (Decimal(row["free"]), Decimal(row["locked"])) for row in rows}


def listed(clusters):
    return {one["symbol"]: one for one in requests.get(f"http://{clusters.edge}/api/v3/exchangeInfo", timeout=5).json()["symbols"]}


def test_a_delisting_follows_its_market_and_leaves_nothing_locked(clusters):
    maker = Rest(clusters.edge, clusters.keys["maker"])
    buy = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": 1, "price": 1000}
    order = maker.signed("POST", "/api/v3/order", **buy)
    maker.signed("POST", "/api/v3/order", **buy, icebergQty="0.5")
    assert "lies in the past" in run(clusters, "symbol delist BTCUSDT --at 2020-01-01", 1)
    for symbol in ("BTCUSDT", "ETHUSDT"):
        run(clusters, f"symbol delist {symbol} --at {FAR_AHEAD_MS}")
    announced = [{"delistTime": FAR_AHEAD_MS, "symbols": ["BTCUSDT", "ETHUSDT"]}]
    assert maker.signed("GET", SCHEDULE) == maker.call("GET", SCHEDULE, {}).json() == announced
    assert requests.get(f"http://{clusters.edge}{SCHEDULE}", timeout=5).status_code == 401

    run(clusters, "symbol move BTCUSDT --to B")
    wait_until(lambda: Rest(clusters.address("B"), clusters.keys["maker"]).signed("GET", SCHEDULE) == announced)
    run(clusters, "symbol relist ETHUSDT")
    # The copy that stayed on A still has the old time.
    run(clusters, f"symbol delist BTCUSDT --at {FAR_AHEAD_MS + 1}")
    wait_until(lambda: maker.signed("GET", SCHEDULE) == [{"delistTime": FAR_AHEAD_MS + 1000, "symbols": ["BTCUSDT"]}])
    assert balances(clusters.edge, clusters.keys["maker"])["USDT"][1] == 2000

    assert "status=CLOSED" in run(clusters, "symbol delist BTCUSDT")
    assert balances(clusters.edge, clusters.keys["maker"])["USDT"][1] == 0
    assert maker.signed("GET", SCHEDULE) == []
    run(clusters, "symbol move BTCUSDT --to A")
    assert "is delisted" in run(clusters, "resume --symbol BTCUSDT", 1)
    assert Rest(clusters.coordinator, clusters.keys["admin"]).signed("PUT", "/admin/v1/symbol/status", all=True, status="TRADING", **{"from": "CLOSED"})["complete"]
    wait_until(lambda: listed(clusters)["BTCUSDT"]["status"] == "BREAK")
    assert maker.signed("GET", "/api/v3/order", symbol="BTCUSDT", orderId=order["orderId"])["status"] == "CANCELED"
    assert maker.call("POST", "/api/v3/order", buy | {"timestamp": now_ms()}, signed=True).json()["msg"] == "Market is closed."


def test_a_rename_moves_no_money_while_a_cluster_is_down_and_transfers_are_in_flight(clusters):
    key = clusters.keys["taker"]
    account = Rest(clusters.edge, key).signed("GET", "/api/v3/account")["uid"]
    deposit = f"custody deposit MATIC PLAY 100 --id tx --account {account}"
    run(clusters, "asset create MATIC --scale 8 --id 20")
    run(clusters, "custody terms MATIC PLAY")
    run(clusters, deposit)
    run(clusters, f"deposit {account} MATIC 10 --source 9 --number 1 --cluster B")

    def settle():
        wait_until(lambda: all(pair["open"] == 0 for name in "AB" for pair in json.loads(run(clusters, "--json transfers", at=name))["clusters"]))
        return [{name: free for name, (free, _) in balances(clusters.address(cluster), key).items() if name in ("MATIC", "POL", "POL2")} for cluster in "AB"]

    # Only A has the new name: B's transfer arrives, and A's returns.
    run(clusters, "asset rename MATIC POL", at="A")
    run(clusters, f"transfer {account} MATIC 1 --to A", at="B")
    run(clusters, f"transfer {account} POL 2 --to B", at="A")
    assert settle() == [{"POL": 101}, {"MATIC": 9}]
    run(clusters, "symbol create MATICUSDT --base MATIC --quote USDT --price-scale 4 --quantity-scale 1 --id 20 --cluster A")
    assert "UNKNOWN_ASSET" in run(clusters, "symbol move MATICUSDT --to B", 1)

    clusters.kill("B0")
    assert "cluster B: PENDING" in run(clusters, "asset rename MATIC POL2", 1)
    assert "former name of POL2" in run(clusters, "asset create MATIC --scale 8 --id 21", 1)
    assert "alreadyApplied=true" in run(clusters, deposit)
    run(clusters, f"transfer {account} MATIC 4 --to B", at="A")
    clusters.start(("B", 0))
    clusters.await_leader("B")
    wait_until(lambda: clusters.admin("actions") == "none\n")
    # The transfer and the rename race to B.
    assert settle() in ([{"POL2": 97}, {"POL2": 13}], [{"POL2": 101}, {"POL2": 9}])
    assert [one["assetId"] for one in json.loads(run(clusters, "--json asset list --cluster B")) if one["assetId"] >= 20] == [20]
    run(clusters, "symbol move MATICUSDT --to B")
    assert "nothing differs" in run(clusters, "reconcile").lower()


def test_a_delisted_market_does_not_hide_its_successor_from_ccxt(clusters):
    market = "--base NEW --quote USDT --price-scale 4 --quantity-scale 1"
    run(clusters, "asset create OLD --scale 8 --id 30")
    run(clusters, "asset rename OLD NEW")
    run(clusters, f"symbol create NEWUSDT {market} --id 30 --cluster A")
    run(clusters, f"symbol create OLDUSDT {market} --id 31 --cluster A")
    run(clusters, "symbol delist OLDUSDT")
    wait_until(lambda: listed(clusters).get("OLDUSDT", {}).get("status") == "BREAK")
    client = ccxt.binance({"options": {"fetchMarkets": ["spot"]}})
    client.urls["api"] = replaced(client.urls["api"], clusters.edge)
    markets = client.load_markets()
    assert [(markets[name]["id"], markets[name]["active"]) for name in ("NEW/USDT", "OLD/USDT")] == [("NEWUSDT", True), ("OLDUSDT", False)]
