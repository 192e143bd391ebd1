# shellcheck shell=bash
# ./dev test [all|rest|soak|NAME…]: builds once, then runs the tests in all languages. tools/test_runner/tiers.py has the tiers.
source tools/dev/lib/compile.sh
source tools/dev/lib/clients.sh

[ $# -gt 0 ] || set -- quick
[[ $1 != all && $1 != rest && $1 != soak ]] || need_disk 6
setup test
chosen=$(python3 tools/test_runner/main.py --needs "$@")
! grep -qx programs <<<"$chosen" || setup test-all
mapfile -t targets < <(grep '_test$' <<<"$chosen")
mapfile -t clients < <(grep '^testing/clients/' <<<"$chosen")
! grep -q / <<<"$chosen" || targets+=(lockstep lockstep_class_archive)
! grep -q test_fatal_entry <<<"$chosen" || targets+=(lockstep_poisoned)
! grep -q /test_ports <<<"$chosen" || targets+=(sdk_driver)
! grep -q test_market_makers <<<"$chosen" || targets+=(sdk_market_maker)
! grep -qE "test_postgres_example|test_busy_migration|test_history_upgrade" <<<"$chosen" || targets+=(sdk_order_flow)
[[ $1 != all && $1 != rest && $1 != soak ]] || targets=(all)
! grep -q test_engine_library <<<"$chosen" || targets+=(lockstep_engine_shared)
if grep -q / <<<"$chosen"; then
  quietly page-install install_page_tools || fail "the web UI's tools could not be installed: is npm reachable?"
fi
# Installing the clients leaves cores idle, so the build runs meanwhile. Unlike a background job, a pipeline stops on Ctrl-C.
{ { [ ${#clients[@]} -eq 0 ] || provide_clients "${clients[@]}" >&3; } | compile release "${targets[@]}"; } 3>&1
say "testing"
[ -d "$(shared_directory)" ] || echo "   $(shared_directory) does not exist: tests that need its recorded markets or released programs are skipped and listed at the end"
export NODE_COMPILE_CACHE=$PWD/build/node-cache
LOCKSTEP=$PWD/build/release/lockstep exec python3 -u tools/test_runner/main.py "$@"
