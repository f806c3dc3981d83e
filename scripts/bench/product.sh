#!/bin/bash
# Runs the chat load with the whole product, as @jindou/client uses it: JWT logins, JSON-RPC
# over WebSocket, the client API, marks, reactions, presence, moderation and Web Push.
# usage: scripts/bench/product.sh [NODE OPTION ...]
#        USERS="1000 3000" (online, and each sends a message every 10 s)
#        RUNS=3 WARMUP=30s DURATION=120s (the log is trimmed once in that time)
#        OLD=folder also measures the jindou-node there, in turn
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/npm-install.sh tests/e2e >&2
mkdir -p build/bench
work=$(mktemp -d build/bench/product.XXXXXX) # on the disk of the project: fsync counts
. scripts/bench/node.sh
. scripts/bench/turns.sh

provider=
trap 'stop_node; [ -z "$provider" ] || kill "$provider"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
(umask 077 && openssl rand -hex 32 >"$work/jwt.secret")
node_options=("$@")

# Runs the load on a new node of the build $1, and writes the report to the file $2.
measure() {
  local api=127.0.0.1:$((30010 + RANDOM % 2000)) push
  node_program=$bin/jindou-node
  [ "$1" != old ] || node_program=$OLD/jindou-node
  mapfile -t push <"$work/good.options"
  start_node --client-api.addr="$api" --jwt.secret-file="$work/jwt.secret" \
    --moderation.on=true "${push[@]}" "${node_options[@]}"
  node scripts/bench/push.mjs register "$work/good.devices" "127.0.0.1:$http" "$data/manager.token"
  "$bin/jindou-bench" chat --users "$users" --rate $((users / 10)) --steps 0 --runs 1 --json \
    --duration "${DURATION:-120s}" --warmup "${WARMUP:-30s}" --drain-max 60s --pid "$node" \
    --addr "127.0.0.1:$websocket" --http "127.0.0.1:$http" --client-api "$api" \
    --manager-token-file "$data/manager.token" --secret-file "$work/jwt.secret" \
    --marks 1000 --reactions --watching >"$2" || true # The table names the faults.
  echo "pushes since the start: $(sum_of '^jindou_push_attempts_total.*"sent"')" >&2
  stop_node
  rm -rf "$data"
}

for users in ${USERS:-1000 3000}; do
  # A real provider runs on other machines, so the stand-in gets a low priority.
  exec 8< <(exec nice -n 10 node scripts/bench/push.mjs serve_all "$work" $((users * 11 / 10)) 9>&-)
  provider=$!
  read -r _ <&8
  echo "$users users"
  measure_in_turns "$work/$users" this ${OLD:+old}
  kill "$provider"
  provider=
done
echo "the hypervisor took $(stolen_percent) % of the processors"
