#!/bin/bash
# Packs the npm packages, the Python wheel and the hosts for apps into a folder, and prints its
# path. It skips each package that is up to date.
# usage: scripts/build/build-libraries.sh [folder [name ...]]   A name is a folder of sdk.
set -euo pipefail
cd "$(dirname "$0")/../.."

to=$(realpath -m "${1:-build/share/jindou/libraries}")
declare -A file_of=(
  [adapter]='jindou-adapter-*.tgz'
  [element]='jindou-element-*.tgz'
  [client]='jindou-client-*.tgz'
  [react-native]='jindou-react-native-*.tgz'
  [server]='jindou-server-*.tgz'
  [python]='jindou-*.whl'
)
names=("${@:2}")
[ $# -gt 1 ] || names=("${!file_of[@]}" hosts)

# Three packages contain the client. The one for React Native also has names of the element.
is_current() {
  local packed sources=("sdk/$1"/*)
  [ "$1" != react-native ] || sources+=(sdk/element/src)
  packed=$(find "$to" -name "${file_of[$1]}" -print -quit)
  [ -n "$packed" ] && [ -z "$(find "${sources[@]}" sdk/client/{src,jindou-push.js} sdk/*.json \
    sdk/commonjs-types.mjs scripts/build/build-libraries.sh \( -name build -o -name __pycache__ \) -prune \
    -o -newer "$packed" -print -quit)" ]
}

pack() {
  if [ "$1" = python ]; then
    # The build of the image has only Debian's Python. flit only copies the sources, so that will do.
    /usr/bin/python3 -m flit_core.wheel --outdir "$to" sdk/python
    # flit renames a temporary file, which only its owner can read.
    chmod 644 "$to"/jindou-*.whl
  else
    scripts/build/npm-install.sh sdk
    (cd "sdk/$1" && npm pack --loglevel=warn --ignore-scripts=false --pack-destination "$to")
  fi
}

# npm builds a package in its source folder, so two calls must not run at the same time.
exec 8<scripts/build/build-libraries.sh
flock 8
mkdir -p "$to"
for name in "${names[@]}"; do
  if [ "$name" = hosts ]; then
    cp -u sdk/hosts/*.{kt,swift,dart} "$to"
  elif ! is_current "$name"; then
    find "$to" -name "${file_of[$name]}" -delete # It can have an earlier version.
    pack "$name" >&2
  fi
done
echo "$to"
