#!/bin/bash
# Cleans a build folder if a header that it uses was replaced since the last call.
# A package installs its headers with their old modification times, so ninja does
# not notice an upgrade, and clang then rejects the precompiled headers. The change
# time of the file (ctime) does show it. ccache restores the unaffected objects.
# usage: scripts/build/clean-if-headers-changed.sh FOLDER [ROOT]   (default ROOT: /usr)
set -euo pipefail

folder=$1
root=${2:-/usr}
stamp=$folder/headers-checked

# A header that no longer exists needs no care here: ninja notices that.
# shellcheck disable=SC2185 # find reads its paths from standard input
changed_headers() {
  ninja -C "$folder" -t deps | awk '/^ / && !seen[$1]++ { print $1 }' |
    xargs -r -d '\n' realpath -qe | grep "^$root/" | tr '\n' '\0' |
    find -files0-from - -cnewer "$stamp" 2>/dev/null || true
}

touch "$stamp.new"
if [ -e "$stamp" ]; then
  changed=$(changed_headers)
  if [ -n "$changed" ]; then
    echo "${changed%%$'\n'*} has changed: rebuilding $folder"
    ninja -C "$folder" -t clean >/dev/null
  fi
fi
mv "$stamp.new" "$stamp"
