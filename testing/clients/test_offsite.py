"""Payments wait for the standby or the backup store, and orders do not: docs/recover/standby.md#payments-wait. LOCKSTEP_OFFSITE_ALL adds the slower cases."""

import itertools
import json
import os
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest
from backup_store import Store
from binary_client import COMMANDS, SAMPLES, BinaryClient, error_of, template_of
from cluster import TIMEOUT_S, await_rules
from exchange import LOCKSTEP, wait_until
from local_node import addresses, launch, remove_drivers, write_settings
from local_processes import free_ports
from rest import Rest, now_ms
from standby import SiteLink
from test_promotion import Custody, cluster_command, page, promote
from test_upgrade import unpack

NUMBERS = itertools.count(1)
slow = pytest.mark.skipif("LOCKSTEP_OFFSITE_ALL" not in os.environ, reason="runs in ./dev soak custody")


class OneMember:
    """A cluster of one member, with a store and a standby that its settings may name."""

    def __init__(self, data):
        self.data, self.processes = data, {}
        self.port = free_ports(20)
        self.address, self.standby = f"127.0.0.1:{self.port}", f"127.0.0.1:{self.port + 10}"
        self.link = SiteLink([self.port, self.port + 10])
        self.store = Store(data / "store", data)

    def open(self, has_standby=True, name_store=(), program=LOCKSTEP, sections=""):
        for name, port, member in (("node0", self.port, 0), ("standby", self.port + 10, "standby")):
            to_member, to_standby = (None, self.link.ports[1]) if member == 0 else (self.link.ports[0], None)
            write_settings(self.data / f"{name}.toml", port, self.data / name, self.data / "keys", sections, member, [addresses(self.port, peer_port=to_member)],
                           f'offsite_store = "{self.store.location}"' if name in name_store else "",
                           addresses(self.port + 10, peer_port=to_standby) if has_standby else None)
        self.start_member(program)
        self.keys = json.loads((self.data / "keys/dev-keys.json").read_text())

    def start(self, name, *options, program=LOCKSTEP):
        self.processes[name] = launch(self.data / f"{name}.log", program, "node", *options, "--config", self.data / f"{name}.toml")

    def start_member(self, program=LOCKSTEP):
        self.start("node0", "--dev", program=program)
        await_rules([f"http://{self.address}"])
        wait_until(lambda: "BTCUSDT" in page(self.address, "/api/v3/exchangeInfo"), TIMEOUT_S)

    def start_backup(self):
        """Its schedule is too slow to confirm anything."""
        self.processes["backup"] = launch(self.data / "backup.log", *self.store.command("backup", "--config", self.data / "node0.toml", "--log-every", "1h"))

    def kill(self, name):
        self.processes[name].kill()
        self.processes[name].wait()

    def send(self, method, path, who="admin", **parameters):
        return Rest(self.address, self.keys[who]).call(method, path, {"timestamp": now_ms(), "recvWindow": 60_000} | parameters, signed=True)

    def credit(self, **changes):
        return self.send("POST", "/admin/v1/deposit", **{"accountId": 2, "asset": "USDT", "amount": 1, "source": 9, "number": next(NUMBERS)} | changes)

    def await_credit(self):
        wait_until(lambda: self.credit().ok, TIMEOUT_S)

    def binary_credit(self):
        with BinaryClient(f"127.0.0.1:{self.port + 1}", self.keys["admin"]) as client:
            return client.ask(COMMANDS["Deposit"].encode(targetAccount=2, source=10, number=next(NUMBERS)))[-1]

    def metric(self, name):
        return float(re.findall(rf"^lockstep_{name} (\S+)", page(self.address, "/metrics"), re.MULTILINE)[0])

    def waive(self):
        assert cluster_command("waive-offsite", "--config", self.data / "node0.toml").returncode == 0


@pytest.fixture
def site(tmp_path):
    running = OneMember(tmp_path)
    yield running
    for name in running.processes:
        running.kill(name)
        print((tmp_path / f"{name}.log").read_text())
    running.link.close()
    remove_drivers(running.port, running.port + 10)


def is_held(response):
    return (response.status_code, response.json().get("code")) == (503, -1007) and "second site" in response.text


