#!/bin/bash
# Compares the processor time of downloads from files.dir with that of nginx
# without sendfile. Then it measures the node's memory and the SENDACK P50 beside
# 100 slow transfers. It takes about a minute, needs nginx and curl, and fails if
# a figure misses its target.
# usage: scripts/bench/files.sh
#        ROUNDS=5, SECONDS_LONG=2 (of each run of SENDs),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

PATH=$PATH:/usr/sbin
for program in nginx curl; do
  command -v "$program" >/dev/null || { echo "files.sh: install $program first" >&2 && exit 2; }
done
. scripts/bench/programs.sh
exec node scripts/bench/files.mjs
