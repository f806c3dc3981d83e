#!/bin/bash
# Upgrades a cluster of release 0.2.0 to this source tree, under load. The steps are in
# tests/cluster/upgrade.test.mjs.
# usage: scripts/upgrade-test.sh
#        OLD=directory  use the programs of 0.2.0 in this directory instead of building them
set -euo pipefail
cd "$(dirname "$0")/.."

released=0be1a0b
scripts/install.sh test
if [ -z "${OLD:-}" ]; then
  mkdir -p "build/$released"
  git archive "$released" | tar -x -C "build/$released"
  "build/$released/scripts/build.sh" release jindou-node
  OLD=build/$released/build/bin
fi
scripts/build.sh release jindou-node jindou-shell bad_machine

JINDOU_OLD_BIN_DIR=$(realpath "$OLD") exec timeout 900 node tests/cluster/upgrade.test.mjs
