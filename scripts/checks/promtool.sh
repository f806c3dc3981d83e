#!/bin/bash
# Runs promtool, which checks Prometheus metrics and alert rules. The script
# only unpacks it from Debian's package, because installing the package would
# start a Prometheus server.
# usage: scripts/checks/promtool.sh check rules configs/alerts.rules.yml
set -euo pipefail
folder=$(dirname "$0")/../../build/promtool
if [ ! -x "$folder/usr/bin/promtool" ]; then
  mkdir -p "$folder"
  work=$(mktemp -d "$folder/new.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  # Debian 13 has a package of its own for the tool.
  (cd "$work" && { apt-get download promtool || apt-get download prometheus; } >/dev/null 2>&1) || {
    echo "promtool.sh: apt-get finds no package with promtool; try apt-get update" >&2
    exit 1
  }
  dpkg-deb --fsys-tarfile "$work"/*.deb |
    tar -x -C "$work" ./usr/bin/promtool
  mkdir -p "$folder/usr/bin"
  mv "$work/usr/bin/promtool" "$folder/usr/bin/"
fi
exec "$folder/usr/bin/promtool" "$@"
