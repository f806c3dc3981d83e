#!/bin/bash
# Measures the web console on a large node: the time until each page has its
# data, and the processor time that an open page costs.
# usage: scripts/bench/console.sh [number of messages, default 1000000]
#        ACTORS=100000, RATE=1000 (SENDs per second while pages load),
#        ROUNDS=5 (loads of each page),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/console.XXXXXX)
. scripts/bench/node.sh
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

node scripts/bench/console.mjs "$work/data" "${1:-1000000}"
echo "taken by the hypervisor: $(stolen_percent) %"
