#!/bin/bash
# Compares a single node with a cluster of three, in alternating runs. Measures
# throughput, CPU time per message and CPU use when idle. With `replace`, it
# measures the replacement of a member instead. With OLD, it compares three nodes
# with those of another build.
# usage: [RUNS=5] [DURATION=5s] scripts/bench/cluster.sh [sizing]
#        OLD=directory [RUNS=9] scripts/bench/cluster.sh
#        [MESSAGES=10000000] scripts/bench/cluster.sh replace
#
# Three nodes should reach 40 % of the throughput, with at most three times the processor time per
# message. `sizing` measures memory and disk space. A replacement should take at most three times as
# long as a backup, and 256 MB more memory per node.
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
. scripts/bench/node.sh # keeps the CPUs out of idle states
if [ "${1:-}" = replace ]; then
  node scripts/bench/cluster-replace.mjs
elif [ -n "${OLD:-}" ]; then
  node scripts/bench/cluster-builds.mjs
else
  node scripts/bench/cluster.mjs "$@"
fi
echo "taken by the hypervisor: $(stolen_percent) %"
