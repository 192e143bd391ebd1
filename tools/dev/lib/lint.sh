# shellcheck shell=bash
# Shared by `./dev check`, `./dev fix` and `./dev sanitize`.
source tools/dev/lib/compile.sh

our_files() {  # extended regex of file extensions
  find src include bench testing tools deploy -type f | grep -E "\\.($1)\$" | sort
}

# The linter needs the compile commands and the generated codecs.
prepare_lint() {
  configure dev
  quietly check-build cmake --build --preset dev -t lockstep_codecs_generated || fail "the codecs could not be generated"
}

# Runs clang-tidy as a stage (stages.sh), with a progress display.
lint() {  # stage-name option…
  local outcome=0
  prepare_lint
  say "linting C++: $1"
  with_huge_pages tools/checks/tidy.py --progress "${@:2}" 2>&1 | progress "$1" || outcome=$?
  stage "$1" replay_outcome "build/logs/$1.log" "$outcome"
}

# Fills the linter's cache in the background, on cores that nothing else wants. `lint` later reports any finding or failure.
start_early_lint() {
  (setup check && prepare_lint) || return 0
  set -m  # its own process group
  with_huge_pages chrt --idle 0 tools/checks/tidy.py >/dev/null 2>&1 &
  early_lint=$!
  set +m
  disown
  trap stop_early_lint EXIT
}

stop_early_lint() {
  [ -z "${early_lint:-}" ] || kill -- "-$early_lint" 2>/dev/null || true
  early_lint=
}
