#!/usr/bin/env bash
# Shows that the engine gives the same results on arm64 as on x86-64: testing/arm64/run.sh [BUILD [DIRECTORY]]
# BUILD (build/release) has the codecs and the engine's libraries for x86-64. All output goes to DIRECTORY (build/arm64).
# ARM64_SEEDS (10) sets the number of 25,000-step runs per market type. CMAKE_BUILD_PARALLEL_LEVEL limits the parallel compiles.
# Needs the Debian packages g++-aarch64-linux-gnu, qemu-user, googletest and rapidjson-dev.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
build=$(realpath -m "${1:-$here/../../build/release}")
output=$(realpath -m "${2:-$here/../../build/arm64}")
seeds=${ARM64_SEEDS:-10}

say() { printf '%s\n' "== arm64: $*"; }
fail() { printf '%s\n' "arm64: $*" >&2; exit 1; }

# Prints the end of the command's output if it fails, otherwise nothing.
quietly() {  # log-name command…
  local log=$output/$1.log
  shift
  "$@" >"$log" 2>&1 || { tail -n 40 "$log" >&2; fail "failed; the whole output is in $log"; }
}

compile() {  # architecture cmake-option…
  local architecture=$1
  shift
  quietly "configure-$architecture" cmake -G Ninja -S "$here" -B "$output/$architecture" -D LOCKSTEP_BUILD="$build" "$@"
  quietly "build-$architecture" cmake --build "$output/$architecture"
}

[ "$(uname -m)" = x86_64 ] || fail "this comparison runs on x86-64"
for tool in aarch64-linux-gnu-g++ qemu-aarch64; do
  command -v "$tool" >/dev/null || fail "$tool is missing: install g++-aarch64-linux-gnu and qemu-user"
done
for file in codecs engine.o liblockstep_{protocol,base}.a; do
  [ -e "$build/$file" ] || fail "$build/$file is missing: run ./dev build release engine_test first"
done
mkdir -p "$output"

say "compiling the engine and its tests"
# The empty flags override the environment's flags, which are meant for x86-64.
compile arm64 -D CMAKE_SYSTEM_NAME=Linux -D CMAKE_SYSTEM_PROCESSOR=aarch64 -D CMAKE_CXX_COMPILER=aarch64-linux-gnu-g++ \
  -D CMAKE_CXX_FLAGS= -D CMAKE_EXE_LINKER_FLAGS=

say "running the engine's tests under qemu"
quietly tests qemu-aarch64 "$output/arm64/engine_test" --gtest_brief=1
grep -E '^\[ +(PASSED|SKIPPED) +\] [0-9]' "$output/tests.log"

say "recording $seeds runs each of spot markets, perpetuals and custody on x86-64"
compile x86-64 -D CMAKE_CXX_COMPILER="$(sed -n 's/^CMAKE_CXX_COMPILER:[A-Z]*=//p' "$build/CMakeCache.txt")"
trap 'rm -f "$output/runs"' EXIT
"$output/x86-64/record_runs" "$seeds" >"$output/runs"

say "playing them on both architectures"
"$output/x86-64/play_runs" <"$output/runs" >"$output/x86-64.digests"
qemu-aarch64 "$output/arm64/play_runs" <"$output/runs" >"$output/arm64.digests"
[ "$(wc -l <"$output/x86-64.digests")" -eq $((3 * seeds)) ] || fail "runs are missing in $output/x86-64.digests"
diff "$output/x86-64.digests" "$output/arm64.digests" || fail "the digests of x86-64 (<) and arm64 (>) differ"
say "$(awk '{entries += $4; events += $6} END {print "the digests are equal after " NR " runs, " entries " entries and " events " events"}' "$output/arm64.digests")"
