#!/bin/bash
# Runs the chat load without and with read marks, reactions and watching, in
# turn. It fails if a figure misses its target.
# usage: scripts/bench/features.sh
#        ROUNDS=3 DURATION=30s WARMUP=5s USERS=10000 RATE=1000
#        MARKED=100 (the receivers in chats of up to so many members send marks)
#        OLD=folder also measures another build, such as release 0.4.0
#        STORE=0 does not measure the growth of the store, which takes a minute
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
#
# docs/design/benchmarks.md describes the features under "The whole product". Here the clients use
# stored tokens, and make no call because of a notice. A node that lacks the command `markRead` gets
# one HTTP call instead. Each round starts a node without the client API, and one with all three
# features. The targets are:
# - The features add at most 60 % to the processor time. The medians of the rounds are compared. If
#   the node and the load generator together fill all cores, the ratio is too low. Then also measure
#   with fewer users.
# - The store grows by at most 30 % more. `jindou_store_bytes{kind="used"}` is read before and after
#   the load, each time when the node has erased no row for 12 s.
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
  [ "${STORE:-1}" = 0 ] || [[ $name = old_* ]] || with+=(--store)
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

median() {
  sort -g "$work/$1" | awk '{ x[NR] = $1 } END { print x[int(NR / 2) + 1] }'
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

features=(--marks "${MARKED:-100}" --reactions --watching)
for _ in $(seq "${ROUNDS:-3}"); do
  if [ -n "${OLD:-}" ]; then
    node_program=$OLD/jindou-node
    chat old_plain
    chat old_all "${features[@]}"
  fi
  node_program=$bin/jindou-node
  chat plain
  chat all "${features[@]}"
done

# Compares the variants $1 and $2.
compare() {
  show "processor, plain, % of a core" "$1.server" "$1.server"
  show "processor with the features" "$2.server" "$1.server"
  for x in marks reactions client_calls notices; do
    show "$x per second" "$2.$x" "$2.sent"
  done
  for x in ack.p50 ack.p99 recv.p99; do
    show "$x, ms" "$2.$x" "$1.$x"
  done
  show "load generator, % of a core" "$2.generator" "$1.generator"
}

if [ -n "${OLD:-}" ]; then
  echo "$OLD"
  compare old_plain old_all
fi
echo "This build"
compare plain all
show "mark_command.p99, ms" all.mark_command.p99 all.mark_command.p99
target "at most 60 % more processor time" "$(median all.server) <= 1.6 * $(median plain.server)"
if [ "${STORE:-1}" != 0 ]; then
  show "store, bytes per message" all.store_per_message plain.store_per_message
  target "at most 30 % more disk space" \
    "$(median all.store_per_message) <= 1.3 * $(median plain.store_per_message)"
fi
echo "the hypervisor took $(stolen_percent) % of the processors"
exit "$missed"
