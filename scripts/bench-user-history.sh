#!/bin/bash
# Runs the chat load with the user history on and off, in turn. It fails if the
# history takes more than 16 MiB, or over 2 % more processor time in every round.
# usage: scripts/bench-user-history.sh
#        RUNS=5 DURATION=10s USERS=10000 RATE=1000
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/.."

if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test >&2 # for Node.js
  scripts/build.sh release jindou-node jindou-bench >&2
fi
bin=${JINDOU_BIN_DIR:-build/bin}
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts

. scripts/bench-node.sh
node_program=$bin/jindou-node

exec 8< <(exec nice -n 19 node scripts/bench-webhooks.mjs receive 9>&-)
receiver=$!
trap 'stop_node; kill "$receiver"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
read -r port <&8

# Runs the load with the history $1, which is on or off.
chat() {
  local with=(--webhook.http-addr="http://127.0.0.1:$port/good")
  [ "$1" = on ] || with+=(--inspection.user-history-bytes-max=0)
  echo "--- user history $1" >&2
  start_node "${with[@]}"
  "$bin/jindou-bench" chat --users "${USERS:-10000}" --rate "${RATE:-1000}" \
    --steps 0 --runs 1 --duration "${DURATION:-10s}" --pid "$node" --json \
    --addr "127.0.0.1:$tcp" --http "127.0.0.1:$http" --monitor "127.0.0.1:$monitor" \
    --manager-token-file "$data/manager.token" >"$work/report" ||
    { cat "$work/report" >&2 && exit 1; }
  figure "$work/report" .server_per_message 2 >>"$work/$1"
  printf '%s\n' "$(metric jindou_user_history_bytes)" >>"$work/bytes"
  stop_node
  rm -rf "$data"
}

order=(on off)
for _ in $(seq "${RUNS:-5}"); do
  chat "${order[0]}"
  chat "${order[1]}"
  order=("${order[1]}" "${order[0]}")
done

echo "Processor time of the chat load, microseconds per message"
print_spread "user history off" "$work/off" "$work/off"
print_spread "user history on" "$work/on" "$work/off"
paste "$work/on" "$work/off" | awk '{ print 100 * ($1 / $2 - 1) }' | sort -g |
  awk -v bytes="$(sort -n "$work/bytes" | tail -n 1)" '
    { cost[NR] = $1 }
    END { median = cost[int(NR / 2) + 1]; mib = bytes / 2 ^ 20
          printf "cost %.1f %% (%.1f to %.1f), target 2 %%: %s\n", median, cost[1], cost[NR],
            (median <= 2 ? "met" : cost[1] > 2 ? "MISSED" : "undecided, raise RUNS and DURATION")
          printf "memory %.1f MiB, target 16 MiB: %s\n", mib, (mib <= 16 ? "met" : "MISSED")
          exit (cost[1] > 2 || mib > 16) }'
