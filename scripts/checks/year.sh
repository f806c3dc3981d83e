#!/bin/bash
# Tests the procedures of the manual, from installing release 0.1.0 to recovering a lost
# disk. It follows docs/get-started/installation.md and the pages in docs/operate in a
# clean Debian root with its own systemd. tests/deployments/year/manual.mjs says which code
# blocks it follows. Run it as root. It needs the network only to create the Debian root.
# usage: scripts/checks/year.sh
#        PACKAGE=file.deb  use this package instead of building it
#        OLD=file.deb      start with this package instead of release 0.1.0
#        BASE=directory    copy this Debian root instead of running debootstrap
#        MESSAGES=200000   number of messages to send
set -euo pipefail
cd "$(dirname "$0")/../.."

[ "$(id -u)" = 0 ] || { echo "year.sh: run as root" >&2 && exit 1; }
scripts/install.sh root
scripts/install.sh test

[ -n "${OLD:-}" ] || OLD=$(scripts/release/release-package.sh 0.1.0)
[ -n "${PACKAGE:-}" ] || PACKAGE=$(scripts/release/deb.sh)

root=$(mktemp -d /var/tmp/jindou-year.XXXXXX)
trap 'rm -rf --one-file-system "$root"' EXIT
scripts/checks/debian-root.sh "$root" systemd systemd-sysv curl iproute2 sudo openssl sqlite3 adduser
# The commands of the manual expect the file names that `make deb` gives.
# shellcheck disable=SC2016 # dpkg-deb expands the fields
name_of() { dpkg-deb --show --showformat='${Package}_${Version}_${Architecture}.deb' "$1"; }
install -D "$OLD" "$root/srv/old/$(name_of "$OLD")"
install -D "$PACKAGE" "$root/srv/new/$(name_of "$PACKAGE")"
chroot "$root" env DEBIAN_FRONTEND=noninteractive apt-get -o Dpkg::Use-Pty=0 \
  satisfy -y -qq --no-install-recommends "$(dpkg-deb -f "$OLD" Depends)" \
  "$(dpkg-deb -f "$PACKAGE" Depends)" "$(dpkg-deb -f "$PACKAGE" Recommends)" >/dev/null

# The clients and the root share a new network namespace, so all ports are free.
# shellcheck disable=SC2016 # the inner shell expands $0
unshare --net bash -ec 'chroot "$0" ip link set lo up
  exec timeout --foreground 1200 node tests/deployments/year/year.mjs "$0"' "$root"
