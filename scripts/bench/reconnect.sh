#!/bin/bash
# Lets watched users reconnect all at once, and then after the loss of a node. It
# fails if a watcher gets an offline notice.
# usage: scripts/bench/reconnect.sh
#        USERS=10000, WATCHED=20 (by each user), SECONDS_LONG=10 (for all logins,
#        and the offline delay), NODES=3 (or 1),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
#
# Each user has written in a group of `WATCHED` + 1 users, and watches the other members. The nodes
# have the default delays. The benchmark has two parts:
#
# - All connections close at once. The users log in again at the next node, spread over 90 % of
#   `SECONDS_LONG`, and send their watch lists again.
# - In a cluster, one node is killed, and its users log in at the other nodes in the same way.
#
# Each part reports the longest time that a user was away, the time until all watchers had their
# states, and the processor time of the nodes. It fails if a watcher gets an offline notice. If
# `late_users` is not 0, the machine was too slow to log everybody in within the delay. At the end,
# one user stays away, and its watchers must learn that.
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
ulimit -n "$(ulimit -Hn)"
exec node scripts/bench/reconnect.mjs
