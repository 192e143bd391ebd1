"""A cluster on the release with rules 7 has open positions and an insurance fund in deficit. The test upgrades it to this version under
load, and activates rules 8 as docs/reference/older-releases.md describes."""

import contextlib
import re
import subprocess
import threading
from decimal import Decimal

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import LOCKSTEP, wait_until
from futures import Feeds, accepts_orders, open_contract
from rest import Rest, now_ms
from test_upgrade import TIMEOUT_SETTINGS, unpack


class RetryingFeeds(Feeds):
    def post(self):
        while not self.stopped.is_set():
            with contextlib.suppress(requests.RequestException):
                super().post()


@pytest.fixture
def cluster(tmp_path):
    running = Cluster(unpack("7f5ade4", tmp_path), TIMEOUT_SETTINGS, ["--dev-feeds"])
    yield running
    running.stop()


@pytest.fixture
def feeds(cluster):
    wait_until(lambda: cluster.run_command("upgrade") == 0 and requests.get(f"http://{cluster.address}/cluster/v1/status", timeout=5).json().get("rules") == 7, TIMEOUT_S)
    open_contract(cluster.address, cluster.data / "keys", 60_000)
    running = RetryingFeeds(cluster.address, cluster.data / "keys", 60_000)
    yield running
    running.stop()


def order(trader, side, price, quantity=1, **more):
    return trader.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price, **more)


def position_of(trader):
    rows = trader.signed("GET", "/fapi/v2/positionRisk", symbol="BTCUSDT")
    return sum(Decimal(row["positionAmt"]) for row in rows)


def wallet_of(trader):
    return Decimal(trader.signed("GET", "/fapi/v3/balance")[0]["balance"])


def metric(cluster, name):
    text = requests.get(f"http://127.0.0.1:{cluster.http[cluster.await_leader()]}/metrics", timeout=5).text
    return float(re.search(rf"^{name} (\S+)$", text, re.MULTILINE)[1])


def doctor(cluster):
    return subprocess.run([LOCKSTEP, "doctor", "--node", f"127.0.0.1:{cluster.http[0]}"], capture_output=True, text=True).stdout


def move_index(cluster, feeds, price):
    feeds.price = price
    wait_until(lambda: Decimal(requests.get(f"http://{cluster.address}/fapi/v1/premiumIndex?symbol=BTCUSDT", timeout=5).json()["indexPrice"]) == price, TIMEOUT_S)


def open_leveraged_long(maker, taker):
    """The taker is long 1 BTC with an equity of 1,300 USDT, so it is bankrupt at 58,700."""
    taker.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1_330, type=1)
    order(maker, "SELL", 60_000)
    order(taker, "BUY", 60_000)
    assert position_of(taker) == 1


def replace_programs_under_load(cluster):
    stopped, acknowledged = threading.Event(), []
    rest = Rest(cluster.address, cluster.keys["maker"])

    def trade():
        while not stopped.wait(0.02):
            with contextlib.suppress(requests.RequestException):
                parameters = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "IOC", "quantity": 0.001, "price": 59_000, "timestamp": now_ms()}
                acknowledged.extend([True] * rest.call("POST", "/fapi/v1/order", parameters, signed=True).ok)

    def await_more_orders():
        before = len(acknowledged)
        wait_until(lambda: len(acknowledged) > before + 5, TIMEOUT_S)

    load = threading.Thread(target=trade)
    load.start()
    try:
        old = set(MEMBERS)
        while old:
            member = min(old - {cluster.await_leader()} or old)
            old.remove(member)
            assert cluster.shut_down(member) == 0, cluster.tail()
            cluster.programs[member] = LOCKSTEP
            cluster.start(member)
            wait_until(lambda: cluster.serves(member) and cluster.verify(), TIMEOUT_S)
            await_more_orders()
        wait_until(lambda: "follows rules 7" in doctor(cluster), TIMEOUT_S)
        assert metric(cluster, "lockstep_rules") == 7
        wait_until(lambda: cluster.run_command("upgrade", "--activate") == 0, TIMEOUT_S)
        await_more_orders()
    finally:
        stopped.set()
        load.join()


def test_the_debt_stays_with_the_fund(cluster, feeds):
    maker, taker = (Rest(cluster.address, cluster.keys[name]) for name in ("maker", "taker"))
    maker.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=100_000, type=1)
    taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=50)
    wait_until(lambda: accepts_orders(maker), TIMEOUT_S)
    # The empty insurance fund takes over the position at 58,700 and sells it at 57,000.
    open_leveraged_long(maker, taker)
    order(maker, "BUY", 57_000)
    move_index(cluster, feeds, 57_000)
    wait_until(lambda: position_of(maker) == 0, TIMEOUT_S)
    move_index(cluster, feeds, 60_000)
    open_leveraged_long(maker, taker)

    replace_programs_under_load(cluster)

    assert metric(cluster, "lockstep_rules") >= 8
    assert "follows rules" not in doctor(cluster)
    assert (position_of(maker), position_of(taker)) == (-1, 1)
    wait_until(lambda: metric(cluster, "lockstep_fund_debt") == 1_700, TIMEOUT_S)
    # The same price gap again. The maker is deleveraged at the bankruptcy price, and pays none of the old debt.
    before = wallet_of(maker)
    order(maker, "BUY", 57_000, reduceOnly=True)
    move_index(cluster, feeds, 57_000)
    wait_until(lambda: position_of(maker) == 0, TIMEOUT_S)
    assert wallet_of(maker) - before == 1_300
    wait_until(lambda: metric(cluster, "lockstep_fund_debt") == 1_700, TIMEOUT_S)
    maker.signed("POST", "/fapi/v1/fundPayment", symbol="BTCUSDT", amount=1_700)
    wait_until(lambda: metric(cluster, "lockstep_fund_debt") == 0, TIMEOUT_S)
    wait_until(cluster.verify, TIMEOUT_S)
