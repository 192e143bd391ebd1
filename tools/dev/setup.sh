# shellcheck shell=bash
# ./dev setup [JOB…]
source tools/dev/lib/compile.sh

setup "$@"
