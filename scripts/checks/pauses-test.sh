#!/bin/bash
# Runs the end-to-end tests while the threads of each node pause at random, and counts the runs
# that fail. This finds races in the tests and in the node. See tests/README.md.
# usage: scripts/checks/pauses-test.sh [file or folder ...]   (default: tests/e2e)
#        RUNS=N                    how often; by default 3
#        JINDOU_BIN_DIR=directory  use these programs, and build nothing
set -euo pipefail
cd "$(dirname "$0")/../.."

: "${RUNS:=3}"

scripts/install.sh test
if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/test.sh --stage programs
  scripts/build.sh release random_pauses
fi
scripts/test.sh --stage prepare_clients

failed=0
for ((run = 1; run <= RUNS; ++run)); do
  TEST_PAUSES=1 node tests/runner/run.mjs "${@:-tests/e2e}" && continue
  failed=$((failed + 1))
  # The next run would replace the logs.
  rm -rf "build/logs/pauses-$run"
  mv build/logs/tests "build/logs/pauses-$run"
  echo "The logs of run $run are in build/logs/pauses-$run."
done
echo "$failed of $RUNS runs failed."
[ "$failed" = 0 ]
