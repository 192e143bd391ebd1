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