def check_only_irreversible_acts_wait(site):
    withdrawal, before = site.custody.withdraw(), site.custody.admin.free(2)
    same_bytes = {"number": next(NUMBERS), "timestamp": now_ms()}
    incoming = {"cluster": "A", "number": 1, "accountId": 1, "assetId": 2, "asset": "USDT", "scale": 8, "units": 1, "accountIsDisabled": False,
                "wasRefused": False}
    calls = [lambda: site.credit(**same_bytes),
             lambda: site.send("POST", "/admin/v1/withdrawal", accountId=1, asset="USDT", amount=1, source=11, number=1),
             lambda: site.send("POST", "/admin/v1/custody/withdrawal/claim", id=withdrawal, claimant=1),
             lambda: site.send("POST", "/admin/v1/custody/deposit", externalId="in", asset="USDT", network="PLAY", amount=1, accountId=1),
             lambda: site.send("POST", "/admin/v1/transfers/in", source="B", settled=0,
                               list=json.dumps({"clusters": [], "transfers": [incoming], "more": False})),
             lambda: site.send("GET", "/admin/v1/transfers"),
             lambda: site.send("GET", "/admin/v1/moves", symbolId=1),
             lambda: site.send("GET", "/sapi/v1/capital/deposit/address", "maker", coin="USDT", network="PLAY")]
    repeats = [*calls, lambda: site.send("GET", "/admin/v1/custody/withdrawals", state="CLAIMED")]
    with ThreadPoolExecutor(len(repeats)) as pool:
        for batch in (calls, repeats):
            assert [response.text for response in pool.map(lambda call: call(), batch) if not is_held(response)] == []
    assert site.custody.admin.free(2) == before + 1
    assert error_of(site.binary_credit()) == "OUTCOME_UNKNOWN"
    assert site.send("GET", "/admin/v1/custody/withdrawals", state="HELD").ok
    assert site.credit(amount="much").status_code == 400
    assert site.send("POST", "/api/v3/order", "maker", symbol="BTCUSDT", side="SELL", type="LIMIT", timeInForce="GTC", quantity="0.001", price="50000").ok
    wait_until(lambda: site.metric("oldest_claim_seconds") > 0)


def test_either_copy_confirms_and_a_promotion_takes_both(site):
    site.open(name_store=("node0", "standby"))
    site.custody = Custody(site.address, site.keys)
    site.custody.offer()
    check_only_irreversible_acts_wait(site)

    assert not site.send("POST", "/cluster/v1/offsite/waiver", "maker").ok
    site.waive()
    assert site.credit().ok and site.metric("offsite_waived") == 1
    assert re.search('"INTENT".*"WAIVE_OFFSITE"', (site.data / "node0/audit.log").read_text())
    site.start("standby")
    wait_until(lambda: site.metric("offsite_waived") == 0, TIMEOUT_S)
    wait_until(lambda: template_of(site.binary_credit()) == SAMPLES["BalanceUpdate"].template)
    transfers = site.custody.admin("GET", "transfers")

    site.kill("standby")
    site.link.is_cut = True
    paid = site.custody.withdraw()
    assert site.send("GET", "/admin/v1/transfers").json() == transfers
    site.start_backup()
    assert site.custody.pay(paid) == "CONFIRMED"
    report = promote(site.data / "standby.toml")
    assert not report["complete"] and report["lastPaymentId"] == paid and paid not in [row["id"] for row in report["withdrawals"]]
    assert is_held(site.credit())


@slow
def test_a_store_that_the_standby_does_not_name_confirms_nothing(site):
    site.open(name_store=("node0",))
    site.start("standby")
    site.start_backup()
    site.await_credit()
    site.kill("standby")
    assert is_held(site.credit()) and is_held(site.credit())


@slow
def test_a_store_alone_confirms_and_a_waiver_outlasts_a_restart(site):
    site.open(has_standby=False, name_store=("node0",))
    assert is_held(site.credit())
    site.start_backup()
    site.await_credit()
    site.kill("backup")
    assert is_held(site.credit())
    site.waive()
    site.kill("node0")
    site.start_member()
    site.await_credit()
    site.start_backup()
    wait_until(lambda: site.metric("offsite_waived") == 0, TIMEOUT_S)


@slow
def test_a_cluster_that_was_rolled_back_gets_no_confirmation(site):
    site.open()
    site.kill("node0")
    subprocess.run(["cp", "-a", site.data / "node0", site.data / "copy"], check=True)
    site.start_member()
    site.start("standby")
    for _ in range(20):
        site.await_credit()
    site.kill("node0")
    shutil.rmtree(site.data / "node0")
    (site.data / "copy").rename(site.data / "node0")
    site.start_member()
    wait_until(lambda: site.credit().ok or site.metric("offsite_forked") == 1, TIMEOUT_S)
    assert site.metric("offsite_position") == 0 and is_held(site.credit())


@slow
@pytest.mark.parametrize("has_standby", [True, False])
def test_a_guarded_start_opens_when_the_second_site_has_it(site, has_standby):
    def trades():
        return site.send("POST", "/api/v3/order", "maker", symbol="BTCUSDT", side="BUY", type="LIMIT_MAKER", quantity="0.01", price=1000).ok

    site.open(has_standby, () if has_standby else ("node0",), sections="[timelines]\nguard_starts = true\nwitness_wait_seconds = 3600")
    wait_until(trades)
    site.kill("node0")
    site.start_member()
    wait_until(lambda: site.send("GET", "/admin/v1/timeline").json().get("awaitsSecondSite"))
    assert not trades()
    if has_standby:
        site.start("standby")
    else:
        site.start_backup()
    wait_until(trades, TIMEOUT_S)


@slow
def test_a_standby_of_an_earlier_release_confirms(site):
    released = unpack("a78fe3f", site.data)
    site.open(program=released)
    site.start("standby", program=released)
    wait_until(lambda: "verifiedPosition" in page(site.standby, "/cluster/v1/status"), TIMEOUT_S)
    site.kill("node0")
    site.start_member()
    site.await_credit()
    site.kill("standby")
    assert is_held(site.credit())
