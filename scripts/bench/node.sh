# shellcheck shell=bash
# Sourced by scripts that load a node of their own; $work is their folder.
# shellcheck disable=SC2034 # used by who sources this
node= tcp= websocket= http= monitor= data=
run_slowly=() # what the node runs under
node_program=${JINDOU_BIN_DIR:-build/bin}/jindou-node
node_arguments=()

# Keeps the processors from halting between two wake-ups, as long as this shell
# lives and where the system lets it: on a virtual machine each halt may hand
# them to a neighbour, and the echo alone loses a third.
if [ -w /dev/cpu_dma_latency ]; then
  exec 9>/dev/cpu_dma_latency
  printf '\0\0\0\0' >&9 # microseconds that a wake-up may take
fi

times_begun=$(head -n 1 /proc/stat)

# The share of all processors that a hypervisor gave to others since this file
# was read, in percent.
stolen_percent() {
  { echo "$times_begun" && head -n 1 /proc/stat; } | awk '
    { all = -all; stolen = $9 - stolen; for (i = 2; i <= 9; ++i) all += $i }
    END { printf "%.0f", 100 * stolen / (all + 1) }'
}

stop_node() {
  [ -n "$node" ] || return 0
  kill "-${1:-TERM}" "$node" 2>/dev/null || true
  wait "$node" 2>/dev/null || true
  node=
}

# Says whether the node on monitor port $1 takes traffic.
is_ready() {
  local line
  { exec 3<>"/dev/tcp/127.0.0.1/$1"; } 2>/dev/null || return 1
  printf 'GET /readyz HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3
  read -r -t 2 line <&3 || line=
  exec 3>&-
  [[ $line == *' 200 '* ]]
}

# Waits until the process $1, which writes to $work/log, listens on port $2.
await_port() {
  for _ in $(seq 100); do
    if { exec 3<>"/dev/tcp/127.0.0.1/$2"; } 2>/dev/null; then
      exec 3>&-
      return 0
    fi
    kill -0 "$1" 2>/dev/null || break
    sleep 0.1
  done
  tail -n 5 "$work/log" >&2
  echo "no server on port $2" >&2
  exit 1
}

# Starts a node with $node_arguments and waits until it is ready.
launch_node() {
  "${run_slowly[@]}" "$node_program" "${node_arguments[@]}" \
    >>"$data/log" 2>&1 9>&- &
  node=$!
  local begin=$SECONDS
  until is_ready "$monitor"; do
    kill -0 "$node" 2>/dev/null && [ $((SECONDS - begin)) -lt 60 ] || return 1
    sleep 0.005
  done
}

# Starts a node on an empty store, with more options if given; sets node, tcp, http, monitor and data.
start_node() {
  local base try
  stop_node
  for try in 1 2 3 4 5; do
    base=$((20000 + RANDOM % 10000))
    data=$(mktemp -d "$work/data.XXXXXX")
    tcp=$base http=$((base + 1)) monitor=$((base + 2)) websocket=$((base + 3))
    node_arguments=(--node.data-dir="$data" --log.level=warn
      --gateway.tcp-addr="127.0.0.1:$tcp"
      --gateway.ws-addr="127.0.0.1:$websocket"
      --gateway.connections-per-ip-max=100000
      --http.addr="127.0.0.1:$http" --monitor.addr="127.0.0.1:$monitor" \
      --inspection.addr=127.0.0.1:0 "$@")
    ! launch_node || return 0
    tail -n 5 "$data/log" >&2 # a port was taken: once more with others
    stop_node
  done
  echo "the node does not start" >&2
  exit 1
}

# Ends the node with signal $1 and starts it on the same store; sets ready_ms.
restart_node() {
  local begin
  stop_node "$1"
  begin=$(date +%s%N)
  launch_node || { tail -n 5 "$data/log" >&2 && exit 1; }
  ready_ms=$((($(date +%s%N) - begin) / 1000000))
}

# The median of the figure that ends in $2, of a report.
figure() {
  node -e '
    const r = JSON.parse(require("fs").readFileSync(process.argv[1]));
    const f = r.figures.find((x) => x.name.endsWith(process.argv[2]));
    const v = [...f.runs].sort((a, b) => a - b);
    console.log(v[v.length >> 1].toFixed(Number(process.argv[3])));
  ' "$1" "$2" "${3:-0}"
}

metric() {
  curl -s --noproxy '*' "http://127.0.0.1:$monitor/metrics" |
    awk -v n="$1" '$1 == n { printf "%.0f", $2 }'
}

# Prints the sum of the series that match the pattern $1.
sum_of() {
  curl -s --noproxy '*' "http://127.0.0.1:$monitor/metrics" |
    awk -v p="$1" '$1 ~ p { sum += $2 } END { printf "%f\n", sum }'
}

# Prints $1 with median and spread of the numbers in file $2, and that median
# as a multiple of the one in file $3.
print_spread() {
  paste <(sort -n "$2") <(sort -n "$3") | awk -v name="$1" '
    { own[NR] = $1; base[NR] = $2 }
    END { m = int(NR / 2) + 1
          printf "%-36s %8.2f (%.2f to %.2f), ratio %.2f\n", name, own[m],
            own[1], own[NR], own[m] / base[m] }'
}
