#!/bin/bash
# Installs what a command needs, and starts its jobs. tests/runner/plan.mjs lists them. The jobs
# that are no tests are the stages below.
# usage: scripts/test.sh [test|test-all|check|all]   `all` is `test-all` and `check`
#        scripts/test.sh --stage NAME [TARGET ...]
set -euo pipefail
cd "$(dirname "$0")/.."

stage_format() {
  scripts/lint/format.sh --check
}

stage_lint() {
  scripts/lint/lint.sh --new
}

# What the JavaScript tests start. The C++ tests compile while those run.
stage_programs() {
  scripts/build.sh release programs bad_names failing_disk bad_machine slow_disk failing_services
}

stage_build_unit() {
  scripts/build.sh release jindou-vectors "$@"
}

stage_build() {
  scripts/build.sh release
}

stage_build_asan() {
  scripts/build.sh asan "$@"
}

stage_vectors() {
  build/bin/jindou-vectors tests/golden/golden-vectors.json
}

# What the JavaScript tests need besides the programs.
stage_prepare_clients() {
  local pages
  pages=$(dirname "${JINDOU_BIN_DIR:-build/bin}")/share/jindou
  scripts/build/npm-install.sh sdk
  scripts/build-demo.sh "$pages/demo"
  scripts/build-console.sh "$pages/console"
  node sdk/server/tools/bundle.mjs
  scripts/build/npm-install.sh examples/marketplace
  scripts/build/npm-install.sh examples/support --omit=dev
  scripts/build/npm-install.sh examples/token-signer --omit=dev
  scripts/build/npm-install.sh tests/e2e
  scripts/build/python-install.sh
  scripts/checks/fcm-schema.sh >/dev/null
}

# The unit tests of the client import its compiled modules.
stage_build_client() {
  npm run --silent --prefix sdk/client build
}

# The JavaScript tests of the packages and of tests/e2e, for the long checks with other programs.
stage_clients() {
  stage_prepare_clients
  (cd sdk && npm test)
  node tests/runner/run.mjs tests/e2e
}

# All suites with the sanitizers. Each part is also a stage, and runs even if an earlier part
# has failed.
stage_sanitize() {
  local part code=0
  build_sanitize
  for part in unit e2e clients; do
    scripts/test.sh --stage "sanitize_$part" || code=1
  done
  return "$code"
}

build_sanitize() {
  scripts/install.sh test
  scripts/build.sh sanitize
}

stage_sanitize_unit() {
  build_sanitize
  ctest --test-dir build/sanitize --output-on-failure -L unit -E '^mutants$' -j "$(nproc)"
}

stage_sanitize_e2e() {
  build_sanitize
  ctest --test-dir build/sanitize --output-on-failure -L e2e
}

stage_sanitize_clients() {
  build_sanitize
  # The quarantine would take the memory that one test watches.
  export ASAN_OPTIONS=quarantine_size_mb=16 JINDOU_BIN_DIR=$PWD/build/sanitize/bin
  # These nodes compute more than they wait.
  TEST_LANES=${TEST_LANES:-$(($(nproc) + 1))} TEST_HANG_SECONDS=1200 stage_clients
}

# No job may do this: apt runs only once at a time, asks for a password, and can replace the
# headers of the system. The development tools of a project replace the packages that a test uses.
install_checkers() {
  scripts/install.sh sanitizers
  scripts/install.sh lint
  scripts/build/npm-install.sh apps/console
  scripts/build/npm-install.sh examples/support
}

command=${1:-test}
case $command in
  --stage) "stage_$2" "${@:3}" ;;
  test | test-all | check | all)
    scripts/install.sh test
    [[ $command = test* ]] || install_checkers
    rm -rf build/logs
    mkdir -p build/logs
    exec node tests/runner/run.mjs --command="$command"
    ;;
  *) sed -n 's/^# \(usage\|       scripts\)/\1/p' scripts/test.sh >&2 && exit 2 ;;
esac
