#!/bin/bash
# Runs the end-to-end tests of the previous release, with its clients and examples, against the
# programs and pages of this source tree. See tests/README.md.
# usage: scripts/checks/compatibility-test.sh [file below tests/e2e ...]
#        JINDOU_BIN_DIR=directory  use these programs, and build nothing
set -euo pipefail
cd "$(dirname "$0")/../.."

release=$(scripts/release/export-release.sh)
if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test
  scripts/test.sh --stage programs
  scripts/build-demo.sh
  scripts/build-console.sh
fi
JINDOU_BIN_DIR=$(realpath -e "${JINDOU_BIN_DIR:-build/bin}")
export JINDOU_BIN_DIR

scripts/build/python-install.sh
export TEST_PYTHON=${TEST_PYTHON:-$PWD/build/python/bin/python}

install=$release/scripts/build/npm-install.sh
for folder in tests/e2e sdk examples/marketplace; do
  [ ! -f "$release/$folder/package-lock.json" ] || "$install" "$folder"
done

# The examples import the library for back ends.
(cd "$release" && node sdk/server/tools/bundle.mjs)
for folder in examples/support examples/token-signer; do
  "$install" "$folder" --omit=dev
done

exec node tests/compatibility/run.mjs "$release" \
  "tests/compatibility/differences-${release##*-}.mjs" "$@"
