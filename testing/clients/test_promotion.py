"""`lockstep cluster promote`: what the new cluster has and lacks, and that the old one takes no more orders."""

import contextlib
import itertools
import json
import os
import re
import shutil
import subprocess
import threading

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S
from clusters import Clusters
from custody import NO_RATE_LIMITS
from exchange import LOCKSTEP, wait_until
from fix_client import FixClient, limit_order
from fix_exchange import MARKET_PORT_OFFSET, ORDER_PORT_OFFSET, listens
from local_node import addresses, member_tables, remove_drivers, write_settings
from rest import Rest, now_ms
from signed_api import SignedApi
from standby import SiteLink, TwoSites
from test_custody import HOME, Operator, code_of

NAMES = (f"order-{number}" for number in itertools.count())
PARKING_CLAIMANT = 999_999_999_999
SERVICE_USER = 54321


def cluster_command(*arguments):
    return subprocess.run([LOCKSTEP, "cluster", *arguments], capture_output=True, text=True, timeout=TIMEOUT_S)


def promote(config, *options):
    result = cluster_command("--json", "promote", "--config", config, *options)
    assert result.returncode == 0, result.stderr
    return json.loads(result.stdout)


def page(address, path):
    try:
        return requests.get(f"http://{address}{path}", timeout=20).text
    except requests.RequestException:
        return ""


class PatientApi(SignedApi):
    """Repeats the same bytes while a node starts or an election runs."""

    def __init__(self, address, keys):
        super().__init__(f"http://{address}", keys["apiKey"], keys["apiSecret"])

    def call(self, method, path, **parameters):
        return super().call(method, path, recvWindow=60_000, **parameters)

    def send(self, method, target):
        results = []
        wait_until(lambda: results.append(SignedApi.send(self, method, target)) or results[-1][0].status < 500, TIMEOUT_S)
        return results[-1]


