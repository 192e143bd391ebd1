# shellcheck shell=bash
# Configures and builds a preset. The number of parallel compilers depends on cores and memory (cmake/jobs.cmake).
source tools/dev/lib/common.sh
source tools/dev/lib/page.sh
source tools/dev/lib/needs.sh

# Clang runs faster when malloc uses huge pages.
with_huge_pages() { GLIBC_TUNABLES=glibc.malloc.hugetlb=1 "$@"; }

# Warnings are errors in CI only: new warnings from a newer compiler must not break a user's build.
configure() {  # preset
  local options=(--preset "$1" "-DLOCKSTEP_WERROR=${LOCKSTEP_WERROR:-OFF}") stamp=build/$1/configured-with state
  # Installing GoogleTest or a faster linker also changes the configuration.
  state="${options[*]} $(missing_of libgmock-dev:gmock/gmock.h "${ACCELERATORS[@]}")"
  [ ! -f "build/$1/build.ninja" ] || [ "$(cat "$stamp" 2>/dev/null)" != "$state" ] || return 0
  quietly "configure-$1" cmake "${options[@]}" || fail "cmake could not configure preset $1"
  echo "$state" >"$stamp"
}

compile() {  # preset target…
  local preset=$1 log=build/logs/build-$1.log started=$SECONDS
  shift
  need_disk 2
  [[ $preset != release && $preset != archive ]] || build_page
  configure "$preset"
  say "building $preset"
  if ! NINJA_STATUS='[%f/%t] ' with_huge_pages cmake --build --preset "$preset" -t "$@" -- -k "${LOCKSTEP_FAILURES:-1}" 2>&1 | progress "build-$preset"; then
    grep -v '^\[[0-9]*/[0-9]*\]' "$log" | sed -n 1,100p | cut -c1-400 >&2
    fail "the build of preset $preset failed; its output is in $log"
  fi
  ! grep -q 'warning:' "$log" || echo "   the compiler reported warnings: $log"
  echo "   built in $(duration $((SECONDS - started)))"
}
