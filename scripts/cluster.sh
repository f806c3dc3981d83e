#!/bin/bash
# Builds the node and starts a local cluster of three nodes, configured by
# configs/cluster-1.conf to cluster-3.conf. Their data is in data/. You can kill
# one node and restart it by hand. Ctrl-C stops the nodes that this script
# started. If JINDOU_BIN_DIR is set, the script builds nothing, and it uses
# configs/ and data/ in the current directory.
# usage: scripts/cluster.sh [--section.key=value ...]
set -euo pipefail
bin=${JINDOU_BIN_DIR:-build/bin}
if [[ -z ${JINDOU_BIN_DIR:-} ]]; then
  cd "$(dirname "$0")/.."
  scripts/build/build-with-console.sh jindou-node jindou-client jindou-shell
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

# Prints the address that follows WORD in the start banner of node NODE.
# usage: told NODE WORD
told() { grep -o -m 1 " $2 [^ ]*" "$banners/$1" | cut -d ' ' -f 3; }

is_whole() {
  [[ $(curl -s --noproxy '*' -m 2 "http://$(told "$1" monitor)/readyz") == \
    '{"status":"ready","ready":true}' ]]
}

# Repeats COMMAND until it succeeds. Exits if a node has exited. That node has
# already logged the reason.
# usage: await COMMAND...
await() {
  until "$@"; do
    for pid in "${pids[@]}"; do kill -0 "$pid" 2>/dev/null || exit 1; done
    sleep 0.1
  done
}

# The nodes start one after the other, because the first one creates the secret
# files. Each runs in its own session (setsid). Otherwise a node would get both
# Ctrl-C and this script's signal, and the second signal would abort its
# graceful stop.
mkdir -p data
for n in 1 2 3; do
  setsid "$bin/jindou-node" --config-file="configs/cluster-$n.conf" "$@" \
    >"$banners/$n" 2> >(trap '' INT HUP; exec sed -u "s/^/node $n: /" >&2) &
  pids+=($!)
  await grep -qsE 'send --addr|</jindou-chat>' "$banners/$n"
done
for n in 1 2 3; do await is_whole "$n"; done

for n in 1 2 3; do sed -E '/^(Chat in|A first message)/,$d' "$banners/$n"; done
echo "All three are ready (processes ${pids[*]}); Ctrl-C ends them."
# With node.public-url, the banners above say how to log in.
grep -q 'listen --addr' "$banners/3" || { wait && exit; }
sed -n '/^Chat in/,/#user=alice/p' "$banners/1"
sed -n '/#user=bob/p' "$banners/3"
echo "A first message from node 1 to node 3, from another terminal:"
grep '^  curl' "$banners/1"
grep 'listen --addr' "$banners/3"
echo "  sleep 1" # the listener must log in first
grep 'send --addr' "$banners/1"
wait
