#!/bin/bash
# Builds the node and starts three with configs/cluster-1.conf to -3.conf; the
# data is in data/. One may be killed and started again by hand; Ctrl-C ends the
# rest. With JINDOU_BIN_DIR nothing is built, and configs/ and data/ are those of
# the folder that it is called in.
# usage: scripts/cluster.sh [--section.key=value ...]
set -euo pipefail
bin=${JINDOU_BIN_DIR:-build/bin}
if [[ -z ${JINDOU_BIN_DIR:-} ]]; then
  cd "$(dirname "$0")/.."
  scripts/build.sh release jindou-node jindou-client jindou-shell
  scripts/build-demo.sh
fi

banners=$(mktemp -d)
pids=()
end_all() {
  trap '' INT TERM HUP
  jobs -pr | xargs -r kill 2>/dev/null || true
  wait
  rm -r "$banners"
}
trap end_all EXIT
trap 'exit 0' INT TERM HUP

# usage: told NODE WORD; the address behind that word in its banner
told() { grep -o -m 1 " $2 [^ ]*" "$banners/$1" | cut -d ' ' -f 3; }

is_whole() {
  [[ $(curl -s --noproxy '*' -m 2 "http://$(told "$1" monitor)/readyz") == \
    '{"status":"ready"}' ]]
}

# usage: await COMMAND...; gives up when a node has ended, which has said why
await() {
  until "$@"; do
    for pid in "${pids[@]}"; do kill -0 "$pid" 2>/dev/null || exit 1; done
    sleep 0.1
  done
}

# One after the other: the first makes the secrets. Each in a session of its
# own, since Ctrl-C and then the signal from here would cut its stop short.
mkdir -p data
for n in 1 2 3; do
  setsid "$bin/jindou-node" --config-file="configs/cluster-$n.conf" "$@" \
    >"$banners/$n" 2> >(trap '' INT HUP; exec sed -u "s/^/node $n: /" >&2) &
  pids+=($!)
  await grep -qs 'send --addr' "$banners/$n"
done
for n in 1 2 3; do await is_whole "$n"; done

for n in 1 2 3; do sed '/^A first message/,$d' "$banners/$n"; done
echo "All three are ready (processes ${pids[*]}); Ctrl-C ends them."
echo "A first message from node 1 to node 3, from another terminal:"
grep '^  curl' "$banners/1"
grep 'listen --addr' "$banners/3"
grep 'send --addr' "$banners/1"
wait
