# shellcheck shell=bash
# ./dev bench
source tools/dev/lib/compile.sh

bench() {
  local lockstep=$PWD/build/release/lockstep flow=../shared/data/flow tape name
  setup build
  provide_programs zstd:zstd
  compile release programs
  mkdir -p build/bench
  if [ -d "$flow" ]; then
    for tape in "$flow"/*.bin.zst; do
      name=$(basename "$tape" .zst)
      [ -f "build/bench/$name" ] || zstd -q -d "$tape" -o "build/bench/$name"
      say "engine, $name"
      taskset -c "$(($(nproc) - 1))" "$lockstep" bench engine --flow "build/bench/$name"  # the last core gets the fewest interrupts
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
  if command -v wrk >/dev/null && [ -x /usr/sbin/nginx ]; then
    say "rest"
    "$lockstep" bench rest
  else
    say "rest: skipped because wrk and nginx (Debian's wrk and nginx-light) are not installed"
  fi
  say "skipped because they take minutes: $lockstep bench cluster, $lockstep bench failover"
}

bench
