# shellcheck shell=bash
# ./dev clusters [3]
source tools/dev/lib/processes.sh

# Prints the settings of a cluster node or a standalone exchange.
clusters_settings() {  # name nodes member data http-ports…
  local name=$1 nodes=$2 member=$3 data=$4
  shift 4
  if [ "$nodes" = 3 ]; then
    cluster_settings "$member" "$data/$name" "$@" | sed "s|^keys = .*|keys = \"$data/keys\"|"
  else
    printf '[exchange]\nlisten = "127.0.0.1:%s"\nsbe = "127.0.0.1:%s"\ndata = "%s/node0"\nkeys = "%s/keys"\n' "$1" $(($1 + 1000)) "$data/$name" "$data"
  fi
  printf '\n[coordinator]\nservice = "127.0.0.1:%s"\ncluster = "%s"\n' "$coordinator" "$name"
  auth_settings "$auth" "$data"
}

# The Auth service does not know the keys of --dev, so finding customers by name needs one of its own keys. Nobody needs the password.
create_operator() {  # data
  head -c 24 /dev/urandom | base64 | "$lockstep" auth --data "$1/auth" user create demo-operator --operator >/dev/null
  (umask 077 && "$lockstep" auth --data "$1/auth" key create demo-operator --permissions READ,ADMIN >"$1/operator-key.env")
}

start_clusters() {  # nodes data
  local nodes=$1 data=$2 name i port=$first kind=exchange addresses=() node_logs=()
  [ "$nodes" = 1 ] || kind=node
  start_auth "$auth" "$data"
  create_operator "$data"
  local -A symbols=([A]=BTCUSDT [B]=ETHUSDT [C]=none)
  for name in A B C; do
    local http=("$port" $((port + 10)) $((port + 20)))
    port=$((port + 30))
    mkdir -p "$data/$name"
    for ((i = 0; i < nodes; i++)); do
      clusters_settings "$name" "$nodes" "$i" "$data" "${http[@]}" >"$data/$name/node$i.toml"
      start_process "$data/$name/node$i.log" "$lockstep" "$kind" --dev --dev-feeds --dev-symbols "${symbols[$name]}" --config "$data/$name/node$i.toml" --data "$data/$name/node$i"
      node_logs+=("${demo_pids[-1]} $data/$name/node$i.log")
      addresses+=("$name 127.0.0.1:${http[$i]}/127.0.0.1:$((${http[$i]} + 1000))")
    done
  done
  for i in "${node_logs[@]}"; do
    await_ready "${i%% *}" "${i#* }"
  done
  start_process "$data/coordinator.log" "$lockstep" coordinator --data "$data/coordinator" --keys "$data/keys" --listen "127.0.0.1:$coordinator" \
    --auth "127.0.0.1:$auth" --feed-secret "$data/feed-secret"
  await_ready "${demo_pids[-1]}" "$data/coordinator.log"
  local admin=("$lockstep" admin --http "127.0.0.1:$coordinator" --keys "$data/keys/dev-keys.json")
  for name in A B C; do
    local of_cluster=()
    for i in "${addresses[@]}"; do
      [ "${i%% *}" != "$name" ] || of_cluster+=("${i#* }")
    done
    "${admin[@]}" cluster set "$name" "${of_cluster[@]}"
  done
  "${admin[@]}" cluster custody A
  "${admin[@]}" symbol place BTCUSDT --id 1 --cluster A
  "${admin[@]}" symbol place ETHUSDT --id 2 --cluster B
  open_perpetual "$coordinator" "$data/keys" --id 3 --cluster C
  start_process "$data/edge.log" "$lockstep" edge --coordinator "127.0.0.1:$coordinator" --listen "127.0.0.1:$edge" --map "$data/edge-map" --auth "127.0.0.1:$auth"
  await_ready "${demo_pids[-1]}" "$data/edge.log"
}

clusters() {  # [3]
  local nodes=${1:-1} data=${CLUSTERS_DATA:-build/clusters}
  local first edge auth coordinator deadline
  [ "$nodes" = 1 ] || [ "$nodes" = 3 ] || fail "the number of nodes must be 1 or 3"
  use_program lockstep lockstep_class_archive
  rm -rf "$data"
  mkdir -p "$data"
  first=$(choose_port 8080)
  edge=$(choose_port 8000)
  coordinator=$(choose_port 8060)
  auth=$(choose_port 8070)
  trap stop_demo EXIT
  trap 'exit 130' INT TERM
  start_clusters "$nodes" "$data"
  deadline=$((SECONDS + 60))
  until [ "$(curl -s "http://127.0.0.1:$edge/api/v3/exchangeInfo" | grep -o '"symbol":"[A-Z]*"' | sort -u | wc -l)" = 2 ]; do
    [ "$SECONDS" -lt "$deadline" ] || fail "the edge does not know both symbols; its output is in $data/edge.log"
    sleep 0.1
  done
  printf 'time,price\n2026-01-01T00:00:00Z,60000\n2027-01-01T00:00:00Z,60000\n' >"$data/prices.csv"
  start_feeder "$edge" "$data" "$data/keys" "file:$data/prices.csv"
  start_process "$data/perpetual-bots.log" "$lockstep" bots --http "127.0.0.1:$edge" --keys "$data/keys/dev-keys.json" --symbol BTCUSDT.P
  cat <<TEXT

Three clusters are running: A trades BTCUSDT, B trades ETHUSDT, and bots trade the perpetual BTCUSDT.P on C.
   trade in your browser http://127.0.0.1:$edge
   one address for all   http://127.0.0.1:$edge/api/v3   http://127.0.0.1:$edge/fapi/v1   ws://127.0.0.1:$edge/stream?streams=btcusdt@trade/ethusdt@trade
   A, B, C               http://127.0.0.1:$first   http://127.0.0.1:$((first + 30))   http://127.0.0.1:$((first + 60))   (each redirects requests for the others' symbols)
   operate the clusters  http://127.0.0.1:$coordinator   (migrate a symbol between them)
   operator console      http://127.0.0.1:$coordinator/ops   log in with the key in $data/operator-key.env
   partition map         http://127.0.0.1:$coordinator/coordinator/v1/map
   users and their keys  http://127.0.0.1:$auth/auth/v1
   keys                  $data/keys/dev-keys.json   (maker, taker, admin)
   output                $data/*.log $data/[ABC]/*.log

Try, in another terminal:
   curl -s 'http://127.0.0.1:$edge/api/v3/ticker/price'
   curl -sL 'http://127.0.0.1:$first/api/v3/depth?symbol=ETHUSDT'     # queries the wrong cluster, which redirects
   build/release/lockstep admin --http 127.0.0.1:$coordinator --keys $data/keys/dev-keys.json symbol status ETHUSDT HALT
   build/release/lockstep admin --http 127.0.0.1:$coordinator --keys $data/keys/dev-keys.json symbol move BTCUSDT --to B     # with open orders and history
   kill -9 ${demo_pids[1]}     # a node of A: B is not affected

TEXT
  run_until_stopped true
}

clusters "$@"
