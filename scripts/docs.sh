#!/bin/bash
# Regenerates the parts of the manual that are made from the code.
# usage: scripts/docs.sh
set -euo pipefail
cd "$(dirname "$0")/.."

command -v node >/dev/null || scripts/install.sh test
scripts/build.sh release jindou-node jindou-shell
build/bin/jindou-node --manual >configs/node.conf
node scripts/api-reference.mjs
node scripts/metrics-reference.mjs
node scripts/limits-reference.mjs
node scripts/alert-texts.mjs
node scripts/shell-reference.mjs
scripts/npm-install.sh sdk
node scripts/client-types.mjs
