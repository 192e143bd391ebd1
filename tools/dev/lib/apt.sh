# shellcheck shell=bash
# Debian packages: compilers and libraries are installed; servers and browsers are only unpacked into build/programs.

can_be_root() { [ "$(id -u)" = 0 ] || { have sudo && sudo -n true 2>/dev/null; }; }
can_ask_for_root() { have sudo && [ -t 0 ]; }
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }

apt_offers() {  # package min-version
  local version
  version=$(LC_ALL=C apt-cache "${apt_options[@]}" policy "$1" | sed -n 's/^ *Candidate: \([0-9]\)/\1/p')
  [ -n "$version" ] && dpkg --compare-versions "$version" ge "$2"
}

# Updates the package lists once. Without root, keeps a private copy of them.
apt_options=()
apt_update() {  # [as_root]
  [ -z "${apt_is_updated:-}" ] || return 0
  if [ $# = 0 ] && [ "$(id -u)" != 0 ]; then
    mkdir -p build/apt/lists/partial
    apt_options=(-o "Dir::State::lists=$PWD/build/apt/lists" -o "Dir::Cache=$PWD/build/apt" -o Debug::NoLocking=true)
  fi
  quietly apt-update "$@" apt-get "${apt_options[@]}" update -qq || fail "apt-get update failed: check the network"
  apt_is_updated=yes
}

# Prints the packages that apt would install for the given ones, including dependencies.
apt_plan() {  # package…
  LC_ALL=C apt-get "${apt_options[@]}" install --simulate --no-install-recommends "$@" 2>build/logs/apt-plan.log | awk '$1 == "Inst" {print $2}' ||
    fail "apt does not offer all of these packages: $* ($(tail -n 1 build/logs/apt-plan.log))"
}

apt_sizes() {  # package…
  apt-cache "${apt_options[@]}" show --no-all-versions "$@" |
    awk '/^Size:/ {download += $2} /^Installed-Size:/ {disk += $2} END {printf "%.0f MB to download, %.0f MB on disk", download / 1e6, disk / 1e3}'
}

# Debian 12's default Boost is too old, and its promtool ships in the prometheus package.
apt_name() {  # package
  case $1 in
    libboost-dev) if apt_offers libboost-dev 1.81; then echo "$1"; else echo libboost1.81-dev; fi ;;
    promtool) if apt_offers promtool 0; then echo "$1"; else echo prometheus; fi ;;
    *) echo "$1" ;;
  esac
}

apt_install() {  # package…
  local package packages=() plan
  for package in "$@"; do packages+=("$(apt_name "$package")"); done
  plan=$(apt_plan "${packages[@]}")
  [ -n "$plan" ] || fail "apt has installed these packages, but they are too old or not on the PATH: ${packages[*]}"
  # shellcheck disable=SC2086  # package names
  say "installing with apt: $(wc -l <<<"$plan") packages including dependencies, $(apt_sizes $plan)"
  echo "${packages[*]}" | fold -s -w 110 | sed 's/^/   /'
  # apt reports download and installation progress separately; the download counts as the first quarter here.
  # The progress output needs its own file descriptor, which must be opened inside sudo.
  as_root sh -c 'DEBIAN_FRONTEND=noninteractive exec apt-get "$@" 3>&1' sh install -y -qq --no-install-recommends \
    -o APT::Status-Fd=3 -o Dpkg::Use-Pty=0 "${packages[@]}" 2>&1 |
    while IFS= read -r line; do
      if [[ $line =~ ^dlstatus:[^:]*:([0-9]+) ]]; then echo "[${BASH_REMATCH[1]}/400]"
      elif [[ $line =~ ^pmstatus:.*:([0-9]+)\.[0-9]+: ]]; then echo "[$((100 + 3 * BASH_REMATCH[1]))/400]"
      else echo "$line"; fi
    done | progress apt-install || fail "apt-get could not install the packages; its output is in build/logs/apt-install.log"
}

# Needs no root and runs no maintainer scripts, so it enables no service and changes no default.
apt_unpack() {  # package:program…
  local home=$PWD/build/programs entry packages=() plan archive
  for entry in "$@"; do packages+=("$(apt_name "${entry%:*}")"); done
  # The browser reads its resources from its own directory, so a copy that the system has installed is of no use to it.
  [[ " ${packages[*]} " != *" chromium-headless-shell "* ]] || packages+=(chromium-common)
  plan=$({ apt_plan "${packages[@]}" && printf '%s\n' "${packages[@]}"; } | sort -u)
  # shellcheck disable=SC2086  # package names
  say "unpacking into build/programs: ${packages[*]}; $(wc -l <<<"$plan") packages including dependencies, $(apt_sizes $plan)"
  rm -rf "$home/archives"
  mkdir -p "$home"/{archives,bin,root}
  # shellcheck disable=SC2086  # package names
  quietly apt-download env -C "$home/archives" apt-get "${apt_options[@]}" download $plan || fail "the packages could not be downloaded: check the network"
  for archive in "$home"/archives/*.deb; do
    dpkg-deb --extract "$archive" "$home/root"
  done
  rm -rf "$home/archives"
  # The browser needs a font, and a minimal system has no font configuration.
  printf '<fontconfig><dir>/usr/share/fonts</dir><dir>%s</dir><cachedir>%s</cachedir></fontconfig>\n' "$home/root/usr/share/fonts" "$home/font-cache" >"$home/fonts.conf"
  for entry in "$@"; do write_launcher "$home" "${entry#*:}"; done
}

write_launcher() {  # home program
  local root=$1/root program libraries
  # Chromium's own launcher in usr/bin only works where the package is installed.
  for program in "$root"/{usr/lib/chromium,usr/bin,usr/sbin,bin,sbin}/"$2" ""; do
    [ ! -f "$program" ] || [ -L "$program" ] || break
  done
  [ -n "$program" ] || fail "the unpacked packages have no program $2"
  libraries=$(printf '%s:' "$root"/{usr/lib,lib}/"$(uname -m)-linux-gnu"{,/pulseaudio})
  {
    echo '#!/usr/bin/env bash'
    printf '[ -f /etc/fonts/fonts.conf ] || export FONTCONFIG_FILE=%q\n' "$1/fonts.conf"
    printf 'LD_LIBRARY_PATH=%q exec %q "$@"\n' "${libraries%:}" "$program"
  } >"$1/bin/$2"
  chmod +x "$1/bin/$2"
}
