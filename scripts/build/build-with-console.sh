#!/bin/bash
# Builds release targets, the web console and the chat page. Those two need npm and its
# registry, so they are made while the C++ code compiles. If that fails, the script prints
# a warning. With --package or --arm64, it uses that preset, also packs the libraries, and
# fails without any of them.
# usage: scripts/build/build-with-console.sh [--package|--arm64] [target...]
set -euo pipefail
cd "$(dirname "$0")/../.."

preset=release
if [[ ${1:-} = --package || ${1:-} = --arm64 ]]; then
  preset=${1#--}
  shift
fi

scripts/install.sh build # first, because apt runs only once at a time
[ "$preset" != arm64 ] || scripts/install.sh arm64
# A prompt for the password would get lost in the output of the compiler.
if ! command -v pigz >/dev/null && [ "$(id -u)" != 0 ]; then
  echo "The web console and the chat page need pigz, which is installed with sudo."
  sudo -v || true
fi

build_console() {
  scripts/install.sh console || return
  local name
  for name in demo console; do
    if [ "$preset" != release ]; then
      "scripts/build-$name.sh" "build/$preset/share/jindou/$name" || return
    else # A registry that does not respond must not delay the node for minutes.
      npm_config_fetch_retries=0 timeout 60 "scripts/build-$name.sh" || return
    fi
  done
  if [ "$preset" != release ]; then
    scripts/install.sh libraries && scripts/build/build-libraries.sh "build/$preset/share/jindou/libraries"
  else
    node sdk/server/tools/bundle.mjs # The examples import it.
  fi
}

mkdir -p build
build_console >build/console.log 2>&1 &
console=$!
code=0
scripts/build.sh "$preset" "$@" || code=$?
if ! wait "$console"; then
  tail -n 20 build/console.log >&2
  echo "Cannot build the chat page, the web console or a library. See build/console.log." >&2
  [ "$preset" = release ] || exit 1
  echo "Warning: continuing without it. To try again, repeat this command." >&2
fi
exit "$code"
