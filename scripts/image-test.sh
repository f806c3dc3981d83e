#!/bin/bash
# Builds both targets of configs/docker/Dockerfile with buildah, and runs the images and the
# compose files in namespaces. It needs no container engine and no registry, because
# debootstrap makes the base image. Run it as root. It needs the network for apt, and Docker
# Compose 2.24.4 or later to read the compose files.
# usage: scripts/image-test.sh [flags of node --test]
#        PACKAGE=file.deb  use this package instead of the build stage, which compiles
#        V2=program        move from this WuKongIM v2 instead of from a model of it
#        COMPOSE=program   use this program instead of `docker compose` or `docker-compose`
#        BASE=directory    copy this Debian root instead of running debootstrap
set -euo pipefail
cd "$(dirname "$0")/.."

say() { echo "== $*"; }
fail() { echo "image-test.sh: $*" >&2; exit 1; }

[ "$(id -u)" = 0 ] || fail "run as root"
if [ -z "${COMPOSE:-}" ]; then
  COMPOSE="docker compose"
  $COMPOSE version >/dev/null 2>&1 || COMPOSE=docker-compose
fi
export COMPOSE
$COMPOSE -f configs/docker/compose.yaml config --format json >/dev/null ||
  fail "install Docker Compose 2.24.4 or later, or set COMPOSE to its program"
scripts/install.sh images
command -v node >/dev/null || scripts/install.sh test

work=$(mktemp -d /var/tmp/jindou-images.XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
export TMPDIR=$work CONTAINERS_STORAGE_CONF=$work/storage.conf
cat >"$CONTAINERS_STORAGE_CONF" <<STORAGE
[storage]
driver = "overlay"
graphroot = "$work/images"
runroot = "$work/run"
STORAGE

# The mounts of buildah end with its mount namespace.
buildah() { unshare --mount buildah "$@"; }

# The format `docker` keeps the health check. The isolation `chroot` also works where the
# test itself runs in a container.
build() {
  buildah build --isolation chroot --format docker --layers --pull-never "$@" \
    >"$work/build.log" 2>&1 || { tail -n 40 "$work/build.log" >&2 && fail "the build failed"; }
}

say "base image"
mkdir "$work/base" "$work/package"
scripts/debian-root.sh "$work/base"
rm -f "$work"/base/var/cache/apt/archives/*.deb "$work"/base/var/lib/apt/lists/*_*
printf 'FROM scratch\nCOPY . /\n' >"$work/Dockerfile"
build -f "$work/Dockerfile" -t test-base "$work/base"

flags=(--build-arg BASE_IMAGE=test-base)
if [ -n "${PACKAGE:-}" ]; then
  cp "$PACKAGE" "$work/package/jindou.deb"
  flags+=(--build-context "package=$work/package")
fi
# The first build finds the link in the root, and the second names the file itself.
say "default image"
build "${flags[@]}" -t jindou .
say "drop-in image"
build "${flags[@]}" -f configs/docker/Dockerfile -t jindou:drop-in --target drop-in .

# The kernel removes all processes, mounts and links of a test file when it ends.
code=0
for file in tests/images/*.test.mjs; do
  say "$file"
  # shellcheck disable=SC2016 # the inner shell expands $@
  timeout --foreground --signal=KILL 900 \
    unshare --net --mount --pid --fork --kill-child --mount-proc bash -ec '
      mount -t tmpfs -o mode=0755 tmpfs /run
      ip link set lo up
      node --test-reporter=spec "$@"
      exit' - "$@" "$file" || code=1
done
[ "$code" = 0 ] || fail "some tests failed"
say "all good"
