"""With `file_sync = 1`, an order waits for the syncs of a majority, and heartbeats wait for none."""

import time
from concurrent.futures import ThreadPoolExecutor, wait

import pytest
from cluster import MEMBERS, TIMEOUT_S
from exchange import wait_until
from slow_cluster import SlowCluster, is_executed

PATIENT = "heartbeat_timeout_ms = 1000\n"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    running = SlowCluster(tmp_path_factory.mktemp("disk"), f"file_sync = 1\n{PATIENT}")
    yield running
    print(running.tail())
    running.stop()


def responds_without_syncs(cluster, steps, seconds):
    """Holds the disks of the members that come `steps` after the leader."""
    leader = cluster.await_leader()
    with cluster.session(leader) as session, ThreadPoolExecutor() as pool:
        assert is_executed(session)
        with cluster.hanging([(leader + step) % 3 for step in steps]):
            response = pool.submit(is_executed, session)
            is_early = bool(wait([response], seconds).done)
        assert response.result()
    return is_early


@pytest.mark.parametrize("steps", [(1, 2), (0, 1)], ids=["both followers", "the leader and a follower"])
def test_an_order_waits_for_the_syncs_of_a_majority(cluster, steps):
    assert not responds_without_syncs(cluster, steps, 0.3)


def test_nodes_that_acknowledge_before_their_syncs_are_noticed(tmp_path):
    careless = SlowCluster(tmp_path, f"file_sync = 0\n{PATIENT}")
    try:
        assert responds_without_syncs(careless, (1, 2), 10)
    finally:
        careless.stop()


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


def test_a_node_whose_sync_fails_exits_and_records_again_after_a_restart(cluster):
    leader = cluster.await_leader()
    sick = (leader + 1) % 3
    (cluster.data / f"fail{sick}").touch()
    with cluster.session(leader) as session:
        assert is_executed(session)
    assert cluster.nodes[sick].wait(TIMEOUT_S) == 4
    (cluster.data / f"fail{sick}").unlink()
    cluster.start(sick)
    wait_until(lambda: all(map(cluster.serves, MEMBERS)) and cluster.verify(), TIMEOUT_S)
