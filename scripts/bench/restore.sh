#!/bin/bash
# Measures the peak memory of a restore from backup.dir and from the off-site copy. It does
# that for one log, and for a log that is ten times as long.
# usage: scripts/bench/restore.sh [NODE OPTION ...]
#        MESSAGES=100000 (in the short log)
#        OLD=FOLDER (the programs of an earlier release, which write the log and also restore it)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
exec node scripts/bench/restore.mjs "$@"
