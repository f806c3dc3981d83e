#!/bin/bash
# Runs the Kotlin host with Robolectric, and the logic of the Dart host with plain Dart. It needs
# Java 25, Maven 3.10 and Dart 3.7. Without `dart` on the PATH, micromamba installs it from conda-forge.
# usage: scripts/checks/hosts-test.sh [android|flutter]
set -euo pipefail
cd "$(dirname "$0")/../.."

test_android() {
  rm -rf build/hosts/android
  timeout 1200 mvn --batch-mode --no-transfer-progress --file tests/phones/android/pom.xml test
}

test_flutter() {
  local folder=build/hosts/flutter
  PATH=$PATH:$PWD/build/hosts/dart/bin
  command -v dart >/dev/null ||
    micromamba create --yes --quiet --prefix "$PWD/build/hosts/dart" --channel conda-forge dart-sdk=3.12
  # This also shows that the syntax of the widget is right.
  dart --suppress-analytics format --page-width 120 --output none --set-exit-if-changed sdk/hosts tests/phones
  mkdir -p "$folder"
  sed "s/^import 'package:.*//; /^\/\/ Only the code below this line needs Flutter/q" \
    sdk/hosts/jindou_chat.dart >"$folder/host.dart"
  cp tests/phones/flutter/host_test.dart "$folder"
  timeout 300 dart "$folder/host_test.dart"
}

for name in ${1:-flutter android}; do
  "test_$name"
done
