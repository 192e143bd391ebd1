# shellcheck shell=bash
# ./dev package [debian|archive]: builds the Debian packages and the release archive in build/package, with their checksums.
source tools/dev/lib/compile.sh

package_debian() {
  setup package
  compile release programs lockstep_sdk lockstep_engine_shared
  say "packaging"
  deploy/package.sh build/release build/package
}

archive_obstacle() {
  [ "$(uname -m)" = x86_64 ] || echo "it is built only on x86-64"
  conda_tool >/dev/null || echo "its toolchain comes from conda-forge: put micromamba, mamba or conda on the PATH"
}

# Runs in a subshell, because it replaces the compiler and the libraries.
package_archive() (
  local toolchain=$PWD/build/archive-tools obstacle
  obstacle=$(archive_obstacle)
  [ -z "$obstacle" ] || fail "the archive cannot be built: $obstacle"
  need_disk 5
  setup build
  unless_done "$toolchain/installed" environment-archive.yml -- conda_install environment-archive.yml build/archive-tools
  export CXX=$toolchain/bin/x86_64-conda-linux-gnu-g++ CMAKE_PREFIX_PATH=$toolchain JAVA_HOME
  JAVA_HOME=$(dirname "$(dirname "$(realpath "$(command -v javac)")")")  # the toolchain's Java is too old for the build
  export PKG_CONFIG_LIBDIR=$toolchain/lib/pkgconfig:$toolchain/share/pkgconfig PKG_CONFIG_PATH='' LDFLAGS="-L$toolchain/lib -Wl,-rpath,$toolchain/lib"
  LOCKSTEP_WERROR=OFF compile archive programs
  say "packing the archive"
  tools/dev/archive.py build/archive "$toolchain" build/package
)

case ${1:-} in
  debian) package_debian ;;
  archive) package_archive ;;
  "")
    package_debian
    if [ -z "$(archive_obstacle)" ]; then package_archive; else say "SKIPPING THE ARCHIVE: $(archive_obstacle)"; fi
    ;;
  *) fail "'$1' is not one of: debian archive" ;;
esac
shopt -s nullglob
cd build/package || exit
sha256sum -- *.deb *.tar.gz >SHA256SUMS
