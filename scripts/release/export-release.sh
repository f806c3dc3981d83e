#!/bin/bash
# Writes the sources of a release to build/release-VERSION, and prints that folder. Each call
# restores the sources, and keeps what was built or installed there.
# usage: scripts/release/export-release.sh [version]   (default: the previous release)
#        scripts/release/export-release.sh --version [version]   only prints the version
set -euo pipefail
cd "$(dirname "$0")/../.."

# The newest release comes first.
releases="0.11.0 94097b68
0.10.0 865b59cb
0.9.0 a666b01c
0.8.0 03a26a8e
0.7.0 428a13d0
0.6.0 aea427cc
0.5.0 5bb00a1b
0.4.0 2c3c2eb2
0.3.0 423dee83
0.2.0 0be1a0b
0.1.0 132d5bd"

only_version=
[ "${1:-}" != --version ] || { only_version=1 && shift; }
while read -r version commit; do
  [ "$version" = "${1:-$version}" ] || continue
  [ -z "$only_version" ] || { echo "$version" && exit; }
  mkdir -p "build/release-$version"
  git archive "$commit" | tar -x -C "build/release-$version"
  echo "$PWD/build/release-$version"
  exit
done <<<"$releases"
echo "There is no release $1. Choose one of: $(cut -d ' ' -f 1 <<<"$releases" | xargs)" >&2
exit 2
