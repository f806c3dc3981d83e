#!/bin/bash
# Formats the newer C++ sources and the TypeScript sources in `sdk` and `apps/console`, or checks them.
# usage: scripts/lint/format.sh [--check]
set -euo pipefail
cd "$(dirname "$0")/../.."
. scripts/lint/new-files.sh

# Another major version formats differently.
tool=clang-format-22
command -v "$tool" >/dev/null || {
  echo "format.sh: $tool is missing: scripts/install.sh test" >&2
  exit 1
}
options=(-i)
script=format
if [ "${1:-}" = --check ]; then
  options=(--dry-run -Werror)
  script=format:check
fi
if knows_first_release; then
  new_files | grep -E '\.[ch]pp$' | xargs -d '\n' -n 100 -P "$(nproc)" "$tool" "${options[@]}"
else
  echo "format.sh: this clone does not reach back to $released; no C++ file is new"
fi

scripts/build/npm-install.sh sdk
npm run --silent --prefix sdk "$script"
npm run --silent --prefix apps/console "$script"