class Sites(TwoSites):
    """The members reach the standby through `back_link`."""

    def __init__(self, lease_seconds=0):
        self.lease_seconds = lease_seconds
        super().__init__()
        self.members = [f"127.0.0.1:{port}" for port in self.http]

    def _write_settings(self):
        super()._write_settings()
        self.back_link = SiteLink([int(self.standby_address.split(":")[1])])
        limits = NO_RATE_LIMITS + "orders_per_10_seconds = 0\n"
        for member in MEMBERS:
            with open(self.data / f"node{member}.toml", "a") as file:
                file.write(f"peer_port = {self.back_link.ports[0]}\nlease_seconds = {self.lease_seconds}\n{limits}")
        # No node has a FIX market port, so the standby can use member 0's.
        self.fix_addresses = [f"127.0.0.1:{port + ORDER_PORT_OFFSET}" for port in self.http] + [f"127.0.0.1:{self.http[0] + MARKET_PORT_OFFSET}"]
        for config, address in zip([*(self.data / f"node{member}.toml" for member in MEMBERS), self.standby_config], self.fix_addresses):
            config.write_text(f'[fix]\norders = "{address}"\n\n{config.read_text()}')

    def _start_proxy(self, http, binary):
        # With a lease, there is no market before the standby runs.
        wait_until((self.data / "keys/master.key").exists, TIMEOUT_S)
        self.standby_config.write_text(self.standby_config.read_text().replace("/standby-keys", "/keys"))
        self.start_standby()
        super()._start_proxy(http, binary)
        wait_until(lambda: all(map(self.serves, MEMBERS)), TIMEOUT_S)

    def set_cut(self, is_cut):
        self.link.is_cut = self.back_link.is_cut = is_cut

    def order(self, address, account="maker"):
        """Returns the accepted order, or None. The maker's and the taker's orders trade with each other."""
        order = {"symbol": "BTCUSDT", "side": "SELL" if account == "maker" else "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.001",
                 "price": "50000", "newClientOrderId": next(NAMES), "timestamp": now_ms()}
        with contextlib.suppress(requests.RequestException):
            response = Rest(address, self.keys[account]).call("POST", "/api/v3/order", order, signed=True)
            return response.json() if response.ok else None

    def await_fix_port(self):
        found = []
        wait_until(lambda: found.extend(filter(listens, self.fix_addresses)) or found, TIMEOUT_S)
        return found[0]

    def used_fix_session(self):
        """Returns a client that has logged out. Message 2 to it refused an order."""
        client = FixClient(self.await_fix_port(), self.keys["maker"])
        client.logon()
        client.send("D", limit_order("refused", 1, 1, 1, symbol="NONE"))
        client.logout()
        return client

    def await_order(self, address):
        wait_until(lambda: self.order(address), TIMEOUT_S)

    def timeline(self):
        return PatientApi(self.standby_address, self.keys["admin"]).call("GET", "/admin/v1/timeline")

    def reopen_promoted(self):
        wait_until(lambda: "not reconciled" in page(self.standby_address, "/healthz"), TIMEOUT_S)
        assert self.timeline()["cause"] == "PROMOTION" and self.order(self.standby_address) is None
        PatientApi(self.standby_address, self.keys["admin"]).call("PUT", "/admin/v1/symbol/status", symbol="BTCUSDT", status="TRADING")
        self.await_order(self.standby_address)

    def orders_at(self, address):
        """Maps client order ids to order ids."""
        found = {}
        for account in ("maker", "taker"):
            first = 1
            while rows := PatientApi(address, self.keys[account]).call("GET", "/api/v3/allOrders", symbol="BTCUSDT", orderId=first, limit=1000):
                found |= {row["clientOrderId"]: row["orderId"] for row in rows}
                first = rows[-1]["orderId"] + 1
        return found

    @contextlib.contextmanager
    def load(self):
        """Yields the growing list of the orders that the old cluster has acknowledged."""
        accepted = []
        done = threading.Event()

        def trade():
            for account in itertools.takewhile(lambda _: not done.is_set(), itertools.cycle(("maker", "taker"))):
                accepted.extend(filter(None, [self.order(self.members[0], account)]))

        thread = threading.Thread(target=trade)
        thread.start()
        try:
            await_more(accepted)
            yield accepted
        finally:
            done.set()
            thread.join()

    def await_health(self, text, members=MEMBERS):
        wait_until(lambda: all(text in page(self.members[member], "/healthz") for member in members), TIMEOUT_S)

    def restart_fenced(self):
        """Restarts the old cluster, and sends it orders from its first moment until it serves."""
        for member in MEMBERS:
            self.kill(member)
        for member in MEMBERS:
            self.start(member)

        def refuses():
            is_serving = all("fenced" in page(address, "/healthz") for address in self.members)
            assert self.order(self.members[0]) is None
            return is_serving

        wait_until(refuses, TIMEOUT_S)

    def stop(self):
        print(self.tail())
        self.back_link.close()
        super().stop()


def await_more(accepted):
    wanted = len(accepted) + 40
    wait_until(lambda: len(accepted) >= wanted, TIMEOUT_S)


def ids_of(orders):
    return {order["clientOrderId"]: order["orderId"] for order in orders}


class Custody:
    """The maker's deposits and withdrawals at one node."""

    def __init__(self, address, keys):
        self.admin, self.customer = Operator(address, keys["admin"]), PatientApi(address, keys["maker"])
        self.admin.api = PatientApi(address, keys["admin"])
        self.account = self.customer.call("GET", "/api/v3/account")["uid"]

    def offer(self):
        wait_until(lambda: code_of(self.admin.set_terms, "PLAY") == 0, TIMEOUT_S)
        self.admin("POST", "custody/withdrawal-address", accountId=self.account, network="PLAY", address=HOME)
        self.admin("POST", "custody/deposit-address", network="PLAY", address="unused")

    def capital(self, method, name, **parameters):
        return self.customer.call(method, f"/sapi/v1/capital/{name}", **parameters)

    def withdraw(self):
        return int(self.capital("POST", "withdraw/apply", coin="USDT", network="PLAY", address=HOME, amount=100)["id"])

    def pay(self, withdrawal, claimant=1):
        self.admin.step("claim", withdrawal, claimant=claimant)
        return self.admin.step("confirm", withdrawal, claimant=claimant, txId=f"tx-{withdrawal}")


