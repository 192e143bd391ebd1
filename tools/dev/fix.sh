# shellcheck shell=bash
# ./dev fix [FILE…]
source tools/dev/lib/lint.sh

files=("$@")
setup check
prepare_lint
[ ${#files[@]} -gt 0 ] || mapfile -t files < <(our_files 'h|cc')
mapfile -t files < <(printf '%s\n' "${files[@]}" | grep -E '\.(h|cc)$')
[ ${#files[@]} -gt 0 ] || fail "only .h and .cc files can be fixed"
tools/checks/tidy.py --fix "${files[@]}" || true
clang-format-22 -i "${files[@]}"
