"""For each guarantee of the README, the tests that hold it on real nodes. runner_test.py requires that CI runs them.

A key is the start of the guarantee's sentence. A test is named by its executable or its file, and then by its own name."""

GUARANTEES = {
    "On a single machine, an acknowledged order is on disk": ["system_test CrashTest.NothingAcknowledgedIsLostOrDuplicated"],
    "In a cluster, a majority has recorded every acknowledged order": [
        "failover_test ClusterKillsTest.LeaderKilledAgainAndAgain",
        "three_nodes_test ClusterKillsTest.NothingIsAcknowledgedWithoutAMajority",
        "faults_test DataLossTest.NodeThatLostPowerDoesNotVote",
        "faults_test DataLossTest.NodeWithAnEmptyDiskDoesNotVote",
        "faults_test PowerTest.WithFileSyncNothingIsLostAndAMajorityIsEnough"],
    "A request executes exactly once": [
        "three_nodes_test ClusterKillsTest.RepeatedNonceGetsTheOriginalResponseFromTheNextLeader",
        "three_nodes_test UnansweredRequestsTest.EachExecutesOnceAndIsAnsweredByTheNextLeader"],
    "A customer gets only a": ["test_greedy.py test_the_greedy_customer_finds_nothing"],
    "A FIX session outlives its leader": ["test_fix_failover.py test_leaders_step_down_and_are_killed"],
    "A dead client's quotes end": [
        "test_cancel_on_disconnect.py test_a_failover_cancels_and_a_connection_to_a_follower_protects_later_orders",
        "test_countdown.py test_a_countdown_survives_a_failover",
        "test_fix_failover.py test_a_migration_cancels_orders_under_cancel_on_disconnect"],
    "Several clusters look like one exchange": ["test_one_exchange.py test_bots_cannot_tell_an_edge_from_a_standalone_exchange"],
    "Accounting is exact": [
        "test_ledger.py test_the_books_of_both_clusters_agree_after_a_migration",
        "test_custody_faults.py test_the_books_agree_and_nothing_is_paid_twice"],
    "A deposit is credited once": ["test_custody_faults.py test_the_books_agree_and_nothing_is_paid_twice"],
    "With a second site, the loss of the first neither creates nor destroys money": [
        "test_offsite.py test_either_copy_confirms_and_a_promotion_takes_both",
        "test_promotion.py test_lost_transfers_are_reconciled_as_the_page_says",
        "test_continuity_faults.py test_faults_break_no_invariant"],
    "Nobody can withdraw money that was never paid in": [
        "three_nodes_test ContractTest.JanuaryReplayIsIdenticalOnAllNodesDespiteLeaderKills",
        "test_upgrade_to_solvency.py test_the_debt_stays_with_the_fund"],
    "Deleveraging is the last resort": [
        "three_nodes_test ContractTest.OthersAreServedWhileACrashLiquidatesHalfOfAllAccounts",
        "three_nodes_test TriggersTest.EachStopOrderTradesOnceDespiteALeaderKill"],
    "No single operator can take or create money": ["test_one_operator.py test_one_operator_and_a_friend_gain_no_more_than_the_threshold"],
    "A reader gets each": [
        "test_event_stream.py test_a_cursor_holds_on_every_node_through_a_failover_and_a_planned_switch",
        "test_event_stream.py test_after_a_lost_tail_the_reader_learns_the_fork"],
    "Corruption is reported": [
        "three_nodes_test ClusterTornLogTest.TornWriteIsRepairedAtStartup",
        "faults_test DamageTest.RecoversFromDamagedAeronFiles"],
    "Orders match in price-time priority": [
        "system_test MigrationTest.OpenOrdersMigrateAndKeepTheirPriority",
        "system_test ReplaySystemTest.LobsterFlowMatchesTheVenuesMakersAndIsDeterministic"],
}
