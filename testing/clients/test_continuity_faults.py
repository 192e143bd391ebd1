"""The whole exchange keeps its invariants while any part is killed, cut off, emptied, rolled back, restored or promoted (continuity/README.md)."""

import contextlib
import os
import shutil
import traceback
from concurrent.futures import ProcessPoolExecutor
from decimal import Decimal

import pytest
from continuity.checker import violations
from continuity.founders import Founders
from continuity.history import CLUSTERS, Event, History, Loss, Outcome
from continuity.plan import CLUSTER_FAULTS, CYCLE, HOST_FAULTS, SERVICE_FAULTS, plan_of
from continuity.run import Run

FIRST_SEED = int(os.environ.get("LOCKSTEP_SEED", "4"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("LOCKSTEP_CONTINUITY_RUNS", "1")))
JOBS = int(os.environ.get("LOCKSTEP_CONTINUITY_JOBS", "1"))


def play(directory, founders, seed):
    with open(directory / "run.log", "w", buffering=1) as log, contextlib.redirect_stdout(log):
        run = Run(directory, founders, seed)
        try:
            found = violations(run.history, run.play())
        except Exception:
            found = [traceback.format_exc()]
    assert not found, "\n".join([f"LOCKSTEP_SEED={seed}: {run.plan}; the logs are in {directory}", *found])
    shutil.rmtree(directory)


@pytest.fixture(scope="module")
def runs(tmp_path_factory):
    founders = Founders(tmp_path_factory.mktemp("founders"))
    pool = ProcessPoolExecutor(JOBS)
    yield {seed: pool.submit(play, tmp_path_factory.mktemp(f"seed{seed}-"), founders, seed) for seed in SEEDS}
    pool.shutdown(cancel_futures=True)


@pytest.mark.parametrize("seed", SEEDS)
def test_faults_break_no_invariant(runs, seed):
    runs[seed].result()


def test_consecutive_seeds_cover_every_fault_of_every_part():
    expected = {*CLUSTER_FAULTS, *SERVICE_FAULTS, *((part, fault) for part in ("standby", "backup") for fault in HOST_FAULTS)}
    for first in range(1, 2 * CYCLE):
        plans = list(map(plan_of, range(first, first + CYCLE)))
        assert {pair for plan in plans for pair in (*plan.side_faults, (plan.part, plan.fault))} == expected
        assert len({(plan.part, plan.fault, plan.is_variant) for plan in plans}) == CYCLE


def event(time, kind, customer="alice", **facts):
    return Event(kind, customer, time, time, facts)


def usdt(amount):
    return {"USDT": Decimal(amount)}


def balances(alice, bob=0):
    return {"alice": usdt(alice), "bob": usdt(bob)}


PAYOUT = {"address": "play-alice", "asset": "USDT", "amount": 30}
CHAIN = [{"sender": "outside", "address": "play1", "asset": "USDT", "amount": "100"}, {"sender": "wallet"} | PAYOUT]
ORDER = {"symbol": "BTCUSDT", "id": 1, "name": "o1", "status": "NEW"}
ROUTE = {"source": "A", "target": "B"}
PROMOTION, RESTORE = (Loss("A", since=10, until=20, is_behind_offsite=behind, reconciled=30) for behind in (False, True))
LATE_BOB = event(15, "registered", "bob", account=2)
BOBS_ADDRESS = event(16, "got address", "bob", address="play2")
WITHOUT_BOB = {"logins": {"alice": 1, "bob": None}}
LATE_BAN = event(15, "revoked", ban="late")
WITHOUT_LATE_BAN = {"enforcers": {"key": set(CLUSTERS), "sam": set(CLUSTERS), "late": set()}}
SHORTFALL = {"balances": balances(75), "reported_loss": usdt(5)}


