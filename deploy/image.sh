#!/usr/bin/env bash
# Builds an OCI image from the Debian package, without a container engine: deploy/image.sh DIRECTORY
# Reads lockstep_*.deb from DIRECTORY and writes lockstep_VERSION.oci.tar there. Needs root, mmdebstrap, umoci and Python.
set -euo pipefail
directory=$(cd "$1" && pwd)
package=$(ls "$directory"/lockstep_*.deb)
version=$(dpkg-deb --field "$package" Version)
tag=${version//+/-}  # a tag may not contain '+'
architecture=$(dpkg-deb --field "$package" Architecture)
# The package needs the libraries of the Debian release that it was built on.
release=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The user id is fixed because volumes are owned by id, not by name. apt sources are removed: upgrades replace the whole image.
# The Java package fails to install if its man page directory is missing.
# shellcheck disable=SC2016  # mmdebstrap sets $1 to the directory of the new system
mmdebstrap --quiet --variant=minbase --architectures="$architecture" --hook-dir=/usr/share/mmdebstrap/hooks/file-mirror-automount \
  --include="$package" --include=default-jre-headless,ca-certificates \
  --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/share/doc/lockstep/docs/*' \
  --essential-hook='mkdir -p "$1/usr/share/man/man1"' \
  --essential-hook='echo "lockstep:x:900:900::/var/lib/lockstep:/usr/sbin/nologin" >>"$1/etc/passwd"; echo "lockstep:x:900:" >>"$1/etc/group"' \
  --customize-hook='chroot "$1" lockstep cluster class-archive' \
  --customize-hook='install -d -m 700 -o 900 -g 900 "$1/var/lib/lockstep"' \
  --customize-hook='rm -rf "$1"/etc/apt/sources.list "$1"/etc/apt/sources.list.d/* "$1/etc/hostname" "$1/etc/resolv.conf"' \
  "$release" "$work/layer.tar"

image=$work/image:$tag
umoci init --layout "$work/image"
umoci new --image "$image"
umoci raw add-layer --image "$image" --history.created_by "deploy/image.sh $version" "$work/layer.tar"
umoci config --image "$image" --no-history --architecture "$architecture" \
  --config.user 900:900 --config.workingdir /var/lib/lockstep --config.volume /var/lib/lockstep \
  --config.exposedports 8080/tcp --config.exposedports 9001/tcp --config.entrypoint lockstep --config.stopsignal SIGTERM \
  --config.cmd exchange --config.cmd --data --config.cmd /var/lib/lockstep/data --config.cmd --listen --config.cmd :8080 \
  --config.cmd --sbe --config.cmd :9001
umoci gc --layout "$work/image"
# Container engines read the image's name here; the layout's own annotation has only the tag.
sed -i 's|"annotations":{|&"io.containerd.image.name":"docker.io/library/lockstep:latest",|' "$work/image/index.json"
# Docker's classic image store reads only this file.
python3 - "$work/image" <<'PYTHON'
import json, pathlib, sys
image = pathlib.Path(sys.argv[1])
def blob(entry): return "blobs/" + entry["digest"].replace(":", "/")
manifest = json.loads((image / blob(json.loads((image / "index.json").read_text())["manifests"][0])).read_text())
(image / "manifest.json").write_text(json.dumps([{"Config": blob(manifest["config"]), "RepoTags": ["lockstep:latest"], "Layers": list(map(blob, manifest["layers"]))}]))
PYTHON
rm -f "$directory"/lockstep_*.oci.tar
tar --create --file "$directory/lockstep_$version.oci.tar" --directory "$work/image" .
ls "$directory"/lockstep_*.oci.tar
