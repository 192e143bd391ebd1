# shellcheck shell=bash
# Shared by `./dev check` and `./dev fix`.
source tools/dev/lib/compile.sh

our_files() {  # extended regex of file extensions
  find src include bench testing tools deploy -type f | grep -E "\\.($1)\$" | sort
}

# The linter needs the compile commands and the generated codecs.
prepare_lint() {
  configure dev
  quietly check-build cmake --build --preset dev -t lockstep_codecs_generated || fail "the codecs could not be generated"
}
