# shellcheck shell=bash
# ./dev sanitize [asan|tsan|fuzz…]: the sanitizer runs that are part of CI.
source tools/dev/lib/sanitizers.sh

# The tests of multithreaded code.
TSAN_IN_CI=(base_test net_test net_web_test auth_feed_test market_data_test market_data_streams_test market_feed_test gateway_test gateway_sbe_test
  gateway_streams_test gateway_api_test gateway_rate_limit_test gateway_binance_test routing_test relay_test edge_test coordinator_test client_test client_sdk_test)

sanitize_asan() {
  local executables
  mapfile -t executables < <(asan_in_ci)
  counted_stage asan build_and_test asan "${executables[@]}"
}

sanitize_tsan() { counted_stage tsan build_and_test tsan "${TSAN_IN_CI[@]}"; }

sanitize_fuzz() {
  compile fuzz fuzzers
  say "fuzzing"
  fuzz "${FUZZ_RUNS:-50000}"
}

need_disk 6
setup sanitize
run_chosen sanitize "asan tsan fuzz" "$@"
