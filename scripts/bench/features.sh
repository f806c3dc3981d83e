#!/bin/bash
# Runs the chat load without and with read marks, reactions and watching, in
# turn. It fails if a figure misses its target.
# usage: scripts/bench/features.sh
#        ROUNDS=3 DURATION=30s WARMUP=5s USERS=10000 RATE=1000
#        MARKED=100 (the receivers in chats of up to so many members send marks)
#        OLD=folder compares the load without the client API with another build
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts

. scripts/bench/node.sh

exec 8< <(exec nice -n 19 node scripts/bench/webhooks.mjs receive 9>&-)
receiver=$!
trap 'stop_node; kill "$receiver"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
read -r port <&8
webhooks=--webhook.http-addr=http://127.0.0.1:$port/good
load=(--rate "${RATE:-1000}" --runs 1 --warmup "${WARMUP:-5s}"
  --duration "${DURATION:-30s}" --drain-max 60s --json)

bench() {
  "$bin/jindou-bench" "$@" "${load[@]}" --addr "127.0.0.1:$tcp" \
    --http "127.0.0.1:$http" --manager-token-file "$data/manager.token"
}

# Runs the chat load as variant $1, with further arguments of the load. Appends
# each figure to the file $work/$1.FIGURE.
chat() {
  local name=$1 api=127.0.0.1:$((30010 + RANDOM % 2000)) with=()
  shift
  echo "--- $name" >&2
  [ $# = 0 ] || with=(--client-api.addr="$api")
  start_node "$webhooks" "${with[@]}"
  [ $# = 0 ] || with=(--client-api "$api")
  bench chat --users "${USERS:-10000}" --steps 0 --pid "$node" \
    --monitor "127.0.0.1:$monitor" "${with[@]}" "$@" >"$work/report" ||
    { cat "$work/report" >&2 && exit 1; }
  stop_node
  rm -rf "$data"
  node -e '
    const fs = require("fs"), [report, to] = process.argv.slice(1);
    for (const x of JSON.parse(fs.readFileSync(report)).figures)
      fs.appendFileSync(to + x.name.slice("chat".length), x.runs[0] + "\n");
  ' "$work/report" "$work/$name"
}

# Measures the processor time of a one-to-one SEND with its RECV, in microseconds.
one_to_one() {
  echo "--- one-to-one" >&2
  start_node "$webhooks"
  local before
  before=$(processor_ns)
  bench pairs >/dev/null
  echo $((($(processor_ns) - before) / 1000 / $(metric jindou_messages_stored_total))) \
    >>"$work/send"
  stop_node
  rm -rf "$data"
}

processor_ns() {
  cat /proc/"$node"/task/*/schedstat | awk '{ all += $1 } END { printf "%.0f", all }'
}

median() {
  sort -g "$work/$1" | awk '{ x[NR] = $1 } END { print x[int(NR / 2) + 1] }'
}

range() {
  sort -g "$work/$1" | awk 'NR == 1 { low = $1 } END { print $1 - low }'
}

# Prints the figure $2 as $1, and its ratio to the figure $3.
show() {
  print_spread "$1" "$work/$2" "$work/$3"
}

# Says whether the awk expression $2 is true, for the target $1.
missed=0
target() {
  if awk "BEGIN { exit !($2) }"; then echo "  met: $1"; else echo "  MISSED: $1" && missed=1; fi
}

marks=(--marks "${MARKED:-100}")
for _ in $(seq "${ROUNDS:-3}"); do
  [ -z "${OLD:-}" ] || node_program=$OLD/jindou-node chat old
  node_program=$bin/jindou-node
  chat off
  one_to_one
  chat api --store
  chat marks "${marks[@]}"
  chat all "${marks[@]}" --reactions --watching --store
done

paste "$work"/{marks.server,api.server,marks.marks} |
  awk '{ print ($1 - $2) * 10000 / $3 }' >"$work/mark"

echo "Processor time, % of a core"
show "client API off" off.server off.server
if [ -n "${OLD:-}" ]; then
  show "client API off, $OLD" old.server off.server
  more="$(median off.server) - $(median old.server)"
  target "within the spread of the other build" \
    "$more <= $(range off.server) || $more <= $(range old.server)"
fi
show "client API on" api.server off.server
show "with marks" marks.server off.server
show "with marks, reactions and watching" all.server off.server

echo "Processor time, microseconds"
show "a message of the chat load" api.server_per_message api.server_per_message
show "a one-to-one SEND alone" send api.server_per_message
show "a mark with its notices" mark api.server_per_message
target "a mark costs at most a message of the chat load" \
  "$(median mark) <= $(median api.server_per_message)"
target "a mark costs at most a one-to-one SEND" "$(median mark) <= $(median send)"

echo "Growth of the store after the trim, bytes per message"
show "client API on" api.store_per_message api.store_per_message
show "with marks, reactions and watching" all.store_per_message api.store_per_message
target "at most 30 % more" "$(median all.store_per_message) <= 1.3 * $(median api.store_per_message)"

echo "With marks, reactions and watching"
for x in marks reactions client_calls notices; do
  show "$x per second" "all.$x" all.sent
done
for x in ack.p50 ack.p99 recv.p99; do
  show "$x, ms" "all.$x" "api.$x"
done
show "client_call.p99, ms" all.client_call.p99 all.ack.p99
show "load generator, % of a core" all.generator api.generator
echo "the hypervisor took $(stolen_percent) % of the processors"
exit "$missed"
