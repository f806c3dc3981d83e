#!/bin/bash
# Prints how many compilers may run at once: one per core, if the memory is enough.
# JINDOU_JOBS overrides it.
# usage: scripts/build/jobs.sh [MB that one compiler needs, default 1500]
set -euo pipefail
cores=$(nproc)
memory_kib=$(awk '/^MemAvailable:/ {print $2}' /proc/meminfo)
fit=$((memory_kib / 1024 / ${1:-1500}))
[ "$fit" -ge 1 ] || fit=1
echo "${JINDOU_JOBS:-$((cores < fit ? cores : fit))}"
