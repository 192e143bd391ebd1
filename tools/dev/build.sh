# shellcheck shell=bash
# ./dev build [PRESET [TARGET…]]
source tools/dev/lib/compile.sh

preset=${1:-release}
targets=("${@:2}")
[ ${#targets[@]} -gt 0 ] || targets=(programs)
case "$preset ${targets[*]}" in
  asan* | tsan* | fuzz*) setup sanitize ;;
  *' all'* | *_test*) setup test ;;
  *) setup build ;;
esac
compile "$preset" "${targets[@]}"
