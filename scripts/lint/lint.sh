#!/bin/bash
# Checks the files that came after the first release: clang-tidy for C++, ESLint
# for JavaScript, tsc and ESLint for TypeScript, flake8 and mypy for Python, shellcheck
# for scripts. Older ones stay as they are, under new names, too.
# C++ sources are checked in batches, and those with a finding again alone. That takes
# some 15 s of a core, so those found good are noted by their content in scripts/lint/linted:
# commit it with them. It also checks that each changed source compiles alone, which
# batches do not show, and that GCC compiles it without a warning.
# usage: scripts/lint/lint.sh [--new|--all]
#        --new         compiles nothing alone, and runs clang-tidy and GCC for at most ten minutes each
#        --all         compiles every source alone, and with GCC
#        SINCE=commit  where the change begins; by default at the upstream branch, or at main
#        CI=true       GCC takes the sources of the latest commits, for at most 150 s
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/lint/new-files.sh
noted=scripts/lint/linted
[ "${1:-}" = --new ] && seconds=600 || seconds=86400

# The linters run faster with jemalloc and huge pages, as the compiler does.
with_jemalloc() {
  LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always "$@"
}

# On JavaScript, ESLint ends before the optimising compiler of Node.js has paid for itself.
short_node=(node --no-opt --max-semi-space-size=64)

# A header is looked at with its source; one without gets a turn of its own.
sources_of() {
  awk '{ file[NR] = $0; there[$0] }
    END { for (i = 1; i <= NR; ++i) {
      source = file[i]
      sub(/hpp$/, "cpp", source)
      if (source ~ /cpp$/ && (source == file[i] || !(source in there)))
        print file[i]
    } }' "$1"
}

# -Wshadow is the one warning that builds in batches cannot give. libstdc++ 12 has no std::print.
with_tidy() {
  with_jemalloc "$@" clang-tidy-22 --extra-arg=-Wno-everything --checks=-modernize-use-std-print \
    --extra-arg=-Wshadow --quiet --exclude-header-filter="$older_headers" "${tidy_more[@]}"
}

tidy() {
  local tidy_more=(-p build/lint "$1")
  with_tidy 2>/dev/null
}

# Notes those of the files on standard input that pass in a batch.
tidy_in_batches() {
  local tidy_more=() due=build/lint/due
  with_sums tidy | not_in "$noted" >"$due"
  with_tidy timeout "$seconds" scripts/lint/lint-batches.py build/lint "$(scripts/build/jobs.sh)" \
    <"$due" >>"$noted"
}

