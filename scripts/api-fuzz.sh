#!/bin/bash
# Calls a node of its own with what schemathesis makes of /docs/openapi.json:
# no 5xx, no hang, answers as described, no change by a refused request.
# usage: scripts/api-fuzz.sh [examples per call] [option of schemathesis ...]
set -euo pipefail
cd "$(dirname "$0")/.."

venv=build/api-fuzz
scripts/install.sh test
scripts/install.sh python
scripts/build.sh release jindou-node
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/pip" install --quiet -r tests/e2e/api_fuzz/requirements.txt
# Retention gets a node without messages: what it writes by itself would be
# counted against some refused request.
for which in exclude include; do
  node tests/e2e/api_fuzz/run.mjs "$venv" "${1:-100}" \
    "--$which-path-regex=^/(retention/|channel/purge)" "${@:2}"
done
