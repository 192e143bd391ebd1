# shellcheck shell=bash
# ./dev test [NAME…]: one build, and the tests of all languages in it.
source tools/dev/lib/compile.sh
source tools/dev/lib/clients.sh

[ $# -gt 0 ] || need_disk 6
setup test
chosen=$(python3 tools/test_runner/main.py --needs "$@")
mapfile -t targets < <(grep '_test$' <<<"$chosen")
mapfile -t clients < <(grep '^testing/clients/' <<<"$chosen")
! grep -q / <<<"$chosen" || targets+=(lockstep lockstep_class_archive)
[ $# -gt 0 ] || targets=(all)
compile release "${targets[@]}"
if grep -q / <<<"$chosen"; then
  quietly page-install install_page_tools || fail "Node.js and the page's tools could not be installed: are PyPI and npm within reach?"
fi
[ ${#clients[@]} -eq 0 ] || provide_clients "${clients[@]}"
say "testing"
[ -d "$(shared_directory)" ] || echo "   $(shared_directory) does not exist: tests with its recorded markets and released programs are left out, and named at the end"
LOCKSTEP=$PWD/build/release/lockstep exec python3 -u tools/test_runner/main.py "$@"
