#!/bin/bash
# Measures <jindou-chat live> in Chromium without a GPU. It fails if 20 messages a second take more
# than a quarter of the main thread, or if the page grows during the messages of an hour.
# usage: scripts/bench/live-page.sh
#        SECONDS_AT_RATE=30 MESSAGES=72000
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
exec node scripts/bench/live-page.mjs
