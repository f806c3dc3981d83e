#!/bin/bash
# Builds release targets and the web console. The console needs npm and its registry,
# so it is made while the C++ code compiles. If it fails, the script prints a warning.
# With --require-console, it fails instead.
# usage: scripts/build-with-console.sh [--require-console] [target...]
set -euo pipefail
cd "$(dirname "$0")/.."

required=
if [ "${1:-}" = --require-console ]; then
  required=1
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
  if [ -n "$required" ]; then
    scripts/build-console.sh
  else # A registry that does not respond must not delay the node for minutes.
    npm_config_fetch_retries=0 timeout 60 scripts/build-console.sh
  fi
}

mkdir -p build
build_console >build/console.log 2>&1 &
console=$!
code=0
scripts/build.sh release "$@" || code=$?
if ! wait "$console"; then
  tail -n 20 build/console.log >&2
  echo "Cannot build the web console. See build/console.log." >&2
  [ -z "$required" ] || exit 1
  echo "Warning: continuing without it. To try again, run scripts/build-console.sh." >&2
fi
exit "$code"
