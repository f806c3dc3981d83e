#!/bin/bash
# Builds release targets and the web console. The console needs npm and its registry,
# so it is made while the C++ code compiles. If it fails, the script prints a warning.
# With --package, it uses the preset `package`, and fails without the console.
# usage: scripts/build-with-console.sh [--package] [target...]
set -euo pipefail
cd "$(dirname "$0")/.."

preset=release
if [ "${1:-}" = --package ]; then
  preset=package
  shift
fi

scripts/install.sh build # first, because apt runs only once at a time
# A prompt for the password would get lost in the output of the compiler.
if ! command -v npm >/dev/null && [ "$(id -u)" != 0 ]; then
  echo "The web console needs npm, which is installed with sudo."
  sudo -v || true
fi

build_console() {
  scripts/install.sh console || return
  if [ "$preset" = package ]; then
    scripts/build-console.sh build/package/share/jindou/console
  else # A registry that does not respond must not delay the node for minutes.
    npm_config_fetch_retries=0 timeout 60 scripts/build-console.sh
  fi
}

mkdir -p build
build_console >build/console.log 2>&1 &
console=$!
code=0
scripts/build.sh "$preset" "$@" || code=$?
if ! wait "$console"; then
  tail -n 20 build/console.log >&2
  echo "Cannot build the web console. See build/console.log." >&2
  [ "$preset" != package ] || exit 1
  echo "Warning: continuing without it. To try again, run scripts/build-console.sh." >&2
fi
exit "$code"
