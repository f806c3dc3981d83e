#!/bin/bash
# Bundles the web console into the folder where the node looks for it. Does nothing
# if that folder is up to date.
# usage: scripts/build-console.sh [folder]
set -euo pipefail
cd "$(dirname "$0")/.."

to=$(realpath -m "${1:-build/share/jindou/console}")
cd apps/console

changed() {
  find src static styles tsconfig.json package-lock.json ../../sdk/tsconfig.base.json \
    ../../scripts/build-console.sh -newer "$to/index.html" -print -quit
}

if [ -f "$to/index.html" ] && [ -f "$to/app.js" ] && [ -z "$(changed)" ]; then
  exit 0
fi

../../scripts/build/npm-install.sh apps/console --omit=dev
# The shared lock keeps another installation from deleting the libraries during the build.
exec 9<.
flock --shared 9

# The licences of both libraries ask for their notice in every copy.
notices=$(echo '/*! Preact:'; cat node_modules/preact/LICENSE
  echo 'uPlot:'; cat node_modules/uplot/LICENSE; echo '*/')

mkdir -p "$to"
node_modules/.bin/esbuild app=src/main.tsx --bundle --minify --target=es2020 \
  --charset=utf8 --banner:js="$notices" --log-level=warning --outdir="$to"
# The page comes last, because its time marks a complete build.
cp static/icon.svg static/index.html "$to/"
