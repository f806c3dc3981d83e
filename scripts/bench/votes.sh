#!/bin/bash
# Measures a post with a reaction from each reader, and a poll with 2,000 votes a second. It fails if a
# total is wrong, if the cost of a reaction doubles, or if a viewer has more than two frames or calls a second.
# usage: scripts/bench/votes.sh [NODE OPTION ...]
#        READERS=100000 (a fifth of them vote)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
scripts/build/npm-install.sh sdk
exec node scripts/bench/votes.mjs "$@"
