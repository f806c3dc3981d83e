#!/bin/bash
# Finds the highest rate of the whole product on a simulated server with many cores, and names the
# busiest parts. tests/e2e/preload/slow_cores.cpp makes the simulation.
# usage: scripts/bench/many-cores.sh
#        CORES=32 SLOWDOWN=16 (CORES / SLOWDOWN must not exceed the real cores)
#        RATE=90 (the first to try) WARMUP=10s DURATION=20s (in seconds)
#        OLD=folder (an earlier release, which runs in turn)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

: "${CORES:=32}" "${SLOWDOWN:=16}" "${RATE:=90}" "${WARMUP:=10s}" "${DURATION:=20s}"
export CORES SLOWDOWN RATE WARMUP DURATION
if [ "$CORES" -gt $((SLOWDOWN * $(nproc))) ]; then
  echo "$(nproc) cores cannot simulate $CORES with SLOWDOWN=$SLOWDOWN" >&2
  exit 2
fi

. scripts/bench/programs.sh
if [ ! -f "$bin/../tests/slow_cores.so" ]; then
  echo "$bin/../tests/slow_cores.so is missing: scripts/build.sh package slow_cores" >&2
  exit 2 # The loader would only warn, and the cores would be fast.
fi
scripts/build/npm-install.sh tests/e2e >&2
mkdir -p build/bench
work=$(mktemp -d build/bench/many-cores.XXXXXX) # on the disk of the project: fsync counts
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
(umask 077 && openssl rand -hex 32 >"$work/jwt.secret")

node scripts/bench/many-cores/main.mjs "$work" "this=$bin" ${OLD:+"old=$OLD"}
