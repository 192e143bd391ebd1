"""Holds the syncs of a cluster's leader, with the shipped time-outs. Counts the elections after slow syncs, and times the failover from a hanging disk."""

import argparse
import os
import pathlib
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
os.environ["PATH"] += f":{ROOT}/build/programs/bin"  # HAProxy
sys.path[:0] = [str(ROOT / "testing" / folder) for folder in ("clients", "deploy")]

from binary_client import COMMANDS  # noqa: E402
from cluster import MEMBERS, TIMEOUT_S  # noqa: E402
from exchange import LOCKSTEP, wait_until  # noqa: E402
from slow_cluster import SlowCluster, is_executed  # noqa: E402


def count_elections(cluster: SlowCluster) -> int:
    time.sleep(2)
    leader = cluster.await_leader()
    term = cluster.term(leader)
    with cluster.session(leader) as session, cluster.hanging([leader]):
        session.socket.sendall(COMMANDS["NewOrder"].encode(symbol=1))
        time.sleep(0.25)
    time.sleep(1)
    return int(max(map(cluster.term, MEMBERS)) - term)


def time_failover(cluster: SlowCluster) -> int:
    """Returns the milliseconds from a hanging disk to a response of the next leader."""
    wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
    time.sleep(2)
    leader = cluster.await_leader()
    with cluster.session(leader) as session, cluster.hanging([leader]):
        start = time.monotonic()
        session.socket.sendall(COMMANDS["NewOrder"].encode(symbol=1))
        while (successor := cluster.leader()) in (None, leader):
            time.sleep(0.01)
        with cluster.session(successor) as again:
            if not is_executed(again):
                raise SystemExit("the next leader does not execute orders")
            return round(1000 * (time.monotonic() - start))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default=LOCKSTEP)
    parser.add_argument("--rounds", type=int, default=5)
    arguments = parser.parse_args()
    for _ in range(arguments.rounds):  # each with a new cluster, because repeated failures raise the timeouts
        with tempfile.TemporaryDirectory() as directory:
            cluster = SlowCluster(pathlib.Path(directory), "file_sync = 1\nmtu = 1408\n", arguments.program)
            try:
                print(f"{count_elections(cluster)} elections after a sync of 250 ms; {time_failover(cluster)} ms from a hanging disk to the next leader's response")
            finally:
                cluster.stop()


if __name__ == "__main__":
    main()
