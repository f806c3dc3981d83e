#!/bin/bash
# Runs the same loads on this build and on other servers, in turn. scripts/bench/beside/loads.mjs has the loads.
# usage: make bench ARGS="beside [LOAD ...]" V3=PROGRAM
#        V3=the program of WuKongIM v3, OLD=folder with another jindou-node
#        RUNS=3 SECONDS_EACH=15, JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

[ -n "${V3:-}${OLD:-}" ] || { sed -n 's/^# usage/usage/p' scripts/bench/beside.sh >&2 && exit 2; }
. scripts/bench/programs.sh
. scripts/bench/turns.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
ulimit -n "$(ulimit -Hn)"
loads=("$@")

measure() {
  local server=(jindou "$bin/jindou-node")
  [ "$1" != old ] || server=(jindou "$OLD/jindou-node")
  [ "$1" != v3 ] || server=(v3 "$V3")
  node scripts/bench/beside/main.mjs "${server[@]}" "$work" "${loads[@]}" >"$2" || [ $? != 2 ]
}

measure_in_turns "$work/reports" this ${OLD:+old} ${V3:+v3}
