#!/bin/bash
# Everything that must pass before a change lands.
# usage: scripts/test.sh [stage ...]   (default: all, in this order)
set -euo pipefail
cd "$(dirname "$0")/.."

all_stages="install format build tidy unit e2e clients cluster lint asan"
# Decoders and whatever shares memory between threads: those marked SANITIZED in
# tests/CMakeLists.txt. `make sanitize` runs the others too, and real processes.
asan_tests=${ASAN_TESTS:-messages actors}
logs=build/logs

stage_install() {
  scripts/install.sh test
}

stage_format() {
  scripts/format.sh --check
}

stage_tidy() {
  scripts/build.sh release test_tidy
  build/tests/test_tidy --gtest_brief=1
}

stage_build() {
  scripts/build.sh release
}

stage_unit() {
  ctest --test-dir build -L unit -j "$(nproc)" --output-on-failure
}

stage_lint() {
  scripts/lint.sh --new
}

build_asan() {
  # shellcheck disable=SC2046,SC2001 # a list of words
  scripts/build.sh asan $(echo " $asan_tests" | sed 's/ / test_/g')
}

# Unit tests with AddressSanitizer and UndefinedBehaviorSanitizer.
stage_asan() {
  build_asan
  ctest --test-dir build/asan -R "^(${asan_tests// /|})" \
    --output-on-failure -j "$(nproc)"
}

# Against the programs of the build folder $1, for at most $2 seconds.
run_clients() {
  scripts/npm-install.sh apps
  scripts/build-demo.sh "$1/share/jindou/demo"
  scripts/build-console.sh "$1/share/jindou/console"
  (cd apps && npm test)
  scripts/npm-install.sh examples/marketplace
  scripts/npm-install.sh tests/e2e
  scripts/fcm-schema.sh >/dev/null
  (cd tests/e2e && timeout "$2" npm test)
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
  ctest --test-dir build/sanitize -L unit -E '^mutants$' -j "$(nproc)" --output-on-failure
}

stage_sanitize_e2e() {
  build_sanitize
  ctest --test-dir build/sanitize -L e2e --output-on-failure
}

stage_sanitize_clients() {
  build_sanitize
  # The quarantine would take the memory that one test watches.
  export ASAN_OPTIONS=quarantine_size_mb=16 JINDOU_BIN_DIR=$PWD/build/sanitize/bin
  run_clients build/sanitize 3600
}

# Real processes: what a node promises, and what it keeps after a SIGKILL.
stage_e2e() {
  ctest --test-dir build -L e2e --output-on-failure
}

# Clients that share no code with the server, in Node.js and a browser.
stage_clients() {
  run_clients "$(dirname "${JINDOU_BIN_DIR:-build/bin}")" 3600
}

# Real clusters through each kind of failure, once, through member changes, and
# against models of who may read, and of edits, deletions, erasure and search.
# These tests mostly wait, so two lists of them run at the same time.
stage_cluster() {
  local code=0
  mkdir -p "$logs"
  {
    timeout 1200 node --test tests/cluster/clocks.test.mjs
    timeout 1200 node --test tests/cluster/members.test.mjs
    JINDOU_SEED=${JINDOU_SEED:-24} timeout 1200 node --test tests/cluster/model.test.mjs
  } >"$logs/cluster-second.log" 2>&1 &
  timeout 1200 node --test tests/access/access.test.mjs || code=1
  timeout 1200 node --test --test-concurrency=2 \
    tests/cluster/{files,campaign,failover,clock_jump}.test.mjs || code=1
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
  for name in unit asan sanitize e2e; do
    grep -hE 'tests passed|tests failed|No tests' "$logs/$name.log" 2>/dev/null |
      sed "s/^/$name: /" || true
  done
}

# Most stages wait more than they work. What they leave of one core compiles the
# tests with sanitizers, and later runs the linters.
declare -A behind=()
start_behind() {
  local name=$1
  shift
  set -m # a process group of its own, so that all of it can be ended
  JINDOU_JOBS=1 nice -n 19 scripts/test.sh "$@" >"$logs/$name-behind.log" 2>&1 &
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
  rm -f "$logs"/*
  local name stages=${*:-$all_stages}
  for name in $stages; do
    if [ "$name" = tidy ] && [[ $stages = *asan* ]]; then
      start_behind asan --asan-build
    elif [ "$name" = cluster ] && [[ $stages = *cluster*lint* ]]; then
      start_behind lint --stage lint
    fi
    # After a failure behind, the stage repeats the work and says why.
    if await_behind "$name" && [ "$name" = lint ]; then
      echo "lint: ok, beside the stage cluster" | tee -a "$logs/stages"
      continue
    fi
    if ! run_stage "$name"; then
      summary
      echo "make test: FAILED in stage $name (log: $logs/$name.log)"
      exit 1
    fi
  done
  summary
}

if [ "${1:-}" = --stage ]; then
  "stage_$2"
elif [ "${1:-}" = --asan-build ]; then
  build_asan
else
  main "$@"
fi
