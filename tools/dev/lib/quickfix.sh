# shellcheck shell=bash
# QuickFIX from Debian and QuickFIX/J from Maven Central, and the test clients that testing/clients/quickfix builds on them.

QUICKFIX_HOME=$PWD/build/programs/quickfix

# Unpacks the headers and the library into QUICKFIX_HOME. Returns 1 if apt does not offer them.
provide_quickfix() {
  local archives=$QUICKFIX_HOME/archives library archive
  [ ! -e "$QUICKFIX_HOME/lib/libquickfix.so" ] || return 0
  have apt-get || return 1
  apt_update
  apt_offers libquickfix-dev 1.15 || return 1
  # shellcheck disable=SC2154  # from apt.sh
  library=$(LC_ALL=C apt-cache "${apt_options[@]}" depends libquickfix-dev | awk '$1 == "Depends:" && $2 ~ /^libquickfix/ {print $2}')
  say "unpacking into build/programs: libquickfix-dev $library"
  rm -rf "$QUICKFIX_HOME"
  mkdir -p "$archives"
  quietly apt-download env -C "$archives" apt-get "${apt_options[@]}" download libquickfix-dev "$library" || fail "QuickFIX could not be downloaded: check the network"
  for archive in "$archives"/*.deb; do
    dpkg-deb --extract "$archive" "$QUICKFIX_HOME" || fail "$archive could not be unpacked"
  done
  rm -rf "$archives"
  ln -sr "$(dirname "$(find "$QUICKFIX_HOME/usr" -name libquickfix.so)")" "$QUICKFIX_HOME/lib"
}

# QuickFIX's headers have exception specifications, which C++17 no longer accepts.
compile_with_quickfix() {  # compiler-argument…
  "${CXX:-c++}" -std=c++14 -Wno-deprecated -isystem "$QUICKFIX_HOME/usr/include" "$@" -L"$QUICKFIX_HOME/lib" -Wl,-rpath,"$QUICKFIX_HOME/lib" -lquickfix -pthread
}

build_quickfix_client() {
  say "building the QuickFIX client into build/clients/quickfix"
  mkdir -p build/clients/quickfix
  quietly quickfix-client compile_with_quickfix testing/clients/quickfix/quickfix_client.cpp -o build/clients/quickfix/quickfix_client -lcrypto ||
    fail "the QuickFIX client could not be built"
}

build_quickfixj_client() {
  local home=build/clients/quickfixj
  say "installing QuickFIX/J from Maven Central into $home"
  rm -rf "$home"
  quietly quickfixj mvn -B -f testing/clients/quickfix/pom.xml dependency:copy-dependencies || fail "QuickFIX/J could not be downloaded: is Maven Central reachable?"
  quietly quickfixj-client javac -cp "$home/dependency/*" -d "$home" testing/clients/quickfix/QuickFixJClient.java || fail "the QuickFIX/J client could not be built"
}

# Go is optional. Without it, the quickfixgo tests are skipped.
provide_quickfixgo_client() {
  local go home=$PWD/build/clients/quickfixgo
  go=$(PATH=$PATH:/usr/local/go/bin command -v go) || return 0
  unless_done "$home/installed" testing/clients/quickfix/go/* -- \
    env -C testing/clients/quickfix/go GOTOOLCHAIN=local CGO_ENABLED=0 "$go" build -buildvcs=false -gcflags='all=-N -l -dwarf=false' -o "$home/client" ||
    say "the quickfixgo client could not be built, so its tests are skipped: is Go 1.27 or newer, and is its module proxy reachable?"
}

# The tests of a client that cannot be installed are skipped. Conda's compiler cannot link Debian's library.
provide_quickfix_clients() {
  if ! uses_conda && provide_quickfix; then
    unless_done build/clients/quickfix/installed testing/clients/quickfix/*.cpp -- build_quickfix_client
  fi
  if have mvn; then
    unless_done build/clients/quickfixj/installed testing/clients/quickfix/{pom.xml,*.java} -- build_quickfixj_client
  fi
}
