# shellcheck shell=bash
# Messages, logs and progress. Every job sources this file first and runs in the root of the checkout.
set -euo pipefail
mkdir -p build/logs

say() { printf '%s\n' "== $*"; }
fail() { printf '%s\n' "dev: $*" >&2; exit 1; }
have() { command -v "$1" >/dev/null; }

shared_directory() { echo "${LOCKSTEP_SHARED_DIR:-../shared}"; }

# Runs the command silently, and prints the end of its output if it fails.
quietly() {  # log-name command…
  local log=build/logs/$1.log
  shift
  "$@" >"$log" 2>&1 || { tail -n 40 "$log" >&2; return 1; }
}

duration() {  # seconds
  if [ "$1" -lt 60 ]; then echo "$1 s"; else echo "$(($1 / 60)) min $(($1 % 60)) s"; fi
}

# Copies its input to a log. Lines that start with "[done/total]" are shown as a percentage with the time left:
# in place on a terminal, otherwise as a new line every 20 s.
progress() {  # log-name
  local line started=$SECONDS shown=$SECONDS pause=20 end='\n' finished total left
  [ ! -t 1 ] || { pause=1; end='\033[K\r'; }
  while IFS= read -r line; do
    printf '%s\n' "$line" >&3
    [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]] || continue
    finished=${BASH_REMATCH[1]} total=${BASH_REMATCH[2]}
    if [ "$finished" -gt 0 ] && [ "$finished" -lt "$total" ] && [ $((SECONDS - shown)) -ge "$pause" ]; then
      shown=$SECONDS
      left=$(((SECONDS - started) * (total - finished) / finished))
      printf "   %3d %%, about %s left$end" $((100 * finished / total)) "$(duration $((left / 10 * 10 + 10)))"
    fi
  done 3>"build/logs/$1.log"
  [ ! -t 1 ] || printf '\033[K'
}

need_disk() {  # gigabytes
  local free_kb
  free_kb=$(df -Pk . | awk 'NR == 2 {print $4}')
  [ "$free_kb" -ge $(($1 * 1024 * 1024)) ] ||
    fail "$PWD needs $1 GB of free disk space, but has only $((free_kb / 1024 / 1024)) GB"
}

# Runs the command unless it has already succeeded and the files have not changed since.
unless_done() {  # stamp-file file… -- command…
  local stamp=$1 inputs=() wanted
  shift
  while [ "$1" != -- ]; do inputs+=("$1") && shift; done
  wanted=$(cat "${inputs[@]}" | sha256sum)
  [ "$(cat "$stamp" 2>/dev/null)" != "$wanted" ] || return 0
  rm -f "$stamp"
  "${@:2}" && echo "$wanted" >"$stamp"
}
