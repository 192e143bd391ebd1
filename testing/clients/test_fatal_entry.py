"""Follows "An entry that stops every node" in docs/operations.md, with a program that crashes on certain client order ids."""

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

    def start(self, program: str, skip: int | None = None) -> Process:
        """Returns once the exchange serves or has exited."""
        settings, address = self.directory / "exchange.toml", f"127.0.0.1:{self.port}"
        settings.write_text("[journal]\nsegment_mib = 1\n" + (f"skip_entry = {skip}\n" if skip else ""))
        process = Process(self.directory / f"{len(self.processes)}.log", program, "exchange", "--dev", "--config", settings, "--data", self.data,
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

    def assert_refuses(self, skip: int) -> None:
        process = self.start(POISONED, skip)
        assert process.running.poll() and f"skip_entry = {skip} is refused" in process.tail(), process.tail()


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


def restart(cluster: Cluster, program: str, skip: int | None = None) -> Rest:
    """Restarts crashed nodes, as a service manager would. Returns a client of the leader."""
    for member in MEMBERS:
        cluster.kill(member)
        cluster.programs[member] = program
        settings = cluster.data / f"node{member}.toml"
        settings.write_text(re.sub(r"\[cluster\]\n(skip_entry.*\n)?", "[cluster]\n" + (f"skip_entry = {skip}\n" if skip else ""), settings.read_text()))

    def all_serve() -> bool:
        for member in MEMBERS:
            if cluster.nodes[member].poll() is not None:
                cluster.start(member)
        return all(map(cluster.serves, MEMBERS)) and cluster.leader() is not None and cluster.verify()

    wait_until(all_serve, TIMEOUT_S)
    return Rest(f"127.0.0.1:{cluster.http[cluster.await_leader()]}", cluster.keys["maker"])


def test_a_cluster_its_standby_and_its_backups_agree_on_a_skip() -> None:
    cluster = TwoSites()
    try:
        cluster.start_standby()
        cluster.await_caught_up()
        trader = restart(cluster, POISONED)
        place(trader, "earlier")
        cluster.kill((cluster.await_leader() + 1) % len(MEMBERS))  # this node meets the entry only with the setting
        with pytest.raises(requests.ConnectionError):
            place(trader, "poison-abort")
        place(restart(cluster, POISONED, fatal_position(cluster.tail())), "later")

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
