#!/bin/bash
# Exports and erases a customer with SIZE users and groups, with the recipes of the manual.
# With JINDOU_BIN_DIR, it uses those programs instead of building them.
set -euo pipefail
cd "$(dirname "$0")/../.."

[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh release jindou-node
scripts/install.sh test
scripts/test.sh --stage prepare_clients
JINDOU_CUSTOMER_SIZE=${SIZE:-10000} node tests/e2e/libraries/leaving_customer.test.mjs
