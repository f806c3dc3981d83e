#!/bin/bash
# Everything that must pass before a change lands.
# usage: scripts/test.sh [test|check|all]   the stages of `make test`, of `make check`, or of both
#        scripts/test.sh stage ...
set -euo pipefail
cd "$(dirname "$0")/.."

declare -A stages_of=(
  [test]="install programs tidy clients cluster build unit e2e"
  [check]="install install_sanitizers format lint asan"
  [all]="install install_sanitizers format programs tidy clients cluster build unit e2e lint asan"
)
# Decoders and whatever shares memory between threads. `make sanitize` runs the other
# tests too, and real processes.
asan_tests=${ASAN_TESTS:-messages actors}
logs=build/logs

# Runs ctest in the build folder $1, and says how to repeat the tests that fail.
run_ctest() {
  local output code=0
  output=$(mktemp)
  ctest --test-dir "$@" --output-on-failure | tee "$output" || code=1
  [ "$code" = 0 ] || node tests/runner/gtest_failures.mjs "$1" <"$output"
  rm -f "$output"
  return "$code"
}

# The same for the program test_$1, with further arguments.
run_gtest() {
  local output
  if output=$(timeout --foreground 1800 "build/tests/test_$1" "${@:2}" 2>&1); then
    tail -n 2 <<<"$output"
    return
  fi
  echo "$output"
  node tests/runner/gtest_failures.mjs build "$1" <<<"$output"
  return 1
}

stage_install() {
  scripts/install.sh test
}

# It comes before all builds, because it can replace headers of the system.
stage_install_sanitizers() {
  scripts/install.sh sanitizers
}

stage_format() {
  scripts/lint/format.sh --check
}

stage_tidy() {
  scripts/build.sh release test_tidy
  run_gtest tidy --gtest_brief=1
}

# What the JavaScript tests start. The C++ tests compile while those run.
stage_programs() {
  scripts/build.sh release programs bad_names failing_disk bad_machine slow_disk failing_services
}

stage_build() {
  scripts/build.sh release
}

stage_unit() {
  run_ctest build -L unit -j "$(nproc)"
}

stage_lint() {
  scripts/lint/lint.sh --new
}

stage_build_asan() {
  # shellcheck disable=SC2046,SC2001 # a list of words
  scripts/build.sh asan $(echo " $asan_tests" | sed 's/ / test_/g')
}

# Unit tests with AddressSanitizer and UndefinedBehaviorSanitizer.
stage_asan() {
  stage_build_asan
  run_ctest build/asan -R "^(${asan_tests// /|})" -j "$(nproc)"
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
  scripts/checks/fcm-schema.sh >/dev/null
}

# All suites with the sanitizers, beyond the gate. Each part is also a stage, and
# runs even if an earlier part has failed.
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
  run_ctest build/sanitize -L unit -E '^mutants$' -j "$(nproc)"
}

stage_sanitize_e2e() {
  build_sanitize
  run_ctest build/sanitize -L e2e
}

stage_sanitize_clients() {
  build_sanitize
  # The quarantine would take the memory that one test watches.
  export ASAN_OPTIONS=quarantine_size_mb=16 JINDOU_BIN_DIR=$PWD/build/sanitize/bin
  # These nodes compute more than they wait.
  TEST_LANES=${TEST_LANES:-$(nproc)} TEST_HANG_SECONDS=1200 stage_clients
}

# Real processes: what a node promises, and what it keeps after a SIGKILL.
stage_e2e() {
  run_ctest build -L e2e
}

# Clients that share no code with the server, in Node.js and a browser.
stage_clients() {
  stage_prepare_clients
  (cd sdk && npm test)
  node tests/runner/run.mjs tests/e2e
}

# Real clusters through each kind of failure, once, through member changes, and
# against models of who may read, and of edits, deletions, erasure and search.
# These tests mostly wait, so two lists of them run at the same time.
stage_cluster() {
  local code=0
  # One of these tests can last several minutes.
  export TEST_HANG_SECONDS=${TEST_HANG_SECONDS:-1200}
  mkdir -p "$logs"
  {
    TEST_LANES=1 node tests/runner/run.mjs tests/cluster/{clocks,members}.test.mjs
    JINDOU_SEED=${JINDOU_SEED:-24} node tests/runner/run.mjs tests/cluster/model.test.mjs
  } >"$logs/cluster-second.log" 2>&1 &
  node tests/runner/run.mjs tests/access/access.test.mjs || code=1
  TEST_LANES=2 node tests/runner/run.mjs \
    tests/cluster/{files,campaign,failover,clock_jump,clock_ahead_files}.test.mjs || code=1
  wait $! || code=1
  cat "$logs/cluster-second.log"
  return "$code"
}

run_stage() {
  local name=$1 begin=$SECONDS
  echo "== $name"
  # A process of its own: `set -e` has no effect below an `if`.
  local code=0
  scripts/test.sh --stage "$name" 2>&1 | tee "$logs/$name.log" || code=1
  local line="$name: ok"
  [ "$code" = 0 ] || line="$name: FAILED"
  printf '%-20s %5d s\n' "$line" "$((SECONDS - begin))" | tee -a "$logs/stages"
  return "$code"
}

summary() {
  local name
  echo
  cat "$logs/stages"
  printf '%-20s %5d s\n' "in all" "$SECONDS"
  for name in unit asan sanitize e2e; do
    grep -hE 'tests passed|tests failed|No tests' "$logs/$name.log" 2>/dev/null |
      sed "s/^/$name: /" || true
  done
}

# The JavaScript tests wait more than they work. The time that they leave compiles the C++
# tests, and runs the linters. This starts the stage $2 for the later stage $1.
declare -A behind=()
start_behind() {
  local name=$1
  set -m # a process group of its own, so that all of it can be ended
  nice -n 19 scripts/test.sh --stage "$2" >"$logs/$name-behind.log" 2>&1 &
  behind[$name]=$!
  set +m
  trap 'kill -- "${behind[@]/#/-}" 2>/dev/null || true' EXIT
}

# Waits for the work that runs behind for a stage. Fails if there is none, or if it has failed.
await_behind() {
  local job=${behind[$1]:-}
  unset "behind[$1]"
  [ -n "$job" ] && wait "$job"
}

main() {
  mkdir -p "$logs"
  rm -rf "${logs:?}"/*
  local name stages=${stages_of[${*:-test}]:-$*}
  for name in $stages; do
    if [ "$name" = clients ]; then
      [[ $stages != *clients*build* ]] || start_behind build build
      [[ $stages != *clients*asan* ]] || JINDOU_JOBS=1 start_behind asan build_asan
    elif [ "$name" = cluster ] && [[ $stages = *cluster*lint* ]]; then
      JINDOU_JOBS=1 start_behind lint lint
    fi
    # After a failure behind, the stage repeats the work and says why.
    if await_behind "$name" && [ "$name" = lint ]; then
      echo "lint: ok, beside the stage cluster" | tee -a "$logs/stages"
      continue
    fi
    if ! run_stage "$name"; then
      summary
      echo "FAILED in stage $name (log: $logs/$name.log)"
      grep -aE '^(Logs|Repeat): ' "$logs/$name.log" || echo "Repeat: scripts/test.sh $name"
      exit 1
    fi
  done
  summary
}

if [ "${1:-}" = --stage ]; then
  "stage_$2"
else
  main "$@"
fi
