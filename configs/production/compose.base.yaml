# The services that compose.disk.yaml and compose.yaml extend. It has no `depends_on`,
# because Compose 2.24.6 cannot extend a service with that key.
x-proxy: &proxy
  image: ${CADDY_IMAGE:-caddy:2}
  command: [caddy, run, --config, /etc/caddy/Caddyfile, --adapter, caddyfile]
  volumes:
    - ./Caddyfile:/etc/caddy/Caddyfile:ro
    - certificates:/data
  restart: unless-stopped

# Compose does not notice a change in a mounted file. Raise this number with each
# change of the Caddyfile, so that `docker compose up` recreates the container.
x-revision: &revision
  CADDYFILE_REVISION: "4"

services:
  proxy:
    <<: *proxy
    environment:
      <<: *revision
      SITE_ADDRESS: http://localhost:8000
      MODERATOR_CONSOLE: ${MODERATOR_CONSOLE:-off}
    ports:
      - 127.0.0.1:8000:8000

  # This one is used if CHAT_HOST is set.
  proxy-public:
    <<: *proxy
    environment:
      <<: *revision
      SITE_ADDRESS: https://${CHAT_HOST:-}
      MODERATOR_CONSOLE: ${MODERATOR_CONSOLE:-off}
    ports:
      - 80:80 # for the certificate, and a redirect to HTTPS
      - 443:443

  jindou:
    image: jindou
    build:
      context: ../..
      target: jindou
    pull_policy: never
    entrypoint: [/bin/sh, /start-node.sh]
    environment:
      CHAT_HOST: ${CHAT_HOST:-}
      MODERATOR_CONSOLE: ${MODERATOR_CONSOLE:-off}
      # start-node.sh writes this file.
      JINDOU_CONFIG_FILE: /tmp/node.conf
      JINDOU_CLIENT_API_ADDR: 0.0.0.0:5002
      # No client port is published, so only containers can connect to them.
      JINDOU_GATEWAY_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
      JINDOU_CONSOLE_REMOTE_ON: "true"
      RESTIC_CACHE_DIR: /tmp/restic
    ports:
      - 127.0.0.1:5300:5300 # the web console, metrics and probes
    volumes:
      - ./start-node.sh:/start-node.sh:ro
      - ./node.conf:/etc/jindou/node.conf:ro
      - ./local:/etc/jindou/local:ro
      - data:/var/lib/jindou
      - backups:/var/backups/jindou
    restart: unless-stopped
    # This must be longer than node.shutdown-time.
    stop_grace_period: 30s

  # Only `docker compose run` starts it, to move the files. See docs/operate/upgrading.md.
  rclone:
    profiles: [move]
    image: ${RCLONE_IMAGE:-rclone/rclone:1}
    user: "100:101" # the user of the node
    environment:
      - RCLONE_EXCLUDE
      - RCLONE_S3_PROVIDER
      - RCLONE_S3_REGION
      - RCLONE_S3_ENDPOINT
      - RCLONE_S3_ACCESS_KEY_ID
      - RCLONE_S3_SECRET_ACCESS_KEY
      - RCLONE_S3_NO_CHECK_BUCKET
    volumes:
      - data:/var/lib/jindou
