# shellcheck shell=bash
# Builds with sanitizers, and runs their tests and the fuzzers.
source tools/dev/lib/compile.sh
source tools/dev/lib/stages.sh

export ASAN_OPTIONS=detect_stack_use_after_return=1:abort_on_error=1 UBSAN_OPTIONS=print_stacktrace=1
export TSAN_OPTIONS=halt_on_error=1:second_deadlock_stack=1:suppressions=$PWD/testing/tsan_suppressions.txt

# These tests are too slow for CI under AddressSanitizer, so they run in `./dev soak`.
ASAN_IN_SOAK=(system_test binance_api_test simulation_test)

# Prints all other test executables, except the ones that cmake/tests.cmake never builds with a sanitizer.
asan_in_ci() {
  python3 tools/test_runner/main.py --needs | grep '_test$' |
    grep -v -x -F "$(printf '%s\n' "${ASAN_IN_SOAK[@]}" failover_test three_nodes_test faults_test sdk_package_test purity_test tools_program_test continuity_test)"
}

build_and_test() {  # preset executable…
  local fixed_addresses=()
  compile "$@"
  # Sanitizers need fixed addresses for their shadow memory, and address space randomisation may have taken them.
  ! setarch "$(uname -m)" -R true 2>/dev/null || fixed_addresses=(setarch "$(uname -m)" -R)
  say "testing $1"
  "${fixed_addresses[@]}" python3 -u tools/test_runner/main.py --preset "$@"
}

# Every fuzzer starts from the same seed. FUZZ_SEED=0 picks a random seed.
fuzz() {  # preset runs
  local build=build/$1 source name runs pids=() names=() at code
  compile "$1" fuzzers
  say "fuzzing"
  for source in testing/fuzz/*_fuzz.cc; do
    name=$(basename "$source" .cc)
    runs=$2
    [ "$name" != fix_session_fuzz ] || runs=$((runs / 10))  # each run starts an engine
    rm -rf "$build/found/$name"
    mkdir -p "$build/found/$name" "$build/corpus/${name%_fuzz}"
    "$build/$name" -seed="${FUZZ_SEED:-1}" -runs="$runs" -rss_limit_mb=2048 -artifact_prefix="build/logs/$name-" \
      "$build/found/$name" "$build/corpus/${name%_fuzz}" >"build/logs/fuzz-$name.log" 2>&1 &
    pids+=("$!") names+=("$name")
  done
  for at in "${!pids[@]}"; do
    code=0
    wait "${pids[$at]}" || code=$?
    stage "${names[$at]}" replay_outcome "build/logs/fuzz-${names[$at]}.log" "$code"
  done
}
