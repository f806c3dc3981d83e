#!/bin/bash
# Compares the node's processor time for a page of history in the client API and
# in the manager API. Then it measures the P99 of other callers while one client
# floods the client API. It fails if a figure misses its target.
# usage: scripts/bench/client-api.sh
#        ROUNDS=5, SECONDS_LONG=3 (of each run), ROWS=20 (of a page),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
exec node scripts/bench/client-api.mjs
