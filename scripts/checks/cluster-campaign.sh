#!/bin/bash
# Runs the long cluster tests on all cores. See tests/simulation/README.md.
# Environment variables set the amounts, and 0 skips a tier:
#   CORES    the number of seeds for the Raft cores alone
#   A        the number of seeds for nodes with in-memory stores
#   B        the number of seeds for nodes with SQLite stores
#   C        the number of seeds for three nodes with all their actors
#   WEEKS    the number of seeds in which such nodes delete data for three weeks
#   FIRST    the first seed of all these
#   X        1 runs the larger exhaustive searches
#   MUTANTS  1 runs the whole table of mutants (deliberate bugs)
#   ROUNDS   the number of failure rounds with real processes, and the number
#            of kills whose failover time is measured
set -euo pipefail
cd "$(dirname "$0")/../.."

: "${CORES:=50000}" "${A:=50000}" "${B:=5000}" "${C:=1000}" "${FIRST:=1}"
: "${WEEKS:=$((C * 3 / 10))}" "${X:=1}" "${MUTANTS:=1}" "${ROUNDS:=100}"
processors=$(nproc)

# Prints the command line of one test job.
# usage: job program tests [variable=value...]
job() {
  echo "${*:3} build/tests/$1 --gtest_brief=1 --gtest_filter=$2"
}

# Splits the seeds among the CPUs and prints one job for each.
# usage: seeds count program tests
seeds() {
  local share=$((($1 + processors - 1) / processors)) given
  for ((given = 0; given < $1; given += share)); do
    job "$2" "$3" "JINDOU_FIRST_SEED=$((FIRST + given))" \
      "JINDOU_SEEDS=$((share < $1 - given ? share : $1 - given))"
  done
}

targets=(test_simulation)
[ $((C + WEEKS)) -eq 0 ] || targets+=(test_whole_cluster)
[ "$ROUNDS" -eq 0 ] || targets+=(jindou-node jindou-shell jindou-node-mutant bad_machine)
scripts/build.sh release "${targets[@]}"

{
  [ "$X" -eq 0 ] || job test_simulation '*search_test.*' JINDOU_LARGE=1
  [ "$MUTANTS" -eq 0 ] || job test_simulation 'mutants_test.*' JINDOU_LARGE=1
  seeds "$WEEKS" test_whole_cluster '*.deletes_all*'
  seeds "$C" test_whole_cluster '-*.deletes_all*'
  seeds "$B" test_simulation 'tier_b_test.keeps*'
  seeds "$A" test_simulation 'tier_a_test.keeps*'
  seeds "$CORES" test_simulation 'world_test.agrees*'
  seeds "$((A / 50))" test_simulation 'failover_test.*'
  seeds "$((A / 50))" test_simulation 'wrong_clocks_test.*:failing_link_test.*'
  seeds "$((A / 100))" test_simulation 'slow_member_test.*'
} | xargs --no-run-if-empty -L 1 -P "$processors" env

# These tests measure real time, so they must not run in parallel with others.
[ "$ROUNDS" -gt 0 ] || exit 0
scripts/install.sh test
JINDOU_CLUSTER_ROUNDS=$ROUNDS node tests/cluster/campaign.test.mjs
JINDOU_CLUSTER_KILLS=$ROUNDS node tests/cluster/failover.test.mjs
[ "$MUTANTS" -eq 0 ] || node tests/cluster/broken.test.mjs
