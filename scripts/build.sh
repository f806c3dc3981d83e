#!/bin/bash
# Builds programs and tests of one preset.
# usage: scripts/build.sh [release|package|arm64|gcc|dev|asan|sanitize|tsan] [target...]
set -euo pipefail
cd "$(dirname "$0")/.."

preset=${1:-release}
[ $# -eq 0 ] || shift
[ "$preset" = gcc ] && group=gcc || group=build
scripts/install.sh "$group"
[[ $preset != asan && $preset != sanitize ]] || scripts/install.sh sanitizers
headers=/usr
[ "$preset" != arm64 ] || headers=$(scripts/build/arm64-root.sh)
[ "$preset" = release ] && folder=build || folder=build/$preset
mkdir -p "$folder"
# Two builds in one folder would overwrite each other's files.
exec 9>"$folder/build.lock"
flock 9
[ "$preset" != release ] || scripts/build/edited-sources.sh "$folder"
said=$(cmake --preset "$preset" 2>&1) || { echo "$said" >&2 && exit 1; }
# In a folder of another compiler CMake forgets the preset along with its cache.
[[ $said != *'cache to be deleted'* ]] || cmake --preset "$preset" >/dev/null
scripts/build/clean-if-headers-changed.sh "$folder" "$headers"
case $preset in # for its largest units
  gcc) megabytes=5000 ;;
  asan) megabytes=3900 ;;
  package | arm64) megabytes=2200 ;;
  *) megabytes= ;;
esac
cmake --build --preset "$preset" -j "$(scripts/build/jobs.sh "$megabytes")" ${1:+--target "$@"}
