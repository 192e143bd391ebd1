# shellcheck shell=bash
# Each job's dependencies and how to install them. A need is PACKAGE:PROOF: the Debian package, and a program or header
# whose presence shows that it is installed, from any source. docs/internals/building.md has the same lists.
source tools/dev/lib/apt.sh
source tools/dev/lib/conda.sh

export PATH=$PWD/build/programs/bin:$PATH:/usr/sbin:/sbin
! uses_conda || conda_activate

BUILD_NEEDS=(ninja-build:ninja pkgconf:pkg-config curl:curl openssl:openssl
  libboost-dev:boost/unordered/unordered_flat_map.hpp libssl-dev:openssl/ssl.h libsodium-dev:sodium.h libsqlite3-dev:sqlite3.h zlib1g-dev:zlib.h libzstd-dev:zstd.h
  prometheus-cpp-dev:prometheus/registry.h libfmt-dev:fmt/format.h libcli11-dev:CLI/CLI.hpp libtomlplusplus-dev:toml++/toml.h
  rapidjson-dev:rapidjson/document.h librocksdb-dev:rocksdb/db.h libcurl4-openssl-dev:curl/curl.h libexpat1-dev:expat.h libcrypt-dev:crypt.h)
# These tools only speed up builds. They are installed along with other packages, but never trigger a root prompt on their own.
ACCELERATORS=(ccache:ccache mold:mold make:make)
TEST_NEEDS=(libgtest-dev:gtest/gtest.h libgmock-dev:gmock/gmock.h)
CLIENT_NEEDS=(make:make)
TEST_PROGRAMS=(etcd-server:etcd haproxy:haproxy chromium-headless-shell:chromium-headless-shell strace:strace iproute2:ip nftables:nft zstd:zstd
  wireguard-tools:wg wireguard-go:wireguard-go tcpdump:tcpdump promtool:promtool e2fsprogs:mke2fs)
CHECK_NEEDS=(clang-22:clang++-22 clang-format-22:clang-format-22 clang-tidy-22:clang-tidy-22 libclang-22-dev:/usr/lib/llvm-22/include/clang/AST
  llvm-22-dev:/usr/lib/llvm-22/include/llvm/ADT valgrind:valgrind)
CHECK_PROGRAMS=(shellcheck:shellcheck promtool:promtool zstd:zstd)
SANITIZE_NEEDS=(clang-22:clang++-22 libclang-rt-22-dev:/usr/lib/llvm-22/lib/clang/22/include/sanitizer llvm-22:llvm-symbolizer-22)
PACKAGE_NEEDS=(debhelper:dh lintian:lintian git:git)
OPERATORS_NEEDS=(mmdebstrap:mmdebstrap umoci:umoci crun:crun)
OPERATORS_PROGRAMS=(prometheus:prometheus prometheus-alertmanager:prometheus-alertmanager prometheus-node-exporter:prometheus-node-exporter)
ARM64_NEEDS=(g++-aarch64-linux-gnu:aarch64-linux-gnu-g++ qemu-user:qemu-aarch64 googletest:/usr/src/googletest)

