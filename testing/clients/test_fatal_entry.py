"""Follows "An entry that stops every node" in docs/operate/operations.md, with a program that crashes on certain client order ids, or in timed work."""

import contextlib
import json
import re
import shutil
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import LOCKSTEP, wait_until
from futures import Feeds, accepts_orders, open_contract
from local_processes import Process, fetch, free_ports
from rest import Rest
from service_host import run
from standby import TwoSites

POISONED = f"{LOCKSTEP}_poisoned"


def place(trader: Rest, name: str) -> None:
    trader.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity="0.01", price=1000, newClientOrderId=name)


def open_orders(trader: Rest) -> list[str]:
    return [order["clientOrderId"] for order in trader.signed("GET", "/api/v3/openOrders", symbol="BTCUSDT")]


def fatal_position(output: str) -> int:
    return int(re.findall(r"the entry at position (\d+) has stopped this process:", output)[-1])


def assert_inspection_skips(data: Path) -> None:
    account = run(LOCKSTEP, "inspect", "account", data, "1")
    assert "later" in account and "poison" not in account, account


class Standalone:
    def __init__(self, directory: Path) -> None:
        self.directory, self.data, self.port = directory, directory / "data", free_ports(2)
        self.processes: list[Process] = []

    def start(self, program: str, skip: int | None = None, setting: str = "skip_entry") -> Process:
        """Returns once the exchange serves or has exited."""
        settings, address = self.directory / "exchange.toml", f"127.0.0.1:{self.port}"
        settings.write_text("[journal]\nsegment_mib = 1\n" + (f"{setting} = {skip}\n" if skip else ""))
        process = Process(self.directory / f"{len(self.processes)}.log", program, "exchange", "--dev", "--dev-feeds", "--config", settings, "--data", self.data,
                          "--listen", address, "--sbe", f"127.0.0.1:{self.port + 1}")
        self.processes.append(process)
        wait_until(lambda: process.running.poll() is not None or fetch(f"http://{address}/api/v3/depth?symbol=BTCUSDT"))
        self.trader = Rest(address, json.loads((self.data / "dev-keys.json").read_text())["maker"])
        return process

    def crash(self, name: str, number: int) -> int:
        with pytest.raises(requests.ConnectionError):
            place(self.trader, name)
        assert self.processes[-1].running.wait(TIMEOUT_S) == -number
        return fatal_position(self.processes[-1].tail())

    def assert_refuses(self, skip: int, why: str = "") -> None:
        process = self.start(POISONED, skip)
        assert process.running.poll() and f"skip_entry = {skip} is refused: {why}" in process.tail(), process.tail()


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Standalone]:
    standalone = Standalone(tmp_path)
    yield standalone
    for process in standalone.processes:
        process.kill()
        print(process.tail())


def test_a_standalone_exchange_skips_its_fatal_entries_for_good(site: Standalone) -> None:
    site.start(POISONED)
    place(site.trader, "earlier")
    position = site.crash("poison-abort", signal.SIGABRT)
    assert fatal_position(site.start(POISONED).tail()) == position
    assert "it contains the command" in site.start(POISONED).tail()
    entries = [int(found) for found in re.findall(r"^(\d+) entry", run(LOCKSTEP, "inspect", "log", site.data), re.MULTILINE)]
    site.assert_refuses(entries[entries.index(position) - 1])
    site.assert_refuses(position + 8)

    site.start(POISONED, position)
    place(site.trader, "later")
    site.start(POISONED, site.crash("poison-fault", signal.SIGSEGV)).kill()
    assert_inspection_skips(site.data)
    run(LOCKSTEP, "cluster", "seed", "--from-journal", site.data, site.directory / "seed")
    assert_inspection_skips(site.directory / "seed")

    # A program without the bug rebuilds history from the whole log, without the setting.
    shutil.rmtree(site.data / "history")
    mended = site.start(LOCKSTEP)
    assert open_orders(site.trader) == ["earlier", "later"]
    assert mended.stop() == 0
    (site.data / "skipped-entries").write_text("damaged")
    assert "skipped-entries: each line" in site.start(LOCKSTEP).tail()


def test_an_entry_that_another_version_has_acknowledged_cannot_be_skipped(site: Standalone) -> None:
    process = site.start(LOCKSTEP)
    place(site.trader, "poison-abort")
    assert process.stop() == 0
    shutil.rmtree(site.data / "snapshots")
    site.assert_refuses(fatal_position(site.start(POISONED).tail()))
    site.start(LOCKSTEP)
    assert open_orders(site.trader) == ["poison-abort"]


def test_an_acknowledged_entry_that_history_lacks_cannot_be_skipped(site: Standalone) -> None:
    process = site.start(LOCKSTEP)
    place(site.trader, "poison-abort")
    process.kill()
    shutil.rmtree(site.data / "history")
    site.start(POISONED)
    site.assert_refuses(fatal_position(site.start(POISONED).tail()), "the entry has crashed only on replay")


