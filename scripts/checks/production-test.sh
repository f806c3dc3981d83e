#!/bin/bash
# Runs the commands of docker.md and nginx.md in docs/operate, and those of CHANGELOG.md for the
# set-ups of releases 0.5.0 and 0.6.0, and chats in Chromium. It needs what image-test.sh needs, and
# SeaweedFS on the PATH as `weed`. That program and Debian's Caddy and rclone replace the official
# images. The tests have no route to the internet.
# usage: scripts/checks/production-test.sh [flags of node --test]
#        CADDY=program  use this Caddy instead of Debian's
#        OLD=file.deb   use this package of release 0.5.0 instead of building it
#        PACKAGE, COMPOSE and BASE are as in image-test.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

weed=$(command -v weed) || { echo "production-test.sh: put weed on the PATH" >&2 && exit 1; }
scripts/install.sh test
scripts/build/npm-install.sh tests/e2e
RELEASE=$(scripts/release/export-release.sh 0.5.0)
PREVIOUS=$(scripts/release/export-release.sh 0.6.0)
[ -n "${OLD:-}" ] || OLD=$(scripts/release/release-package.sh 0.5.0)
[ -n "${PACKAGE:-}" ] || PACKAGE=$(scripts/release/deb.sh)
PACKAGE=$(realpath -e "$PACKAGE")
OLD=$(realpath -e "$OLD")
export RELEASE PREVIOUS PACKAGE OLD
# shellcheck source=scripts/checks/images.sh
source scripts/checks/images.sh

say "other images"
mkdir "$work/programs"
cp "$weed" "$work/programs/weed"
[ -z "${CADDY:-}" ] || cp "$CADDY" "$work/programs/caddy"
build "${flags[@]}" --target installed -t test-installed .
install -D "$OLD" "$work/old/jindou.deb"
old=(--build-arg BASE_IMAGE=test-base --build-context "package=$work/old")
build "${old[@]}" -t test-old-jindou .
build "${old[@]}" --target installed -t test-old-installed .
others=(-f tests/deployments/production/Dockerfile)
for name in proxy bucket rclone machine; do
  build "${others[@]}" --target "$name" -t "test-$name" "$work/programs"
done
build "${others[@]}" --build-arg INSTALLED=test-old-installed --target machine \
  -t test-old-machine "$work/programs"
run_tests tests/deployments/production "$@"
