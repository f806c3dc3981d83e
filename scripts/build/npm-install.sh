#!/bin/bash
# Installs the npm packages of a folder, unless they are up to date. With --omit=dev, it
# leaves out the development tools, unless the folder has them already.
# usage: scripts/build/npm-install.sh folder [--omit=dev]
set -euo pipefail
cd "$(dirname "$0")/../../$1"

# `npm ci` begins by deleting node_modules. So it waits here for another installation, and
# for the builds of the pages, which hold a shared lock.
exec 9<.
flock 9

# ESLint or tsc shows that the tools are there.
has_tools() {
  [ -x node_modules/.bin/eslint ] || [ -x node_modules/.bin/tsc ]
}

# `npm ci` in one project of a workspace installs only that project.
has_projects() {
  local file
  for file in */package.json; do
    [ ! -f "$file" ] || grep -qF "\"resolved\": \"${file%/*}\"" "$installed" || return 1
  done
}

is_current() {
  local file
  [ -f "$installed" ] || return 1
  for file in package-lock.json package.json */package.json; do
    [ ! "$file" -nt "$installed" ] || return 1
  done
  ! grep -q '"workspaces"' package.json || has_projects
}

installed=node_modules/.package-lock.json
scope=${2:---include=dev}
! has_tools || scope=--include=dev
grep -q '"devDependencies"' package.json || scope=--omit=dev
if ! is_current || { [ "$scope" = --include=dev ] && ! has_tools; }; then
  npm ci "$scope" --ignore-scripts --no-audit --no-fund >/dev/null
fi
