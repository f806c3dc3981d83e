#!/bin/bash
# Runs the same jobs in a group of 100,000 members and in one of 10,000, in turn. The same users
# are online in both. It fails if a job other than the fan-out costs more than twice as much.
# usage: scripts/bench/group-size.sh [NODE OPTION ...]
#        MEMBERS=100000 ONLINE=10000 ROUNDS=5 EVENTS=msg.notify,msg.push (of the webhook)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
ulimit -n "$(ulimit -Hn)"
exec node scripts/bench/group-size.mjs "$@"
