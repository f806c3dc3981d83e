#!/bin/bash
# Puts the demo chat page where the node looks for it.
# usage: scripts/build-demo.sh [folder]
set -euo pipefail
cd "$(dirname "$0")/.."

to=${1:-build/share/jindou/demo}
mkdir -p "$to"
cp apps/demo/* "$to/"
