# shellcheck shell=bash
# Sourced by the benchmarks that run one load on several servers in turn.

# Calls `measure SERVER REPORT` for each server in each of $RUNS rounds. Each round begins with
# another server. Then prints the figures, and their ratios (see turns.mjs).
# usage: measure_in_turns FOLDER SERVER ...
measure_in_turns() {
  local folder=$1 order=("${@:2}") round server
  mkdir -p "$folder"
  for round in $(seq "${RUNS:-3}"); do
    for server in "${order[@]}"; do
      echo "--- round $round: $server" >&2
      measure "$server" "$folder/$server.$round"
      # One server that fails to start its load must not cost the other results.
      if [ ! -s "$folder/$server.$round" ]; then
        echo "--- round $round: $server again, because the load has not started" >&2
        measure "$server" "$folder/$server.$round"
      fi
      [ -s "$folder/$server.$round" ]
    done
    order=("${order[@]:1}" "${order[0]}")
  done
  node scripts/bench/turns.mjs "$folder" "${RUNS:-3}" "${@:2}"
}
