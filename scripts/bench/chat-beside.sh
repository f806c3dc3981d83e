#!/bin/bash
# Runs the plain chat load on this build and on other servers, in turn. `make bench ARGS=chat`
# calls this script if OLD or V2 is set.
# usage: scripts/bench/chat-beside.sh
#        OLD=folder with another jindou-node, V2=the program of WuKongIM v2
#        RUNS=3 WARMUP=10s DURATION=60s USERS=3000 RATE=300
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
[ -z "${V2:-}" ] || scripts/build/npm-install.sh tests/e2e >&2
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts
. scripts/bench/node.sh
. scripts/bench/turns.sh

exec 8< <(exec nice -n 19 node scripts/bench/webhooks.mjs receive 9>&-)
receiver=$!
trap 'stop_node; kill "$receiver"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
read -r port <&8
webhook=http://127.0.0.1:$port/good

# Runs the load on a new server of the kind $1, and writes the report to the file $2.
measure() {
  local server
  if [ "$1" = v2 ]; then
    data=$(mktemp -d "$work/data.XXXXXX")
    exec 7< <(exec node scripts/bench/v2.mjs "$V2" "$data" "$webhook" 9>&-)
    node=$!
    read -r -a server <&7
  else
    node_program=$bin/jindou-node
    [ "$1" != old ] || node_program=$OLD/jindou-node
    start_node --webhook.http-addr="$webhook"
    server=(--pid "$node" --addr "127.0.0.1:$tcp" --http "127.0.0.1:$http"
      --manager-token-file "$data/manager.token")
  fi
  "$bin/jindou-bench" chat --users "${USERS:-3000}" --rate "${RATE:-300}" --steps 0 --runs 1 \
    --warmup "${WARMUP:-10s}" --duration "${DURATION:-60s}" --json "${server[@]}" >"$2" ||
    true # The table names the faults.
  stop_node
  rm -rf "$data"
}

measure_in_turns "$work/reports" this ${OLD:+old} ${V2:+v2}
[ -z "${V2:-}" ] || echo "Both servers have their default durability, and sync each message before" \
  "its SENDACK. v2 saves changed conversations only once a minute."
echo "the hypervisor took $(stolen_percent) % of the processors"
