#!/bin/bash
# One node and three in turn: rates, processor time for a message, idling.
# usage: [RUNS=5] [DURATION=5s] scripts/bench-cluster.sh [sizing]
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/install.sh test >&2
scripts/build.sh release jindou-node jindou-bench >&2
# shellcheck source=/dev/null # keeps the processors awake
. scripts/bench-node.sh
node tests/cluster/bench.mjs "$@"
echo "taken by the hypervisor: $(stolen_percent) %"
