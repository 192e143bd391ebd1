# shellcheck shell=bash
# ./dev soak [NAME…]: the tests that take too long for CI. Every randomised test prints its seed.
source tools/dev/lib/sanitizers.sh
source tools/dev/lib/clients.sh
source tools/dev/lib/lint.sh

rounds=${SOAK_ROUNDS:-200}

soak_tests() { counted_stage tests ./dev test soak; }

soak_simulation() {
  compile release simulation_test
  LOCKSTEP_SEEDS=$((rounds * 100)) stage simulation build/release/simulation_test --gtest_filter=Simulation.RandomRuns:Simulation.FixSessionsLoseNothing
}

soak_solvency() {
  compile release solvency_test differential_test
  LOCKSTEP_ADVERSARY_COMMANDS=$((rounds * 500000)) stage adversary build/release/solvency_test --gtest_filter='*FindsNothingUnder*'
  LOCKSTEP_DIFFERENTIAL_COMMANDS=$((rounds * 50000)) stage model build/release/differential_test --gtest_filter='Contract*Agree*'
  LOCKSTEP_DIFFERENTIAL_COMMANDS=$((rounds * 50000)) stage rounding build/release/differential_test --gtest_filter='Rounding*'
  LOCKSTEP_RECORDED_MONTH=1 stage recorded build/release/solvency_test --gtest_filter='RecordedPrices*'
}

soak_crashes() {
  compile release system_test
  LOCKSTEP_CRASH_ROUNDS=$rounds stage crashes build/release/system_test --gtest_filter='*CrashTest*:*RestCrash*'
}

soak_clusters() {
  compile release failover_test three_nodes_test
  LOCKSTEP_CLUSTER_ROUNDS=$rounds stage leaders build/release/failover_test
  LOCKSTEP_OPEN_ORDERS=100000 LOCKSTEP_MARKET_MOVES=10 LOCKSTEP_MOVE_RATE=300 stage moves build/release/three_nodes_test --gtest_filter='MarketMigration*'
  stage clusters build/release/three_nodes_test --gtest_repeat=$((rounds / 10 + 1)) --gtest_break_on_failure
}

soak_faults() {
  compile release faults_test
  LOCKSTEP_FAULT_SEEDS=1-$((rounds * 7 / 4)) stage faults build/release/faults_test \
    --gtest_also_run_disabled_tests --gtest_filter='*MixedFaultsTest*:*ElectionHangs*'
  LOCKSTEP_FAULT_SEEDS=1-$((rounds / 2 + 1)) stage two-sites build/release/faults_test --gtest_filter='*MixedFaultsAtTwoSites*'
}

soak_custody() {
  LOCKSTEP_PAYMENTS=$((rounds * 50)) counted_stage custody ./dev test test_custody_faults
  LOCKSTEP_OFFSITE_ALL=1 counted_stage offsite ./dev test test_offsite
}

soak_markets() { LOCKSTEP_ALL_MARKETS=1 counted_stage markets ./dev test test_scales; }

soak_decoders() { LOCKSTEP_ALL_DECODERS=1 counted_stage decoders ./dev test test_stock_decoders; }

soak_import() {
  compile release lockstep lockstep_class_archive
  provide_test_python
  LOCKSTEP_CUSTOMERS=$((rounds * 500)) stage import build/clients/python/bin/python -m pytest -qsx testing/clients/test_import_failover.py
}

# Runs pytest directly, because the test runner would stop it after 30 minutes.
soak_fix() {
  local pytest=(build/clients/python/bin/python -m pytest -qsx)
  compile release lockstep lockstep_class_archive
  provide_test_python
  provide_quickfix_clients
  LOCKSTEP_FIX_KILLS=$(((rounds + 1) / 2)) LOCKSTEP_FIX_OUTAGE_S=300 stage fix "${pytest[@]}" testing/clients/test_fix_failover.py
  LOCKSTEP_FIX_REAL_TIME=1 stage fix-scripts "${pytest[@]}" testing/clients/test_fix_scripts.py
  provide_quickfixgo_client
  LOCKSTEP_FIX_REAL_TIME=1 stage fix-resets "${pytest[@]}" testing/clients/test_fix_resets.py
}

soak_makers() {
  compile release lockstep lockstep_class_archive sdk_market_maker
  provide_test_python
  provide_quickfix_clients
  LOCKSTEP_MAKER_ROUNDS=$(((rounds + 19) / 20)) stage makers build/clients/python/bin/python -m pytest -qsx -rs testing/clients/test_market_makers.py
}

