#!/bin/bash
# Measures many streamed answers at once, from `write` of @jindou/server to one reader of each. It fails
# if text is lost or doubled, or if the P99 is 400 ms or more.
# usage: scripts/bench/answers.sh [NODE OPTION ...]
#        STREAMS=500 RATE=30 (tokens a second of each stream) DURATION=30 (seconds)
#        FETCH=global (lets the library use the `fetch` of Node.js, and not plain sockets)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e
scripts/build/npm-install.sh sdk
node sdk/server/tools/bundle.mjs
exec node scripts/bench/answers.mjs "$@"
