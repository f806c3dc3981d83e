# Builds the two images and the archive that docs/get-started/installation.md describes.
# Run one of these commands in the project's root:
#
#   docker build -t jindou .
#   docker build -t jindou:drop-in --target drop-in .
#   docker build --target archive --output FOLDER .
#
# A release has this file without the sources. There, the first two commands need
# `--build-context package=FOLDER`, with the folder of the release.
#
# The result is for the architecture of the Docker engine, or for that of `--platform`.
# Each command takes `--build-arg NAME=VALUE`:
#
#   BASE_IMAGE    An image of Debian 12 or 13. A prebuilt jindou package must be for the same version.
#   APT_MIRROR    A mirror of Debian that also has debian-security. Use http://, because the base
#                 image has no root certificates.
#   NODEJS_IMAGE  An image that has Node.js 26 and npm in /usr/local. Only the build uses it.
#   NPM_REGISTRY  A mirror of the npm registry.
#   PIP_INDEX_URL A mirror of the Python package index, from which the build takes CMake.
#   JOBS          The number of compilers that run at once. Allow 2.2 GB of memory for each.

ARG BASE_IMAGE=debian:12-slim
ARG NODEJS_IMAGE=node:26-bookworm-slim

FROM ${BASE_IMAGE} AS base
ARG APT_MIRROR
# A mirror has Debian's updates in the folder `debian-security`, beside `debian`.
RUN if [ -n "$APT_MIRROR" ]; then \
    mirror=${APT_MIRROR%/}; \
    find /etc/apt \( -name sources.list -o -name debian.sources \) -exec sed -i -E \
      "s#https?://[^ ]+/(debian(-security)?)/?( |\$)#${mirror%/debian}/\\1\\3#" {} +; \
  fi

FROM ${NODEJS_IMAGE} AS nodejs

# Debian's Node.js and CMake are too old.
FROM base AS tools
COPY --from=nodejs /usr/local /usr/local
ARG PIP_INDEX_URL
RUN apt-get update \
  && apt-get install -y --no-install-recommends ca-certificates libatomic1 python3-pip \
  && pip install --break-system-packages --no-cache-dir 'cmake==4.4.*'
WORKDIR /src
# Only this script is copied first, so that a changed source does not repeat the installation.
COPY scripts/install.sh scripts/
RUN scripts/install.sh package && scripts/install.sh console

FROM tools AS build
COPY . .
ARG NPM_REGISTRY
ARG JOBS
RUN env ${NPM_REGISTRY:+npm_config_registry="$NPM_REGISTRY"} JINDOU_JOBS="$JOBS" scripts/release/deb.sh

# To use a finished package and compile nothing, add
# `--build-context package=FOLDER`. The folder must hold one package for the image's architecture.
FROM scratch AS package
COPY --from=build /src/build/package/*.deb /

# The list of dependencies rarely changes, so the layer that installs it stays in the cache.
FROM base AS chosen
COPY --from=package /*.deb /tmp/
RUN architecture=$(dpkg --print-architecture); \
  for file in /tmp/*.deb; do \
    [ "$(dpkg-deb --field "$file" Architecture)" != "$architecture" ] || set -- "$@" "$file"; \
  done; \
  [ $# = 1 ] || { echo "The folder must hold one package for $architecture, but it has $#." >&2; exit 1; }; \
  mv "$1" /jindou.deb && dpkg-deb --field /jindou.deb Depends >/dependencies

FROM base AS installed
COPY --from=chosen /dependencies /tmp/
# The user is created first, so that its ids do not depend on other packages.
# Existing volumes belong to these ids, so they must never change.
# wget is for the health check.
RUN groupadd --system --gid 101 jindou \
  && useradd --system --uid 100 --gid 101 --home-dir /var/lib/jindou \
    --shell /usr/sbin/nologin jindou \
  && apt-get update \
  && apt-get satisfy -y --no-install-recommends "$(cat /tmp/dependencies)" \
    ca-certificates wget \
  && rm -rf /tmp/dependencies /var/lib/apt/lists/*
COPY --from=chosen /jindou.deb /tmp/
RUN dpkg --install /tmp/jindou.deb && rm /tmp/jindou.deb

# The archive takes its libraries from this system. The two packages of headers are
# needed only for their licences.
FROM installed AS archiving
RUN apt-get update && apt-get install -y --no-install-recommends libcli11-dev nlohmann-json3-dev
COPY scripts/release/archive.sh /src/scripts/release/
COPY configs/archive /src/configs/archive
COPY --from=chosen /jindou.deb /tmp/
RUN /src/scripts/release/archive.sh /tmp/jindou.deb /archive

FROM scratch AS archive
COPY --from=archiving /archive /

# Replaces the image of WuKongIM v2 or v3 in an existing deployment. Like the image of v2,
# it runs as root and has no health check of its own.
FROM installed AS drop-in
COPY configs/docker/jindou-move-local /usr/bin/
# Some deployments start WuKongIM's program by its path.
RUN ln -s /usr/bin/jindou-node /home/app && ln -s /usr/bin/jindou-node /usr/local/bin/wukongim
# The variable also applies to /home/app and to commands of `docker exec`.
ENV JINDOU_WUKONGIM=true
# A relative rootDir in wk.yaml starts here, as in v2's image.
WORKDIR /home
VOLUME /root/wukongim
EXPOSE 5001 5100 5200 5300 11110
ENTRYPOINT ["/usr/bin/jindou-node", "--wukongim"]

# The last stage is the default target.
FROM installed AS jindou
# These are variables and not flags, so that `docker run -e` can replace them.
# Published ports cannot reach a listener on the container's loopback address.
ENV JINDOU_CONFIG_FILE=/etc/jindou/node.conf \
  JINDOU_GATEWAY_TCP_ADDR=0.0.0.0:5100 \
  JINDOU_GATEWAY_WS_ADDR=0.0.0.0:5200 \
  JINDOU_HTTP_ADDR=0.0.0.0:5001 \
  JINDOU_MONITOR_ADDR=0.0.0.0:5300
# Kubernetes can verify runAsNonRoot only for a numeric user.
USER 100:101
VOLUME /var/lib/jindou
EXPOSE 5001 5100 5200 5300
HEALTHCHECK --interval=10s --timeout=5s --start-period=1m --retries=3 \
  CMD wget -q --no-proxy --tries=1 -O - "http://$JINDOU_MONITOR_ADDR/readyz" || exit 1
ENTRYPOINT ["/usr/bin/jindou-node"]
