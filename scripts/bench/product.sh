#!/bin/bash
# Runs the chat load with the whole product, as @jindou/client uses it: JWT logins, JSON-RPC
# over WebSocket, the client API, marks, reactions, presence, moderation and Web Push.
# usage: scripts/bench/product.sh [NODE OPTION ...]
#        USERS="1000 3000" (online, and each sends a message every 10 s)
#        RUNS=3 DURATION=10s WARMUP=15s
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/npm-install.sh tests/e2e >&2
mkdir -p build/bench
work=$(mktemp -d build/bench/product.XXXXXX) # on the disk of the project: fsync counts
. scripts/bench/node.sh

provider=
trap 'stop_node; [ -z "$provider" ] || kill "$provider"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
(umask 077 && openssl rand -hex 32 >"$work/jwt.secret")

for users in ${USERS:-1000 3000}; do
  # A real provider runs on other machines, so the stand-in gets a low priority.
  exec 8< <(exec nice -n 10 node scripts/bench/push.mjs serve_all "$work" $((users * 11 / 10)) 9>&-)
  provider=$!
  read -r _ <&8
  mapfile -t push <"$work/good.options"
  api=127.0.0.1:$((30010 + RANDOM % 2000))
  start_node --client-api.addr="$api" --jwt.secret-file="$work/jwt.secret" \
    --moderation.on=true "${push[@]}" "$@"
  node scripts/bench/push.mjs register "$work/good.devices" "127.0.0.1:$http" "$data/manager.token"
  "$bin/jindou-bench" chat --users "$users" --rate $((users / 10)) --steps 0 --runs "${RUNS:-3}" \
    --duration "${DURATION:-10s}" --warmup "${WARMUP:-15s}" --drain-max 60s --pid "$node" \
    --addr "127.0.0.1:$websocket" --http "127.0.0.1:$http" --client-api "$api" \
    --manager-token-file "$data/manager.token" --secret-file "$work/jwt.secret" \
    --marks 1000 --reactions --watching
  echo "pushes since the start: $(sum_of '^jindou_push_attempts_total.*"sent"')"
  stop_node
  kill "$provider"
  provider=
done
echo "the hypervisor took $(stolen_percent) % of the processors"