is_present() {  # proof
  case $1 in
    /*) [ -e "$1" ] ;;
    *.h | *.hpp) printf '#if !__has_include(<%s>)\n#error\n#endif\n' "$1" | "${CXX:-c++}" -E -x c++ - >/dev/null 2>&1 ;;
    *) have "$1" ;;
  esac
}

missing_of() {  # need…
  local need
  for need in "$@"; do is_present "${need#*:}" || echo "$need"; done
}

is_at_least() {  # version command…
  local found
  found=$("${@:2}" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | sed -n 1p) && printf '%s\n' "$1" "$found" | sort --check=quiet --version-sort
}

# Prints the tools that are missing or too old.
outdated_tools() {
  is_at_least 16 "${CXX:-c++}" -dumpversion || echo "GCC 16"
  is_at_least 4.4 cmake --version || echo "CMake 4.4"
  is_at_least 25 javac --version || echo "Java 25"
  is_at_least 3.14 python3 --version || echo "Python 3.14"
  is_at_least 26 node --version || echo "Node.js 26"
  has_jars || have mvn || echo "Maven 3.10"
}

# Debian's own tools are too old. On a machine without newer ones, all of the build's dependencies come from conda-forge.
provide_tools() {
  local outdated
  ! uses_conda || return 0
  outdated=$(outdated_tools | paste -s -d , | sed 's/,/, /g')
  [ -n "$outdated" ] || return 0
  conda_tool >/dev/null || fail "these tools are missing or too old: $outdated
Install them, or put micromamba, mamba or conda on the PATH. Then run this command again."
  say "missing or too old: $outdated"
  conda_provide environment.yml
}

# Returns 1 if apt cannot be used: it is missing, root is unavailable, or the system is older than Debian 12.
provide_with_apt() {  # need…
  have apt-get && [ "${LOCKSTEP_SETUP:-apt}" = apt ] || return 1
  can_be_root || { ! conda_tool >/dev/null && can_ask_for_root; } || return 1
  say "$# dependencies are missing: trying apt"
  apt_update as_root
  apt_offers librocksdb-dev 7.8 || return 1
  local accelerators
  mapfile -t accelerators < <(missing_of "${ACCELERATORS[@]}")
  apt_install "${@%%:*}" "${accelerators[@]%%:*}"
}

provide() {  # conda-environment-file-or-"" need…
  local environment=$1 missing
  shift
  if [ -n "$environment" ] && { uses_conda || [ "${LOCKSTEP_SETUP:-}" = conda ]; }; then
    conda_provide "$environment"
    return
  fi
  mapfile -t missing < <(missing_of "$@")
  [ ${#missing[@]} -gt 0 ] || return 0
  ! provide_with_apt "${missing[@]}" || return 0
  [ -n "$environment" ] || fail "this job needs these Debian packages; install them, or run it again as root or with sudo: ${missing[*]%%:*}"
  conda_tool >/dev/null || fail "these dependencies are missing (Debian package names): ${missing[*]%%:*}
To continue, do one of the following:
  - on Debian 12 or later, or a derivative: run this command again as root, or as a user who may use sudo;
  - on any Linux, without root: put micromamba, mamba or conda on the PATH, and run this command again;
  - install them with your system's own tools: docs/internals/building.md lists them."
  conda_provide environment.yml
  conda_provide "$environment"
}

# Programs that tests start. Without apt they cannot be installed, and the tests that need them are skipped.
provide_programs() {  # need…
  local missing
  mapfile -t missing < <(missing_of "$@")
  if [ ${#missing[@]} -gt 0 ] && have apt-get; then
    apt_update
    apt_unpack "${missing[@]}"
  fi
}

# The released programs in ../shared/released link Debian 12's simdjson, which today's build does not need.
# Unpacks that library for the upgrade tests. On other systems the programs cannot run, and those tests are skipped.
provide_released_libraries() {
  local home=$PWD/build/programs/released
  [ -d "$(shared_directory)/released" ] && have apt-get && [ -e /usr/lib/x86_64-linux-gnu/librocksdb.so.7.8 ] || return 0
  if [ ! -d "$home/usr" ]; then
    apt_update
    say "unpacking into build/programs: libsimdjson14, for the released programs"
    mkdir -p "$home"
    quietly apt-download env -C "$home" apt-get "${apt_options[@]}" download libsimdjson14 || fail "libsimdjson14 could not be downloaded: check the network"
    dpkg-deb --extract "$home"/libsimdjson14_*.deb "$home"
  fi
  export LD_LIBRARY_PATH=$home/usr/lib/x86_64-linux-gnu${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
}

# The S3 server for the backup tests, which Debian does not package. Without a conda tool, those tests are skipped.
provide_seaweedfs() {
  local tool home=$PWD/build/programs/seaweedfs
  [ ! -x "$home/bin/weed" ] && tool=$(conda_tool) || return 0
  say "installing from conda-forge into build/programs: seaweedfs, 200 MB on disk"
  rm -rf "$home"
  quietly seaweedfs "$tool" create --yes --prefix "$home" --override-channels --channel conda-forge seaweedfs=4.18 ||
    say "SeaweedFS could not be installed, so the S3 tests are skipped"
}

# The database of the PostgreSQL example. Debian's package would start a server of its own, so it is used only if it is installed already.
provide_postgres() {
  local tool home=$PWD/build/programs/postgresql
  ! compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null && [ ! -x "$home/bin/initdb" ] && tool=$(conda_tool) || return 0
  say "installing from conda-forge into build/programs: postgresql"
  rm -rf "$home"
  quietly postgresql "$tool" create --yes --prefix "$home" --override-channels --channel conda-forge postgresql ||
    say "PostgreSQL could not be installed, so the test of its example is skipped"
}

# The system headers with which the release archive is built, for tools/checks/old_glibc.py. Returns 1 without a conda tool.
provide_archive_headers() {  # folder
  local tool sysroot
  tool=$(conda_tool) || return 1
  sysroot=$(sed -n 's/^ *- \(sysroot_linux-64\) */\1/p' environment-archive.yml)
  [ "$(cat "$1/installed" 2>/dev/null)" != "$sysroot" ] || return 0
  say "installing from conda-forge into $1: $sysroot, 270 MB on disk"
  rm -rf "$1"
  quietly sysroot "$tool" create --yes --prefix "$1" --override-channels --channel conda-forge "$sysroot" || fail "$sysroot could not be installed: is conda-forge reachable?"
  echo "$sysroot" >"$1/installed"
}

