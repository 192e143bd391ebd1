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
  local lockstep=$PWD/build/release/lockstep flow=../shared/data/flow tape name
  setup build
  provide_programs zstd:zstd
  compile release programs library_bench
  mkdir -p build/bench
  if [ -d "$flow" ]; then
    for tape in "$flow"/*.bin.zst; do
      name=$(basename "$tape" .zst)
      [ -f "build/bench/$name" ] || zstd -q -d "$tape" -o "build/bench/$name"
      say "engine, $name"
      taskset -c "$(($(nproc) - 1))" "$lockstep" bench engine --flow "build/bench/$name"  # the last core gets the fewest interrupts
      say "engine as a library, $name"
      taskset -c "$(($(nproc) - 1))" build/release/library_bench "build/bench/$name"
    done
    say "engine, alternating with peer engines"
    bench/peers/compare.py "$lockstep" build/bench/*.bin
  else
    say "engine: skipped because ../shared/data/flow (the standard order flow) does not exist"
  fi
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
