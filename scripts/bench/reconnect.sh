#!/bin/bash
# Lets watched users reconnect all at once, and then after the loss of a node. It
# fails if a watcher gets an offline notice.
# usage: scripts/bench/reconnect.sh
#        USERS=10000, WATCHED=20 (by each user), SECONDS_LONG=10 (for all logins,
#        and the offline delay), NODES=3 (or 1),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
ulimit -n "$(ulimit -Hn)"
exec node scripts/bench/reconnect.mjs
