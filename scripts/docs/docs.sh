#!/bin/bash
# Regenerates the parts of the manual that are made from the code.
# usage: scripts/docs/docs.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

scripts/install.sh console
scripts/build.sh release jindou-node jindou-shell test_messages
build/bin/jindou-node --manual >configs/node.conf
node scripts/docs/api-reference.mjs
node scripts/docs/metrics-reference.mjs
node scripts/docs/limits-reference.mjs
node scripts/docs/dialects-table.mjs
node scripts/docs/alert-texts.mjs
node scripts/docs/cause-texts.mjs
node scripts/docs/late-writes.mjs
node scripts/docs/llms-index.mjs
node scripts/docs/shell-reference.mjs
JINDOU_WRITE_DOCS=1 build/tests/test_messages --gtest_filter='rights_page_test.*' --gtest_brief=1
scripts/build/npm-install.sh sdk
node scripts/docs/client-types.mjs
