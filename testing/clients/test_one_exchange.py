"""Three clusters behind an edge look like one exchange, also under faults. one_exchange/README.md has the checks."""

import os

import pytest
from one_exchange.run import Run, set_last_prices
from one_exchange.venue import Venue

FIRST_SEED = int(os.environ.get("LOCKSTEP_SEED", "1"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("LOCKSTEP_SEEDS", "3")))
PATIENCE_S = float(os.environ.get("LOCKSTEP_PATIENCE_S", "30"))


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    running = Venue(tmp_path_factory.mktemp("venue"), {"A": 1, "B": 3, "C": 1}, is_wired=True, has_standalone=True)
    try:
        set_last_prices(running)
        yield running
    finally:
        running.close()


@pytest.mark.parametrize("seed", SEEDS)
def test_bots_cannot_tell_an_edge_from_a_standalone_exchange(venue, seed):
    run, losses = Run(venue, seed, PATIENCE_S), venue.wire.losses
    try:
        run.play()
    finally:
        findings = "\n".join(f"FOUND {check}: {story}" for check, story in run.findings.items())
        print(dict(run.counts, losses=venue.wire.losses - losses), findings, sep="\n")
    assert not run.findings, findings
    assert run.counts["reads"] and run.counts["events"] and run.counts["accepted"]
