#!/bin/bash
# Compares two variants of the chat load, in turn, and prints the ratio beside its target.
# usage: scripts/bench/chat.sh chat-cost|large-groups|user-history
#   chat-cost     processor time against the jindou-node in the folder OLD
#   large-groups  P99 of one-to-one RECVs, with and without the groups of 1,000
#   user-history  processor time with the user history on and off, and its memory
#        RUNS=5 DURATION=10s USERS=1000 RATE="300 1000"
#
# It fails if every round misses the target. That of chat-cost refers to release 0.3.0.
set -euo pipefail
cd "$(dirname "$0")/../.."

comparison=${1:-}
case $comparison in
  chat-cost) : "${OLD:?must be the folder of the other jindou-node}" ;;
  large-groups | user-history) ;;
  *) sed -n '2,7s/^# //p' "$0" >&2 && exit 2 ;;
esac

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts
. scripts/bench/node.sh

exec 8< <(exec nice -n 19 node scripts/bench/webhooks.mjs receive 9>&-)
receiver=$!
trap 'stop_node; kill "$receiver"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
read -r port <&8

# Runs the variant $1 (usual or other) at the rate $2, and records the figure $3.
chat() {
  local with=(--webhook.http-addr="http://127.0.0.1:$port/good") load=()
  node_program=$bin/jindou-node
  case $1.$comparison in
    other.chat-cost) node_program=$OLD/jindou-node ;;
    other.large-groups) load=(--without-large-groups) ;;
    other.user-history) with+=(--inspection.user-history-bytes-max=0) ;;
  esac
  start_node "${with[@]}"
  "$bin/jindou-bench" chat --users "${USERS:-1000}" --rate "$2" "${load[@]}" \
    --steps 0 --runs 1 --duration "${DURATION:-10s}" --pid "$node" --json \
    --addr "127.0.0.1:$tcp" --http "127.0.0.1:$http" --monitor "127.0.0.1:$monitor" \
    --manager-token-file "$data/manager.token" >"$work/report" ||
    { cat "$work/report" >&2 && exit 1; }
  figure "$work/report" "$3" 2 >>"$work/$1.$2"
  printf '%s\n' "$(metric jindou_user_history_bytes)" >>"$work/bytes"
  stop_node
  rm -rf "$data"
}

# The command fails only if every round misses the target, because single runs vary much.
# usage: compare figure target name-of-the-usual-variant name-of-the-other-variant
code=0
compare() {
  local rate order=(usual other)
  for rate in ${RATE:-300 1000}; do
    for _ in $(seq "${RUNS:-5}"); do
      chat "${order[0]}" "$rate" "$1"
      chat "${order[1]}" "$rate" "$1"
      order=("${order[1]}" "${order[0]}")
    done
    echo "$1 at $rate messages/s"
    print_spread "  $4" "$work/other.$rate" "$work/other.$rate"
    print_spread "  $3" "$work/usual.$rate" "$work/other.$rate"
    paste "$work/usual.$rate" "$work/other.$rate" | awk '{ print $1 / $2 }' | sort -g |
      awk -v target="$2" '{ ratio[NR] = $1 }
        END { median = ratio[int(NR / 2) + 1]
              printf "  ratio of the rounds %.2f (%.2f to %.2f), target %s: %s\n", median,
                ratio[1], ratio[NR], target, (median <= target ? "met" : "MISSED")
              exit (ratio[1] > target) }' || code=1
  done
}

case $comparison in
  chat-cost) compare chat.server_per_message 0.75 "this build, us" "old, us" ;;
  large-groups) compare chat.recv_one_to_one.p99 2 "with large groups, ms" "without, ms" ;;
  user-history)
    compare chat.server_per_message 1.02 "user history on, us" "off, us"
    sort -n "$work/bytes" | awk '{ mib = $1 / 2 ^ 20 }
      END { printf "memory %.1f MiB, target 16 MiB: %s\n", mib, (mib <= 16 ? "met" : "MISSED")
            exit (mib > 16) }' || code=1
    ;;
esac
exit "$code"
