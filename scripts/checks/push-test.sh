#!/bin/bash
# Tests Web Push, pictures and voice messages in a real Firefox. Run it as root. It needs caddy and
# nginx. Everything runs in a new network namespace, so Firefox cannot reach the servers of its maker.
# usage: scripts/checks/push-test.sh
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

[ "$(id -u)" = 0 ] || { echo "push-test.sh: run as root" >&2 && exit 1; }
for proxy in caddy nginx; do
  command -v "$proxy" >/dev/null || { echo "push-test.sh: install $proxy" >&2 && exit 1; }
done
scripts/install.sh firefox
if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test
  scripts/build.sh release jindou-node
  scripts/build-demo.sh
fi
scripts/build/npm-install.sh tests/e2e

exec timeout --foreground --signal=KILL 900 \
  unshare --net --mount --pid --fork --kill-child --mount-proc bash -ec '
    ip link set lo up
    node tests/e2e/firefox/web_push.mjs
    node tests/e2e/firefox/pictures.mjs
    node tests/e2e/firefox/voice.mjs
    exit'
