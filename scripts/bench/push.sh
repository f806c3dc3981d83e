#!/bin/bash
# Runs the chat load without push, with push, and with a provider that hangs, in turn.
# Half of the users have a device and count as away: they read nothing, and push.delay is 0.
# It prints the SENDACK latency, the memory and the processor time of one push.
# usage: scripts/bench/push.sh
#        RUNS=5 DURATION=20s USERS=2000 RATE=300 PROVIDER=webpush (or apns, fcm)
#
# The provider is a stand-in on loopback, with TLS. The users who are away stay connected, so each
# run has the same RECVs. The processor time of a push is the additional time of the node, divided
# by the pushes. It includes the checks of users who get none.
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
scripts/build/npm-install.sh tests/e2e >&2
mkdir -p build/bench
work=$(mktemp -d build/bench/push.XXXXXX) # on the disk of the project: fsync counts
. scripts/bench/node.sh

users=${USERS:-2000}
# A real provider runs on other machines, so the stand-ins get the lowest priority.
exec 8< <(exec chrt --idle 0 node scripts/bench/push.mjs serve_half "$work" "${PROVIDER:-webpush}" \
  $((users * 11 / 10)) 9>&-)
providers=$!
trap 'stop_node; kill "$providers"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
read -r _ <&8

# Runs the load once. $1 is without, good or hanging.
measure() {
  local with=() before name
  [ "$1" = without ] || mapfile -t with <"$work/$1.options"
  start_node "${with[@]}"
  [ "$1" = without ] ||
    node scripts/bench/push.mjs register "$work/$1.devices" "127.0.0.1:$http" "$data/manager.token"
  before=$(sum_of ^process_cpu_seconds_total)
  "$bin/jindou-bench" chat --users "$users" --rate "${RATE:-300}" --steps 0 --runs 1 \
    --duration "${DURATION:-20s}" --pid "$node" --json --addr "127.0.0.1:$tcp" \
    --http "127.0.0.1:$http" --manager-token-file "$data/manager.token" >"$work/report" ||
    { cat "$work/report" >&2 && exit 1; }
  for name in ack.p50 ack.p99 memory; do
    figure "$work/report" "chat.$name" 3 >>"$work/$1.$name"
  done
  sum_of ^process_cpu_seconds_total | awk -v b="$before" '{ print $1 - b }' >>"$work/$1.seconds"
  sum_of '^jindou_push_attempts_total.*"sent"' >>"$work/$1.sent"
  sum_of ^jindou_push_waiting_bytes | awk '{ print $1 / 2 ^ 20 }' >>"$work/$1.waiting"
  stop_node
  rm -rf "$data"
}

order=(without good hanging)
for _ in $(seq "${RUNS:-5}"); do
  for kind in "${order[@]}"; do
    measure "$kind"
  done
  order=("${order[@]:1}" "${order[0]}")
done

# Prints the figure $1 of each setup, under the title $2.
compare() {
  echo "$2"
  print_spread '  without push' "$work/without.$1" "$work/without.$1"
  print_spread '  with push' "$work/good.$1" "$work/without.$1"
  print_spread '  with a provider that hangs' "$work/hanging.$1" "$work/without.$1"
}

# Prints $1 with the median and the spread of the numbers on standard input.
summarize() {
  sort -g | awk -v name="$1" '{ x[NR] = $1 }
    END { printf "%-36s %8.2f (%.2f to %.2f)\n", name, x[int(NR / 2) + 1], x[1], x[NR] }'
}

compare ack.p50 'SENDACK, P50, ms'
compare ack.p99 'SENDACK, P99, ms'
compare memory 'memory, MB'
summarize 'waiting while it hangs, MiB of 64' <"$work/hanging.waiting"
summarize 'pushes in one run' <"$work/good.sent"
# The difference also has the checks of the receivers who get no push.
paste "$work/good.seconds" "$work/without.seconds" "$work/good.sent" |
  awk '$3 == 0 { print "no push was sent" >"/dev/stderr"; exit 1 } { print 1e6 * ($1 - $2) / $3 }' |
  summarize 'processor time of a push, us'
echo "taken by the hypervisor: $(stolen_percent) %"
