# shellcheck shell=bash
# ./dev operators: tests what deploy/ gives to operators.
source tools/dev/lib/compile.sh
source tools/dev/lib/stages.sh

setup operators
./dev package
export LOCKSTEP=$PWD/build/release/lockstep
say "testing alerts, dashboard and packages"
# One process for each part: they wait most of the time.
parts=("alerts_test.py OfACluster" "alerts_test.py OfAnExchange" "alerts_test.py OfServices" dashboard_test.py capacity_test.py packages_test.py image_test.py)
pids=()
for part in "${parts[@]}"; do
  # shellcheck disable=SC2086  # a file and the name of a class
  python3 testing/deploy/$part >"build/logs/operators-${part// /-}.log" 2>&1 &
  pids+=("$!")
done
for at in "${!parts[@]}"; do
  code=0
  wait "${pids[$at]}" || code=$?
  stage "${parts[$at]// /-}" replay_outcome "build/logs/operators-${parts[$at]// /-}.log" "$code"
done
end_stages
