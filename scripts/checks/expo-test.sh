#!/bin/bash
# Lints examples/expo, and bundles it for Android and iOS. It needs no phone and no node.
# usage: scripts/checks/expo-test.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

scripts/build/npm-install.sh sdk
npm run --silent build --prefix sdk/client
scripts/build/npm-install.sh examples/expo

cd examples/expo
npm run --silent lint
# Expo would otherwise call its maker's servers.
export CI=1 EXPO_NO_TELEMETRY=1 EXPO_OFFLINE=1 EXPO_NO_DEPENDENCY_VALIDATION=1
timeout 1200 npm run --silent export

# The bytecode keeps its strings, so this shows that both screens are in it.
for system in android ios; do
  for text in /conversation/sync jindou?.receive; do
    grep -qaF "$text" dist/_expo/static/js/"$system"/*.hbc ||
      { echo "expo-test.sh: the bundle for $system lacks $text" >&2 && exit 1; }
  done
done
