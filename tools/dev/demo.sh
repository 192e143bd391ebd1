# shellcheck shell=bash
# ./dev demo [OPTION…]: builds the program, and runs `lockstep demo` with these options and those that the DEMO_ variables stand for.
source tools/dev/lib/processes.sh

[[ " $* " != *" --cluster "* ]] || targets=(lockstep_class_archive)
use_program lockstep "${targets[@]}"

options=()
for pair in DEMO_SECONDS:--seconds DEMO_HTTP_PORT:--port DEMO_SBE_PORT:--sbe-port DEMO_FIX_ORDER_PORT:--fix-order-port DEMO_FIX_MARKET_PORT:--fix-market-port; do
  variable=${pair%:*}
  [ -z "${!variable:-}" ] || options+=("${pair#*:}" "${!variable}")
done
if [[ " $* " != *" --data"[\ =]* ]]; then
  data=${DEMO_DATA:-build/demo}
  # The program deletes only data that it has marked as a demo's. Earlier versions of this script left no mark.
  [[ " $* " == *" --keep "* ]] || [ -e "$data/made-by-lockstep-demo" ] || rm -rf "$data"
  options+=(--data "$data")
fi
exec "$lockstep" demo "${options[@]}" "$@"
