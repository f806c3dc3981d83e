#!/bin/bash
# Times each call of both APIs, each shell command and each offline command, on a small store and
# on an old one that is 100 times as large. It fails if a call has no input, or is rejected.
# usage: scripts/bench/calls.sh
#        ONLY (a regular expression for the names, such as 'shell|/report/')
#        OLD (the folder with the programs of a release, which then runs in turn)
#        ROUNDS=5 JINDOU_SEED=1 CACHE=build/bench (keeps the stores)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
exec node scripts/bench/calls/main.mjs
