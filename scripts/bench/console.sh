#!/bin/bash
# Measures the web console on a large node: the time until each page has its
# data, and the processor time that an open page costs.
# usage: scripts/bench/console.sh [number of messages, default 1000000]
#        ACTORS=100000, RATE=1000 (SENDs per second while pages load),
#        ROUNDS=5 (loads of each page),
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
#
# The targets are that each page has its data within 500 ms, and that an open page costs at most 2 %
# of a core. The node has a full trace memory and 2,000 users online. The columns are:
# - `median ms`, `worst ms`: the time until the page has all its data, without the drawing. `tap`
#   waits for 250 ms.
# - `CPU ms`: the node's processor time for one load of the page, without SENDs.
# - `open, %`: the share of a core while the page stays open, computed from the interval of each
#   command.
#
# A search by client message number reads the whole store. The time of `slow`, `why` and `message`
# grows with `inspection.trace-bytes-max`, and that of `tap` with the message rate.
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
