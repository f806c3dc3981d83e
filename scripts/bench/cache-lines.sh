#!/bin/bash
# Counts the cache lines that one event of the user pool and of the channel pool loads from memory.
# It prints one name and one count per line. instructions.sh calls it.
# usage: scripts/bench/cache-lines.sh JINDOU-BENCH FOLDER
#        FOLDER gets the profiles, for callgrind_annotate --sort=DLmr
#
# The cache is Valgrind's simulation, with 512 KiB. A count includes the benchmark's driver, but
# neither the logins nor the warm-up.
set -euo pipefail

if [ $# -ne 2 ]; then
  sed -n '2,5s/^# //p' "$0" >&2
  exit 2
fi
program=$1
folder=$2
events=16000

# Prints the name $1 and the count of the load $2, which gets the other arguments.
count() {
  local name=$1 profile=$folder/$2
  shift
  valgrind --tool=callgrind --cache-sim=yes --I1=32768,8,64 --D1=32768,8,64 --LL=524288,8,64 \
    --fair-sched=yes --dump-before='jindou_bench_mark*' --callgrind-out-file="$profile" \
    "$program" "$@" --window 2048 --events "$events" --drain-max 600s >"$profile.log" 2>&1 ||
    { cat "$profile.log" >&2 && exit 1; }
  # The second dump has what happened between the two marks.
  awk -v name="$name" -v events="$events" '
    $1 == "events:" { for (i = 2; i <= NF; i++) column[$i] = i }
    $1 == "totals:" { printf "%s\t%.1f\n", name, ($column["DLmr"] + $column["DLmw"]) / events }
  ' "$profile.2"
}

count 'cache lines, user event' pools-user --users 4000
count 'cache lines, channel event' pools-channel --channels 4000