def test_an_entry_that_was_executed_after_its_crash_cannot_be_skipped(site: Standalone) -> None:
    site.start(POISONED)
    position = site.crash("poison-abort", signal.SIGABRT)
    record = (site.data / "aborted-at").read_text()
    mended = site.start(LOCKSTEP)
    place(site.trader, "later")
    mended.kill()
    shutil.rmtree(site.data / "history")
    site.start(POISONED)
    site.assert_refuses(position, "the entry has crashed only on replay")
    (site.data / "aborted-at").write_text(record)  # as an earlier release leaves it
    site.assert_refuses(position, "a later process has executed the entry")


@contextlib.contextmanager
def index_at(site: Standalone, price: int) -> Iterator[None]:
    feeds = Feeds(site.trader.address, site.data, price)
    try:
        yield
    finally:
        feeds.stop()


@pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")  # the crash disconnects the feeds
def test_spot_trades_while_a_liquidation_that_crashes_waits(site: Standalone, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LOCKSTEP_PLANTED_TIMED", "1")
    process = site.start(POISONED)
    address, keys = site.trader.address, site.data / "dev-keys.json"
    maker, taker = site.trader, Rest(address, json.loads(keys.read_text())["taker"])

    def holding() -> tuple[str, float]:
        positions = taker.signed("GET", "/fapi/v2/positionRisk", symbol="BTCUSDT")
        return taker.signed("GET", "/fapi/v3/balance")[0]["balance"], sum(float(position["positionAmt"]) for position in positions)

    open_contract(address, site.data, 60_000)
    for trader, amount in ((maker, 100_000), (taker, 125)):
        trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=amount, type=1)
    taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=50)
    with index_at(site, 60_000):
        wait_until(lambda: accepts_orders(maker))
        for trader, side, price in ((maker, "SELL", 60_000), (taker, "BUY", 60_000), (maker, "BUY", 59_320)):
            trader.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=0.1, price=price)
        taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="SELL", type="LIMIT", timeInForce="GTC", quantity=0.1, price=61_000, reduceOnly=True)
    before = holding()
    with index_at(site, 59_330):
        assert process.running.wait(TIMEOUT_S) == -signal.SIGABRT

    process = site.start(POISONED, fatal_position(process.tail()), "halt_at_entry")
    with pytest.raises(AssertionError, match="Market is closed"):
        place(maker, "early")
    run(LOCKSTEP, "admin", "--http", address, "--keys", keys, "resume", "--symbol", "BTCUSDT")
    place(maker, "later")
    assert holding() == before
    process.kill()
    assert_inspection_skips(site.data)

    site.start(LOCKSTEP)
    assert holding() == before and open_orders(maker) == ["later"]
    run(LOCKSTEP, "admin", "--http", address, "--keys", keys, "resume", "--all")
    with index_at(site, 59_330):
        wait_until(lambda: holding()[1] < before[1])


def restart(cluster: Cluster, program: str, skip: int | None = None, setting: str = "skip_entry") -> Rest:
    """Restarts crashed nodes, as a service manager would. Returns a client of the leader."""
    for member in MEMBERS:
        cluster.kill(member)
        cluster.programs[member] = program
        settings = cluster.data / f"node{member}.toml"
        settings.write_text(re.sub(r"\[cluster\]\n(\w+_entry.*\n)?", "[cluster]\n" + (f"{setting} = {skip}\n" if skip else ""), settings.read_text()))

    def all_serve() -> bool:
        for member in MEMBERS:
            if cluster.nodes[member].poll() is not None:
                cluster.start(member)
        return all(map(cluster.serves, MEMBERS)) and cluster.leader() is not None and cluster.verify()

    wait_until(all_serve, TIMEOUT_S)
    return Rest(f"127.0.0.1:{cluster.http[cluster.await_leader()]}", cluster.keys["maker"])


def test_a_cluster_its_standby_and_its_backups_agree_on_a_skip_and_a_halt() -> None:
    cluster = TwoSites()
    try:
        cluster.start_standby()
        cluster.await_caught_up()
        trader = restart(cluster, POISONED)
        place(trader, "earlier")
        cluster.kill((cluster.await_leader() + 1) % len(MEMBERS))  # this node meets the entry only with the setting
        with pytest.raises(requests.ConnectionError):
            place(trader, "poison-abort")
        trader = restart(cluster, POISONED, fatal_position(cluster.tail()))
        leader = cluster.await_leader()
        with pytest.raises(requests.ConnectionError):
            place(trader, "poison-abort-again")
        trader = restart(cluster, POISONED, fatal_position((cluster.data / f"node{leader}.log").read_text()), "halt_at_entry")
        with pytest.raises(AssertionError, match="Market is closed"):
            place(trader, "halted")
        Rest(trader.address, cluster.keys["admin"]).signed("PUT", "/admin/v1/symbol/status", symbol="BTCUSDT", status="TRADING")
        place(trader, "later")

        assert open_orders(restart(cluster, LOCKSTEP)) == ["earlier", "later"]
        cluster.await_caught_up()
        assert "divergence" not in cluster.standby_output()
        assert cluster.run_command("backup", str(cluster.data / "backup")) == 0
        assert_inspection_skips(cluster.data / "backup")
        cluster.kill(0)
        shutil.rmtree(cluster.data / "node0")
        run(LOCKSTEP, "cluster", "restore", cluster.data / "backup", "--config", cluster.data / "node0.toml")
        assert_inspection_skips(cluster.data / "node0")
    finally:
        print(cluster.tail())
        cluster.stop()
