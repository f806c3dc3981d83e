#!/bin/bash
# Bundles the element <jindou-chat> and the chat page into the folder where the node
# looks for them. Does nothing if that folder is up to date.
# usage: scripts/build-demo.sh [folder]
set -euo pipefail
cd "$(dirname "$0")/.."

to=$(realpath -m "${1:-build/share/jindou/demo}")
cd apps/demo

changed() {
  find src static styles package-lock.json tsconfig.json ../adapter/src ../js-client/src \
    ../../scripts/build-demo.sh -newer "$to/index.html" -print -quit
}

if [ -f "$to/index.html" ] && [ -f "$to/jindou-chat.js.gz" ] && [ -z "$(changed)" ]; then
  exit 0
fi

if ! [ node_modules/.package-lock.json -nt package-lock.json ]; then
  npm ci --omit=dev --ignore-scripts --no-audit --no-fund >/dev/null
fi

# The licences of the libraries ask for their notice in every copy. The SDK has no
# file with its licence, but it starts with the notice of a library that it contains.
notices() {
  local sdk=node_modules/wukongimjssdk name
  echo "/*! wukongimjssdk: by tangtao, under the ISC licence. It contains tslib:"
  sed -n '/^Copyright (c) Microsoft/,/^PERFORMANCE OF/p' "$sdk/lib/wukongimjssdk.esm.js"
  for name in preact base64-js bignumber.js buffer crypto-js curve25519-js ieee754 md5-typescript \
    markdown-it linkify-it entities mdurl punycode.js uc.micro; do
    printf '\n%s:\n' "$name"
    cat "node_modules/$name"/LICEN[CS]E*
  done
  echo '*/'
}

# The SDK prints every message with console.log, so those calls are removed.
bundle() {
  node_modules/.bin/esbuild --bundle --minify --target=es2022 --charset=utf8 \
    --alias:wukongimjssdk=./node_modules/wukongimjssdk/lib/wukongimjssdk.esm.js \
    --pure:console.log --legal-comments=none --log-level=warning "$@"
}

rm -f "$to/index.html"
mkdir -p "$to"
styles=$(mktemp --suffix=.txt)
trap 'rm -f "$styles"' EXIT
bundle styles/index.css >"$styles"
bundle jindou-chat=src/main.ts app=src/login/main.tsx --alias:jindou-styles="$styles" \
  --banner:js="$(notices)" --outdir="$to"
gzip -9nkf "$to/jindou-chat.js"
# The page comes last, because its time marks a complete build.
cp static/icon.svg static/index.html "$to/"
