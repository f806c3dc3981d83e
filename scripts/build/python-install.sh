#!/bin/bash
# Makes a virtual environment of Python with the packages of a file, unless it is up to date.
# usage: scripts/build/python-install.sh [folder requirements]
#        The default is build/python with tests/requirements.txt, for the tests and the linters.
set -euo pipefail
cd "$(dirname "$0")/../.."

venv=${1:-build/python}
requirements=${2:-tests/requirements.txt}

# An installation begins by emptying the folder, so it waits here for another one.
exec 9<"$requirements"
flock 9

# The programs of an environment contain its path, so it does not survive a move.
wanted=$(pwd -P && python3 -VV && cat "$requirements")
if [ ! -x "$venv/bin/python" ] || ! cmp -s - "$venv/installed" <<<"$wanted"; then
  python3 -m venv --clear "$venv"
  "$venv/bin/python" -m pip install --quiet --disable-pip-version-check --only-binary=:all: \
    -r "$requirements" >&2
  echo "$wanted" >"$venv/installed"
fi
