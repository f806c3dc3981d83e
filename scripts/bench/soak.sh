#!/bin/bash
# Ever-new users visit a node that has the whole product and small caches. Prints the node's memory
# over time, and fails if it does not level off.
# usage: scripts/bench/soak.sh [NODE OPTION ...]
#        MINUTES=30, RATE=18 (new users per second),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e >&2
exec node scripts/bench/soak/main.mjs "$@"
