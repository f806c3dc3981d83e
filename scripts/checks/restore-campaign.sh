#!/bin/bash
# Restores random moments of a load, and compares each with a model. The steps are in
# tests/e2e/storage/restore_campaign.test.mjs, and those of `faults` in restore_campaign_faults.test.mjs.
# usage: scripts/checks/restore-campaign.sh [SETUP...]   (default: all)
#        local    a single node and its backup.dir
#        bucket   a single node and a stand-in bucket with outages
#        upgrade  the same, beginning with the previous release
#        cluster  a cluster of the previous release, one of whose members writes to SeaweedFS.
#                 It needs `weed` in PATH.
#        faults   a node and a cluster with empty starts, old disk images, a spare machine, wrong clocks,
#                 absent members, a lost majority, and lost and damaged objects
#        ROUNDS=3                  how often each of these faults happens
#        STEPS=600 MOMENTS=25      the changes and the restores of each run
#        OLD=directory             use these programs of a release instead of its package
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

[ $# != 0 ] || set -- local bucket upgrade cluster faults
scripts/install.sh test
scripts/build/npm-install.sh tests/e2e
[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh release jindou-node jindou-shell bad_machine
if [ -z "${OLD:-}" ] && [[ "$*" =~ upgrade|cluster ]]; then
  package=$(scripts/release/release-package.sh)
  rm -rf build/restore-campaign
  mkdir -p build
  dpkg-deb --extract "$package" build/restore-campaign
  OLD=build/restore-campaign/usr/bin
fi

for setup in "$@"; do
  file=tests/e2e/storage/restore_campaign.test.mjs
  case $setup in
    local) with=() ;;
    bucket) with=(JINDOU_RESTORE_BUCKET=stand-in) ;;
    upgrade) with=(JINDOU_RESTORE_BUCKET=stand-in JINDOU_RESTORE_OLD="$(realpath "$OLD")") ;;
    cluster) with=(JINDOU_RESTORE_BUCKET=weed JINDOU_RESTORE_OLD="$(realpath "$OLD")" JINDOU_RESTORE_NODES=3) ;;
    faults) with=(JINDOU_RESTORE_ROUNDS="${ROUNDS:-3}") file=tests/e2e/storage/restore_campaign_faults.test.mjs ;;
    *) echo "restore-campaign.sh: there is no setup $setup" >&2 && exit 2 ;;
  esac
  echo "== $setup"
  env "${with[@]}" JINDOU_RESTORE_STEPS="${STEPS:-600}" JINDOU_RESTORE_MOMENTS="${MOMENTS:-25}" \
    timeout 1800 node "$file"
done
