#!/bin/bash
# Measures the latency of SENDs at a fixed rate on a filled store. Runs without
# retention alternate with runs in which retention removes the old messages.
# Each message of a channel is in a different database page, which is the most
# expensive case for removal.
# usage: scripts/bench-retention.sh [options of the node]
#        ROUNDS=9, SECONDS_LONG=10 (length of each run), RATE=1000 (messages/s)
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/install.sh test >&2 # the reports are parsed with Node.js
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

measure() {
  local before erased
  erased=$(metric jindou_rows_erased_total)
  before=$(metric jindou_messages_removed_total)
  pairs --prefix "$1" --rate "${RATE:-1000}" --warmup 1s --duration "${long}s" \
    --json >"$work/report" 2>"$work/said" || { cat "$work/said" >&2 && exit 1; }
  figure "$work/report" .ack.p50 3 >>"$work/$1.p50"
  figure "$work/report" .ack.p99 3 >>"$work/$1.p99"
  echo "$1: ack P99 $(tail -n 1 "$work/$1.p99") ms," \
    "$(($(metric jindou_messages_removed_total) - before)) removed," \
    "$(($(metric jindou_rows_erased_total) - erased)) erased" >&2
}

# Restarts the node on the data directory named $1. Removal continues after a
# restart, so the runs without retention need their own store.
restart_on() {
  stop_node
  data=$work/$1
  shift
  node_arguments=("${arguments[@]}" --node.data-dir="$data" "$@")
  restart_node TERM
}

rounds=${ROUNDS:-9} long=${SECONDS_LONG:-10}
start_node --storage.fold-age=5s "$@"
mapfile -t arguments < <(printf '%s\n' "${node_arguments[@]}" |
  grep -v -e --node.data-dir= -e --storage.fold-age=5s)
until (($(metric jindou_messages_stored_total) > rounds * (long + 5) * 4000)); do
  pairs --prefix "fill$SECONDS" --pairs 1000 --duration 10s >/dev/null
done
sleep 10 # wait for journal compaction
stop_node
cp -a "$data" "$work/quiet"
cp -a "$data" "$work/removing"
sync -f "$work"
for _ in $(seq "$rounds"); do
  restart_on quiet
  measure quiet
  restart_on removing --retention.max-count=1
  for _ in $(seq 60); do
    [ "$(metric jindou_messages_removed_total)" = 0 ] ||
      [ "$(metric jindou_rows_erased_total)" = 0 ] || break
    sleep 1
  done
  measure removing
done
for part in p50 p99; do
  for kind in quiet removing; do
    print_spread "$kind, ack ${part^^}, ms" "$work/$kind.$part" "$work/quiet.$part"
  done
done
echo "taken by the hypervisor: $(stolen_percent) %"
