#!/bin/bash
# Prints the path of Google's description of the FCM API, against which a test checks the
# node's requests. The first call takes it out of Google's Python client (17 MB).
# usage: scripts/checks/fcm-schema.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

version=2.205.0
sha256=3cad740c3a553f45feee33fdc10e1edc7d9e91f75ad4f9a617311636224cedbb
schema=$PWD/build/fcm-schema/$version.json

if [ ! -s "$schema" ]; then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  echo "google-api-python-client==$version --hash=sha256:$sha256" >"$work/requirements.txt"
  python3 -m pip download --quiet --disable-pip-version-check --no-deps --only-binary=:all: \
    --dest "$work" -r "$work/requirements.txt" >&2
  python3 -c '
import sys, zipfile
wheel = zipfile.ZipFile(sys.argv[1])
sys.stdout.buffer.write(wheel.read("googleapiclient/discovery_cache/documents/fcm.v1.json"))
' "$work"/*.whl >"$work/schema.json"
  mkdir -p "$(dirname "$schema")"
  mv "$work/schema.json" "$schema"
fi
echo "$schema"
