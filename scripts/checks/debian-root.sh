#!/bin/bash
# Fills an empty directory with a minimal Debian and the given packages. Run it as root.
# It needs the network.
# usage: scripts/checks/debian-root.sh directory [package...]
#        BASE=directory  copy this Debian root instead of running debootstrap
#        SUITE=trixie    the release of Debian (default: that of this system)
set -euo pipefail

root=$1
shift
if [ -n "${BASE:-}" ]; then
  cp -a "$BASE/." "$root"
  # The archive may no longer have the versions that an older root lists.
  chroot "$root" apt-get update -qq
  chroot "$root" env DEBIAN_FRONTEND=noninteractive apt-get -o Dpkg::Use-Pty=0 \
    install -y -qq --no-install-recommends "$@" >/dev/null
else
  suite=${SUITE:-$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)}
  IFS=,
  debootstrap --variant=minbase ${1:+--include="$*"} "$suite" "$root" >/dev/null
fi
chmod 0755 "$root"
