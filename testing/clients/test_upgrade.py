"""ccxt, unchanged, trades through an edge during a rolling upgrade of the nodes from a released
version to this one."""

import asyncio
import os
import pathlib
import subprocess

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import LOCKSTEP, ROOT, wait_until
from test_failover import Trader

RELEASED = pathlib.Path(os.environ.get("LOCKSTEP_SHARED_DIR", ROOT.parent / "shared")) / "released"


# Three nodes that start on a busy machine are often silent for longer than the default 150 ms.
# Longer timeouts ensure that only the upgrade causes elections.
TIMEOUT_SETTINGS = "heartbeat_timeout_ms = 500\nheartbeat_interval_ms = 50\nelection_timeout_ms = 200\n"


class Edge:
    """A Coordinator and an edge of this version in front of a cluster. The edge retries a request if
    a node shuts down without knowing the outcome."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.coordinator, self.address = (f"127.0.0.1:{cluster.http[0] + 32 + i}" for i in range(2))
        keys = str(cluster.data / "keys")
        self.processes = []
        self._run("coordinator", self.coordinator, "--data", str(cluster.data / "coordinator"), "--keys", keys)
        nodes = [f"127.0.0.1:{port}/127.0.0.1:{port + 1}" for port in cluster.http]
        for arguments in (["cluster", "set", "A", *nodes], ["symbol", "place", "BTCUSDT", "--id", "1", "--cluster", "A"]):
            subprocess.run([LOCKSTEP, "admin", "--http", self.coordinator, "--keys", f"{keys}/dev-keys.json", *arguments], check=True)
        self._run("edge", self.address, "--coordinator", self.coordinator)
        wait_until(lambda: "BTCUSDT" in requests.get(f"http://{self.address}/api/v3/exchangeInfo", timeout=5).text, TIMEOUT_S)

    def _run(self, service, address, *options):
        with open(self.cluster.data / f"{service}.log", "ab") as output:
            self.processes.append(subprocess.Popen([LOCKSTEP, service, "--listen", address, *options], stdout=output, stderr=output))

        def responds():
            try:
                return requests.get(f"http://{address}/healthz", timeout=1).status_code == 200
            except requests.RequestException:
                return False

        wait_until(responds, TIMEOUT_S)

    def stop(self):
        for process in self.processes:
            process.kill()
            process.wait()


def unpack(release, directory):
    """Returns the path of a released program."""
    if not RELEASED.exists():
        pytest.skip("the released program is not next to the checkout: ../shared/released")
    subprocess.run(["tar", "--zstd", "-xf", RELEASED / release / "program.tar.zst", "-C", directory], check=True)
    program = str(directory / "program/lockstep")
    loaded = subprocess.run([program, "--help"], capture_output=True, text=True)
    if "error while loading shared libraries" in loaded.stderr:
        pytest.skip("the released program needs the libraries of Debian 12")
    return program


@pytest.fixture
def cluster(tmp_path):
    running = Cluster(unpack("7efe502", tmp_path), TIMEOUT_SETTINGS)
    yield running
    running.stop()


@pytest.fixture
def edge(cluster):
    running = Edge(cluster)
    yield running
    running.stop()


async def test_ccxt_sees_no_error_during_an_upgrade(cluster, edge):
    maker, taker = traders = [Trader(cluster, name, side, 60000, address=edge.address) for name, side in (("maker", "sell"), ("taker", "buy"))]
    stop = asyncio.Event()
    running = asyncio.gather(*(trader.run(stop) for trader in traders))
    try:
        old = set(MEMBERS)
        while old:
            # Upgrade the leader last, as `lockstep cluster upgrade` advises.
            leader = await asyncio.to_thread(cluster.await_leader)
            member = min(old - {leader} or old)
            old.remove(member)
            assert await asyncio.to_thread(cluster.shut_down, member) == 0, cluster.tail()
            cluster.programs[member] = LOCKSTEP
            cluster.start(member)
            await asyncio.to_thread(wait_until, lambda: cluster.serves(member) and cluster.verify(), TIMEOUT_S)
            before = [len(trader.acknowledged) for trader in traders]
            await asyncio.to_thread(wait_until, lambda: all(len(trader.acknowledged) > count + 20 for trader, count in zip(traders, before)), TIMEOUT_S)
        stop.set()
        await running
        print({trader.side: (len(trader.acknowledged), trader.longest) for trader in traders})
        assert not any(trader.errors for trader in traders), [trader.errors for trader in traders]
        assert await maker.check() == await taker.check() > 0
    finally:
        stop.set()
        running.cancel()
        await asyncio.gather(running, *(trader.client.close() for trader in traders), return_exceptions=True)