@pytest.fixture
def sites(request):
    running = Sites(getattr(request, "param", 0))
    yield running
    running.stop()


def check_nothing_is_paid_twice(custody, paid, unpaid, lost):
    assert code_of(custody.withdraw) == -4019
    assert code_of(custody.capital, "POST", "withdraw/cancel", id=paid) == -4031
    assert code_of(custody.capital, "GET", "deposit/address", coin="USDT", network="PLAY") == -4041
    custody.admin.set_terms("PLAY", withdrawEnable="true")
    assert code_of(custody.pay, paid) == -9021
    assert custody.pay(paid, PARKING_CLAIMANT) == "CONFIRMED"
    assert custody.admin.step("release", unpaid, claimant=PARKING_CLAIMANT) == "RELEASED"
    new = custody.withdraw()
    assert new > lost and custody.pay(new) == "CONFIRMED"
    assert {int(row["id"]): row["status"] for row in custody.capital("GET", "withdraw/history")} == {paid: 6, unpaid: 5, new: 6}


def check_a_fix_session_needs_a_reset(client, address):
    wait_until(lambda: listens(address), TIMEOUT_S)
    client.connect(address)
    client.send_logon()
    assert ["needs a reset" in logout.check("5")[58] for logout in client.until_closed()] == [True]
    client.connect()
    client.next_out = 1
    assert client.logon().number == 1
    client.logout()


def check_a_fix_session_continues(client, address):
    client.connect(address)
    newest = client.logon().number
    client.send("2", {7: 2, 16: newest})
    refusal, *reports = client.sync()
    refusal.check("8", {34: 2, 11: "refused", 43: "Y"})
    assert reports and reports[-1].number == newest - 1
    client.logout()


def test_a_site_is_cut_off_under_load_and_returns(sites):
    fix = sites.used_fix_session()
    custody = Custody(sites.members[0], sites.keys)
    custody.offer()
    paid, unpaid = custody.withdraw(), custody.withdraw()
    with sites.load() as accepted:
        sites.await_caught_up()
        sites.set_cut(True)
        await_more(accepted)  # the old cluster does not need its standby
    lost = custody.withdraw()
    assert cluster_command("waive-offsite", "--config", sites.data / "node0.toml").returncode == 0
    assert custody.pay(paid) == custody.pay(lost) == "CONFIRMED"
    old_orders = sites.orders_at(sites.members[0])
    sites.kill_standby()
    report = promote(sites.standby_config)
    sites.start_standby()
    sites.reopen_promoted()

    assert (report["complete"], report["fencedMembers"]) == (False, 0)
    end, = (symbol for symbol in report["symbols"] if symbol["symbol"] == "BTCUSDT")
    new_orders = sites.orders_at(sites.standby_address)
    assert min(new_orders[name] for name in new_orders.keys() - old_orders.keys()) > max(old_orders.values())
    missing = old_orders.keys() - new_orders.keys()
    assert missing and missing == {name for name, number in old_orders.items() if number > end["lastOrderId"]} != old_orders.keys()
    assert all(order["transactTime"] >= report["time"] if order["clientOrderId"] in missing else order["transactTime"] <= report["time"] for order in accepted)
    assert all((fill["tradeId"] > end["lastTradeId"]) == (order["clientOrderId"] in missing) for order in accepted for fill in order["fills"])
    assert [(row["id"], row["state"]) for row in report["withdrawals"]] == [(paid, "APPROVED"), (unpaid, "APPROVED")]
    check_nothing_is_paid_twice(Custody(sites.standby_address, sites.keys), paid, unpaid, lost)
    check_a_fix_session_needs_a_reset(fix, sites.fix_addresses[-1])
    assert subprocess.run([LOCKSTEP, "inspect", "audit", sites.standby_data]).returncode == 0
    assert promote(sites.standby_config) == report

    # The new cluster reaches a single member, which tells the others.
    for relay in sites.link.relays:
        relay.target = sites.http[0]
    sites.link.is_cut = False
    sites.await_health("fenced")
    assert sites.order(sites.members[0]) is None
    # The fence is durable.
    sites.set_cut(True)
    sites.restart_fenced()
    # Members that have never heard of it ask, even if a restore has taken their cluster id.
    for member in MEMBERS:
        sites.kill(member)
        for name in ("fence", "cluster/cluster-id"):
            (sites.data / f"node{member}" / name).unlink()
    sites.back_link.is_cut = False
    sites.restart_fenced()
    sites.await_order(sites.standby_address)


