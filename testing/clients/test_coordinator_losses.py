"""Clusters and their Coordinator go back to copies of their directories, and a cluster is retired."""

import json
import re
import shutil
import subprocess
import textwrap
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests
from clusters import Clusters
from customer_venue import admin, send
from exchange import ROOT, wait_until

ORDER = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": 1000}


class CopiedClusters(Clusters):
    def run(self, command, code=0):
        return admin(self.coordinator, self.keys["admin"], command, code)

    def ask(self, cluster, method, path, /, **parameters):
        return send(self.address(cluster), self.keys["admin"], method, f"/admin/v1/{path}", **parameters).json()

    def holds(self, account):
        return [sum(float(row["free"]) for row in self.ask(cluster, "GET", "account", accountId=account).get("balances", [])) for cluster in "AB"]

    def is_frozen(self, account):
        return self.ask("A", "GET", "account", accountId=account).get("status") == "DISABLED"

    def trades(self):
        return send(self.address("A"), self.keys["maker"], "POST", "/api/v3/order", **ORDER).ok

    def transfer(self, amount):
        assert self.ask("A", "POST", "transfer", accountId=7, asset="USDT", amount=amount, to="B")["number"]
        wait_until(lambda: not self.ask("A", "GET", "transfers")["transfers"])

    def map(self):
        return requests.get(f"http://{self.coordinator}/coordinator/v1/map", timeout=5).json()

    def await_map(self):
        for cluster in "AB":
            wait_until(lambda: requests.get(f"http://{self.address(cluster)}/cluster/v1/map", timeout=5).json().get("map") == self.map())

    def copy(self, labels, source, target):
        for label in labels:
            self.kill(label)
        for label in labels:
            shutil.rmtree(self.data / (label + target), ignore_errors=True)
            subprocess.run(["cp", "-a", self.data / (label + source), self.data / (label + target)], check=True)
            if label == "coordinator":
                self.start_coordinator()
            else:
                self.start((label[0], 0))
                self.await_leader(label[0])

    def back_up(self, *labels):
        self.copy(labels, "", ".copy")

    def restore(self, *labels):
        self.copy(labels, ".copy", "")


@pytest.fixture
def venue(request):
    running = CopiedClusters(1, sections=getattr(request, "param", ""))
    try:
        for account in (7, 8):
            running.ask("A", "POST", "account", accountId=account)
            running.ask("B", "POST", "account", accountId=account)
        running.ask("A", "POST", "deposit", accountId=7, asset="USDT", amount=100, source=9, number=1)
        yield running
    finally:
        print(running.tail())
        running.stop()


def test_a_cluster_that_agrees_goes_on_and_one_that_differs_waits_for_the_operator(venue, tmp_path):
    venue.back_up("A0")
    venue.run("account disable 8")
    venue.restore("A0")
    wait_until(lambda: (state := venue.ask("A", "GET", "timeline"))["timeline"] and not state["moneyWaits"])
    assert venue.is_frozen(8)
    venue.transfer(30)
    assert venue.trades() and "Nothing differs" in venue.run("reconcile").stdout

    venue.restore("A0")
    wait_until(lambda: venue.ask("A", "GET", "timeline")["held"])
    assert json.loads(venue.run("--json reconcile", 1).stdout)["waiting"] == ["A"]
    assert "has a Coordinator" in admin(venue.address("A"), venue.keys["admin"], "reconcile --apply", 1).stderr
    admin(venue.coordinator, venue.keys["maker"], "reconcile --apply", 1)
    header = "kind;id;account;asset;amount;txId;network\n"
    for text, problem in (("", "empty"), (header, "no payments"), (header + "withdrawal;1;7;USDT;1,5;t", "cut off"),
                          (header + "withdrawal;1,8E+15;7;USDT;1,5;tx\n", "all its digits"), (header + "deposit;1,8E+15;7;USDT;1;;PLAY\n", "all its digits"),
                          (header + "withdrawal;1798761234567890;7;USDT;1,5;tx\n", "rounded"), (header + "deposit;d1;7;USDT;1;;PLAY\n" * 2, "listed twice")):
        (tmp_path / "record.csv").write_text(text)
        assert problem in venue.run(f"reconcile --apply --custody {tmp_path}/record.csv", 2).stderr
    example = re.search(r"^    kind,id,.*?\n\n", (ROOT / "docs/recover/timelines.md").read_text(), re.DOTALL | re.MULTILINE)[0]
    (tmp_path / "record.csv").write_text(textwrap.dedent(example))
    assert "lacks deposit 0x9e4b" in venue.run(f"reconcile --custody {tmp_path}/record.csv", 1).stdout
    assert venue.holds(7) == [100, 30] and not venue.trades()
    venue.run("reconcile --apply")
    assert venue.holds(7) == [70, 30] and venue.is_frozen(8) and venue.trades()
    venue.transfer(5)
    assert venue.holds(7) == [65, 35]


