#!/bin/bash
# Builds all targets of the Dockerfile with buildah, and runs the images and the
# compose files in namespaces. It needs no container engine and no registry, because
# debootstrap makes the base image. Run it as root. It needs the network for apt, and Docker
# Compose 2.24.4 or later to read the compose files.
# usage: scripts/checks/image-test.sh [flags of node --test]
#        PACKAGE=file.deb  use this package instead of the build stage, which compiles
#        V2=program        move from this WuKongIM v2 instead of from a model of it
#        COMPOSE=program   use this program instead of `docker compose` or `docker-compose`
#        BASE=directory    copy this Debian root instead of running debootstrap
set -euo pipefail
cd "$(dirname "$0")/../.."

# shellcheck source=scripts/checks/images.sh
source scripts/checks/images.sh
say "drop-in image"
build "${flags[@]}" -t jindou:drop-in --target drop-in "$context"
say "archive"
build "${flags[@]}" --target archive --output "$work/archive" .
tar -C "$work" -xzf "$work"/archive/jindou-*-linux-*.tar.gz
"$work/jindou/bin/jindou-node" --version
run_tests tests/deployments/images "$@"
