#!/bin/bash
# Makes tests/golden/data-vN: data directories of store format N, which every
# later build must open. Refuses to replace them: a new format gets new ones.
# usage: scripts/release/golden-data.sh N
#        OLD=directory  use the programs of a release in this directory
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ -n "${OLD:-}" ]; then
  export JINDOU_BIN_DIR=$OLD
else
  scripts/build.sh release jindou-node jindou-shell
fi
node tests/golden/make_data.mjs "tests/golden/data-v${1:?which format}"
