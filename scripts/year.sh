#!/bin/bash
# An operator's year: follows docs/operate/operations.md in a clean Debian root with a
# systemd of its own, from the last release to this version. As root; needs the
# network for the root, which then runs without.
# usage: scripts/year.sh
#        OLD=file.deb and NEW=file.deb in place of building them, BASE=folder of
#        a root to copy in place of debootstrap, MESSAGES=200000
set -euo pipefail
cd "$(dirname "$0")/.."

released=132d5bd
[ "$(id -u)" = 0 ] || { echo "year.sh: run as root" >&2 && exit 1; }
scripts/install.sh root
command -v node >/dev/null || scripts/install.sh test

if [ -z "${OLD:-}" ]; then
  mkdir -p "build/$released"
  git archive "$released" | tar -x -C "build/$released"
  OLD=build/$released/$("build/$released/scripts/deb.sh")
fi
[ -n "${NEW:-}" ] || NEW=$(scripts/deb.sh)

root=$(mktemp -d /var/tmp/jindou-year.XXXXXX)
trap 'rm -rf --one-file-system "$root"' EXIT
if [ -n "${BASE:-}" ]; then
  cp -a "$BASE/." "$root"
else
  debootstrap --variant=minbase \
    --include=systemd,systemd-sysv,curl,iproute2,sudo,openssl,sqlite3,adduser \
    bookworm "$root" >/dev/null
fi
chmod 0755 "$root"
install -D -t "$root/srv/old" "$OLD"
install -D -t "$root/srv/new" "$NEW"
chroot "$root" env DEBIAN_FRONTEND=noninteractive apt-get -o Dpkg::Use-Pty=0 \
  satisfy -y -qq --no-install-recommends "$(dpkg-deb -f "$OLD" Depends)" \
  "$(dpkg-deb -f "$NEW" Depends)" "$(dpkg-deb -f "$NEW" Recommends)" >/dev/null

# Clients and the root share a loopback of their own, so the ports are free.
# shellcheck disable=SC2016 # for the inner shell
unshare --net bash -ec 'chroot "$0" ip link set lo up
  exec timeout --foreground 1200 node tests/year/year.mjs "$0"' "$root"
