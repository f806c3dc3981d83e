#!/bin/bash
# Tests the procedures of docs/operate/cluster.md on five simulated machines. Each has its
# own network and mount namespace. Run it as root. It does not touch the host's network or
# files, and the kernel removes all its processes and mounts when it ends.
# usage: scripts/checks/cluster-manual.sh
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

[ "$(id -u)" = 0 ] || { echo "cluster-manual.sh: run as root" >&2 && exit 1; }
if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test
  scripts/build.sh release jindou-node jindou-shell
fi

# shellcheck disable=SC2016 # the inner shell expands $0
exec timeout --foreground --signal=KILL 900 \
  unshare --net --mount --pid --fork --kill-child --mount-proc bash -ec '
    mount -t tmpfs -o mode=0755 tmpfs /run
    install -D -t /run/bin "$0"/jindou-{node,shell} tests/deployments/cluster_manual/bin/*
    ip link set lo up
    ip link add lan type bridge
    ip address add 10.0.0.100/24 dev lan
    ip link set lan up
    node tests/deployments/cluster_manual/procedures.mjs
    exit' "${JINDOU_BIN_DIR:-build/bin}"
