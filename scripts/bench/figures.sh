#!/bin/bash
# Measures every figure that has a floor or a target on an empty store: starts a
# node of its own on free ports for each, loads it, and lays the medians beside
# them in one table.
# usage: scripts/bench/figures.sh [--json] [FIGURE ...]
#        `make bench ARGS=help` lists the figures; the default is all
#        RUNS=5 DURATION=5s change the length; KEEP=1 keeps the reports
#        everyday: OLD=folder compares with the jindou-node of another build;
#          LOADS=paced,window1,window16,three,idle,member,fanout,flood,memory selects
#        chat: USERS=10000 RATE=1000; STEPS=7 runs search for the highest rate;
#          OLD=folder and V2=program compare it with other servers (chat-beside.sh)
#        crowd: USERS=70000 NODES=5 RATE=100 WITH=tls,jwt,sync NODE_LOSS=1
#        large-store: MILLIONS="5 50" ROUNDS=3; DATA=folder keeps the stores
#
# In the report of chat, `too_high` is the lowest rate that failed. Each rate starts when the
# webhooks have caught up, or after a minute, and `chat.webhook_lag` shows how far they were behind.
# `chat.written` is `write_bytes` in /proc/PID/io, and `chat.read` and `chat.read_calls` are `rchar`
# and `syscr` there. `chat.disk_written` is missing if the working directory is on no block device.
set -euo pipefail
cd "$(dirname "$0")/../.."

runs=${RUNS:-5}
duration=${DURATION:-5s}
json=
all=(echo pairs ack fanout fanout-plain pools-user pools pools-pusher isolation
  idle-transports everyday)
figures=()
for word in "$@"; do
  case $word in
    --json) json=--json ;;
    all) figures+=("${all[@]}") ;;
    *) figures+=("$word") ;;
  esac
done
[ ${#figures[@]} -gt 0 ] || figures=("${all[@]}")

[[ " ${figures[*]} " != *' everyday '* ]] || scripts/install.sh count >&2
. scripts/bench/programs.sh
bench=$bin/jindou-bench
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts

. scripts/bench/node.sh

receiver=
finish() {
  stop_node
  [ -z "$receiver" ] || kill "$receiver" 2>/dev/null || true
  [ -n "${KEEP:-}" ] && echo "reports: $work" >&2 || rm -rf "$work"
}
trap finish EXIT
trap 'exit 130' INT TERM

# Runs a command whose output is a report, which becomes a file. A report with
# faults still counts, the summary names them; one that is missing does not hold
# up the others. Either lets the script fail in the end.
sound=0
missing=()
keep() {
  local file
  file=$(mktemp "$work/report.XXXXXX")
  echo "--- $*" >&2
  "$@" >"$file" || sound=1
  if [ -s "$file" ]; then reports+=("$file"); else missing+=("$*"); fi
}

report() {
  keep "$bench" "$@" --json
}

# The same against a fresh node.
measure() {
  start_node "${node_options[@]}"
  local name=$1
  shift
  report "$name" "$@" --addr "127.0.0.1:$tcp" --http "127.0.0.1:$http" \
    --manager-token-file "$data/manager.token"
  stop_node
  rm -rf "$data"
}

# In production the webhook receiver runs on another machine. Here it gets the
# lowest priority.
measure_chat() {
  local port
  exec 8< <(exec nice -n 19 node scripts/bench/webhooks.mjs receive 9>&-)
  receiver=$!
  read -r port <&8
  start_node --webhook.http-addr="http://127.0.0.1:$port/good"
  report chat --users "${USERS:-10000}" --rate "${RATE:-1000}" \
    --steps "${STEPS:-7}" "${length[@]}" --pid "$node" \
    --addr "127.0.0.1:$tcp" --http "127.0.0.1:$http" \
    --monitor "127.0.0.1:$monitor" \
    --manager-token-file "$data/manager.token"
  [ "$(metric jindou_webhook_reports_total)" -gt 0 ] ||
    { echo "FAULT: chat: the receiver got no webhook" >&2 && sound=1; }
  stop_node
  kill "$receiver"
  receiver=
  rm -rf "$data"
}

reports=()
node_options=()
length=(--runs "$runs" --duration "$duration")
for figure in "${figures[@]}"; do
  case $figure in
    echo)
      report echo --window 1 "${length[@]}"
      report echo --window 16 "${length[@]}"
      ;;
    pairs)
      measure pairs --window 1 --half "${length[@]}"
      measure pairs --window 16 --half "${length[@]}"
      ;;
    ack) measure pairs --rate 1000 "${length[@]}" ;;
    fanout)
      measure fanout --window 1 "${length[@]}"
      measure fanout --window 16 "${length[@]}"
      ;;
    fanout-plain)
      node_options=(--auth.disable-encryption=true)
      measure fanout --window 16 "${length[@]}"
      node_options=()
      ;;
    idle-transports) # with clients in Node.js; TLS has no floor
      for kind in tcp websocket tls wss; do
        for _ in $(seq "$runs"); do
          keep node scripts/bench/idle-memory.mjs "$kind"
        done
      done
      ;;
    chat)
      if [ -z "${OLD:-}${V2:-}" ]; then measure_chat; else scripts/bench/chat-beside.sh >&2 || sound=1; fi
      ;;
    crowd)
      ulimit -n "$(ulimit -Hn)"
      TMPDIR="$PWD/$work" node scripts/bench/crowd/main.mjs >&2 || sound=1
      ;;
    large-store) TMPDIR="$PWD/$work" node scripts/bench/large-store/main.mjs >&2 || sound=1 ;;
    everyday)
      everyday=(env TMPDIR="$PWD/$work" node scripts/bench/everyday.mjs)
      if [ -n "$json" ]; then
        keep "${everyday[@]}" --json
      else
        "${everyday[@]}" >"$work/everyday" || sound=1
      fi
      ;;
    isolation) report isolation --data-dir "$work/isolation" "${length[@]}" ;;
    pools)
      for rate in 100000 200000; do
        report pools --rate "$rate" --data-dir "$work/pools" "${length[@]}"
      done
      ;;
    pools-user)
      for event in send recvack; do
        report pools-user --event "$event" --batch 1 "${length[@]}"
        report pools-user --event "$event" --batch 8 "${length[@]}"
      done
      ;;
    pools-channel) report pools-channel "${length[@]}" ;;
    pools-sessions) report pools-sessions ;;
    pools-pusher)
      report pools-pusher "${length[@]}"
      report pools-pusher --batch 8 "${length[@]}"
      report pools-pusher --encrypted "${length[@]}"
      ;;
    *) echo "figures.sh: unknown figure $figure" >&2 && exit 2 ;;
  esac
done

echo "measured in $((SECONDS / 60)) minutes; the hypervisor took" \
  "$(stolen_percent) % of the processors" >&2
[ ${#reports[@]} = 0 ] || "$bench" summary $json "${reports[@]}"
[ ! -e "$work/everyday" ] || cat "$work/everyday"
[ ${#missing[@]} = 0 ] || printf 'NOT MEASURED: %s\n' "${missing[@]}" >&2
exit "$sound"
