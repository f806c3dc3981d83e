#!/bin/bash
# Packs @jindou/element, and uses it in React, Vue and SvelteKit, and in the dialogs of Radix, MUI
# and Bootstrap: checks the types of each app, builds it, and runs it in Chromium.
# usage: scripts/checks/frameworks-test.sh
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test
  scripts/build.sh release jindou-node
fi
scripts/build/npm-install.sh tests/e2e

# Outside the source tree, the apps can find only what the archive has.
FRAMEWORKS_DIR=$(mktemp -d)
export FRAMEWORKS_DIR
trap 'rm -rf "$FRAMEWORKS_DIR"' EXIT
cp -r tests/frameworks/. "$FRAMEWORKS_DIR"
scripts/build/build-libraries.sh "$FRAMEWORKS_DIR" element >/dev/null
(
  cd "$FRAMEWORKS_DIR"
  npm ci --ignore-scripts --no-audit --no-fund
  npm install --no-save --ignore-scripts --no-audit --no-fund ./jindou-element-*.tgz
  PATH=$PWD/node_modules/.bin:$PATH
  node --input-type=module -e "import '@jindou/element'"
  (cd react && tsc && vite build --logLevel warn)
  (cd dialogs && tsc && vite build --logLevel error)
  (cd vue && vue-tsc && vite build --logLevel warn)
  (cd svelte && svelte-kit sync && svelte-check && vite build --logLevel warn)
)
timeout 300 node tests/e2e/frameworks/element.mjs
