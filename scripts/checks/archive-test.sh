#!/bin/bash
# Runs the archive as a user without root, in a chroot that has only BusyBox. Then it follows
# the manual in clean Debian roots with their own systemd, also the production page with Caddy. Run it
# as root. It needs the network only to create those roots.
# usage: scripts/checks/archive-test.sh
#        ARCHIVE=file.tar.gz  use this archive instead of building it
#        PACKAGE=file.deb     make the archive from this package
#        BASE=directory       copy this Debian root instead of running debootstrap
set -euo pipefail
cd "$(dirname "$0")/../.."

[ "$(id -u)" = 0 ] || { echo "archive-test.sh: run as root" >&2 && exit 1; }
scripts/install.sh archive
scripts/install.sh test
scripts/build/npm-install.sh tests/e2e

work=$(mktemp -d /var/tmp/jindou-archive.XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
[ -n "${ARCHIVE:-}" ] || ARCHIVE=$(scripts/release/archive.sh "${PACKAGE:-}" "$work")
ARCHIVE=$(realpath -e "$ARCHIVE")
export ARCHIVE

# Runs a test file with the root $2. The kernel removes its processes and mounts when it ends.
run_test() {
  # shellcheck disable=SC2016 # the inner shell expands $0
  ROOT=$2 timeout --foreground --signal=KILL 900 \
    unshare --net --mount --pid --fork --kill-child --mount-proc bash -ec '
      ip link set lo up
      node "$0"
      exit' "tests/deployments/archive/$1.test.mjs"
}

mkdir "$work/busybox" "$work/debian"
run_test busybox "$work/busybox"
scripts/checks/debian-root.sh "$work/debian" systemd systemd-sysv curl procps sudo
cp -a "$work/debian" "$work/server"
run_test systemd "$work/debian"
chroot "$work/server" sh -ec 'apt-get update -qq
  apt-get -o Dpkg::Use-Pty=0 install -y -qq ca-certificates
  apt-get install -y -qq --download-only caddy' >/dev/null
run_test production "$work/server"
echo "== all good"
