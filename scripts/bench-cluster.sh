#!/bin/bash
# One node and three in turn: rates, processor time for a message, idling.
# usage: [RUNS=5] [DURATION=5s] scripts/bench-cluster.sh [sizing]
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/install.sh test >&2
scripts/build.sh release jindou-node jindou-bench >&2
. scripts/bench-node.sh # keeps the processors awake
node tests/cluster/bench.mjs "$@"
echo "taken by the hypervisor: $(stolen_percent) %"
