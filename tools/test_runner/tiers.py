"""Which tests `./dev test` runs. `./dev test rest` runs all others, and `./dev test all` both.

A quick test needs nothing but the compiler, GoogleTest and what the demo needs: no browser, third-party client, other server or namespace."""

from dataclasses import dataclass
from enum import Enum
from fnmatch import fnmatchcase


class Tier(Enum):
    QUICK = "quick"
    REST = "rest"


@dataclass(frozen=True)
class Suite:
    tier: Tier
    exceptions: tuple[str, ...] = ()  # patterns of the tests that are in the other tier

    def tier_of(self, test: str) -> Tier:
        if any(fnmatchcase(test, pattern) for pattern in self.exceptions):
            return Tier.REST if self.tier is Tier.QUICK else Tier.QUICK
        return self.tier

    def has(self, tier: Tier) -> bool:
        return self.tier is tier or bool(self.exceptions)


def quick(*but: str) -> Suite:
    return Suite(Tier.QUICK, but)


def rest(*but: str) -> Suite:
    return Suite(Tier.REST, but)


# An executable of src/ that is not listed is quick. Every folder of testing/ must be listed. The clients and the pages are in the rest.
SUITES = {
    # Full disks are mounted in a namespace, and failing system calls come from strace.
    "audit_test": quick("*.FullDiskRejects*", "*.OutcomeIsRetriedUntilSpaceIsFree"),
    "sequencer_journal_test": quick("*FailedCallTest.*", "*.ASnapshotIsValidOnlyIfItsLogWasSynced", "FullDiskTest.*"),
    "binance_api_test": quick("AdminFullDisk.*", "*_loops"),
    "gateway_sbe_test": quick("*_loops"),
    "net_web_test": quick("*_loops"),
    "etcd_test": rest(),
    "store_test": rest(),
    "sequencer_aeron_test": rest(),
    "scenarios_test": quick(),
    "fix_orders_test": quick(),
    "funding_test": quick(),
    "real_markets_test": quick(),
    "failover_test": quick(),
    "differential_test": rest("DifferentialTest.EngineAndModelAgreeOnEveryEvent"),
    "simulation_test": rest("Simulation.EachKindOfRunOnce", "Simulation.ASeedIsDeterministic"),
    "continuity_test": rest(),
    "contracts_test": rest(),
    "deploy_test": rest(),
    "fairness_test": rest(),
    "faults_test": rest(),
    "history_recording_test": rest(),
    "hostile_test": rest(),
    "market_feed_test": rest(),
    "protocol_doc_test": rest(),
    "witness_test": rest(),
    "purity_test": rest(),
    "sdk_package_test": rest(),
    "solvency_test": rest(),
    "support_test": rest(),
    "system_test": rest(),
    "three_nodes_test": rest(),
    "tools_program_test": rest(),
    "worked_orders_test": rest(),
}


def suite_of(executable: str) -> Suite:
    return SUITES.get(executable, quick())
