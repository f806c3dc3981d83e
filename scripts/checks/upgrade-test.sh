#!/bin/bash
# Upgrades a cluster of the previous release to this source tree, under load. The steps are
# in tests/cluster/upgrade.test.mjs.
# usage: scripts/checks/upgrade-test.sh
#        OLD=directory             use these programs of a release instead of its package
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

scripts/install.sh test
scripts/build/npm-install.sh tests/e2e
if [ -z "${OLD:-}" ]; then
  package=$(scripts/release/release-package.sh)
  rm -rf build/upgrade-test
  mkdir -p build
  dpkg-deb --extract "$package" build/upgrade-test
  OLD=build/upgrade-test/usr/bin
fi
[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh release jindou-node jindou-shell bad_machine

JINDOU_OLD_BIN_DIR=$(realpath "$OLD") exec timeout 900 node tests/cluster/upgrade.test.mjs
