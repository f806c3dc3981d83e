# shellcheck shell=bash
# Sourced by the benchmarks. Builds the fully optimised programs, which are those of
# the package and the images, and sets $bin to their folder. If JINDOU_BIN_DIR is
# set, it uses the programs there and builds nothing.
if [ -z "${JINDOU_BIN_DIR:-}" ]; then
  scripts/install.sh test >&2 # for Node.js
  scripts/build.sh package jindou-node jindou-bench jindou-shell slow_disk slow_cores >&2
  export JINDOU_BIN_DIR=$PWD/build/package/bin
fi
# shellcheck disable=SC2034 # used by the benchmarks
bin=$JINDOU_BIN_DIR
