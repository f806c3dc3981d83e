#!/bin/bash
# Measures paced SENDs on one filled store: quiet, and while retention removes
# that filling at its pace.
# usage: scripts/bench-retention.sh [options of the node]
#        ROUNDS=3, FILL=10 s of flood, SECONDS_LONG=10 of each load, RATE=1000
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/build.sh release jindou-node jindou-bench >&2
mkdir -p build/bench
work=$(mktemp -d build/bench/retention.XXXXXX)
. scripts/bench-node.sh
trap 'stop_node; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

pairs() {
  build/bin/jindou-bench pairs --addr "127.0.0.1:$tcp" --runs 1 \
    --http "127.0.0.1:$http" --manager-token-file "$data/manager.token" "$@"
}

removed() {
  curl -sf --noproxy '*' "http://127.0.0.1:$monitor/metrics" |
    awk '$1 == "jindou_messages_removed_total" { printf "%d", $2 }'
}

measure() {
  local before
  before=$(removed)
  echo "== round $round, $1"
  pairs --prefix "$1" --rate "${RATE:-1000}" --duration "${SECONDS_LONG:-10}s"
  echo "removed meanwhile: $(($(removed) - before))"
}

for round in $(seq "${ROUNDS:-3}"); do
  start_node --storage.fold-age=5s "$@"
  pairs --prefix fill --window 16 --duration "${FILL:-10}s" >/dev/null
  sleep 10 # for its folds
  restart_node TERM
  measure quiet
  node_arguments+=(--retention.max-count=1)
  restart_node TERM
  for _ in $(seq 60); do
    [ "$(removed)" != 0 ] || sleep 1
  done
  measure removing
  stop_node
  rm -rf "$data"
done
echo "taken by the hypervisor: $(stolen_percent) %"
