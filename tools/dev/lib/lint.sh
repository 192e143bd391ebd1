# shellcheck shell=bash
# What `./dev check` and `./dev fix` have in common.
source tools/dev/lib/compile.sh

our_files() {  # extended regular expression of the ends of names
  find src include bench testing tools deploy -type f | grep -E "\\.($1)\$" | sort
}

# The linter reads how each file is compiled, and the generated codecs.
prepare_lint() {
  configure dev
  quietly check-build cmake --build --preset dev -t lockstep_codecs_generated || fail "the codecs could not be generated"
}
