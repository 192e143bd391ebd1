# shellcheck shell=bash
# ./dev sanitize [asan|tsan|fuzz|analyzer…] [FOLDER…]: sanitizers and the static analyzer, on all code or on the given folders.
source tools/dev/lib/sanitizers.sh
source tools/dev/lib/lint.sh

# The tests of multithreaded code.
TSAN_IN_CI=(base_test net_test net_web_test auth_feed_test market_data_test market_data_streams_test market_feed_test gateway_test gateway_sbe_test
  gateway_streams_test gateway_api_test gateway_rate_limit_test gateway_binance_test routing_test relay_test edge_test coordinator_test client_test client_sdk_test)

jobs=() folders=()
for name in "$@"; do
  if [ -d "$name" ]; then folders+=("${name%/}"); else jobs+=("$name"); fi
done

# Asks for each folder separately, because a folder without tests is an error to the runner.
needs_of_chosen() {
  local folder
  for folder in "${folders[@]:-all}"; do
    python3 tools/test_runner/main.py --needs "$folder" || true
  done | awk '!seen[$0]++'
}

# Tests the executables that belong to the chosen folders.
test_chosen() {  # preset executable…
  local preset=$1 executables
  shift
  mapfile -t executables < <(needs_of_chosen | grep -x -F "$(printf '%s\n' "$@")")
  if [ ${#executables[@]} -gt 0 ]; then
    counted_stage "$preset" build_and_test "$preset" "${executables[@]}"
  else
    skip_stage "$preset" "it runs no test of these folders"
  fi
}

sanitize_asan() {
  local executables
  mapfile -t executables < <(asan_in_ci)
  test_chosen asan "${executables[@]}"
}

sanitize_tsan() { test_chosen tsan "${TSAN_IN_CI[@]}"; }

sanitize_analyzer() {
  setup check
  lint analyzer --analyzer "${folders[@]}"
}

sanitize_fuzz() { fuzz fuzz "${FUZZ_RUNS:-50000}"; }

need_disk 6
[ ${#folders[@]} -eq 0 ] || [ ${#jobs[@]} -gt 0 ] || jobs=(asan tsan analyzer)
setup sanitize
run_chosen sanitize "asan tsan fuzz analyzer" "${jobs[@]}"
