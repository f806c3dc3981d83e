#!/bin/bash
# Upgrades a cluster of an earlier release to this source tree, under load. The steps are
# in tests/cluster/upgrade.test.mjs.
# usage: scripts/upgrade-test.sh
#        FROM=version   the release to start from; by default the previous one
#        OLD=directory  use the programs of a release in this directory instead of building them
set -euo pipefail
cd "$(dirname "$0")/.."

case "${FROM:-0.4.0}" in
  0.2.0) released=0be1a0b ;;
  0.3.0) released=423dee83 ;;
  0.4.0) released=2c3c2eb2 ;;
  *)
    echo "FROM must be 0.2.0, 0.3.0 or 0.4.0" >&2
    exit 2
    ;;
esac
scripts/install.sh test
if [ -z "${OLD:-}" ]; then
  mkdir -p "build/$released"
  git archive "$released" | tar -x -C "build/$released"
  "build/$released/scripts/build.sh" release jindou-node
  OLD=build/$released/build/bin
fi
scripts/build.sh release jindou-node jindou-shell bad_machine

JINDOU_OLD_BIN_DIR=$(realpath "$OLD") exec timeout 900 node tests/cluster/upgrade.test.mjs
