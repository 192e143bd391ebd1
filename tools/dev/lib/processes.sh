# shellcheck shell=bash
# Starts and stops the demo processes.
source tools/dev/lib/compile.sh

# Uses the prebuilt program in $LOCKSTEP if that is set; otherwise builds the targets first.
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
    [ "$port" -lt $(($1 + 100)) ] || fail "no free port at or above $1"
  done
  [ "$port" = "$1" ] || echo "   port $1 is taken: using $port" >&2
  echo "$port"
}

demo_pids=()
# Stops the processes in reverse order, so that clients exit before their servers.
stop_demo() {
  local i
  for ((i = ${#demo_pids[@]} - 1; i >= 0; i--)); do
    kill -TERM "${demo_pids[$i]}" 2>/dev/null || true
    wait "${demo_pids[$i]}" 2>/dev/null || true
  done
  demo_pids=()
}

# Waits for Ctrl-C. If CLUSTER_SECONDS is set, waits that long instead and runs the command before stopping the nodes.
run_until_stopped() {  # command…
  if [ -n "${CLUSTER_SECONDS:-}" ]; then
    sleep "$CLUSTER_SECONDS"
    "$@"
    stop_demo
    return
  fi
  echo "Press Ctrl-C to stop."
  trap 'stop_demo; exit 0' INT TERM
  wait
}

await_ready() {  # pid log [name]
  local deadline=$((SECONDS + 60))
  until grep -q '^ready' "$2"; do
    if ! kill -0 "$1" 2>/dev/null; then
      cat "$2" >&2
      fail "${3:-the exchange} exited before it was ready"
    fi
    [ "$SECONDS" -lt "$deadline" ] || fail "${3:-the exchange} was not ready within 60 s; its output is in $2"
    sleep 0.1
  done
}

# Each process gets its own session, so Ctrl-C reaches only this script, which stops the processes in the right order.
start_process() {  # log command…
  : >"$1"
  setsid "${@:2}" >"$1" 2>&1 &
  demo_pids+=("$!")
}

# Returns when the bots have sent their first quotes.
start_bots() {  # addresses data keys
  start_process "$2/bots.log" "$lockstep" demo trade --http "$1" --keys "$3/dev-keys.json"
  await_ready "${demo_pids[-1]}" "$2/bots.log" "the bots' process"
}

# Nodes and edges on this machine relay their visitors' requests, so the service trusts them as proxies.
start_auth() {  # port data
  [ -f "$2/feed-secret" ] || "$lockstep" auth feed-secret "$2/feed-secret"
  start_process "$2/auth.log" "$lockstep" auth --data "$2/auth" serve --listen "127.0.0.1:$1" --feed-secret "$2/feed-secret" --trusted-proxies 127.0.0.1
  await_ready "${demo_pids[-1]}" "$2/auth.log" "the Auth service"
}

auth_settings() {  # port data
  printf '\n[auth]\nservice = "127.0.0.1:%s"\nsecret = "%s/feed-secret"\n' "$1" "$2"
}

cluster_settings() {  # member data http-port0 http-port1 http-port2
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
