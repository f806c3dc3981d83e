#!/bin/bash
# Measures the time of --check-store and --export on a backup. For comparison,
# it also measures a plain read and a plain copy of the file. The commands run
# in turn, each with the file removed from the page cache.
# usage: scripts/bench/store.sh [backup or stopped data directory]
#        ROUNDS=5, MESSAGES=10000000 (size of the new store if none is given)
set -euo pipefail
store=${1:+$(realpath "$1")}
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/store.XXXXXX)
. scripts/bench/node.sh
trap 'stop_node; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

make_backup() {
  start_node --auth.token-auth-on=false
  until (($(metric jindou_messages_stored_total) >= ${MESSAGES:-10000000})); do
    "$bin/jindou-bench" pairs --addr "127.0.0.1:$tcp" --window 64 --runs 1 \
      --warmup 0s --verify-every 1000 --prefix "fill$SECONDS" >/dev/null
  done
  store=$PWD/$work/backup
  "$bin/jindou-node" --node.data-dir="$data" \
    --monitor.addr="127.0.0.1:$monitor" --backup-to "$store" >&2
  stop_node
  rm -rf "$data"
}

# Runs a command with its output redirected to $2, and appends its duration to
# the list of times named $1.
timed() {
  local name=$1 to=$2 TIMEFORMAT=%R
  shift 2
  rm -f "$work/out"
  sync -f "$work"
  dd if="$store/store.db" iflag=nocache count=0 status=none
  { time { "$@" >"$to" 2>&3; sync -f "$work"; }; } 3>&2 2>>"$work/$name"
}

[ -n "$store" ] || make_backup
for _ in $(seq "${ROUNDS:-5}"); do
  timed read /dev/null dd if="$store/store.db" bs=1M status=none
  timed check "$work/found" "$bin/jindou-node" --check-store "$store"
  timed export /dev/null "$bin/jindou-node" --export "$store"
  timed copy "$work/out" dd if="$store/store.db" bs=1M status=none
  timed file "$work/out" "$bin/jindou-node" --export "$store"
done
tail -n 1 "$work/found"
echo "$(du -m "$store/store.db" | cut -f1) MiB, exported $(du -m "$work/out" | cut -f1) MiB"
print_spread 'reading the file, s' "$work/read" "$work/read"
print_spread '  check' "$work/check" "$work/read"
print_spread '  export to nowhere' "$work/export" "$work/read"
print_spread 'copying it, s' "$work/copy" "$work/copy"
print_spread '  export to a file' "$work/file" "$work/copy"
echo "taken by the hypervisor: $(stolen_percent) %"