def check_a_fence_needs_the_key(sites):
    """Promotes a copy of the standby that has another secret."""
    copy, keys, config = sites.data / "copy", sites.data / "other-keys", sites.data / "copy.toml"
    shutil.copytree(sites.standby_data, copy)
    keys.mkdir()
    subprocess.run([LOCKSTEP, "auth", "feed-secret", keys / "master.key"], check=True)
    config.write_text(sites.standby_config.read_text().replace(str(sites.standby_data), str(copy)).replace(f"{sites.data}/keys", str(keys)))
    assert "cannot be fenced" in cluster_command("promote", "--config", config).stderr
    assert not (copy / "promotion.json").exists()
    with subprocess.Popen([LOCKSTEP, "cluster", "promote", "--force", "--config", config], stderr=subprocess.PIPE, text=True) as forced:
        assert any("not fenced" in line for line in forced.stderr)
        forced.kill()
    plain = {"fence": json.loads((copy / "predecessor-fence").read_text())}
    assert requests.post(f"http://{sites.members[0]}/cluster/fence", json=plain, timeout=20).status_code == 401
    assert not list(sites.data.glob("node?/fence"))


def start_three_from_seed(sites, seed):
    """The standby's machine becomes member 0. Two machines of the old cluster become the others."""
    members = member_tables(map(addresses, [int(sites.standby_address.split(":")[1]), *sites.http[1:]]))
    configs = [sites.standby_config, sites.data / "node1.toml", sites.data / "node2.toml"]
    for member, config in enumerate(configs):
        sites.kill(member)
        config.write_text(config.read_text().split("[[cluster.members]]")[0].replace('member = "standby"', "member = 0") + members)
    sites.start_standby()
    for member in (1, 2):
        assert cluster_command("restore", seed, "--replace", "--config", configs[member]).returncode == 0
        sites.start(member)


def test_a_planned_switch_to_three_members_loses_nothing(sites):
    seed = sites.data / "seed"
    fix = sites.used_fix_session()
    Custody(sites.members[0], sites.keys).offer()
    sites.await_caught_up()
    assert "stop the standby first" in cluster_command("promote", "--config", sites.standby_config).stderr
    sites.kill_standby()
    for wrong in ([sites.data / "node0.toml"], [sites.standby_config, "--seed", sites.data], [sites.standby_config, "--seed", sites.standby_data / "seed"]):
        assert cluster_command("promote", "--config", *wrong).returncode == 2
    check_a_fence_needs_the_key(sites)
    if os.geteuid() == 0:
        os.chown(sites.standby_data, SERVICE_USER, SERVICE_USER)
    with sites.load() as accepted:
        report = promote(sites.standby_config, "--seed", seed)
    assert (report["complete"], report["withdrawalsSuspended"]) == (True, False)
    assert {path.stat().st_uid for path in sites.standby_data.rglob("*")} == {sites.standby_data.stat().st_uid}
    assert cluster_command("promote", "--config", sites.standby_config).returncode == 2
    assert sites.start_standby().wait(TIMEOUT_S) == 2  # alone, it would be a second cluster

    start_three_from_seed(sites, seed)
    # The last member to start may call another election, which ends all FIX sessions.
    wait_until(lambda: all(sites.serves(member) and (sites.data / f"node{member}/predecessor-fence").exists() for member in (1, 2)), TIMEOUT_S)
    sites.await_order(sites.standby_address)
    assert ids_of(accepted).items() <= sites.orders_at(sites.standby_address).items()
    check_a_fix_session_continues(fix, sites.await_fix_port())
    Custody(sites.standby_address, sites.keys).withdraw()
    assert sites.timeline()["cause"] == "NONE"

    # The same seed is now a rollback.
    sites.kill_standby()
    assert cluster_command("restore", seed, "--replace", "--config", sites.standby_config).returncode == 0
    start_three_from_seed(sites, seed)
    sites.await_order(sites.standby_address)
    assert sites.timeline()["cause"] == "RESTORE"


