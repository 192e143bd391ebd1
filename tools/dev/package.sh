# shellcheck shell=bash
# ./dev package
source tools/dev/lib/compile.sh

setup package
compile release programs lockstep_sdk
say "packaging"
deploy/package.sh build/release build/package
