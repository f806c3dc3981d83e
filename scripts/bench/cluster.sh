#!/bin/bash
# Compares a single node with a cluster of three, in alternating runs. Measures
# throughput, CPU time per message and CPU use when idle. With `replace`, it
# measures the replacement of a member instead.
# usage: [RUNS=5] [DURATION=5s] scripts/bench/cluster.sh [sizing]
#        [MESSAGES=10000000] scripts/bench/cluster.sh replace
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
. scripts/bench/node.sh # keeps the CPUs out of idle states
if [ "${1:-}" = replace ]; then
  node scripts/bench/cluster-replace.mjs
else
  node scripts/bench/cluster.mjs "$@"
fi
echo "taken by the hypervisor: $(stolen_percent) %"
