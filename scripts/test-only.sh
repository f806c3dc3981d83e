#!/bin/bash
# Builds and runs the tests of some files, folders or subjects. A subject selects each test file
# that has it in its path. A file of the product stands for its name as a subject.
# usage: scripts/test-only.sh FILE|FOLDER|SUBJECT ... [--name=JAVASCRIPT_TEST ...]
#        PRESET=dev                the build of the C++ tests; by default release
#        JINDOU_BIN_DIR=directory  the JavaScript tests use these programs, and build none
set -euo pipefail
cd "$(dirname "$0")/.."

preset=${PRESET:-release}
[ "$preset" = release ] && folder=build || folder=build/$preset

# Prints the test files of `make test-all`.
all_files() {
  git ls-files --cached --others --exclude-standard 'tests/*_test.cpp' \
    tests/{e2e,access,cluster}'/*.test.mjs' 'sdk/*/test/*.test.mjs' |
    grep -vE '^tests/cluster/(broken|upgrade)\.'
}

files_of() {
  local word=${1#"$PWD"/}
  word=${word#./}
  if [[ -f $word && ($word = *_test.cpp || $word = *.test.mjs) ]]; then
    echo "$word"
    return
  fi
  [ ! -f "$word" ] || word=$(basename "${word%.*}")
  all_files | grep -F -- "$word" || {
    echo "test-only.sh: no test file has \"$word\" in its path" >&2
    return 2
  }
}

# The folder below tests/unit, or else below tests, names the program.
program_of() {
  sed -E 's|^tests/(unit/)?([^/]+)/.*|test_\2|' <<<"$1"
}

# Prints the gtest filter for the tests in the given files, also for those with parameters.
filter_of() {
  cat "$@" | tr -d ' \n' | grep -oE 'TEST(_[FP])?\(\w+,\w+' |
    sed -E 's|^TEST_P\((\w+),(\w+)|*/\1.\2/*|; s|^TEST(_F)?\((\w+),|\2.|' | paste -sd :
}

run_cpp() {
  local file program code=0
  local -A sources
  for file; do
    sources[$(program_of "$file")]+=" $file"
  done
  # The tests in `e2e` start the programs.
  scripts/build.sh "$preset" "${!sources[@]}" ${sources[test_e2e]:+programs} || return
  for program in "${!sources[@]}"; do
    # shellcheck disable=SC2086 # a list of words
    timeout --foreground 1800 "$folder/tests/$program" \
      --gtest_filter="$(filter_of ${sources[$program]})" || code=1
  done
  return "$code"
}

run_javascript() {
  if [[ " $*" = *" tests/"* ]]; then
    scripts/install.sh test || return
    [ -n "${JINDOU_BIN_DIR:-}" ] || scripts/test.sh --stage programs || return
    scripts/test.sh --stage prepare_clients || return
  fi
  if [[ " $*" = *" sdk/"* ]]; then
    scripts/build/npm-install.sh sdk || return
  fi
  if [[ " $*" = *" sdk/client/"* ]]; then
    scripts/test.sh --stage build_client || return
  fi
  node tests/runner/run.mjs "${names[@]}" "$@"
}

names=() files=
for word; do
  if [[ $word = --name=* ]]; then
    names+=("$word")
  else
    files+=$(files_of "$word")$'\n'
  fi
done
[ -n "$files" ] || { sed -n 's/^# usage/usage/p' scripts/test-only.sh >&2 && exit 2; }
mapfile -t cpp < <(grep '\.cpp$' <<<"$files" | sort -u)
mapfile -t javascript < <(grep '\.mjs$' <<<"$files" | sort -u)

failed=
[ "${#cpp[@]}" = 0 ] || run_cpp "${cpp[@]}" || failed=C++
[ "${#javascript[@]}" = 0 ] || run_javascript "${javascript[@]}" || exit 1
[ -z "$failed" ] || { echo "test-only.sh: the C++ tests have FAILED" >&2 && exit 1; }