def test_a_promoted_standby_grows_without_a_loss_or_a_timeline(sites):
    sites.await_caught_up()
    sites.kill_standby()
    sites.set_cut(True)
    assert "orders could be lost" in cluster_command("promote", "--planned", "--config", sites.standby_config).stderr
    assert not (sites.standby_data / "promotion.json").exists()
    sites.set_cut(False)
    assert promote(sites.standby_config, "--planned")["complete"]
    sites.start_standby()

    def as_member(settings):
        members = member_tables(map(addresses, [int(sites.standby_address.split(":")[1]), *sites.http[1:]]))
        return settings.split("[[cluster.members]]")[0].replace('member = "standby"', "member = 0") + members + NO_RATE_LIMITS + "orders_per_10_seconds = 0\n"

    def is_waiting(member, text):
        status = page(sites.members[member], "/cluster/v1/status")
        return text in status and json.loads(status)["logBase"] > 0

    sites.members[0], alone = sites.standby_address, sites.standby_config.read_text()
    with sites.load() as accepted:
        for member in MEMBERS:
            sites.kill(member)
        for member in (1, 2):
            config = sites.data / f"node{member}.toml"
            config.write_text(as_member(config.read_text()))
            shutil.rmtree(sites.data / f"node{member}")
            sites.start(member)
        wait_until(lambda: all(is_waiting(member, "member 0 still runs as a cluster of one") for member in (1, 2)), TIMEOUT_S)
        await_more(accepted)
        # The two are a majority, but lack the newest orders.
        sites.kill_standby()
        wait_until(lambda: all(is_waiting(member, "member 0 must respond first") for member in (1, 2)), TIMEOUT_S)
        sites.kill(2)
        sites.standby_config.write_text(as_member(alone))
        sites.start_standby()
        await_more(accepted)
        sites.start(2)
        wait_until(lambda: sites.serves(1) and sites.serves(2), TIMEOUT_S)
    sites.kill_standby()
    sites.await_order(sites.members[1])
    assert ids_of(accepted).items() <= sites.orders_at(sites.members[1]).items()
    assert sites.member_status(1)["timeline"] == 0
    sites.standby_config.write_text(alone)
    assert sites.start_standby().wait(TIMEOUT_S) == 2 and "would be a second cluster" in sites.standby_output()


@pytest.mark.parametrize("sites", [2], indirect=True)
def test_a_lease_stops_a_cluster_that_no_fence_reaches(sites):
    old = sites.members[0]
    sites.await_order(old)
    sites.set_cut(True)
    sites.await_health("no lease")
    assert sites.order(old) is None
    wait_until(lambda: cluster_command("waive-lease", "--config", sites.data / "node0.toml").returncode == 0, TIMEOUT_S)
    sites.await_order(old)
    sites.set_cut(False)
    wait_until(lambda: all("lockstep_standby_lease_waived 0" in page(address, "/metrics") for address in sites.members), TIMEOUT_S)

    sites.await_caught_up()
    sites.set_cut(True)
    sites.kill_standby()
    granted = sites.standby_data / "granted-lease"
    recorded = granted.read_text()
    assert json.loads(recorded) == {"seconds": 2}
    granted.write_text('{"seconds":3600}')
    with subprocess.Popen([LOCKSTEP, "cluster", "promote", "--config", sites.standby_config], stderr=subprocess.PIPE, text=True) as interrupted:
        waiting = next(line for line in interrupted.stderr if "waiting" in line)
        interrupted.kill()
    assert "3960.0 s" in waiting
    assert sites.start_standby().wait(TIMEOUT_S) == 2  # so it grants no more leases
    granted.write_text(recorded)
    promote(sites.standby_config)
    assert sites.order(old) is None
    sites.start_standby()
    sites.reopen_promoted()
    sites.set_cut(False)
    sites.await_health("fenced")
    assert cluster_command("waive-lease", "--config", sites.data / "node0.toml").returncode == 1


