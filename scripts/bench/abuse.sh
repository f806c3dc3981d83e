#!/bin/bash
# One user makes every call and sends every frame as fast as the limits of
# moderation.on allow. Compares the P99 of other users' SENDs, history reads and
# searches with and without that user. It fails if a P99 more than doubles.
# usage: scripts/bench/abuse.sh [NODE OPTION ...]
#        ROUNDS=3, SECONDS_LONG=40 (of each run), RATE=100 (of each kind, per second),
#        ONLY (a regular expression: the user makes only these calls and frames),
#        GROUP_ONLINE=1 (the user only sends 64 KB to 500 members who are online),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
#
# A single node has `moderation.on`, search and the default limits of a user. 100 normal users send
# `RATE` messages, read `RATE` pages of history and make `RATE` searches per second. Runs with and
# without one heavy user alternate. That user does all of this at the same time:
#
# - It makes every call of the client API, 8 at a time, with expensive requests such as 100 messages
#   of 64 KB.
# - Each second, it logs in and sends every kind of frame until the node closes that connection. The
#   SENDs have 64 KB, and go to a group of 500 whose other members are offline.
# - It receives its own messages on 18 further connections.
#
# It also fails if a normal user gets an error, or if the heavy user cannot make a call. Each run
# begins with a burst, which decides the P99 of a run that is much shorter than 40 s. The user's
# process has the policy `SCHED_IDLE`, because a real client does not take processor time from the
# node.
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
exec node scripts/bench/abuse/main.mjs "$@"