@pytest.mark.parametrize("venue", ["[timelines]\nguard_starts = true\nwitness_wait_seconds = 3600"], ids=["patient"], indirect=True)
def test_a_guarded_start_gets_its_lost_freezes_before_it_trades(venue):
    maker = send(venue.address("A"), venue.keys["maker"], "GET", "/api/v3/account").json()["uid"]
    venue.back_up("A0", "coordinator")
    wait_until(venue.trades)
    venue.run(f"account disable {maker}")
    wait_until(lambda: venue.ask("B", "GET", "account", accountId=maker)["status"] == "DISABLED" and venue.ask("B", "GET", "timeline")["lastAction"])
    venue.kill("coordinator")
    venue.restore("A0")
    assert not venue.is_frozen(maker) and not venue.trades()
    assert "wait for a witness" in requests.get(f"http://{venue.address('A')}/healthz", timeout=20).text
    venue.restore("coordinator")  # only B knows of the freeze
    traded = []
    wait_until(lambda: traded.append(venue.trades()) or not venue.ask("A", "GET", "timeline")["awaitsCoordinator"])
    assert venue.is_frozen(maker) and not any(traded)


@pytest.mark.parametrize("venue", ["[timelines]\nguard_starts = true\nwitness_wait_seconds = 1"], ids=["impatient"], indirect=True)
def test_a_guarded_start_opens_without_a_dead_coordinator(venue):
    wait_until(venue.trades)
    venue.kill("coordinator")
    venue.back_up("A0")
    wait_until(venue.trades)
    wait_until(lambda: "the Coordinator has not confirmed this start" in (venue.data / "A0.log").read_text())


@pytest.mark.parametrize("venue", ["[timelines]\nclose_markets = true"], ids=["closing"], indirect=True)
def test_a_migration_keeps_the_history_that_its_target_first_refuses(venue):
    def orders(cluster):
        return send(venue.address(cluster), venue.keys["maker"], "GET", "/api/v3/allOrders", symbol="BTCUSDT").json()

    assert send(venue.address("A"), venue.keys["maker"], "POST", "/api/v3/order", **ORDER | {"timeInForce": "IOC"}).ok
    before = orders("A")
    venue.back_up("B0")
    venue.run("account disable 8")  # the Coordinator must see an entry that the restore loses
    venue.restore("B0")
    wait_until(lambda: (state := venue.ask("B", "GET", "timeline"))["timeline"] and not state["moneyWaits"])
    with ThreadPoolExecutor() as pool:
        move = pool.submit(venue.run, "symbol move BTCUSDT --to B")
        wait_until(lambda: venue.ask("A", "GET", "moves", symbolId=1)["role"] == "LEAVING")
        time.sleep(0.5)  # B refuses the rows while its markets are closed
        assert not move.done()
        venue.ask("B", "POST", "timeline", step="RESUME", timeline=venue.ask("B", "GET", "timeline")["timeline"])
        move.result()
    assert orders("B") == before != []


