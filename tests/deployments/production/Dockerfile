# The images of scripts/checks/production-test.sh.

# Replaces the official image of Caddy.
FROM test-base AS proxy
RUN apt-get update && apt-get install -y --no-install-recommends caddy
COPY . /usr/local/bin/
ENV XDG_CONFIG_HOME=/config XDG_DATA_HOME=/data

# Replaces the official image of SeaweedFS, whose shell and tools are those of BusyBox.
FROM test-base AS bucket
RUN apt-get update && apt-get install -y --no-install-recommends busybox \
  && mkdir /busybox && ln -sf /bin/busybox /bin/sh \
  && for name in cat chown grep od sleep tr wget; do ln -s /bin/busybox /busybox/$name; done
COPY weed /usr/local/bin/
ENV PATH=/busybox:/usr/local/bin:/usr/bin

# Replaces the official image of rclone.
FROM test-base AS rclone
RUN apt-get update && apt-get install -y --no-install-recommends rclone
ENTRYPOINT ["rclone"]

# A server with the Debian package and nginx.
FROM test-installed AS machine
RUN apt-get update && apt-get install -y --no-install-recommends nginx openssl curl rclone sudo
COPY weed /usr/local/bin/
