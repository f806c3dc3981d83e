#!/bin/bash
# Measures the search index on a large store: its size, the time to build it,
# the time of searches, and its effect on SENDs. Then it erases a user.
# usage: scripts/bench/search.sh [number of messages, default 10000000]
#        DATA=build/bench/search (keeps this data directory, and reuses it),
#        PARTS="search sends erase", ROUNDS=5, SECONDS_LONG=5 (of each run),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/search.XXXXXX)
. scripts/bench/node.sh
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

node scripts/bench/search.mjs "${DATA:-$work/data}" "${1:-10000000}"
echo "taken by the hypervisor: $(stolen_percent) %"
