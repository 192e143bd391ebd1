"""The tier of each test. `./dev test` runs the quick tier, `./dev test TIER` another one, and `./dev test all` all three.

quick  needs nothing but the compiler, GoogleTest and what the demo needs: no browser, third-party client, other server or namespace.
rest   is what else CI runs. It has a test on real nodes for each guarantee (docs/learn/guarantees.md), and some upgrades from released programs.
soak   has what CI has no time for: the other tests that start clusters, further seeds, and slow searches for planted faults."""

from dataclasses import dataclass
from enum import Enum
from fnmatch import fnmatchcase


class Tier(Enum):
    QUICK = "quick"
    REST = "rest"
    SOAK = "soak"


@dataclass(frozen=True)
class Suite:
    """An executable or a script file. An exception is a pattern of `Suite.Test` in an executable.
    In a pytest file, it is a function's whole name, with or without the id of a parameter."""

    tier: Tier
    exceptions: tuple[str, ...]
    tier_of_exceptions: Tier

    def tier_of(self, test: str) -> Tier:
        return self.tier_of_exceptions if any(fnmatchcase(test, pattern) for pattern in self.exceptions) else self.tier

    def has(self, tier: Tier) -> bool:
        return self.tier is tier or (bool(self.exceptions) and self.tier_of_exceptions is tier)


def quick(*but_rest: str) -> Suite:
    return Suite(Tier.QUICK, but_rest, Tier.REST)


def rest(*but_quick: str) -> Suite:
    return Suite(Tier.REST, but_quick, Tier.QUICK)


def soak(*but_rest: str) -> Suite:
    return Suite(Tier.SOAK, but_rest, Tier.REST)


def rest_but_soak(*tests: str) -> Suite:
    return Suite(Tier.REST, tests, Tier.SOAK)


# An executable of src/ that is not listed is quick. Every folder of testing/ must be listed.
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
    "admin_doc_test": quick(),
    "scenarios_test": quick(),
    "fix_orders_test": quick(),
    "funding_test": quick(),
    "real_markets_test": quick(),
    "failover_test": quick(),
    "differential_test": rest("DifferentialTest.EngineAndModelAgreeOnEveryEvent"),
    "simulation_test": rest("Simulation.EachKindOfRunOnce", "Simulation.ASeedIsDeterministic"),
    "continuity_test": rest_but_soak("*ContinuityWithout.*"),
    "contracts_test": rest(),
    "deploy_test": rest(),
    "fairness_test": rest(),
    "faults_test": soak("DamageTest.RecoversFromDamagedAeronFiles", "DataLossTest.NodeThatLostPowerDoesNotVote", "DataLossTest.NodeWithAnEmptyDiskDoesNotVote",
                        "PowerTest.WithFileSyncNothingIsLostAndAMajorityIsEnough", "*MixedFaultsTest.NothingIsLost/1", "FragmentsTest.AFollowerGets*",
                        "SegmentPowerTest.*", "LostPagesTest.*"),
    "history_recording_test": rest_but_soak("*HistoryPackingTest.StoresTheSameRowsAsWithoutBlocks/[23]"),
    "hostile_test": rest(),
    "market_feed_test": rest(),
    "protocol_doc_test": rest(),
    "witness_test": rest(),
    "purity_test": rest(),
    "sdk_package_test": rest(),
    "solvency_test": rest(),
    "support_test": rest(),
    "system_test": rest(),
    "three_nodes_test": soak("BackupTest.RestoresAClusterThatLostAllDisks", "ClusterKillsTest.NothingIsAcknowledgedWithoutAMajority",
                             "ClusterKillsTest.RepeatedNonce*", "ClusterPartitionTest.*", "ClusterTornLogTest.*",
                             "ContractTest.JanuaryReplay*", "ContractTest.OthersAreServed*", "HealTest.DivergedFollowerHealsItself",
                             "SharedClusterTest.*", "TriggersTest.*", "UnansweredRequestsTest.*"),
    "tools_program_test": rest(),
    "worked_orders_test": rest(),
}

