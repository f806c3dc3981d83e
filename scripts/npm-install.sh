#!/bin/bash
# Installs all npm packages of a folder, unless they are up to date.
# usage: scripts/npm-install.sh folder
set -euo pipefail
cd "$(dirname "$0")/../$1"

# A build installs only what its bundle needs. ESLint shows that the tools are there too.
installed=node_modules/.package-lock.json
if [ ! -x node_modules/.bin/eslint ] || [ package-lock.json -nt "$installed" ] ||
  [ package.json -nt "$installed" ]; then
  npm ci --ignore-scripts --no-audit --no-fund >/dev/null
fi
