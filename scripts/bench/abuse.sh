#!/bin/bash
# One user makes every call and sends every frame as fast as the limits of
# moderation.on allow. Compares the P99 of other users' SENDs, history reads and
# searches with and without that user. It fails if a P99 more than doubles.
# usage: scripts/bench/abuse.sh [NODE OPTION ...]
#        ROUNDS=3, SECONDS_LONG=40 (of each run), RATE=100 (of each kind, per second),
#        ONLY (a regular expression: the user makes only these calls and frames),
#        GROUP_ONLINE=1 (the user only sends 64 KB to 500 members who are online),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
exec node scripts/bench/abuse/main.mjs "$@"
