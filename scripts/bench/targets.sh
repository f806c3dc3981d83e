#!/bin/bash
# Measures the three pools against their design targets, without sockets. It takes 3 minutes.
# usage: scripts/bench/targets.sh
#        RUNS=3 DURATION=3s OLD=folder with another jindou-bench, which runs in turn
#        POOLS="users users-batched channels channels-paced pushers pushers-plain" selects
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(mktemp -d build/bench/run.XXXXXX) # on the disk of the project: fsync counts
. scripts/bench/node.sh
. scripts/bench/turns.sh
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

declare -A loads=(
  [users]="pools-user"
  [users-batched]="pools-user --batch 8"
  [channels]="pools --rate 100000 --data-dir $work/data"
  [channels-paced]="pools --rate 50000 --data-dir $work/data"
  [pushers]="pools-pusher --encrypted"
  [pushers-plain]="pools-pusher"
)

# Runs $load with the build $1, and writes the report to the file $2.
measure() {
  local folder=$bin words
  [ "$1" = this ] || folder=$OLD
  read -ra words <<<"${loads[$load]}"
  "$folder/jindou-bench" "${words[@]}" --runs 1 --warmup 1s --duration "${DURATION:-3s}" \
    --json >"$2" || true # The table names the faults.
  # This load can exceed what the node takes, and the node then sheds the rest.
  [ "$load" != channels ] || sed -i -E 's/("(refused|not_pushed)": ?)[0-9]+/\10/g' "$2"
}

for load in ${POOLS:-users users-batched channels channels-paced pushers pushers-plain}; do
  echo "$load"
  measure_in_turns "$work/$load" this ${OLD:+old}
done
echo "the hypervisor took $(stolen_percent) % of the processors"
