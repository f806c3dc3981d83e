#!/bin/bash
# Runs the commands of docker.md and nginx.md in docs/operate, and chats in Chromium. It needs what
# image-test.sh needs, and SeaweedFS on the PATH as `weed`. That program and Debian's Caddy and
# rclone replace the official images. The tests have no route to the internet.
# usage: scripts/checks/production-test.sh [flags of node --test]
#        CADDY=program  use this Caddy instead of Debian's
#        PACKAGE, COMPOSE and BASE are as in image-test.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

weed=$(command -v weed) || { echo "production-test.sh: put weed on the PATH" >&2 && exit 1; }
scripts/install.sh test
scripts/build/npm-install.sh tests/e2e
[ -n "${PACKAGE:-}" ] || PACKAGE=$(scripts/release/deb.sh)
PACKAGE=$(realpath -e "$PACKAGE")
export PACKAGE
# shellcheck source=scripts/checks/images.sh
source scripts/checks/images.sh

say "other images"
mkdir "$work/programs"
cp "$weed" "$work/programs/weed"
[ -z "${CADDY:-}" ] || cp "$CADDY" "$work/programs/caddy"
build "${flags[@]}" --target installed -t test-installed .
others=(-f tests/deployments/production/Dockerfile)
for name in proxy bucket rclone machine; do
  build "${others[@]}" --target "$name" -t "test-$name" "$work/programs"
done
run_tests tests/deployments/production "$@"
