#!/bin/bash
# Formats all C++ sources and the TypeScript sources in `sdk` and `apps/console`, or checks them.
# usage: scripts/lint/format.sh [--check]
set -euo pipefail
cd "$(dirname "$0")/../.."

# Another major version formats differently.
tool=clang-format-19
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
find . \( -path ./build -o -path ./data -o -name node_modules -o -name .git \) \
  -prune -o \( -name '*.hpp' -o -name '*.cpp' \) -print0 |
  xargs -0 -n 100 -P "$(nproc)" "$tool" "${options[@]}"

scripts/build/npm-install.sh sdk
npm run --silent --prefix sdk "$script"
npm run --silent --prefix apps/console "$script"
