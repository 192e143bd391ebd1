# shellcheck shell=bash
# Builds the web UI.

install_page_tools() {
  unless_done web/node_modules/.installed web/package-lock.json -- npm --prefix web ci --no-audit --no-fund
}

compile_page() {
  say "building the web UI"
  if ! quietly page-install install_page_tools; then
    say "SKIPPING THE WEB UI because its tools could not be installed: is npm reachable?"
    return 1
  fi
  quietly page-build npm --prefix web run build || fail "the web UI could not be built; its output is in build/logs/page-build.log"
}

# The web UI is embedded in the program. Everything else works without it.
build_page() {
  local sources
  mapfile -t sources < <(find web \( -name node_modules -o -name dist -o -name test \) -prune -o -type f -print | sort)
  [ -f web/dist/index.html ] || rm -f build/page-sources
  unless_done build/page-sources "${sources[@]}" -- compile_page || true
}
