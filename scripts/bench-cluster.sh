#!/bin/bash
# Compares a single node with a cluster of three, in alternating runs. Measures
# throughput, CPU time per message and CPU use when idle.
# usage: [RUNS=5] [DURATION=5s] scripts/bench-cluster.sh [sizing]
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/install.sh test >&2
scripts/build.sh release jindou-node jindou-bench >&2
. scripts/bench-node.sh # keeps the CPUs out of idle states
node tests/cluster/bench.mjs "$@"
echo "taken by the hypervisor: $(stolen_percent) %"