# The files of testing/clients and web/test that are not listed are in the rest.
SCRIPTS = {
    "test_admin_commands.py": rest_but_soak("test_every_kind_of_command_survives_the_death_of_its_leader_and_executes_once",
                                            "test_a_nodes_own_actions_survive_a_503_and_a_lost_response",
                                            "test_an_activation_of_rules_survives_the_death_of_its_leader",
                                            "test_the_end_of_a_key_hold_survives_the_death_of_its_leader",
                                            "test_an_offsite_waiver_survives_an_election", "test_a_migration_is_called_off_despite_a_lost_response",
                                            "test_the_commands_of_a_coordinator_and_the_auth_service_survive_a_lost_response"),
    "test_ageing.py": soak(),
    "test_bundles.py": rest_but_soak("test_prometheus_scrapes_an_edge_with_a_public_certificate"),
    "test_busy_migration.py": soak(),
    "test_common_terms.py": soak(),
    "test_continuity.py": soak(),
    "test_continuous_backup.py": soak("test_a_sound_backup_is_verified_and_its_age_is_checked", "test_a_restore_to_a_second_before_a_wrong_deposit"),
    "test_coordinator_losses.py": soak(),
    "test_disk_errors.py": soak(),
    "test_edge_accounts.py": rest_but_soak("test_orders_that_need_funds_are_placed_while_their_symbol_migrates"),
    "test_edge_failover.py": soak(),
    "test_edge_tls.py": soak(),
    "test_edges.py": soak(),
    "test_failover.py": soak("test_orders_survive_leader_kills"),
    "test_fatal_entry.py": rest_but_soak("test_a_cluster_its_standby_and_its_backups_agree_on_a_skip_and_a_halt"),
    "test_fix_failover.py": soak("test_leaders_step_down_and_are_killed", "test_a_migration_cancels_orders_under_cancel_on_disconnect"),
    "test_futures_clients.py": soak(),
    "test_futures_cluster.py": soak(),
    "test_greedy.py": rest_but_soak("test_a_limit_holds_and_its_absence_is_found"),
    "test_history_upgrade.py": soak(),
    "test_import_failover.py": soak(),
    "test_key_hold.py": soak("test_a_revived_key_gets_in_on_no_port"),
    "test_liabilities.py": rest_but_soak("test_nodes_backups_and_urls_give_the_nodes_own_digest"),
    "test_listing_changes.py": soak(),
    "test_market_makers.py": soak(),
    "test_market_moves.py": soak(),
    "test_member_names.py": soak(),
    # In these four, each part meets each other part of the other release.
    "test_mixed_releases.py": soak("test_programs_keep_working[old_A-old_B-new_coordinator-new_edge]", "test_programs_keep_working[old_A-new_B-new_coordinator-old_edge]",
                                   "test_programs_keep_working[new_A-old_B-old_coordinator-new_edge]", "test_programs_keep_working[new_A-new_B-old_coordinator-old_edge]"),
    "test_old_clusters.py": soak(),
    "test_one_operator.py": rest_but_soak("test_without_the_nodes_rule_the_test_finds_thefts", "test_without_the_auth_services_rule_the_test_finds_thefts",
                                          "test_without_the_coordinators_rule_the_test_finds_thefts", "test_without_the_rule_on_wallets_the_test_finds_thefts"),
    "test_operator_tools.py": soak("test_backup_explains_a_standalone_exchange", "test_an_upgrade_needs_only_the_printed_commands"),
    "test_postgres_example.py": soak(),
    "test_promotion.py": soak("test_lost_transfers_are_reconciled_as_the_page_says"),
    "test_rollback.py": soak(),
    "test_server_shutdown.py": rest_but_soak("test_a_leader_and_a_follower_warn_their_clients"),
    "test_standby.py": soak(),
    "test_stock_decoders.py": soak(),
    "guests_on_clusters.test.ts": soak(),
    "operations_page.test.ts": soak(),
    "ops_all_clusters.test.ts": soak(),
    "perpetual_failover.test.ts": soak(),
    "wallet_edge.test.ts": soak(),
    "wallet_failover.test.ts": soak(),
}


def suite_of(name: str) -> Suite:
    """`name` is an executable's or a script file's."""
    return SUITES.get(name, quick()) if name.endswith("_test") else SCRIPTS.get(name, rest())
