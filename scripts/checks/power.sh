#!/bin/bash
# Cuts the power of a simulated disk, under many stores and under nodes that
# are spoken to, and compares; breaks the calls of stores one by one.
# usage: scripts/checks/power.sh [lives, and calls of each kind]
set -euo pipefail
cd "$(dirname "$0")/../.."

scripts/build.sh release test_contract test_node
export JINDOU_POWER_ROUNDS=${1:-1000} JINDOU_FAULT_CALLS=${1:-1000}
build/tests/test_contract \
  --gtest_filter='store_power_test.*:store_fsync_fault_test.*'
build/tests/test_node --gtest_filter='node_power_test.*'
