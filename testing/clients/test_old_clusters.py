"""What a cluster meets over the years: many snapshots and elections, and a member that moves."""

import shutil
import struct
import subprocess

import pytest
from binary_client import fill_log
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import LOCKSTEP, wait_until
from local_node import remove_drivers
from local_processes import fetch_json, free_ports
from rest import Rest, now_ms

ENTRY = struct.Struct("<5q2i16x")  # of recording.log
TERM = 0


def status(cluster, member):
    return fetch_json(f"http://127.0.0.1:{cluster.http[member]}/cluster/v1/status") or {}


def entries(cluster, member):
    """Returns the numbers of the terms, and the count of the other entries."""
    rows = list(ENTRY.iter_unpack((cluster.data / f"node{member}/cluster/recording.log").read_bytes()))
    return [row[1] for row in rows if row[6] == TERM], sum(row[6] != TERM for row in rows)


def catalog_bytes(cluster, member):
    return len((cluster.data / f"node{member}/archive/archive.catalog").read_bytes().rstrip(b"\0"))


def trades(cluster):
    order = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "IOC", "quantity": "0.01", "price": 1000, "timestamp": now_ms()}
    leader = cluster.leader()
    return leader is not None and Rest(f"127.0.0.1:{cluster.http[leader]}", cluster.keys["maker"]).call("POST", "/api/v3/order", order, signed=True).ok


def await_members(cluster):
    wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)


@pytest.fixture
def start():
    started = []
    yield lambda settings: started.append(Cluster(settings=settings)) or started[0]
    for cluster in started:
        print(cluster.tail())
        cluster.stop()


@pytest.mark.parametrize("file_sync", [0, 1])
def test_old_snapshots_and_terms_leave_no_trace(start, file_sync):
    cluster = start(f"file_sync = {file_sync}\nlog_term_mib = 1\nsegment_mib = 1\nabsence_limit_seconds = 1\n[customers]\noverhead_per_second = 0")
    await_members(cluster)
    cluster.kill(2)
    first_term = status(cluster, cluster.await_leader())["term"]
    for _ in range(2):
        leader = cluster.await_leader()
        cluster.shut_down(leader)
        cluster.start(leader)
        wait_until(lambda: trades(cluster), TIMEOUT_S)
    wait_until(lambda: fill_log(f"127.0.0.1:{cluster.http[cluster.await_leader()] + 1}", cluster.keys["maker"], 1024) or status(cluster, 0)["appliedPosition"] > 2 << 20)
    largest = 0

    def has_forgotten():
        nonlocal largest
        cluster.run_command("snapshot")
        largest = max(largest, catalog_bytes(cluster, 0))
        return all(entries(cluster, member)[0][0] > first_term + 1 for member in (0, 1)) and catalog_bytes(cluster, 0) < largest / 2

    wait_until(has_forgotten, TIMEOUT_S)
    assert entries(cluster, 0)[1] < 300 and len(list(cluster.data.glob("node0/archive/*-0.rec"))) < 40

    cluster.start(2)
    await_members(cluster)
    for member in MEMBERS:
        cluster.kill(member)
    for member in MEMBERS:
        cluster.start(member)
    await_members(cluster)
    wait_until(lambda: trades(cluster) and cluster.verify(), TIMEOUT_S)
    assert not any("were not removed" in path.read_text() for path in cluster.data.glob("node?.log"))


def test_the_market_goes_on_while_only_the_leader_lacks_a_members_new_address(start):
    """The leader then hears a member that it cannot reach, so each of its ballots lasts the whole timeout."""
    cluster = start("heartbeat_timeout_ms = 1000\nheartbeat_interval_ms = 100\nelection_timeout_ms = 500\nelection_status_ms = 50")
    await_members(cluster)
    leader = cluster.await_leader()
    moved, follower = (member for member in MEMBERS if member != leader)
    cluster.kill(moved)
    shutil.rmtree(cluster.data / f"node{moved}")
    remove_drivers(cluster.http[moved])
    cluster.http[moved] = free_ports(10)
    cluster._write_settings()
    subprocess.run([LOCKSTEP, "cluster", "--keys", cluster.data / "keys/dev-keys.json", "reseed", "--config", cluster.data / f"node{moved}.toml"], check=True)
    cluster.start(moved)
    for _ in range(4):
        wait_until(lambda: trades(cluster), 60)
        cluster.shut_down(follower)
        wait_until(lambda: cluster.leader() is None, TIMEOUT_S)
        cluster.start(follower)
    wait_until(lambda: trades(cluster), 60)
    cluster.shut_down(leader)
    cluster.start(leader)
    await_members(cluster)
    wait_until(cluster.verify, TIMEOUT_S)
