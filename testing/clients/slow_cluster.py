"""Three nodes whose syncs can be held, each on its own."""

import contextlib

import requests
from binary_client import COMMANDS, BinaryClient, error_of
from cluster import MEMBERS, TIMEOUT_S, Cluster
from exchange import LOCKSTEP, wait_until
from local_node import addresses, launch
from machine import preloaded


class SlowCluster(Cluster):
    def __init__(self, directory, settings, program=LOCKSTEP):
        self.library = preloaded(directory, "slow_disk")["LD_PRELOAD"]
        super().__init__(program, settings)
        wait_until(lambda: all(map(self.serves, MEMBERS)), TIMEOUT_S)

    def start(self, member):
        self.nodes[member] = launch(self.data / f"node{member}.log", "env", f"LD_PRELOAD={self.library}", f"LOCKSTEP_TEST_DISK_HOLD={self.data}/hold{member}",
                                    f"LOCKSTEP_TEST_DISK_FAIL={self.data}/fail{member}",
                                    self.programs[member], "node", "--dev", "--config", self.data / f"node{member}.toml")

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


def is_executed(session):
    """The engine responds to a command only once it is committed, even with a rejection."""
    return error_of(session.ask(COMMANDS["NewOrder"].encode(symbol=1))[-1]) is None
