#!/bin/bash
# Builds everything with GCC 16, and runs the unit tests of that build. scripts/lint/lint.sh
# checks the warnings of GCC.
# usage: scripts/checks/gcc-test.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

scripts/build.sh gcc
ctest --test-dir build/gcc --output-on-failure --no-tests=error -L unit -j "${JINDOU_JOBS:-$(nproc)}"
