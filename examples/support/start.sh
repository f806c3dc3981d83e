#!/bin/bash
# Builds and starts a node, and the back end of the support chat. Ctrl-C stops both.
# usage: examples/support/start.sh [--section.key=value ...]
#        JINDOU_BIN_DIR=directory  use these programs, and build nothing
set -euo pipefail
here=$(dirname "$0")
data=${JINDOU_DATA:-$here/data}

if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  "$here/../../scripts/build/build-with-console.sh" jindou-node
  "$here/../../scripts/build/npm-install.sh" examples/support --omit=dev
fi

umask 077
mkdir -p "$data"
for file in "$data"/{manager.token,jwt.secret,webhook.secret,inbox.password}; do
  [ -s "$file" ] || node -p 'crypto.randomBytes(24).toString("hex")' >"$file"
done

trap 'exit 0' INT TERM
trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT
node "$here/server.mjs" &
# These variables are for the back end. The node would take them for misspelt options.
env -u JINDOU_API -u JINDOU_CLIENT_API -u JINDOU_DATA \
  "${JINDOU_BIN_DIR:-$here/../../build/bin}/jindou-node" --config-file="$here/node.conf" \
  --node.data-dir="$data" --webhook.secret-file="$data/webhook.secret" \
  ${JINDOU_CLIENT_API:+"--node.public-url=$JINDOU_CLIENT_API"} "$@" &
# The node outlasts the back end, so that you can restart server.mjs alone.
wait $!
