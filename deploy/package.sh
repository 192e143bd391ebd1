#!/usr/bin/env bash
# Builds the Debian packages from a finished build: deploy/package.sh BUILD DIRECTORY
# BUILD holds the program, its .jar files and the SDK library. The packages and lintian's report go to DIRECTORY.
set -euo pipefail
source_directory=$(cd "$(dirname "$0")/.." && pwd)
build=$(cd "$1" && pwd)
mkdir -p "$2"
output=$(cd "$2" && pwd)

cd "$source_directory"
# The commit time makes each commit a newer version than the previous one.
version=$(sed -n 's/^project(lockstep VERSION \([0-9.]*\).*/\1/p' CMakeLists.txt)+$(TZ=UTC git log -1 --date=format-local:%Y%m%d%H%M%S --format=%cd.%h)
rm -rf "$output"/lockstep-*/ "$output"/*.deb "$output"/*.buildinfo "$output"/*.changes
tree=$output/lockstep-$version
mkdir "$tree"
cp -r deploy/debian "$tree/debian"
cat >"$tree/debian/changelog" <<TEXT
lockstep ($version) bookworm; urgency=medium

  * Built from commit $(git rev-parse --short HEAD). CHANGELOG.md lists the changes for users.

 -- $(sed -n 's/^Maintainer: //p' deploy/debian/control)  $(git log -1 --format=%cD)
TEXT
cd "$tree"
BUILD=$build SOURCE=$source_directory dpkg-buildpackage --build=binary --no-sign --no-check-builddeps >"$output/package.log" 2>&1 ||
  { tail -n 40 "$output/package.log" >&2; exit 1; }
cd "$output"
rm -rf "$tree"
lintian --fail-on error ./*.changes
ls ./*.deb
