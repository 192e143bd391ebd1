# shellcheck shell=bash
# Starts and ends the processes of the demos.
source tools/dev/lib/compile.sh

# LOCKSTEP names a program that is already built; otherwise the targets are built first.
use_program() {  # target…
  lockstep=${LOCKSTEP:-build/release/lockstep}
  [ -z "${LOCKSTEP:-}" ] || return 0
  setup build
  compile release "$@"
}

port_is_free() { ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# Prints the given port if it is free, otherwise the next free one.
choose_port() {  # port
  local port=$1
  until port_is_free "$port"; do
    port=$((port + 1))
    [ "$port" -lt $(($1 + 100)) ] || fail "no free port from $1 on"
  done
  [ "$port" = "$1" ] || echo "   port $1 is taken: using $port" >&2
  echo "$port"
}

demo_pids=()
# The last one first, so that clients end before their servers.
end_demo() {
  local i
  for ((i = ${#demo_pids[@]} - 1; i >= 0; i--)); do
    kill -TERM "${demo_pids[$i]}" 2>/dev/null || true
    wait "${demo_pids[$i]}" 2>/dev/null || true
  done
  demo_pids=()
}

# Waits for Ctrl-C. With CLUSTER_SECONDS: waits that long, and runs the command before the nodes end.
run_until_stopped() {  # command…
  if [ -n "${CLUSTER_SECONDS:-}" ]; then
    sleep "$CLUSTER_SECONDS"
    "$@"
    end_demo
    return
  fi
  echo "Ctrl-C ends it."
  trap 'end_demo; exit 0' INT TERM
  wait
}

await_ready() {  # pid log
  local deadline=$((SECONDS + 60))
  until grep -q '^ready' "$2"; do
    if ! kill -0 "$1" 2>/dev/null; then
      cat "$2" >&2
      fail "the exchange ended before it was ready"
    fi
    [ "$SECONDS" -lt "$deadline" ] || fail "the exchange was not ready within 60 s; its output is in $2"
    sleep 0.1
  done
}

# In a session of its own: Ctrl-C only reaches this script, which then ends the parts in the right order.
start_part() {  # log command…
  : >"$1"
  setsid "${@:2}" >"$1" 2>&1 &
  demo_pids+=("$!")
}

# The high leverage lets the bots be liquidated within minutes.
open_perpetual() {  # port keys [option of symbol create…]
  local admin=("$lockstep" admin --http "127.0.0.1:$1" --keys "$2/dev-keys.json")
  "${admin[@]}" symbol create BTCUSDT.P --base BTC --quote USDT --price-scale 2 --quantity-scale 3 --maker-fee 0.0002 --taker-fee 0.0005 "${@:3}"
  "${admin[@]}" contract set BTCUSDT.P --feeds 901,902,903 --fund 2000 --mark 60000 --tiers 0:200:0.004,250000:50:0.01,5000000:10:0.05
}

# All three feeds read the same source here. On a real exchange each reads another venue.
start_perpetual() {  # port data keys source
  local feeds=() account
  for account in 901 902 903; do
    feeds+=(--feed "$3/feed-$account.json" "$4")
  done
  start_part "$2/feeder.log" "$lockstep" feeder --http "127.0.0.1:$1" --symbol BTCUSDT.P "${feeds[@]}"
  start_part "$2/perpetual-bots.log" "$lockstep" bots --http "127.0.0.1:$1" --keys "$3/dev-keys.json" --symbol BTCUSDT.P
}

cluster_settings() {  # member data http-ports… : three of them
  local member=$1 data=$2 i
  shift 2
  local http=("$@")
  printf '[exchange]\nlisten = "127.0.0.1:%s"\nsbe = "127.0.0.1:%s"\n' "${http[$member]}" $((${http[$member]} + 1000))
  printf 'data = "%s/node%s"\nkeys = "%s/keys"\n\n[cluster]\nmember = %s\n' "$data" "$member" "$data" "$member"
  for i in 0 1 2; do
    printf '\n[[cluster.members]]\nid = %s\nhost = "127.0.0.1"\nport = %s\nrest = "127.0.0.1:%s"\nsbe = "127.0.0.1:%s"\n' \
      "$i" $((${http[$i]} + 2000)) "${http[$i]}" $((${http[$i]} + 1000))
  done
}
