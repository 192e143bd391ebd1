"""A cluster that goes back in time pays nothing twice. One restored member changes nothing."""

import shutil

import pytest
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import wait_until
from test_promotion import Custody, PatientApi, check_nothing_is_paid_twice, cluster_command, page


@pytest.fixture
def cluster():
    running = Cluster()
    yield running
    print(running.tail())
    running.stop()


def open_withdrawals(cluster):
    custody = Custody(f"127.0.0.1:{cluster.http[0]}", cluster.keys)
    custody.offer()
    withdrawals = custody.withdraw(), custody.withdraw()
    wait_until(lambda: all(map(cluster.serves, MEMBERS)) and cluster.verify(), TIMEOUT_S)
    return custody, *withdrawals


def restore(cluster, members, stopped):
    """Goes host by host, so that the first restores happen beside running members."""
    for member in stopped:
        cluster.kill(member)
        if member in members:
            result = cluster_command("restore", cluster.data / "backup", "--replace", "--config", cluster.data / f"node{member}.toml")
            assert result.returncode == 0, result
    for member in stopped:
        cluster.start(member)
    wait_until(lambda: all(map(cluster.serves, MEMBERS)) and cluster.verify(), TIMEOUT_S)


def test_only_a_restore_of_the_whole_cluster_guards_payments(cluster):
    custody, paid, unpaid = open_withdrawals(cluster)
    assert cluster.run_command("backup", str(cluster.data / "backup")) == 0
    restore(cluster, [2], stopped=[2])
    assert custody.pay(paid) == "CONFIRMED"
    restore(cluster, [2], stopped=MEMBERS)
    assert "restarting to guard" not in (cluster.data / "node2.log").read_text()
    assert timeline(cluster)["cause"] == "NONE"
    lost = custody.withdraw()

    restore(cluster, MEMBERS, stopped=MEMBERS)
    assert timeline(cluster)["cause"] == "RESTORE"
    check_nothing_is_paid_twice(custody, paid, unpaid, lost)


def test_an_accepted_loss_guards_payments(cluster):
    custody, paid, unpaid = open_withdrawals(cluster)
    cluster.kill(1)
    cluster.await_leader()
    custody.pay(paid)
    lost = custody.withdraw()
    for member in (0, 2):
        cluster.kill(member)
    shutil.rmtree(cluster.data / "node0")
    for member in (0, 1):
        cluster.start(member)
    wait_until(lambda: "member 2 must respond" in page(f"127.0.0.1:{cluster.http[0]}", "/cluster/v1/status"), TIMEOUT_S)
    wait_until(lambda: cluster.run_command("recover", "--accept-loss") == 0, TIMEOUT_S)

    wait_until(lambda: all("Withdrawals are suspended" in (cluster.data / f"node{member}.log").read_text() for member in (0, 1)), TIMEOUT_S)
    cluster.await_leader()
    wait_until(lambda: cluster.serves(0), TIMEOUT_S)
    assert timeline(cluster)["cause"] == "RECOVERY"
    check_nothing_is_paid_twice(custody, paid, unpaid, lost)
    cluster.start(2)
    assert cluster.nodes[2].wait(timeout=TIMEOUT_S) == 6


def timeline(cluster):
    return PatientApi(f"127.0.0.1:{cluster.http[0]}", cluster.keys["admin"]).call("GET", "/admin/v1/timeline")


def test_only_a_majority_in_doubt_begins_a_timeline(cluster):
    def restart_from_copies(copied, note=""):
        for member in MEMBERS:
            cluster.kill(member)
        for member in MEMBERS:
            if member in copied:
                (cluster.data / f"node{member}/original").write_text("1 2.000000003\n")
            if note:
                (cluster.data / f"node{member}/loss-note").write_text(note)
            cluster.start(member)
        wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)

    wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
    for config in cluster.data.glob("node?.toml"):
        config.write_text(f"[timelines]\ndetect_copies = true\n{config.read_text()}")
    restart_from_copies([0])
    assert timeline(cluster)["cause"] == "NONE"
    # Only the survivor can win the election, and it is not in doubt itself.
    cluster.kill(1)
    shutil.rmtree(cluster.data / "node1")
    cluster.await_leader()
    cluster.kill(0)
    shutil.rmtree(cluster.data / "node0")
    restart_from_copies([])
    assert timeline(cluster)["cause"] == "LOST_DISKS"
    # A node that dies just after a timeline has begun still has its note.
    restart_from_copies(MEMBERS, f"LOST_DISKS {timeline(cluster)['lostAfter']}\n")
    assert timeline(cluster)["cause"] == "COPIED_DATA"
    wait_until(lambda: not list(cluster.data.glob("node?/loss-note")), TIMEOUT_S)
