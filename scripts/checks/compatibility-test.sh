#!/bin/bash
# Runs the end-to-end tests of an earlier release, with its clients and examples, against the
# programs and pages of this source tree. See tests/README.md.
# usage: scripts/checks/compatibility-test.sh [file below tests/e2e ...]
#        FROM=version              the release; by default the previous one
#        JINDOU_BIN_DIR=directory  use these programs, and build nothing
set -euo pipefail
cd "$(dirname "$0")/../.."

release=$(scripts/release/export-release.sh "${FROM:-}")
if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test
  scripts/test.sh --stage programs
  scripts/build-demo.sh
  scripts/build-console.sh
fi
JINDOU_BIN_DIR=$(realpath -e "${JINDOU_BIN_DIR:-build/bin}")
export JINDOU_BIN_DIR

# From release 0.8.0 on, the libraries are in `sdk`, and the scripts in folders.
if [ -d "$release/sdk" ]; then
  workspace=sdk server=sdk/server install=$release/scripts/build/npm-install.sh
else
  workspace=apps server=apps/server-js install=$release/scripts/npm-install.sh
  # The bundler of 0.6.0 needs this folder, which its own `npm test` creates earlier.
  mkdir -p "$release/apps/js-client/build"
fi

# Up to 0.5.0, each package in `apps` has a lock file of its own.
for folder in tests/e2e "$workspace" apps/adapter apps/js-client examples/marketplace; do
  [ ! -f "$release/$folder/package-lock.json" ] || "$install" "$folder"
done

# From release 0.7.0 on, the examples import the library for back ends.
if [ -d "$release/$server" ]; then
  (cd "$release" && node "$server/tools/bundle.mjs")
  for folder in examples/support examples/token-signer; do
    "$install" "$folder" --omit=dev
  done
fi

exec node tests/compatibility/run.mjs "$release" \
  "tests/compatibility/differences-${release##*-}.mjs" "$@"
