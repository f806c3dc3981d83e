#!/bin/bash
# Starts a temporary node and sends it the requests that schemathesis generates
# from the OpenAPI descriptions of the manager API and the client API. Checks
# that no request hangs or gets a 5xx status, that responses match the
# description, and that rejected requests change nothing. It also generates a
# client from each description and uses it.
# usage: scripts/checks/api-fuzz.sh [examples per call] [option of schemathesis ...]
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

venv=build/api-fuzz
scripts/install.sh test
scripts/build/npm-install.sh tests/e2e
[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh release jindou-node
scripts/build/python-install.sh "$venv" tests/e2e/api_fuzz/requirements.txt
node tests/e2e/api_fuzz/run.mjs "$venv" generated
# The retention calls run against a separate node without messages. Otherwise
# the log entries that retention writes in the background would be blamed on a
# rejected request.
for which in exclude include; do
  node tests/e2e/api_fuzz/run.mjs "$venv" manager "${1:-100}" \
    "--$which-path-regex=^/(retention/|channel/purge)" "${@:2}"
done
node tests/e2e/api_fuzz/run.mjs "$venv" client "${1:-100}" "${@:2}"
