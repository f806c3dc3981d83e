#!/bin/bash
# Measures a first and a second backup of many small files. Between the two
# backups, 1 % new files arrive.
# A file has 4,000 random bytes, a chat has 10 files, and a user has 10 chats.
# The files are in the page cache, as far as they fit.
# usage: scripts/bench/file-backups.sh [numbers of files, default 20000 200000]
#        JINDOU_BIN_DIR (uses these programs, and builds nothing)
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
work=$(realpath "$(mktemp -d build/bench/file-backups.XXXXXX)")
. scripts/bench/node.sh
trap 'stop_node; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

add_files() {
  # shellcheck disable=SC2016 # JavaScript expands these
  node -e '
    const { randomBytes } = require("crypto"), fs = require("fs");
    const hex = () => randomBytes(16).toString("hex");
    for (let i = 0, user, chat; i < Number(process.argv[2]); ++i) {
      if (i % 100 === 0) user = `${process.argv[1]}/${hex()}`;
      if (i % 10 === 0) fs.mkdirSync(chat = `${user}/${hex()}`, { recursive: true });
      fs.writeFileSync(`${chat}/${hex()}.jpg`, randomBytes(4000));
    }' "$data/files" "$1"
  sync -f "$work"
}

back_up() {
  "$bin/jindou-node" --node.data-dir="$data" \
    --monitor.addr="127.0.0.1:$monitor" --backup-to "$work/backups/$1"
}

# Runs a command, and prints the name $1, its time, and the size of the folder $2.
timed() {
  local name=$1 folder=$2 begin
  shift 2
  begin=$(date +%s%N)
  "$@" >"$work/output"
  awk -v name="$name" -v ns=$(($(date +%s%N) - begin)) \
    -v mib="$(du -sm "$work/$folder" | cut -f1)" -v folder="$folder" \
    'BEGIN { printf "  %-16s %7.1f s, then %d MiB in %s\n", name, ns / 1e9, mib, folder }'
}

peak_memory() {
  awk '$1 == "VmHWM:" { printf "%.0f MiB", $2 / 1024 }' "/proc/$node/status"
}

[ $# -gt 0 ] || set -- 20000 200000
for count in "$@"; do
  echo "$count files"
  start_node --files.dir=files --client-api.addr=127.0.0.1:0
  add_files "$count"
  before=$(peak_memory)
  timed 'first backup' backups back_up first
  add_files $((count / 100))
  timed 'second backup' backups back_up second
  echo "  peak memory of the node: $before before, $(peak_memory) after"
  stop_node
  rm -rf "$data" "$work/backups"
done
echo "taken by the hypervisor: $(stolen_percent) %"
