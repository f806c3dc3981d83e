#!/bin/bash
# Makes the Debian package build/package/jindou_VERSION_ARCH.deb.
# usage: scripts/release/deb.sh [version]     (default: that of CMakeLists.txt)
set -euo pipefail
cd "$(dirname "$0")/../.."

scripts/install.sh package >&2
scripts/build/build-with-console.sh --package programs >&2
if ! (cd build/package && fakeroot cpack -G DEB ${1:+-D CPACK_PACKAGE_VERSION="$1"}) \
  >build/package.log 2>&1; then
  cat build/package.log >&2
  exit 1
fi
ls -t build/package/jindou_*.deb | head -n 1
