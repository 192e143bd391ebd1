# shellcheck shell=bash
# ./dev check [NAME…]: runs the static checks. tools/checks/README.md describes them.
source tools/dev/lib/lint.sh
source tools/dev/lib/clients.sh
source tools/dev/lib/stages.sh

unformatted_files() {
  local bad
  bad=$(our_files 'h|cc' | xargs -P "$(nproc)" -n 200 clang-format-22 --dry-run 2>&1 |
    sed -n 's/^\([^ :]*\):[0-9]*:[0-9]*: .*/\1: differs from the output of clang-format-22/p' | sort -u)
  [ -z "$bad" ] || { echo "$bad"; return 1; }
}
lint_shell() { { echo dev; printf '%s\n' .ci/*; our_files sh; } | xargs shellcheck --external-sources; }
lint_page() { install_page_tools && npm --prefix web run check; }
lint_python() { build/python-tools/bin/ruff check --quiet --no-cache --output-format concise bench cmake examples testing tools && build/python-tools/bin/mypy; }

check_format() { stage format unformatted_files; }
check_shell() { stage shell lint_shell; }
check_web() { stage web lint_page; }
check_site() { stage site ./dev docs; }

check_python() {
  provide_python_packages "ruff and mypy" build/python-tools python3 tools/checks/requirements.txt
  stage python lint_python
}

check_structure() {
  local gate
  for gate in dependencies folders sizes standard_headers one_definition pages portable plain_english alerts reference client_schema purity_source; do
    stage "${gate//_/-}" "tools/checks/$gate.py"
  done
}

check_archive() {
  local home=$PWD/build/programs/sysroot
  if [ "$(uname -m)" = x86_64 ] && provide_archive_headers "$home"; then
    stage old-glibc tools/checks/old_glibc.py "$home/x86_64-conda-linux-gnu/sysroot"
  else
    skip_stage old-glibc "the archive's headers come from conda-forge, for x86-64: put micromamba, mamba or conda on the PATH"
  fi
}

check_planted() {
  stage planted python3 tools/checks/planted_test.py
  stage test-runner python3 tools/test_runner/runner_test.py
}

check_objects() {
  compile release lockstep_engine_files
  stage purity-objects tools/checks/purity_objects.py build/release/liblockstep_engine_files.a
}

builds_nothing() { ! cmake --build --preset release -t "$@" | grep -E 'Building|Linking'; }

check_rebuild() {
  compile release programs lockstep_engine_shared
  stage rebuild builds_nothing programs lockstep_engine_shared
}

check_instructions() {
  compile release programs
  if [ "$(uname -m)" = x86_64 ] && grep -qx 'LOCKSTEP_X86_LEVEL:STRING=3' build/release/CMakeCache.txt && ! uses_conda &&
    grep -q 'CMAKE_CXX_COMPILER_VERSION "16\.2' build/release/CMakeFiles/*/CMakeCXXCompiler.cmake; then
    stage instructions bench/engine/instructions.py build/release/lockstep-tools
  else
    skip_stage instructions "the recorded counts are for GCC 16.2 and x86-64-v3"
  fi
}

check_released() {
  local released component sdk=$PWD/build/release/installed-sdk
  released=$(shared_directory)/released
  if [ ! -d "$released" ]; then
    skip_stage released "$released (the data and interfaces of earlier releases) does not exist"
    return
  fi
  compile release programs lockstep_class_archive lockstep_sdk lockstep_engine_shared
  rm -rf "$sdk"
  for component in sdk engine; do
    quietly "install-$component" cmake --install build/release --component "$component" --prefix "$sdk"
  done
  stage released-data "$released/check_data.py" build/release/lockstep
  stage released-interface "$released/check_interface.py" build/release/lockstep . --sdk "$sdk"
}

check_tidy() {
  stop_early_lint
  lint tidy
}

setup check
# The other checks use one core at most.
[ $# -gt 0 ] || start_early_lint
say "checking"
run_chosen check "format shell web python structure site archive planted objects rebuild instructions released tidy" "$@"
