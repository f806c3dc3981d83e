#!/bin/bash
# Ever-new users visit a node that has the whole product and small caches. Prints the node's memory
# over time, and fails if it does not level off.
# usage: scripts/bench/soak.sh [NODE OPTION ...]
#        MINUTES=30, RATE=18 (new users per second),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
#
# The soak checks that a node keeps nothing in memory for each past user. New users chat, react,
# mark, watch or get a push, and never return. The node has the whole product, a memory limit of 96
# MiB and small caches.
#
# The soak reads `jindou_memory_used_bytes` every 10 s. Memory has levelled off if, for the second
# half of the users, it grows by at most 100 bytes for each new user. That growth is the median of
# the slopes between all pairs of samples. The soak also fails if the node rejects load for lack of
# memory, if more than 5 % of the visits fail, or if a slow machine makes fewer than half of them. A
# much shorter run says little, because the caches are still filling.
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e >&2
exec node scripts/bench/soak/main.mjs "$@"
