# shellcheck shell=bash
# ./dev demo [--keep]
source tools/dev/lib/processes.sh

demo() {  # [--keep]
  local data=${DEMO_DATA:-build/demo} http sbe fix_orders fix_market exchange pid
  use_program lockstep
  if [ "${1:-}" != --keep ]; then
    rm -rf "$data"
  fi
  mkdir -p "$data"
  if [ -z "$(ls -A "$data")" ]; then
    "$lockstep" demo history --data "$data"
  fi
  http=${DEMO_HTTP_PORT:-$(choose_port 8080)}
  sbe=${DEMO_SBE_PORT:-$(choose_port 9001)}
  fix_orders=${DEMO_FIX_ORDER_PORT:-$(choose_port 9101)}
  fix_market=${DEMO_FIX_MARKET_PORT:-$(choose_port 9201)}
  trap stop_demo EXIT
  trap 'exit 130' INT TERM
  start_process "$data/exchange.log" "$lockstep" exchange --config deploy/exchange.toml --dev --dev-feeds --auth --data "$data" \
    --listen "127.0.0.1:$http" --sbe "127.0.0.1:$sbe" --fix-orders "127.0.0.1:$fix_orders" --fix-market "127.0.0.1:$fix_market"
  exchange=${demo_pids[0]}
  await_ready "$exchange" "$data/exchange.log"
  # If a port was given as 0, the exchange has picked one.
  http=$(ready_port http "$data")
  sbe=$(ready_port sbe "$data")
  fix_orders=$(ready_port fix_orders "$data")
  fix_market=$(ready_port fix_market "$data")
  # The data of an older demo may have no perpetual.
  curl -sf "http://127.0.0.1:$http/fapi/v1/premiumIndex?symbol=BTCUSDT" >/dev/null ||
    open_perpetual "$http" "$data" >/dev/null
  start_feeder "$http" "$data" "$data" "binance:BTCUSDT@127.0.0.1:$http"
  start_bots "127.0.0.1:$http" "$data" "$data"
  start_custody "http://127.0.0.1:$http" "$data"
  cat <<TEXT

Lockstep is running: bots trade the spot markets and the perpetual, at simulated prices.
   trade in your browser  http://127.0.0.1:$http
   operator console       http://127.0.0.1:$http/ops
   REST                   http://127.0.0.1:$http/api/v3   Binance-compatible: docs/api.md
   market streams         ws://127.0.0.1:$http/stream/ws   ws://127.0.0.1:$http/stream?streams=btcusdt@trade/btcusdt@depth
   WebSocket API          ws://127.0.0.1:$http/ws-api/v3   with the user data streams
   perpetual futures      http://127.0.0.1:$http/fapi/v1   ws://127.0.0.1:$http/fstream/ws/btcusdt@markPrice   docs/futures.md
   orders, binary (SBE)   127.0.0.1:$sbe
   FIX 4.4                127.0.0.1:$fix_orders (orders, drop copy)   127.0.0.1:$fix_market (market data)   docs/fix.md
   users and their keys   http://127.0.0.1:$http/auth/v1   docs/auth.md
   deposits, withdrawals  http://127.0.0.1:$http/sapi/v1/capital   play money on the network PLAY: docs/custody.md
   health and metrics     http://127.0.0.1:$http/healthz   http://127.0.0.1:$http/metrics
   keys                   $data/dev-keys.json   (maker, taker, admin)
   log, snapshots         $data   output: $data/*.log

Try, in another terminal:
TEXT
  demo_commands "$sbe" "$http" "$data"
  echo
  if [ -z "${DEMO_SECONDS:-}" ]; then
    trap 'stop_demo; demo_summary "$data"; exit 0' INT TERM
    echo "Press Ctrl-C to stop."
    wait "$exchange" || fail "the exchange exited unexpectedly; its output is in $data/exchange.log"
    return
  fi
  demo_wait "$exchange" "$data"
  for pid in "${demo_pids[@]}"; do
    kill -0 "$pid" 2>/dev/null || { cat "$data"/{bots,feeder,custody,customer}.log >&2; fail "one of the demo's clients exited unexpectedly"; }
  done
  stop_demo
  demo_summary "$data"
  grep -q ' [1-9][0-9]* trades, ' "$data/bots.log" || fail "nothing was traded"
}

ready_port() {  # name data
  sed -n "s/^ready.* $1=[^ ]*:\\([0-9]*\\).*/\\1/p" "$2/exchange.log"
}

dev_admin_key() {  # data field
  python3 -c 'import json, sys; print(json.load(sys.stdin)["admin"][sys.argv[1]])' "$2" <"$1/dev-keys.json"
}

# Starts the example connector, and a customer who keeps depositing and withdrawing.
start_custody() {  # url data
  examples/custody/play_customer.py "$1" "$2" setup || fail "the play network could not be set up"
  LOCKSTEP_API_KEY=$(dev_admin_key "$2" apiKey) LOCKSTEP_API_SECRET=$(dev_admin_key "$2" apiSecret) \
    start_process "$2/custody.log" examples/custody/connector.py --url "$1" --chain "$2/play-chain.db"
  start_process "$2/customer.log" examples/custody/play_customer.py "$1" "$2" loop
}

# Prints the bots' last lines, which summarize their orders and trades in each market.
demo_summary() {  # data
  local lines
  lines=$(grep ' trades, ' "$1/bots.log") || { cat "$1/bots.log" >&2; fail "the bots printed no summary"; }
  echo
  sed '1s/^/Summary: /; 2,$s/^/         /' <<<"$lines"
  echo "         custody: $(grep -c ' credited: ' "$1/custody.log") deposits, $(grep -c ' paid: ' "$1/custody.log") withdrawals"
}

demo_wait() {  # pid data
  local end=$((SECONDS + DEMO_SECONDS))
  echo "The demo stops in $DEMO_SECONDS s (DEMO_SECONDS)."
  while [ "$SECONDS" -lt "$end" ]; do
    kill -0 "$1" 2>/dev/null || { tail -n 20 "$2/exchange.log" >&2; fail "the exchange exited unexpectedly"; }
    sleep 0.5
  done
}

demo_commands() {  # sbe http data
  local tape=../shared/data/lobster_flow/GOOG_2012-06-21_flow_L10.csv.gz
  echo "   curl -s 'http://127.0.0.1:$2/api/v3/depth?symbol=BTCUSDT&limit=5'"
  echo "   curl -s 'http://127.0.0.1:$2/api/v3/klines?symbol=BTCUSDT&interval=1m'"
  echo "   curl -s 'http://127.0.0.1:$2/fapi/v1/premiumIndex'"
  echo "   build/release/lockstep top --sbe 127.0.0.1:$1 --keys $3/dev-keys.json"
  echo "   curl -s http://127.0.0.1:$2/metrics | grep ^lockstep"
  echo "   examples/custody/play_customer.py http://127.0.0.1:$2 $3 deposit ETH 2    # or: withdraw ETH 1"
  echo "   examples/custody/play_chain.py $3/play-chain.db transfers"
  if [ -f "$tape" ]; then
    echo "   build/release/lockstep replay --format lobster-flow --sbe 127.0.0.1:$1 --keys $3/dev-keys.json $tape"
  else
    echo "   build/release/lockstep inspect --help"
  fi
}

demo "$@"
