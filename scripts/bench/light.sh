#!/bin/bash
# Measures a light load: one-to-one messages, and a read mark from each receiver.
# usage: scripts/bench/light.sh
#        RUNS=3 WARMUP=10s DURATION=60s USERS=500 RATE=50
#        OLD=folder with another jindou-node, which runs in turn
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts
. scripts/bench/node.sh
. scripts/bench/turns.sh
trap 'stop_node; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

api=127.0.0.1:$((30000 + RANDOM % 2000))

# Runs the load on a new node of the build $1, and writes the report to the file $2.
measure() {
  node_program=$bin/jindou-node
  [ "$1" = this ] || node_program=$OLD/jindou-node
  start_node --client-api.addr="$api"
  "$bin/jindou-bench" chat --only-one-to-one --marks 2 --users "${USERS:-500}" \
    --rate "${RATE:-50}" --steps 0 --runs 1 --warmup "${WARMUP:-10s}" \
    --duration "${DURATION:-60s}" --json --pid "$node" --addr "127.0.0.1:$tcp" \
    --http "127.0.0.1:$http" --client-api "$api" --manager-token-file "$data/manager.token" >"$2" ||
    true # The table names the faults.
  stop_node
  rm -rf "$data"
}

measure_in_turns "$work/reports" this ${OLD:+old}
echo "the hypervisor took $(stolen_percent) % of the processors"
