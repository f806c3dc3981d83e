#!/bin/bash
# Measures how jindou-move imports a file of history into a new node. It fails if
# that takes more than a minute, or if jindou-move needs more than 500 MB.
# usage: scripts/bench/import.sh [NODE OPTION ...]
#        MESSAGES=1000000 JINDOU_SEED=1
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh package jindou-move >&2
. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
exec node scripts/bench/import.mjs "$@"
