"""With `file_sync = 1`, an order waits for the syncs of a majority, and heartbeats wait for none."""

import contextlib
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests
from binary_client import COMMANDS, BinaryClient, error_of
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import LOCKSTEP, wait_until
from local_node import addresses, launch
from machine import preloaded


class SlowCluster(Cluster):
    def __init__(self, directory):
        self.library = preloaded(directory, "slow_disk")["LD_PRELOAD"]
        super().__init__(settings="file_sync = 1\nheartbeat_timeout_ms = 1000\n")

    def start(self, member):
        self.nodes[member] = launch(self.data / f"node{member}.log", "env", f"LD_PRELOAD={self.library}", f"LOCKSTEP_TEST_DISK_HOLD={self.data}/hold{member}",
                                    LOCKSTEP, "node", "--dev", "--config", self.data / f"node{member}.toml")

    @contextlib.contextmanager
    def hanging(self, members):
        for member in members:
            (self.data / f"hold{member}").touch()
        try:
            yield
        finally:
            for member in members:
                (self.data / f"hold{member}").unlink()

    def term(self, member):
        return requests.get(f"http://127.0.0.1:{self.http[member]}/cluster/v1/status", timeout=TIMEOUT_S).json()["term"]

    def session(self, member):
        return BinaryClient(addresses(self.http[member])["sbe"], self.keys["maker"])


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    running = SlowCluster(tmp_path_factory.mktemp("disk"))
    wait_until(lambda: all(map(running.serves, MEMBERS)), TIMEOUT_S)
    yield running
    print(running.tail())
    running.stop()


def is_executed(session):
    """The engine responds to a command only once it is committed, even with a rejection."""
    return error_of(session.ask(COMMANDS["NewOrder"].encode(symbol=1))[-1]) is None


@pytest.mark.parametrize("steps", [(1, 2), (0, 1)], ids=["both followers", "the leader and a follower"])
def test_an_order_waits_for_the_syncs_of_a_majority(cluster, steps):
    leader = cluster.await_leader()
    with cluster.session(leader) as session, ThreadPoolExecutor() as pool:
        assert is_executed(session)
        with cluster.hanging([(leader + step) % 3 for step in steps]):
            response = pool.submit(is_executed, session)
            time.sleep(0.3)
            assert not response.done()
        assert response.result()


def test_one_followers_disk_holds_up_nothing(cluster):
    leader = cluster.await_leader()
    with cluster.session(leader) as session, cluster.hanging([(leader + 1) % 3]):
        assert all(is_executed(session) for _ in range(10))


def test_heartbeats_pass_while_syncs_hang(cluster):
    leader = cluster.await_leader()
    term = cluster.term(leader)
    with cluster.hanging([leader, (leader + 1) % 3]):
        time.sleep(1.3)
    with cluster.session(cluster.await_leader()) as session:
        assert is_executed(session)
    assert [cluster.term(member) for member in MEMBERS] == [term] * 3


def test_a_leader_whose_disk_hangs_is_replaced(cluster):
    leader = cluster.await_leader()
    with cluster.hanging([leader]):
        wait_until(lambda: cluster.leader() not in (None, leader), TIMEOUT_S)
        with cluster.session(cluster.await_leader()) as session:
            assert is_executed(session)
    wait_until(lambda: all(map(cluster.serves, MEMBERS)) and cluster.verify(), TIMEOUT_S)
