#!/bin/bash
# Updates FOLDER/edited-sources, the list of C++ sources that are compiled outside their unity unit
# (cmake/units.cmake). A source enters the list when git shows it as changed. It stays for a day
# after its last edit, because each change of the list compiles a whole unit again.
# usage: scripts/build/edited-sources.sh FOLDER   (in the root of the source tree)
set -euo pipefail

list=$1/edited-sources
# Each source on the list adds some seconds to a build after a change of a common header.
most=64

# Prints nothing without git, as in a container build.
changed_sources() {
  git -c core.quotePath=false diff --name-only --relative HEAD -- '*.cpp' 2>/dev/null || true
  git -c core.quotePath=false ls-files --others --exclude-standard -- '*.cpp' 2>/dev/null || true
}

newest() {
  local file
  while read -r file; do
    [ ! -f "$file" ] || find "$file" -mtime -1 -printf '%T@ %p\n'
  done | sort -rn | awk -v most="$most" 'NR <= most' | cut -d ' ' -f 2-
}

touch -a "$list"
sources=$({ cat "$list" && changed_sources; } | sort -u | newest | sort)
# CMake runs again when the file is written.
[ "$sources" = "$(cat "$list")" ] || echo "$sources" >"$list"