# Compiles source $1 as the preset `dev` does, but generates no code. The precompiled
# headers of that preset halve the time, and contain no header of this project.
alone() (
  command=$(python3 -c '
import json, sys
entries = json.load(open("build/dev/compile_commands.json"))
print(next(x["command"] for x in entries if x["file"] == sys.argv[1]))' "$PWD/$1") &&
    cd build/dev && with_jemalloc sh -c "$command -fsyntax-only"
)

# Prints "checksum file" for each file on standard input. The checksum covers a source
# and its header. It ignores lines that hold only a comment, so that rewording one needs
# no new check. If $1 is `tidy`, it also ignores the paths of the project's headers, so that
# a move needs none. One process reads all files, because there are more than a thousand.
with_sums() {
  python3 -c '
import hashlib, pathlib, sys
ignored = (b"//", b"#include \"") if sys.argv[1] == "tidy" else b"//"
for name in sys.stdin.read().splitlines():
    file = pathlib.Path(name)
    parts = pathlib.Path(".clang-tidy"), file.with_suffix(".cpp"), file.with_suffix(".hpp")
    text = b"".join(line for part in parts if part.exists() for line in part.open("rb")
                    if b"NOLINT" in line or not line.lstrip(b" ").startswith(ignored))
    print(hashlib.sha1(b"blob %d\0" % len(text) + text).hexdigest(), name)' "$1"
}

# Prints those lines of `with_sums` whose checksum list $1 lacks.
not_in() {
  awk 'FILENAME == ARGV[1] { good[$1]; next } !($1 in good)' "$1" -
}

# Runs check $1 on a line of `with_sums`, which is $3. Notes a good file in list $2.
check_one() {
  local sum=${3%% *} file=${3#* }
  if [ "$(date +%s)" -ge "$deadline" ]; then
    echo "$file: no time left; run make lint and commit $2" && return 1
  fi
  "$1" "$file" || { echo "$file: $1 failed" && return 1; }
  echo "$sum" >>"$2"
}

# Runs check $1 on the files on standard input, unless list $2 says that they are good
# as they are. The list then knows only these files.
check_all() {
  local code=0 sums=build/lint/sums
  touch "$2"
  with_sums "$1" >"$sums" || return 1
  not_in "$2" <"$sums" |
    xargs -r -d '\n' -n 1 -P "$(scripts/build/jobs.sh)" \
      bash -c 'check_one "$@"' - "$1" "$2" || code=1
  cut -d ' ' -f 1 "$sums" | { grep -xFf "$2" || true; } | sort -u -o "$2"
  return "$code"
}

lint_cpp() {
  deadline=$(($(date +%s) + seconds))
  # A list of the new files would be longer than an argument may be. This one cannot grow.
  older_headers="/($(older_files | grep -E '\.(hpp|def)$' | paste -sd '|'))\$"
  export deadline older_headers
  export -f with_jemalloc with_tidy tidy alone check_one
  cmake --preset lint >/dev/null || return 1
  sources_of "$1" | tidy_in_batches || return 1
  sources_of "$1" | check_all tidy "$noted"
}

# Prints the sources that the change touches, directly or through their header.
changed_sources() {
  local since=${SINCE:-}
  [ -n "$since" ] || since=$(git merge-base HEAD '@{upstream}' 2>/dev/null ||
    git merge-base HEAD main 2>/dev/null || echo HEAD)
  {
    git diff --name-only "$since" -- && git ls-files --others --exclude-standard
  } | sed -n 's/\.[ch]pp$/.cpp/p'
}

# Compiles the changed sources alone, or with --all every source.
check_each_alone() {
  local wanted='.*' good=build/lint/alone
  if [ "${1:-}" != --all ]; then
    wanted=$(changed_sources) || return 1
    [ -n "$wanted" ] || return 0
    good=build/lint/changed-alone
  fi
  scripts/build.sh dev jindou_product_headers jindou_test_headers >/dev/null || return 1
  sed -n "s|^ *\"file\": \"$PWD/\([^\"]*\)\".*|\1|p" build/dev/compile_commands.json |
    grep -v '^build/' | { grep -xf <(echo "$wanted") || true; } | sort -u | check_all alone "$good"
}

# Prints the sources that were touched within a day before the last commit, the latest first.
recent_sources() {
  git log --since="@$(($(git log -1 --format=%ct) - 86400)) +0000" --format= --name-only |
    sed -n 's/\.[ch]pp$/.cpp/p'
}

# Compiles the changed sources with GCC, or with --all every source. A new clone has no change
# of its own, and no results of earlier runs. So CI checks as many recent sources as its time allows.
check_with_gcc() {
  local wanted good=build/lint/gcc due=build/lint/gcc-due limit=$seconds
  mkdir -p build/lint && touch "$good"
  if [ "${1:-}" = --all ]; then
    : >"$good"
    wanted=$(git ls-files --cached --others --exclude-standard '*.cpp')
  elif [ -n "${CI:-}" ]; then
    limit=150
    wanted=$(changed_sources && recent_sources)
  else
    wanted=$(changed_sources)
  fi || return 1
  awk '!seen[$0]++' <<<"$wanted" | while read -r file; do
    [ ! -f "$file" ] || echo "$file"
  done | with_sums gcc | not_in "$good" >"$due" || return 1
  with_jemalloc scripts/lint/gcc-batches.py "$(scripts/build/jobs.sh 2500)" <(older_files) "$limit" \
    <"$due" >>"$good"
}

# The workspace in `sdk` and the console check their own JavaScript.
lint_js() {
  local eslint=tests/e2e/node_modules/.bin/eslint
  scripts/build/npm-install.sh tests/e2e || return 1
  { grep -E '\.m?js$' "$1" | grep -vE '^(sdk|apps/console)/' || true; } |
    xargs -r -d '\n' "${short_node[@]}" "$eslint" -c tests/e2e/eslint.config.mjs --max-warnings 0
}

lint_typescript() (
  scripts/build/npm-install.sh "$1" && cd "$1" && npm run --silent lint
)

# Only the Expo example installs the types of React Native.
check_react_native_types() {
  scripts/build/npm-install.sh examples/expo && sdk/node_modules/.bin/tsc -p sdk/react-native
}

lint_python() {
  { grep -E '\.py$' "$1" || true; } | xargs -r -d '\n' build/python/bin/flake8 --max-line-length 100
}

check_python_types() {
  build/python/bin/mypy --strict --no-error-summary --cache-dir build/lint/mypy \
    sdk/python/jindou examples/school/app.py examples/live-class/spin.py tests/e2e/libraries/typed_use.py
}

lint_scripts() {
  local file first shell='^#!.*[/ ](ba|da)?sh\b'
  while read -r file; do
    if [ -f "$file" ] && read -r -n 200 first <"$file" && [[ $first =~ $shell ]]; then
      echo "$file"
    fi
  done <"$1" | xargs -r -d '\n' shellcheck -x
}

main() {
  if ! knows_first_release; then
    echo "lint.sh: this clone does not reach back to $released; nothing is new"
    return
  fi
  scripts/install.sh lint
  scripts/build/python-install.sh
  local files code=0
  files=$(mktemp)
  new_files >"$files"
  lint_python "$files" || code=1
  check_python_types || code=1
  lint_scripts "$files" || code=1
  lint_js "$files" || code=1
  lint_typescript sdk || code=1
  check_react_native_types || code=1
  lint_typescript apps/console || code=1
  lint_typescript examples/marketplace || code=1
  lint_typescript examples/support || code=1
  lint_cpp "$files" || code=1
  [ "${1:-}" = --new ] || check_each_alone "$@" || code=1
  check_with_gcc "$@" || code=1
  rm -f "$files"
  return "$code"
}

main "$@"
