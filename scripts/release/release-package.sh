#!/bin/bash
# Prints the path of the Debian package of a release. Only the first call builds it.
# usage: scripts/release/release-package.sh [version]   (default: the previous release)
#        RELEASES=directory  where the packages are kept (default: ~/.cache/jindou/releases,
#                            which outlasts a clone). A package that you put there as
#                            jindou-VERSION.deb is not built.
set -euo pipefail
cd "$(dirname "$0")/../.."

version=$(scripts/release/export-release.sh --version "${1:-}")
package=$(realpath -m "${RELEASES:-${XDG_CACHE_HOME:-$HOME/.cache}/jindou/releases}/jindou-$version.deb")
if [ ! -f "$package" ]; then
  sources=$(scripts/release/export-release.sh "$version")
  # The releases up to 0.7.0 have this script in another folder. The first ones take the default
  # compiler, and its warnings stop their build if it is newer than Debian's.
  built=$(CXX=g++-12 "$(find "$sources/scripts" -name deb.sh)")
  mkdir -p "${package%/*}"
  # A move to another file system is not atomic.
  mv "$sources/$built" "$package.part"
  mv "$package.part" "$package"
fi
found=$(dpkg-deb --field "$package" Version)
[ "$found" = "$version" ] || { echo "$package has version $found, not $version" >&2 && exit 1; }
echo "$package"
