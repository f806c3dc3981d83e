#!/bin/bash
# Measures SENDs without a webhook receiver, with a good and with a dead one.
# The three take turns, each on a new store, so that a change of the machine's
# mood hits all alike.
# usage: scripts/bench-webhooks.sh
#        ROUNDS=5, SECONDS_LONG=5 of each load, RATE=1000 messages/s of the
#        paced one, EVENTS=msg.notify as webhook.focus-events (default: all)
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/install.sh test >&2 # receiver and summary run in Node.js
scripts/build.sh release jindou-node jindou-bench >&2
mkdir -p build/bench
work=$(mktemp -d build/bench/webhooks.XXXXXX)
. scripts/bench-node.sh

# It runs on another machine in life, so it may not take the node's processors.
nice -n 19 node scripts/bench-webhooks.mjs receive >"$work/port" 9>&- &
receiver=$!
finish() {
  stop_node
  kill "$receiver" 2>/dev/null || true
  rm -rf "$work"
}
trap finish EXIT
trap 'exit 130' INT TERM
until [ -s "$work/port" ]; do
  kill -0 "$receiver"
  sleep 0.05
done

# One run of the load $2 beside the receiver $1; keeps its report and metrics.
measure() {
  local file=$work/$1.$2.$round prefix=$2
  shift 2
  build/bin/jindou-bench pairs --addr "127.0.0.1:$tcp" --prefix "$prefix" \
    --http "127.0.0.1:$http" --manager-token-file "$data/manager.token" \
    --runs 1 --duration "${SECONDS_LONG:-5}s" --json "$@" >"$file.json"
  curl -s --noproxy '*' "http://127.0.0.1:$monitor/metrics" >"$file.metrics"
}

for round in $(seq "${ROUNDS:-5}"); do
  for kind in without good dead; do
    hooks=(--webhook.http-addr="http://127.0.0.1:$(<"$work/port")/$kind")
    [ -z "${EVENTS:-}" ] || hooks+=(--webhook.focus-events="$EVENTS")
    [ "$kind" != without ] || hooks=()
    start_node "${hooks[@]}"
    measure "$kind" paced --rate "${RATE:-1000}"
    measure "$kind" flood --window 16
    stop_node
    rm -rf "$data"
  done
done
node scripts/bench-webhooks.mjs compare "$work" "${ROUNDS:-5}"
echo "taken by the hypervisor: $(stolen_percent) %"
