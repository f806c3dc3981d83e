#!/bin/bash
# The long runs that prove the cluster, on all cores. Amounts come from the
# environment, and 0 leaves a tier out:
#   CORES, A, B, C  seeds, from FIRST on: of bare raft cores, of nodes in memory,
#                   of nodes on SQLite, of all actors of three nodes
#   X, MUTANTS      1: the larger searches; the whole table of mutants
#   ROUNDS          of faults of real processes; as many kills are timed
set -euo pipefail
cd "$(dirname "$0")/.."

: "${CORES:=50000}" "${A:=50000}" "${B:=5000}" "${C:=1000}" "${FIRST:=1}"
: "${X:=1}" "${MUTANTS:=1}" "${ROUNDS:=100}"
processors=$(nproc)

# Prints a job on a line. usage: job program tests [variable=value...]
job() {
  echo "${*:3} build/tests/$1 --gtest_brief=1 --gtest_filter=$2"
}

# Prints a job for each processor. usage: seeds count program tests
seeds() {
  local share=$((($1 + processors - 1) / processors)) given
  for ((given = 0; given < $1; given += share)); do
    job "$2" "$3" "JINDOU_FIRST_SEED=$((FIRST + given))" \
      "JINDOU_SEEDS=$((share < $1 - given ? share : $1 - given))"
  done
}

targets=(test_simulation)
[ "$C" -eq 0 ] || targets+=(test_whole_cluster)
[ "$ROUNDS" -eq 0 ] || targets+=(jindou-node jindou-shell jindou-node-mutant bad_machine)
scripts/build.sh release "${targets[@]}"

{
  [ "$X" -eq 0 ] || job test_simulation '*search_test.*' JINDOU_LARGE=1
  [ "$MUTANTS" -eq 0 ] || job test_simulation 'mutants_test.*' JINDOU_LARGE=1
  seeds "$C" test_whole_cluster '*'
  seeds "$B" test_simulation 'tier_b_test.keeps*'
  seeds "$A" test_simulation 'tier_a_test.keeps*'
  seeds "$CORES" test_simulation 'world_test.agrees*'
  seeds "$((A / 50))" test_simulation 'failover_test.*'
} | xargs --no-run-if-empty -L 1 -P "$processors" env

# Alone on the machine: these measure real time.
[ "$ROUNDS" -gt 0 ] || exit 0
scripts/install.sh test
JINDOU_CLUSTER_ROUNDS=$ROUNDS node tests/cluster/campaign.test.mjs
JINDOU_CLUSTER_KILLS=$ROUNDS node tests/cluster/failover.test.mjs
[ "$MUTANTS" -eq 0 ] || node tests/cluster/broken.test.mjs
