# shellcheck shell=bash
# Runs the stages of a job in sequence. A failed stage does not stop the others, and the last line prints the totals.

passed=0
failed=0
skipped=0
failures=()

# Prints one line for the command, or its output if it fails.
stage() {  # name command…
  local name=$1 log=build/logs/stage-$1.log started=$SECONDS outcome
  shift
  # Do not run the command in a condition, where bash would ignore set -e.
  set +e
  (set -e; "$@") >"$log" 2>&1
  outcome=$?
  set -e
  if [ "$outcome" = 0 ]; then
    passed=$((passed + 1))
    printf '   %-20s ok, %s  %s\n' "$name" "$(duration $((SECONDS - started)))" "$(tail -n 1 "$log" | cut -c1-90)"
  else
    failed=$((failed + 1))
    failures+=("$name")
    printf '   %-20s FAILED; the full output is in %s\n' "$name" "$log"
    tail -n 60 "$log" | sed 's/^/      /'
  fi
}

skip_stage() {  # name reason
  skipped=$((skipped + 1))
  printf '   %-20s skipped: %s\n' "$1" "$2"
}

# Runs a command whose last line is a test count. Shows its output and adds the count to the totals.
counted_stage() {  # name command…
  local name=$1 log=build/logs/stage-$1.log outcome=0 bad=0
  shift
  "$@" 2>&1 | tee "$log" || outcome=$?
  if [[ $(tail -n 1 "$log") =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed(,\ ([0-9]+)\ skipped)?$ ]]; then
    passed=$((passed + BASH_REMATCH[1]))
    bad=${BASH_REMATCH[2]}
    skipped=$((skipped + ${BASH_REMATCH[4]:-0}))
  fi
  if [ "$outcome" != 0 ] || [ "$bad" != 0 ]; then
    failed=$((failed + (bad > 0 ? bad : 1)))
    failures+=("$name")
  fi
}

end_stages() {
  [ ${#failures[@]} -eq 0 ] || printf '   failed: %s\n' "${failures[@]}"
  say "$(duration "$SECONDS")"
  echo "$passed passed, $failed failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
  [ "$failed" = 0 ]
}

# Calls the function PREFIX_NAME for each given name (default: all names). A - in a name becomes a _ in the function name.
run_chosen() {  # prefix all-names name…
  local prefix=$1 all name
  read -r -a all <<<"$2"
  shift 2
  [ $# -gt 0 ] || set -- "${all[@]}"
  for name in "$@"; do
    [[ " ${all[*]} " == *" $name "* ]] || fail "'$name' is not one of: ${all[*]}"
  done
  for name in "$@"; do
    "${prefix}_${name//-/_}"
  done
  end_stages
}

# Reports the log and exit code of a stage that has already run, in the background or with a progress display.
replay_outcome() {  # log exit-code
  grep -v '^\[[0-9]*/[0-9]*\]$' "$1" || true
  return "$2"
}