soak_events() {
  compile release lockstep lockstep_class_archive sdk_order_flow
  provide_test_python
  LOCKSTEP_EVENT_ORDERS=$((rounds * 5000)) stage events build/clients/python/bin/python -m pytest -qsx -rs testing/clients/test_postgres_example.py
}

soak_library() { LOCKSTEP_FETCH_LIBRARY=1 counted_stage library ./dev test test_engine_library; }

soak_upgrades() {
  compile release lockstep lockstep_class_archive
  provide_test_python
  provide_quickfix_clients
  LOCKSTEP_UPGRADE_ROLLBACKS=$(((rounds + 39) / 40)) LOCKSTEP_SEED=${LOCKSTEP_SEED:-$RANDOM} \
    stage upgrades build/clients/python/bin/python -m pytest -qsx -rs testing/clients/test_live_upgrade.py
}

soak_continuity() {
  compile release lockstep lockstep_class_archive continuity_test reconciliation_test
  LOCKSTEP_SEEDS=$((rounds * 50)) stage reconciliation build/release/reconciliation_test
  LOCKSTEP_SEEDS=$((rounds * 50)) stage continuity-simulation build/release/continuity_test
  provide_test_python
  LOCKSTEP_CONTINUITY_FULL=1 LOCKSTEP_SHIPPED_TIMEOUTS=1 stage continuity build/clients/python/bin/python -m pytest -qsx -rs testing/clients/test_continuity.py
  LOCKSTEP_CONTINUITY_RUNS=${LOCKSTEP_CONTINUITY_RUNS:-$(((rounds + 3) / 4))} LOCKSTEP_SEED=${LOCKSTEP_SEED:-$RANDOM} \
    stage continuity-faults build/clients/python/bin/python -m pytest -v testing/clients/test_continuity_faults.py
}

soak_greedy() {
  compile release fairness_test
  LOCKSTEP_GREEDY_SEEDS=$rounds stage greedy-engine build/release/fairness_test --gtest_filter=GreedyCustomer.FindsNothing
  compile release lockstep lockstep_class_archive
  provide_test_python
  LOCKSTEP_GREEDY_ROUNDS=${LOCKSTEP_GREEDY_ROUNDS:-$(((rounds + 19) / 20))} LOCKSTEP_SEED=${LOCKSTEP_SEED:-$RANDOM} \
    stage greedy build/clients/python/bin/python -m pytest -qsx testing/clients/test_greedy.py
}

soak_edge() {
  compile release lockstep lockstep_class_archive
  provide_test_python
  LOCKSTEP_SEEDS=${LOCKSTEP_SEEDS:-$(((rounds + 3) / 4))} LOCKSTEP_SEED=${LOCKSTEP_SEED:-$RANDOM} \
    stage edge build/clients/python/bin/python -m pytest -v testing/clients/test_one_exchange.py
}

soak_ageing() {
  compile release lockstep lockstep_class_archive
  provide_test_python
  LOCKSTEP_YEARS=${LOCKSTEP_YEARS:-10} stage ageing build/clients/python/bin/python -m pytest -qsx testing/clients/test_ageing.py
}

soak_asan() {
  setup sanitize
  counted_stage asan build_and_test asan "${ASAN_IN_SOAK[@]}"
}

soak_tsan() {
  setup sanitize
  counted_stage tsan build_and_test tsan binance_api_test
}

soak_fuzz() {
  setup sanitize
  FUZZ_SEED=${FUZZ_SEED:-0} fuzz fuzz-long $((rounds * 10000))
}

soak_tidy() {
  setup check
  prepare_lint
  stage tidy with_huge_pages tools/checks/tidy.py --each
}

soak_arm64() {
  setup arm64
  compile release engine_test
  stage arm64 testing/arm64/run.sh
}

# Runs the demo in a clone of the last commit. conda-forge's compiler and libraries are years newer than those in CI.
soak_conda() {
  local clone=build/conda-clone
  rm -rf "$clone"
  git clone -q . "$clone"
  LOCKSTEP_SETUP=conda LOCKSTEP_WERROR=OFF DEMO_SECONDS=10 stage conda "$clone/dev" demo
}

soak_layout() {
  setup operators
  ./dev package debian
  LOCKSTEP_LAYOUT_FULL=1 stage layout python3 testing/deploy/layout_test.py
  stage second-site python3 testing/deploy/second_site_test.py
}

soak_operators() { counted_stage operators ./dev operators; }

setup test-all
run_chosen soak "tests simulation solvency crashes clusters faults custody markets decoders import fix makers events library upgrades continuity layout greedy edge ageing asan tsan fuzz tidy arm64 conda operators" "$@"
