# shellcheck shell=bash
# ./dev cluster [--keep]
source tools/dev/lib/processes.sh

cluster() {  # [--keep]
  local data first auth i node_pids=() fix_orders=() fix_market=()
  data=${CLUSTER_DATA:-build/cluster}
  use_program lockstep lockstep_class_archive
  if [ "${1:-}" != --keep ]; then
    rm -rf "$data"
  fi
  mkdir -p "$data"
  first=$(choose_port 8080)
  local http=("$first" $((first + 10)) $((first + 20)))
  trap stop_demo EXIT
  trap 'exit 130' INT TERM
  auth=$(choose_port 8070)
  start_auth "$auth" "$data"
  for i in 0 1 2; do
    cluster_settings "$i" "$data" "${http[@]}" >"$data/node$i.toml"
    auth_settings "$auth" "$data" >>"$data/node$i.toml"
    fix_orders+=("127.0.0.1:$(choose_port $((9101 + 10 * i + first - 8080)))")
    fix_market+=("127.0.0.1:$(choose_port $((9201 + 10 * i + first - 8080)))")
    printf '\n[fix]\norders = "%s"\nmarket = "%s"\n' "${fix_orders[$i]}" "${fix_market[$i]}" >>"$data/node$i.toml"
    start_process "$data/node$i.log" "$lockstep" node --dev --config "$data/node$i.toml"
    node_pids+=("${demo_pids[-1]}")
  done
  for i in 0 1 2; do
    await_ready "${node_pids[$i]}" "$data/node$i.log"
  done
  local deadline=$((SECONDS + 60))
  # The bots need the market that the first leader creates. Account 1000 is its last part.
  until "$lockstep" cluster --node "127.0.0.1:$first" status >"$data/status.txt" 2>&1 &&
    [ "$(grep -c ' follower ' "$data/status.txt")" = 2 ] &&
    "$lockstep" admin --http "127.0.0.1:$first" --keys "$data/keys/dev-keys.json" account show 1000 >/dev/null 2>>"$data/status.txt"; do
    [ "$SECONDS" -lt "$deadline" ] || { cat "$data/status.txt" >&2; fail "the nodes did not form a cluster within 60 s"; }
    sleep 0.2
  done
  start_bots "127.0.0.1:${http[0]},127.0.0.1:${http[1]},127.0.0.1:${http[2]}" "$data" "$data/keys"
  printf '\nA three-node cluster is running, and bots trade BTCUSDT and ETHUSDT:\n\n'
  cat "$data/status.txt"
  cat <<TEXT

   trade in your browser http://127.0.0.1:$first
   operator console      http://127.0.0.1:$first/ops   kill the leader there to watch a failover
   FIX orders            ${fix_orders[*]}   only the leader listens: docs/trade/fix.md
   FIX market data       ${fix_market[*]}
   keys                  $data/keys/dev-keys.json   (maker, taker, admin)
   logs, snapshots       $data/node0 … node2   output: $data/node0.log …

Try, in another terminal:
   build/release/lockstep cluster --node 127.0.0.1:$first status
   build/release/lockstep cluster --node 127.0.0.1:$first --keys $data/keys/dev-keys.json step-down
   build/release/lockstep cluster --node 127.0.0.1:$first --keys $data/keys/dev-keys.json snapshot
   kill -9 ${node_pids[0]}     # node 0: the others continue
   build/release/lockstep node --dev --config $data/node0.toml     # restarts it

TEXT
  run_until_stopped "$lockstep" cluster --node "127.0.0.1:$first" verify
}

cluster "$@"
