#!/bin/bash
# Tests the Helm chart: its templates, and its pods in namespaces that imitate
# Kubernetes. Run it as root, with Helm 3 or 4 on the PATH. It does not touch the host's
# network or files, and the kernel removes all its processes and mounts when it ends.
# usage: scripts/checks/helm-test.sh [templates] [clients] [pods]
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

fail() { echo "helm-test.sh: $1" >&2 && exit 1; }
command -v helm >/dev/null || fail "this test needs Helm 3 or 4 on the PATH, as helm"
[ "$(id -u)" = 0 ] || fail "run as root"
[ $# -gt 0 ] || set -- templates clients pods
scripts/install.sh test
scripts/build/npm-install.sh tests/e2e
[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh release jindou-node jindou-shell

# Each part has its own namespaces, because all parts give their pods the same names.
for name; do
  # shellcheck disable=SC2016 # the inner shell expands the variables
  timeout --foreground --signal=KILL 1800 \
    unshare --net --mount --pid --fork --kill-child --mount-proc bash -ec '
      mount -t tmpfs -o mode=0755,size=8G tmpfs /run
      install -D -t /run/bin "$0"/jindou-{node,shell}
      ip link set lo up
      ip link add lan type bridge
      ip address add 10.0.0.1/24 dev lan
      ip link set lan up
      node "tests/deployments/helm/$1.test.mjs"
      exit' "${JINDOU_BIN_DIR:-build/bin}" "$name"
done
