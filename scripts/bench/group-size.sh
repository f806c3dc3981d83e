#!/bin/bash
# Runs the same jobs in a group of 100,000 members and in one of 10,000, in turn. The same users
# are online in both. It fails if a job other than the fan-out costs more than twice as much.
# usage: scripts/bench/group-size.sh [NODE OPTION ...]
#        MEMBERS=100000 ONLINE=10000 ROUNDS=5 EVENTS=msg.notify,msg.push (of the webhook)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
#
# Two user groups have `MEMBERS` members and a tenth of that. The same users are online in both,
# with JSON-RPC over TCP. The node has `moderation.on`, and a webhook for `EVENTS`. Each job runs in
# both groups in turn.
#
# The benchmark prints the time until the response, and the processor time until the node is idle
# again. The latter includes the notices to all who are online, and their acknowledgements. These
# hide a smaller cost that grows with the members, so also run it with `ONLINE=100`.
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
ulimit -n "$(ulimit -Hn)"
exec node scripts/bench/group-size.mjs "$@"
