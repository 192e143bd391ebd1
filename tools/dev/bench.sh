# shellcheck shell=bash
# ./dev bench
source tools/dev/lib/compile.sh
source tools/dev/lib/quickfix.sh

bench_fix() {  # lockstep
  local acceptor=build/bench/quickfix_acceptor peer=()
  say "fix"
  if ! uses_conda && provide_quickfix; then
    compile_with_quickfix -O2 bench/peers/quickfix_acceptor.cpp -o "$acceptor"
    peer=(--quickfix "$acceptor" --dictionary schema/fix/lockstep-fix44.xml)
  else
    say "fix: without QuickFIX, which needs Debian's libquickfix-dev and the system's compiler"
  fi
  "$1" bench fix "${peer[@]}"
}

bench() {
  local lockstep=$PWD/build/release/lockstep tape name
  setup build
  provide_programs zstd:zstd
  compile release programs library_bench
  mkdir -p build/bench
  local core=$(($(nproc) - 1)) flows arguments  # the last core gets the fewest interrupts
  flows=$(bench/engine/tapes.py)
  while read -r name tape arguments; do
    say "engine, $name"
    # shellcheck disable=SC2086  # several options
    taskset -c "$core" "$lockstep" bench engine --flow "$tape" $arguments
    if [ -z "$arguments" ]; then
      say "engine as a library, $name"
      taskset -c "$core" build/release/library_bench "$tape"
    fi
  done <<<"$flows"
  say "engine, alternating with peer engines"
  bench/peers/compare.py "$lockstep"
  for name in journal sbe sdk ws http market-data history auth; do
    say "$name"
    "$lockstep" bench "$name"
  done
  bench_fix "$lockstep"
  if command -v wrk >/dev/null && [ -x /usr/sbin/nginx ]; then
    say "rest"
    "$lockstep" bench rest
  else
    say "rest: skipped because wrk and nginx (Debian's wrk and nginx-light) are not installed"
  fi
  say "skipped because they take minutes: $lockstep bench reference, $lockstep bench cluster, $lockstep bench failover"
}

bench
