"""Ten years of operation make nothing grow but the operator's history. ageing/README.md has the method."""

import os
import statistics
import time

import pytest
from ageing.aged_venue import CLUSTER, AgedVenue
from ageing.sizes import grown
from sleeping_machine import SleepingMachine

QUARTERS = 4 * int(os.environ.get("LOCKSTEP_YEARS", "0"))
NODES = ((CLUSTER, 1), ("B", 0))


@pytest.fixture
def venue(tmp_path, monkeypatch):
    machine, real_ns = SleepingMachine(tmp_path), time.time_ns
    for name, value in machine.environment.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setattr(time, "time_ns", lambda: real_ns() + machine.ahead_ms() * 10**6)
    running = AgedVenue(tmp_path, machine)
    yield running
    running.close()


def start_seconds(venue):
    return [statistics.median(venue.restart(node) for _ in range(5)) for node in NODES]


@pytest.mark.skipif(not QUARTERS, reason="runs in ./dev soak ageing")
def test_nothing_grows_with_age(venue):
    venue.pass_quarter(0)
    young, samples = start_seconds(venue), []
    for number in range(1, QUARTERS + 1):
        venue.pass_quarter(number)
        samples.append(venue.sizes_now())
    old = start_seconds(venue)
    venue.cluster_command("verify")
    print(f"after {QUARTERS // 4} years, in term {venue.status(0)['term']}:")
    for node, before, after in zip(NODES, young, old):
        print(f"{node} starts in {after:.2f} s, and did in {before:.2f} s when it was new")
    assert not grown(samples), "\n".join(grown(samples))
    assert all(after <= 1.5 * before for before, after in zip(young, old))
