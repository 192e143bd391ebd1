# shellcheck shell=bash
# ./dev operators: tests the operator files in deploy/.
source tools/dev/lib/compile.sh
source tools/dev/lib/stages.sh

setup operators test-all
./dev package
export LOCKSTEP=$PWD/build/release/lockstep
say "testing alerts, dashboard and packages"
# The parts run in parallel because they mostly wait.
parts=("alerts_test.py ClusterAlerts" "alerts_test.py ExchangeAlerts" "alerts_test.py ServiceAlerts" dashboard_test.py capacity_test.py packages_test.py image_test.py
  production_test.py)
pids=()
for part in "${parts[@]}"; do
  # shellcheck disable=SC2086  # a file and a class name
  python3 testing/deploy/$part >"build/logs/operators-${part// /-}.log" 2>&1 &
  pids+=("$!")
done
for at in "${!parts[@]}"; do
  code=0
  wait "${pids[$at]}" || code=$?
  stage "${parts[$at]// /-}" replay_outcome "build/logs/operators-${parts[$at]// /-}.log" "$code"
done
# The nine nodes of the demo, and those of the layout, need the machine for themselves.
stage archive_test.py python3 testing/deploy/archive_test.py
stage layout_test.py python3 testing/deploy/layout_test.py
end_stages