download_jars() {
  say "downloading Aeron and sbe-tool from Maven Central (6 MB)"
  # Java's optimising compiler only costs time in so short a run.
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" quietly maven mvn -B -f tools/dev/pom.xml dependency:copy ||
    fail "Aeron and sbe-tool could not be downloaded from Maven Central: check the network, or the mirror in Maven's settings"
  sha256sum -c --quiet tools/dev/jars.sha256 || fail "a downloaded file does not match its SHA-256 checksum"
}

has_jars() { sha256sum -c --status tools/dev/jars.sha256 2>/dev/null; }

setup() {  # job…
  local job needs=("${BUILD_NEEDS[@]}") programs=() environment=environment.yml from_debian=()
  for job in "$@"; do
    case $job in
      build) ;;
      test) environment=environment-test.yml needs+=("${TEST_NEEDS[@]}") ;;
      test-all) environment=environment-test.yml needs+=("${TEST_NEEDS[@]}" "${CLIENT_NEEDS[@]}") programs+=("${TEST_PROGRAMS[@]}") ;;
      check) from_debian+=("${TEST_NEEDS[@]}" "${CLIENT_NEEDS[@]}" "${CHECK_NEEDS[@]}") programs+=("${CHECK_PROGRAMS[@]}") ;;
      sanitize) from_debian+=("${TEST_NEEDS[@]}" "${SANITIZE_NEEDS[@]}") programs+=("${TEST_PROGRAMS[@]}") ;;
      package) from_debian+=("${PACKAGE_NEEDS[@]}") ;;
      operators) from_debian+=("${OPERATORS_NEEDS[@]}") programs+=("${OPERATORS_PROGRAMS[@]}" "${TEST_PROGRAMS[@]}") ;;
      arm64) from_debian+=("${ARM64_NEEDS[@]}") ;;
      *) fail "there is no job '$job' to set up; ./dev --help lists them" ;;
    esac
  done
  provide_tools
  if [ "$environment" != environment.yml ] && { uses_conda || [ "${LOCKSTEP_SETUP:-}" = conda ]; }; then
    conda_provide environment.yml
  fi
  provide "$environment" "${needs[@]}"
  provide "" "${from_debian[@]}"
  [[ " $* " != *" test-all "* ]] || ! uses_conda || conda_provide environment-test-all.yml
  provide_programs "${programs[@]}"
  if [[ " $* " == *" test-all "* ]]; then
    provide_released_libraries
    provide_seaweedfs
    provide_postgres
  fi
  has_jars || download_jars
}