class ClustersWithStandby(Clusters):
    """Cluster A has one member and a standby. B is a standalone exchange."""

    def start(self, node):
        if node[0] != "A":
            return super().start(node)
        own, spare = self.http[node], self.http[node] + 10
        self.standby, self.standby_sbe = f"127.0.0.1:{spare}", f"127.0.0.1:{spare + 1}"
        for label, port, member in (("A0", own, 0), ("standby", spare, "standby")):
            write_settings(self.data / f"{label}.toml", port, self.data / label, self.data / "keys", self._sections_of("A"),
                           member, [addresses(own)], standby=addresses(spare))
        self._run("A0", "node", "--dev", "--dev-symbols", "BTCUSDT", "--config", self.data / "A0.toml")

    def start_standby(self):
        self._run("standby", "node", "--config", self.data / "standby.toml")

    def stop(self):
        super().stop()
        remove_drivers(self.http["A", 0] + 10)


@pytest.fixture
def clusters():
    running = ClustersWithStandby(1)
    yield running
    print(running.tail())
    running.stop()


def test_lost_transfers_are_reconciled_as_the_page_says(clusters):
    old, other, new = (Operator(address, clusters.keys["admin"]) for address in (clusters.address("A"), clusters.address("B"), clusters.standby))
    funds = {"accountId": 2, "asset": "USDT"}

    def settle(*operators):
        wait_until(lambda: not any(operator("GET", "transfers")["transfers"] for operator in operators), TIMEOUT_S)

    def standby_has(position):
        return any(int(applied) >= position for applied in re.findall(r'"appliedPosition":(\d+)', page(clusters.standby, "/cluster/v1/status")))

    here, there = old.free(2), other.free(2)
    clusters.start_standby()
    clusters.kill("coordinator")
    position = old("POST", "transfer", **funds, amount=1, to="B")["position"]
    wait_until(lambda: standby_has(position), TIMEOUT_S)
    wait_until(lambda: "lockstep_oldest_transfer_seconds 0\n" not in page(clusters.address("A"), "/metrics"), TIMEOUT_S)
    clusters.kill("standby")
    assert cluster_command("waive-offsite", "--config", clusters.data / "A0.toml").returncode == 0
    clusters.start_coordinator()
    for source, amount, target in ((old, 2, "B"), (old, 4, "B"), (other, 8, "A")):
        settle(old, other)
        source("POST", "transfer", **funds, amount=amount, to=target)
    settle(old, other)
    clusters.kill("A0")

    peer, = promote(clusters.data / "standby.toml")["transfers"]
    assert (peer["cluster"], peer["sent"], peer["received"], [row["id"] for row in peer["open"]]) == ("B", 1, 0, [1])
    clusters.start_standby()
    wait_until(lambda: clusters._responds(f"http://{clusters.standby}/leaderz") and "BTC" in page(clusters.standby, "/api/v3/exchangeInfo"), TIMEOUT_S)
    wait_until(lambda: clusters.standby_sbe in page(clusters.coordinator, "/coordinator/v1/map"), TIMEOUT_S)
    clusters.admin("reconcile", "--apply")

    new("POST", "transfer", **funds, amount=16, to="B")
    other("POST", "transfer", **funds, amount=32, to="A")
    settle(new, other)
    assert (new.free(2), other.free(2)) == (here + 17, there - 17)
    order = {"symbol": "BTCUSDT", "side": "SELL", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.001", "price": "50000"}
    wait_until(lambda: Rest(clusters.edge, clusters.keys["maker"]).call("POST", "/api/v3/order", order | {"timestamp": now_ms()}, signed=True).ok, TIMEOUT_S)
