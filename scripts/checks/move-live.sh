#!/bin/bash
# Moves a real WuKongIM v2.2.5 to jindou on loopback addresses, and compares both servers.
# tests/move_live/README.md describes the steps and the options.
# usage: scripts/checks/move-live.sh V2_PROGRAM [options]        one node, then a cluster
#        scripts/checks/move-live.sh V2_PROGRAM speed [options]  time of the final pass
#        NODES=1 or NODES=3        only one of the two comparisons
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail

[ -x "${1:-}" ] || { echo "move-live.sh: name the program of v2, as in V2=path" >&2 && exit 2; }
v2=$(realpath "$1")
shift
cd "$(dirname "$0")/../.."
if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test
  scripts/build.sh release jindou-node jindou-move
fi

if [ "${1:-}" = speed ]; then
  exec timeout --foreground 3600 node tests/move_live/speed.mjs --v2 "$v2" "${@:2}"
fi
code=0
for nodes in ${NODES:-1 3}; do
  timeout --foreground 1800 node tests/move_live/campaign.mjs --v2 "$v2" \
    --nodes "$nodes" "$@" || code=1
done
exit "$code"
