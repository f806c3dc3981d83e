# From the project's root: docker build -f configs/docker/Dockerfile -t jindou .
FROM debian:12 AS build
COPY . /src
WORKDIR /src
RUN scripts/deb.sh

FROM debian:12-slim
COPY --from=build /src/build/package/*.deb /tmp/
RUN apt-get update && apt-get install -y --no-install-recommends /tmp/*.deb \
  ca-certificates \
  && rm -rf /tmp/*.deb /var/lib/apt/lists/*
USER jindou
VOLUME /var/lib/jindou
EXPOSE 5100 5200 5001 5300
# A container is its own loopback: listen on all addresses, publish what you
# want reached.
ENTRYPOINT ["/usr/bin/jindou-node", "--config-file=/etc/jindou/node.conf", \
  "--gateway.tcp-addr=0.0.0.0:5100", "--gateway.ws-addr=0.0.0.0:5200", \
  "--http.addr=0.0.0.0:5001", "--monitor.addr=0.0.0.0:5300"]
