# shellcheck shell=bash
# Installs the third-party clients that testing/clients drives, at the versions pinned there.
source tools/dev/lib/quickfix.sh

# Python compiles a module when a test first imports it, and must be allowed to cache the bytecode.
unset PYTHONDONTWRITEBYTECODE

# NautilusTrader and UNICORN's clients have no wheels for a newer Python than this one.
CLIENT_PYTHON=python$(<.python-version)

install_python_packages() {  # what home python requirements
  local log
  log=install-$(basename "$4" .txt)
  have "$3" || fail "$1 cannot be installed without $3 on the PATH"
  say "installing $1 from PyPI into $2"
  rm -rf "$2"
  quietly "$log" "$3" -m venv "$2" || fail "$3 cannot create a virtual environment"
  quietly "$log" "$2/bin/pip" install --disable-pip-version-check --no-compile -r "$4" || fail "$1 could not be installed: is PyPI reachable?"
}

provide_python_packages() {  # what home python requirements
  unless_done "$2/installed" "$4" .python-version -- install_python_packages "$@"
}

install_node_clients() {
  say "installing Binance's clients from npm into build/clients/node"
  rm -rf build/clients/node
  mkdir -p build/clients/node
  cp testing/clients/package*.json build/clients/node
  quietly install-node-clients npm --prefix build/clients/node ci --no-audit --no-fund || fail "the clients could not be installed: is npm reachable?"
}

build_go_bot() {  # go
  say "building the go-binance bot into build/clients/go"
  # Go first compiles its standard library, which is faster without optimisation and debug information.
  env -C testing/clients/futures_bots GOTOOLCHAIN=local CGO_ENABLED=0 "$1" build -buildvcs=false -gcflags='all=-N -l -dwarf=false' \
    -o "$PWD/build/clients/go/go_binance_bot" .
}

# Go is optional. Without it, the go-binance test is skipped.
provide_go_bot() {
  local go
  go=$(PATH=$PATH:/usr/local/go/bin command -v go) || return 0
  unless_done build/clients/go/installed testing/clients/futures_bots/go* -- build_go_bot "$go" ||
    say "the go-binance bot could not be built, so its test is skipped: is Go 1.27 or newer, and is its module proxy reachable?"
}

provide_test_python() {
  provide_python_packages "ccxt, python-binance and pytest" build/clients/python "$CLIENT_PYTHON" testing/clients/requirements.txt
}

provide_clients() {  # test-file…
  provide_test_python
  # freqtrade and NautilusTrader pin package versions that conflict with the other clients.
  ! grep -q freqtrade "$@" || provide_python_packages freqtrade build/freqtrade "$CLIENT_PYTHON" testing/clients/requirements-freqtrade.txt
  ! grep -q nautilus "$@" || provide_python_packages NautilusTrader build/nautilus "$CLIENT_PYTHON" testing/clients/requirements-nautilus.txt
  ! grep -q go_binance "$@" || provide_go_bot
  ! grep -q stock_fix "$@" || provide_quickfix_clients
  unless_done build/clients/node/installed testing/clients/package*.json -- install_node_clients
  cp testing/clients/*.mjs build/clients/node
}