def test_a_restore_keeps_a_rename_and_a_debtors_freeze_and_reconcile_repeats_the_reversal(venue, tmp_path):
    deposit = "USDT PLAY 50 --id lost --account 7"
    venue.run("cluster custody A")
    venue.await_map()
    venue.run("asset create OLD --scale 8 --id 9")
    venue.run("custody terms USDT PLAY")
    venue.run(f"custody deposit {deposit}")
    venue.transfer(120)
    venue.back_up("A0")
    venue.run("asset rename OLD NEW")
    assert "shortfall=20" in venue.run(f"custody reverse {deposit}").stdout
    wait_until(lambda: venue.ask("B", "GET", "account", accountId=7)["status"] == "DISABLED" and venue.admin("actions") == "none\n")
    venue.restore("A0")
    wait_until(lambda: venue.is_frozen(7) and "NEW" in {row["asset"] for row in venue.ask("A", "GET", "assets")})
    (tmp_path / "record.csv").write_text("kind,id,account,asset,amount,txId,network\nreversed,lost,7,USDT,50,,PLAY\n")
    venue.run(f"reconcile --apply --trust-file --custody {tmp_path}/record.csv")
    assert venue.holds(7) == [0, 120] and [float(row["amount"]) for row in venue.ask("A", "GET", "custody/deposits")["shortfalls"]] == [20]


def test_reconcile_names_a_market_that_the_map_lacks(venue):
    venue.ask("B", "POST", "symbol", symbol="LOSTUSDT", symbolId=77, baseAsset="BTC", quoteAsset="USDT", priceScale=2, quantityScale=5, cluster="B")
    advice = re.search(r"UNLISTED: .* lockstep admin (symbol place LOSTUSDT .*)", venue.run("reconcile").stdout)
    venue.run(advice[1])
    assert "LOSTUSDT" not in venue.run("reconcile").stdout


def test_a_peer_brings_back_the_freeze_and_the_map_that_the_coordinator_has_lost(venue):
    venue.back_up("A0", "coordinator")
    venue.run("account disable 8")
    venue.run("symbol move BTCUSDT --to B")
    venue.await_map()
    known = venue.map()
    venue.restore("A0", "coordinator")
    wait_until(lambda: venue.is_frozen(8) and venue.map()["epoch"] > known["epoch"])
    assert venue.map()["symbols"] == known["symbols"]
    wait_until(lambda: venue.ask("A", "GET", "timeline")["held"])
    venue.run("reconcile --apply")
    venue.run("symbol move BTCUSDT --to A")
    assert venue.trades()


def test_a_restored_queue_runs_no_action_twice(venue):
    venue.kill("A0")
    venue.run("account enable 8", 1)
    venue.back_up("coordinator")
    venue.start(("A", 0))
    wait_until(lambda: venue.admin("actions") == "none\n")
    venue.restore("coordinator")
    wait_until(lambda: venue.admin("actions") == "none\n")
    assert (venue.data / "A0/audit.log").read_text().count("SET_ACCOUNT_STATUS") == 1


def test_a_cluster_leaves_only_without_funds(venue):
    venue.transfer(30)
    assert "is a node of cluster A" in venue.run(f"cluster set B {venue.address('A')}/127.0.0.1:1", 1).stderr
    venue.run("cluster drain B --to A")
    assert "holds customers' funds" in venue.run("cluster remove B", 1).stderr
    venue.run("account disable 7")
    assert "account 7 keeps USDT" in venue.run("cluster drain B --to A --funds", 1).stderr
    venue.run("account enable 7")
    venue.run("cluster drain B --to A --funds")
    assert venue.holds(7) == [100, 0]
    venue.run("cluster remove B")

    venue.kill("B0")
    venue.run(f"cluster set B {venue.address('B')}/127.0.0.1:1")
    assert "--abandon" in venue.run("cluster remove B", 1).stderr
    venue.run("cluster remove B --abandon")
