#!/bin/bash
# Goes live with the archive behind Caddy, behind nginx and without a proxy, and restores its backup.
# Then it uses the console and the manager API behind the files of configs/deploy. Run it as root.
# It needs caddy and nginx. The tests have no route to the internet.
# usage: scripts/checks/proxy-test.sh [flags of node --test]
#        ARCHIVE=file.tar.gz  use this archive instead of building it
#        PACKAGE=file.deb     make the archive from this package
set -euo pipefail
cd "$(dirname "$0")/../.."

[ "$(id -u)" = 0 ] || { echo "proxy-test.sh: run as root" >&2 && exit 1; }
for proxy in caddy nginx; do
  command -v "$proxy" >/dev/null || { echo "proxy-test.sh: install $proxy" >&2 && exit 1; }
done
scripts/install.sh test
scripts/build/npm-install.sh tests/e2e

work=$(mktemp -d /var/tmp/jindou-proxies.XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
[ -n "${ARCHIVE:-}" ] || ARCHIVE=$(scripts/release/archive.sh "${PACKAGE:-}" "$work")
ARCHIVE=$(realpath -e "$ARCHIVE")
tar -xf "$ARCHIVE" -C "$work"
export ARCHIVE JINDOU_BIN_DIR=$work/jindou/bin

# The kernel removes all processes and mounts of a test file when it ends.
code=0
for file in tests/deployments/production/go_live.mjs tests/deployments/proxies/*.test.mjs; do
  # shellcheck disable=SC2016 # the inner shell expands $@
  timeout --foreground --signal=KILL 900 \
    unshare --net --mount --pid --fork --kill-child --mount-proc bash -ec '
      ip link set lo up
      node "$@"
      exit' - "$@" "$file" || code=1
done
exit "$code"
