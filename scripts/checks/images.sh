# shellcheck shell=bash
# Builds the image `jindou` with buildah in a temporary folder, and defines the functions with
# which image-test.sh and production-test.sh build more images and run their tests.

say() { echo "== $*"; }
fail() { echo "${0##*/}: $*" >&2; exit 1; }

[ "$(id -u)" = 0 ] || fail "run as root"
if [ -z "${COMPOSE:-}" ]; then
  COMPOSE="docker compose"
  $COMPOSE version >/dev/null 2>&1 || COMPOSE=docker-compose
fi
export COMPOSE
$COMPOSE -f configs/docker/compose.yaml config --format json >/dev/null ||
  fail "install Docker Compose 2.24.4 or later, or set COMPOSE to its program"
scripts/install.sh images
scripts/install.sh test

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
scripts/checks/debian-root.sh "$work/base"
rm -f "$work"/base/var/cache/apt/archives/*.deb "$work"/base/var/lib/apt/lists/*_*
printf 'FROM scratch\nCOPY . /\n' >"$work/Dockerfile"
build -f "$work/Dockerfile" -t test-base "$work/base"

flags=(--build-arg BASE_IMAGE=test-base)
context=.
if [ -n "${PACKAGE:-}" ]; then
  cp "$PACKAGE" "$work/package/jindou.deb"
  # A release also has a package for another architecture, which the Dockerfile must leave alone.
  install -d "$work/other/DEBIAN"
  printf '%s\n' 'Package: jindou' 'Version: 1' 'Architecture: riscv64' 'Maintainer: none' \
    'Description: empty' >"$work/other/DEBIAN/control"
  dpkg-deb --build "$work/other" "$work/package/another.deb" >/dev/null
  flags+=(--build-context "package=$work/package")
  # A user without a clone has only the Dockerfile and the set-ups of the release.
  dpkg-deb --extract "$PACKAGE" "$work/unpacked"
  context=$work/unpacked/usr/share/doc/jindou
fi
say "default image"
build "${flags[@]}" -t jindou "$context"

# Runs the test files of the folder $1. The other arguments are flags of `node --test`.
# The kernel removes all processes, mounts and links of a test file when it ends.
run_tests() {
  local folder=$1 code=0 file
  shift
  for file in "$folder"/*.test.mjs; do
    say "$file"
    # shellcheck disable=SC2016 # the inner shell expands $@
    timeout --foreground --signal=KILL 900 \
      unshare --net --mount --pid --fork --kill-child --mount-proc bash -ec '
        mount -t tmpfs -o mode=0755 tmpfs /run
        ip link set lo up
        node "$@"
        exit' - "$@" "$file" || code=1
  done
  [ "$code" = 0 ] || fail "some tests failed"
  say "all good"
}