def judge(events=(), loss=PROMOTION, without=None, **changes):
    """Returns the invariants that are broken after changes to a correct run, in which Alice deposits 100 and withdraws 30."""
    correct = [event(1, "registered", account=1), event(2, "got address", address="play1"), event(3, "withdrew", id=1, **PAYOUT),
               event(4, "transferred", id=1, **ROUTE), event(5, "ordered", **ORDER), event(6, "cancelled", **ORDER | {"status": "CANCELED"}),
               event(7, "revoked", ban="key"), event(7, "frozen", ban="sam"), *(event(8, "enforced", ban="key", cluster=name) for name in CLUSTERS),
               *(event(9, kind) for kind in ("deposited", "traded spot", "traded futures", "shut out", "migrated")),
               event(15, "ordered", **ORDER | {"id": 2, "name": "lost"})]
    outcome = {"chain": CHAIN, "holdings": usdt(70), "books": usdt(70), "reported_loss": {}, "balances": balances(70), "logins": {"alice": 1},
               "orders": {"o1": "CANCELED"}, "open_orders": set(), "enforcers": dict.fromkeys(("key", "sam"), set(CLUSTERS)), "owners": {"BTCUSDT": ["A"]}}
    history = History([one for one in (*correct, *events) if one.kind != without], [loss])
    return {text.split(":")[0] for text in violations(history, Outcome(**outcome | changes))}


PLANTED = {
    "an account has a second owner": ("1", {"events": [event(40, "registered", "bob", account=1)], "logins": {"alice": 1, "bob": 1}}),
    "a payment id repeats": ("1", {"events": [event(40, "withdrew", id=1, **PAYOUT | {"amount": 31})]}),
    "a transfer id repeats": ("1", {"events": [event(40, "transferred", "bob", id=1, **ROUTE)]}),
    "a lost order's id repeats": ("1", {"events": [event(40, "ordered", **ORDER | {"id": 2})]}),
    "a revoked key works for a moment": ("2", {"events": [event(25, "let in", ban="key")]}),
    "a cluster forgets a freeze": ("2", {"enforcers": {"key": set(CLUSTERS), "sam": {"B", "F"}}}),
    "a revocation is lost although B knew it": ("2", {"events": [LATE_BAN, event(16, "enforced", ban="late", cluster="B")]} | WITHOUT_LATE_BAN),
    "an old order is missing": ("3", {"orders": {}}),
    "an old cancel is undone": ("3", {"orders": {"o1": "NEW"}, "open_orders": {"o1"}}),
    "a lost order looks open": ("3", {"orders": {"o1": "CANCELED", "lost": "NEW"}}),
    "a symbol has two owners": ("4", {"owners": {"BTCUSDT": ["A", "B"]}}),
    "a symbol has no owner": ("4", {"owners": {"BTCUSDT": []}}),
    "a withdrawal is paid twice": ("4", {"chain": CHAIN + CHAIN[1:], "holdings": usdt(40), "books": usdt(40), "balances": balances(40)}),
    "a paid withdrawal is back": ("4", {"balances": balances(100), "books": usdt(100)}),
    "Bob has Alice's money": ("4", {"balances": balances(60, 10)}),
    "the books differ from the custody": ("4", {"books": usdt(71)}),
    "a promotion costs the operator money": ("4", SHORTFALL),
    "a restore costs more than reported": ("4", SHORTFALL | {"loss": RESTORE, "reported_loss": usdt(4)}),
    "a withdrawal does not wait": ("5", {"events": [event(25, "withdrew", id=2, **PAYOUT)]}),
    "a transfer does not wait": ("5", {"events": [event(25, "transferred", id=2, **ROUTE)], "loss": RESTORE}),
    "an old login is lost": ("6", {"logins": {"alice": None}}),
    "a promotion loses a depositor's login": ("6", {"events": [LATE_BOB, BOBS_ADDRESS]} | WITHOUT_BOB),
    "no symbol migrates": ("vacuous", {"without": "migrated"}),
}
NOT_PROMISED = {
    "a recent order": {},
    "a recent registration": {"events": [LATE_BOB]} | WITHOUT_BOB,
    "a recent revocation": {"events": [LATE_BAN, event(16, "enforced", ban="late", cluster="A")]} | WITHOUT_LATE_BAN,
    "a reported shortfall after a restore": SHORTFALL | {"loss": RESTORE},
}


@pytest.mark.parametrize("failure", PLANTED)
def test_the_checker_finds(failure):
    invariant, changes = PLANTED[failure]
    assert judge(**changes) == {invariant}


@pytest.mark.parametrize("loss", NOT_PROMISED)
def test_the_checker_excuses(loss):
    assert not judge(**NOT_PROMISED[loss])
