#!/bin/bash
# Measures the latency of SENDs at a fixed rate on a filled store. Runs without
# retention alternate with runs in which retention removes the old messages.
# The messages of 1,000 channels are mixed in the file, at most 16 in a row. A last
# run measures how fast the whole store is removed and erased, under the same load.
# usage: scripts/bench/retention.sh [options of the node]
#        ROUNDS=3, SECONDS_LONG=10 (length of each run), RATE=1000 (messages/s),
#        MESSAGES=1500000, JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/retention.XXXXXX)
. scripts/bench/node.sh
trap 'stop_node; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

pairs() {
  "$bin/jindou-bench" pairs --addr "127.0.0.1:$tcp" --runs 1 \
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

# Restarts the node on a new copy of the filled store, with more options.
restart_on_copy() {
  stop_node
  data=$work/copy
  rm -rf "$data"
  cp -a "$filled" "$data"
  sync "$data"/*
  node_arguments=("${arguments[@]}" --node.data-dir="$data" "$@")
  restart_node TERM
}

# Waits until the metric $1 has reached $2.
await_metric() {
  local end=$((SECONDS + 900))
  until (($(metric "$1") >= $2)); do
    ((SECONDS < end)) || { echo "$1 has not reached $2" >&2 && exit 1; }
    sleep 0.5
  done
}

# The times count from the first removal. A channel keeps its last message.
measure_whole_store() {
  local began load removed=$((stored - 2000))
  restart_on_copy --retention.max-count=1
  await_metric jindou_messages_removed_total 1
  began=$SECONDS
  (while pairs --prefix whole --rate "${RATE:-1000}" --duration 10s &>/dev/null; do :; done) &
  load=$!
  await_metric jindou_messages_removed_total "$removed"
  echo "removed $removed messages: $((removed / (SECONDS - began + 1)))/s"
  await_metric jindou_erased_timestamp_seconds "$(date +%s)"
  echo "removed and erased: $((removed / (SECONDS - began + 1)))/s (target 10000)"
  stop_node
  wait "$load"
}

rounds=${ROUNDS:-3} long=${SECONDS_LONG:-10}
start_node --storage.fold-age=5s "$@"
mapfile -t arguments < <(printf '%s\n' "${node_arguments[@]}" |
  grep -v -e --node.data-dir= -e --storage.fold-age=5s)
until (($(metric jindou_messages_stored_total) > ${MESSAGES:-1500000})); do
  pairs --prefix fill --pairs 1000 --window 16 --warmup 1s --duration 3s >/dev/null
done
sleep 10 # wait for journal compaction
filled=$data stored=$(metric jindou_messages_stored_total)
for _ in $(seq "$rounds"); do
  restart_on_copy
  measure quiet
  restart_on_copy --retention.max-count=1
  await_metric jindou_rows_erased_total 20000
  measure removing
done
for part in p50 p99; do
  for kind in quiet removing; do
    print_spread "$kind, ack ${part^^}, ms" "$work/$kind.$part" "$work/quiet.$part"
  done
done
measure_whole_store
echo "taken by the hypervisor: $(stolen_percent) %"
