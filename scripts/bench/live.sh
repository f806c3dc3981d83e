#!/bin/bash
# One live chat with 10,000 viewers over WebSocket, without and with TLS. The viewers arrive within
# ten seconds, or 40 with TLS. Then 50 users send 20 messages a second, and then 100. It fails if a viewer
# of jindou misses a message. Each run has a new server, and the servers take turns.
# usage: scripts/bench/live.sh [--json]
#        RUNS=3 DURATION=10s VIEWERS=10000 RATES='20 100' TRANSPORTS='ws wss'
#        CENTRIFUGO=PROGRAM (also measures that server, version 6)
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

: "${RUNS:=3}" "${DURATION:=10s}" "${VIEWERS:=10000}" "${RATES:=20 100}" "${TRANSPORTS:=ws wss}"
read -ra rates <<<"$RATES"
if [ "${1:---json}" != --json ]; then
  sed -n '2,8s/^# //p' "$0" >&2
  exit 2
fi

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/live.XXXXXX)
. scripts/bench/node.sh
trap 'stop_node KILL; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
ulimit -n "$(ulimit -Hn)"
(umask 077 && openssl rand -hex 32 >"$work/jwt.secret")
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost \
  -keyout "$work/key.pem" -out "$work/cert.pem" 2>/dev/null

# Each of these two starts a server for the transport $1, and sets $node, $port and $arguments.
start_jindou() {
  local secure=$((10000 + RANDOM % 10000))
  start_node --jwt.secret-file="$work/jwt.secret" --client-api.addr=127.0.0.1:0 \
    --gateway.wss-addr="127.0.0.1:$secure" \
    --gateway.tls-cert-file="$work/cert.pem" --gateway.tls-key-file="$work/key.pem"
  [ "$1" = wss ] && port=$secure || port=$websocket
  arguments=(--http "127.0.0.1:$http" --manager-token-file "$data/manager.token")
}

# It stores nothing. A viewer may lag as far as with jindou, and an idle one needs no write buffer.
start_centrifugo() {
  port=$((20000 + RANDOM % 10000))
  cat >"$work/centrifugo.json" <<END
{
  "http_server": {"address": "127.0.0.1", "port": $port, "tls": {
    "enabled": $([ "$1" = wss ] && echo true || echo false),
    "cert_pem": "$work/cert.pem", "key_pem": "$work/key.pem"}},
  "client": {"token": {"hmac_secret_key": "$(cat "$work/jwt.secret")"}, "queue_max_size": 2097152},
  "websocket": {"use_write_buffer_pool": true, "write_timeout": "5s"},
  "channel": {"without_namespace": {"allow_subscribe_for_client": true, "allow_publish_for_client": true}},
  "log": {"level": "warn"},
  "usage_stats": {"disabled": true}
}
END
  "$CENTRIFUGO" --config "$work/centrifugo.json" >"$work/log" 2>&1 9>&- &
  node=$!
  await_port "$node" "$port"
  arguments=(--centrifugo)
}

reports=()
failed=0
for run in $(seq "$RUNS"); do
  for transport in $TRANSPORTS; do
    for server in jindou ${CENTRIFUGO:+centrifugo}; do
      echo "--- run $run: $server over $transport" >&2
      if [ "$server" = jindou ]; then start_jindou "$transport"; else start_centrifugo "$transport"; fi
      # Both sides of 1,000 handshakes a second are too much for two cores.
      [ "$transport" = ws ] || arguments+=(--tls --warmup 40s)
      file=$work/$run.$server.$transport.json
      "$bin/jindou-bench" live --json --label "${server}_$transport" --addr "127.0.0.1:$port" \
        --pid "$node" --secret-file "$work/jwt.secret" --viewers "$VIEWERS" --duration "$DURATION" \
        --rates "${rates[@]}" "${arguments[@]}" >"$file" || [ "$server" != jindou ] || failed=1
      [ ! -s "$file" ] || reports+=("$file")
      stop_node KILL
    done
  done
done
[ ${#reports[@]} -gt 0 ] || exit 1
"$bin/jindou-bench" summary "$@" "${reports[@]}"
exit "$failed"
