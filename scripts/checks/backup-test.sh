#!/bin/bash
# Tests "Off-site backups" in docs/operate/backup-and-restore.md. A node under systemd copies
# its backups to a bucket, and a second, empty Debian root restores them. Run it as root. It needs
# `weed`, the program of SeaweedFS, in PATH. It needs the network only to create the Debian root.
# usage: scripts/checks/backup-test.sh
#        PACKAGE=file.deb  use this package instead of building it
#        BASE=directory    copy this Debian root instead of running debootstrap
set -euo pipefail
cd "$(dirname "$0")/../.."

[ "$(id -u)" = 0 ] || { echo "backup-test.sh: run as root" >&2 && exit 1; }
command -v weed >/dev/null ||
  { echo "backup-test.sh: install SeaweedFS, and put weed in PATH" >&2 && exit 1; }
scripts/install.sh root
scripts/install.sh test
[ -n "${PACKAGE:-}" ] || PACKAGE=$(scripts/release/deb.sh)

work=$(mktemp -d /var/tmp/jindou-backup.XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
mkdir "$work/first" "$work/bucket"
scripts/checks/debian-root.sh "$work/first" systemd systemd-sysv curl iproute2 sudo adduser
install -D "$PACKAGE" "$work/first/srv/new/jindou_new_$(dpkg --print-architecture).deb"
chroot "$work/first" env DEBIAN_FRONTEND=noninteractive apt-get -o Dpkg::Use-Pty=0 \
  satisfy -y -qq --no-install-recommends "$(dpkg-deb -f "$PACKAGE" Depends)" \
  "$(dpkg-deb -f "$PACKAGE" Recommends)" >/dev/null
cp -a "$work/first" "$work/second"

# The bucket, the clients and the roots share a new network namespace, so all ports are free.
# shellcheck disable=SC2016 # the inner shell expands $0
unshare --net bash -ec 'chroot "$0/first" ip link set lo up
  exec timeout --foreground 1200 node tests/deployments/year/off_site.mjs "$0"' "$work"
