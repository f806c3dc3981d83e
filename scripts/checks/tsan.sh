#!/bin/bash
# Runs a node and a cluster with ThreadSanitizer under the product's load, and fails on any report.
# The nodes are several times slower than usual, so they need two cores that are nearly idle.
# usage: scripts/checks/tsan.sh [flags of node --test]
#        LOAD_SECONDS=40  how long the node is under load. The cluster gets twice that
#        APPLIERS=4       the appliers of each node, 1 or 4
#        JINDOU_BIN_DIR   takes jindou-bench and jindou-shell from there, and does not build them
set -euo pipefail
cd "$(dirname "$0")/../.."

folder=$PWD/build/tsan

# Downloads CAF's original tarball from the mirror that has libcaf-dev. apt gets its own list of
# sources and its own state, so the machine's set-up stays as it is.
fetch_caf() {
  local work=$folder/apt mirror place
  read -r mirror place _ < <(apt-cache madison libcaf-dev | cut -d'|' -f3) ||
    { echo "tsan.sh: apt does not know libcaf-dev. Run apt-get update." >&2 && exit 1; }
  rm -rf "$work"
  mkdir -p "$work"/{lists/partial,parts,source}
  echo "deb-src $mirror ${place%/*} ${place##*/}" >"$work/sources.list"
  local apt=(apt-get -qq -o "Dir::Etc::SourceList=$work/sources.list"
    -o "Dir::Etc::SourceParts=$work/parts" -o "Dir::State::Lists=$work/lists"
    -o "Dir::Cache=$work" -o "APT::Sandbox::User=$(id -un)")
  "${apt[@]}" update --error-on=any
  (cd "$work" && "${apt[@]}" source --download-only --tar-only actor-framework)
  tar -xf "$work"/actor-framework_0.17.6.orig.tar.* -C "$work/source" --strip-components=1
  mv "$work/source" "$folder/caf-source"
  rm -r "$work"
}

for x in build test tsan; do
  scripts/install.sh "$x"
done
scripts/build/npm-install.sh tests/e2e
[ -d "$folder/caf-source" ] || fetch_caf
[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh release jindou-bench jindou-shell
scripts/build.sh tsan

rm -rf "$folder/reports"
mkdir "$folder/reports"
timeout --foreground $((1200 + 3 * ${LOAD_SECONDS:-40})) \
  node "$@" tests/races/races.test.mjs
