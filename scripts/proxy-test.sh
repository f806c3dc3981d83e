#!/bin/bash
# Uses the console and the chat's pages behind the shipped Caddyfile and nginx.conf, on
# loopback addresses. It needs caddy and nginx.
# usage: scripts/proxy-test.sh
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/.."

[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build-with-console.sh programs
scripts/npm-install.sh tests/e2e
exec node --test --test-concurrency=1 tests/deployments/proxies/*.test.mjs
