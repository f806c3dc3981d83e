#!/bin/bash
# Measures SENDs in four setups: without webhooks, with a working receiver of
# msg.notify alone, with a working receiver and with a failing receiver. The
# users have no master device, so in the last two setups each message also
# causes one msg.offline request. The setups alternate, each on a new store, so
# that changes in the machine's speed affect all of them equally.
# usage: scripts/bench/webhooks.sh
#        ROUNDS=5, SECONDS_LONG=5 (length of each run), RATE=1000 (messages/s
#        of the fixed-rate load), EVENTS=msg.notify (sets
#        webhook.focus-events, default: all events)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/webhooks.XXXXXX)
. scripts/bench/node.sh

# In production the receiver runs on another machine. Here it gets the lowest
# priority, so that it takes no CPU time from the node.
nice -n 19 node scripts/bench/webhooks.mjs receive >"$work/port" 9>&- &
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

save_metrics() {
  curl -s --noproxy '*' "http://127.0.0.1:$monitor/metrics" >"$1"
}

# Waits until msg.notify has caught up, so that all of its work is counted.
# It asks rarely, because reading the metrics costs processor time too.
await_notify() {
  local end=$((SECONDS + 120)) stored
  stored=$(metric jindou_messages_stored_total)
  while sleep 1 && [ $SECONDS -lt $end ]; do
    [ "$(metric jindou_webhook_reports_total)" -lt "$stored" ] || break
  done
}

# Runs the load $2 once with the receiver $1, and saves its report and metrics.
measure() {
  local file=$work/$1.$2.$round receiver_kind=$1 prefix=$2
  shift 2
  save_metrics "$file.before"
  "$bin/jindou-bench" pairs --addr "127.0.0.1:$tcp" --prefix "$prefix" \
    --http "127.0.0.1:$http" --manager-token-file "$data/manager.token" \
    --runs 1 --duration "${SECONDS_LONG:-5}s" --json "$@" >"$file.json"
  [ "$receiver_kind" != notify ] || await_notify
  save_metrics "$file.metrics"
}

for round in $(seq "${ROUNDS:-5}"); do
  for kind in without notify good dead; do
    hooks=(--webhook.http-addr="http://127.0.0.1:$(<"$work/port")/$kind")
    events=${EVENTS:-}
    [ "$kind" != notify ] || events=msg.notify
    [ -z "$events" ] || hooks+=(--webhook.focus-events="$events")
    [ "$kind" != without ] || hooks=()
    start_node "${hooks[@]}"
    measure "$kind" paced --rate "${RATE:-1000}"
    measure "$kind" flood --window 16
    stop_node
    rm -rf "$data"
  done
done
node scripts/bench/webhooks.mjs compare "$work" "${ROUNDS:-5}"
echo "taken by the hypervisor: $(stolen_percent) %"
