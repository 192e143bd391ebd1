"""A customer's fees, limits and status are the same on every cluster, wherever the operator has set them."""

import subprocess
from decimal import Decimal

import pytest
import requests
from exchange import wait_until
from fix_exchange import FixClusters
from rest import Rest, now_ms
from sleeping_machine import HOUR_S, SleepingMachine

MAKER = 1
ORDER = {"symbol": "BTCUSDT", "type": "LIMIT", "timeInForce": "GTC", "quantity": 1, "price": 1_000}


def at(clusters, cluster, account):
    return Rest(clusters.address(cluster), clusters.keys[account])


def terms_of(clusters, cluster):
    return at(clusters, cluster, "admin").signed("GET", "/admin/v1/terms")["terms"]


def test_a_rebate_follows_its_order_and_a_later_change_comes_back():
    with FixClusters(nodes=1) as clusters:
        at(clusters, "A", "maker").signed("POST", "/api/v3/order", side="SELL", **ORDER)
        at(clusters, "A", "admin").signed("PUT", "/admin/v1/account/fees", accountId=MAKER, makerFee="-0.0001", takerFee="0.0003")
        at(clusters, "A", "admin").signed("PUT", "/admin/v1/fees/tier", tier=1, asset="USDT", volume=500, makerFee=0, takerFee="0.0005")
        clusters.admin("symbol", "move", "BTCUSDT", "--to", "B")
        assert terms_of(clusters, "B") == terms_of(clusters, "A")
        assert [tier["volume"] for tier in at(clusters, "B", "admin").signed("GET", "/admin/v1/fees")] == [500]
        at(clusters, "B", "taker").signed("POST", "/api/v3/order", side="BUY", **ORDER)
        [fill] = at(clusters, "B", "maker").signed("GET", "/api/v3/myTrades", symbol="BTCUSDT")
        assert Decimal(fill["commission"]) < 0

        clusters.kill("coordinator")
        at(clusters, "B", "admin").signed("PUT", "/admin/v1/account/fees", accountId=MAKER, standard=True)
        at(clusters, "A", "admin").signed("PUT", "/admin/v1/account/group", accountId=MAKER, tradeGroupId=3)
        clusters.start_coordinator()
        wait_until(lambda: terms_of(clusters, "A") == terms_of(clusters, "B"))
        assert at(clusters, "B", "maker").signed("GET", "/api/v3/account")["tradeGroupId"] == 3
        assert ",-100," not in terms_of(clusters, "A")


def test_a_status_that_one_node_gets_holds_on_every_cluster():
    with FixClusters(nodes=1) as clusters:
        def set_status(cluster, status):
            at(clusters, cluster, "admin").signed("PUT", "/admin/v1/account/status", accountId=MAKER, status=status)

        def statuses():
            return {at(clusters, cluster, "admin").signed("GET", "/admin/v1/account", accountId=MAKER)["status"] for cluster in "AB"}

        def queued():
            actions = Rest(clusters.coordinator, clusters.keys["admin"]).signed("GET", "/coordinator/v1/actions", all=True)["actions"]
            return [action["parameters"]["status"] for action in actions if action["act"] == "SET_ACCOUNT_STATUS" and action["complete"]]

        at(clusters, "B", "maker").signed("POST", "/api/v3/order", side="SELL", **ORDER | {"symbol": "ETHUSDT"})
        set_status("A", "DISABLED")
        wait_until(lambda: queued() == ["DISABLED"])
        assert statuses() == {"DISABLED"}
        assert at(clusters, "B", "maker").signed("GET", "/api/v3/openOrders") == []

        clusters.kill("coordinator")
        set_status("B", "ACTIVE")
        clusters.start_coordinator()
        wait_until(lambda: queued() == ["DISABLED", "ACTIVE"])
        assert statuses() == {"ACTIVE"}


def test_the_volumes_of_idle_clusters_add_up_to_a_tier(tmp_path, monkeypatch):
    machine = SleepingMachine(tmp_path)
    for name in ("LD_PRELOAD", "LOCKSTEP_TEST_CLOCK"):
        monkeypatch.setenv(name, machine.environment[name])
    with FixClusters(nodes=1) as clusters:
        def ask(cluster, account, method, path, **parameters):
            return at(clusters, cluster, account).signed(method, path, timestamp=now_ms() + machine.ahead_ms(), **parameters)

        def taker_fees():
            return {Decimal(ask(name, "taker", "GET", "/api/v3/account/commission", symbol=symbol)["standardCommission"]["taker"])
                    for name, (symbol, _) in clusters.symbols.items()}

        ask("A", "admin", "PUT", "/admin/v1/fees/tier", tier=1, asset="USDT", volume=1_500, makerFee=0, takerFee="0.0002")
        wait_until(lambda: ask("B", "admin", "GET", "/admin/v1/fees"))
        for name, (symbol, _) in clusters.symbols.items():
            for account, side in (("maker", "SELL"), ("taker", "BUY")):
                ask(name, account, "POST", "/api/v3/order", **ORDER | {"symbol": symbol, "side": side})
        standard = taker_fees()
        machine.sleep(24 * HOUR_S)
        wait_until(lambda: taker_fees() == {Decimal("0.0002")} != standard)
        machine.sleep(30 * 24 * HOUR_S)
        wait_until(lambda: taker_fees() == standard)


class MakerOnlyOnA(FixClusters):
    def _sections_of(self, name):
        return super()._sections_of(name) + (f"[customers]\nmarket_makers = [{MAKER}]\n" if name == "A" else "")


def test_no_symbol_migrates_to_lower_limits():
    with MakerOnlyOnA(nodes=1) as clusters:
        with pytest.raises(subprocess.CalledProcessError) as refusal:
            clusters.admin("symbol", "move", "BTCUSDT", "--to", "B")
        assert "a lower limit for account 1" in refusal.value.stdout + refusal.value.stderr
        at(clusters, "A", "maker").signed("POST", "/api/v3/order", side="SELL", **ORDER)
        assert "lockstep_unequal_terms 1" in requests.get(f"http://{clusters.coordinator}/metrics", timeout=20).text
        clusters.admin("symbol", "move", "ETHUSDT", "--to", "A")
