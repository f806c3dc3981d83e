# The services that compose.disk.yaml and compose.yaml extend. It has no `depends_on`,
# because Compose 2.24.6 cannot extend a service with that key.

# Docker's default keeps the log of a container for ever.
x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

x-proxy: &proxy
  image: ${CADDY_IMAGE:-caddy:2}
  command: [caddy, run, --config, /etc/caddy/Caddyfile, --adapter, caddyfile]
  volumes:
    - ./Caddyfile:/etc/caddy/Caddyfile:ro
    - certificates:/data
  logging: *logging
  restart: unless-stopped

x-proxy-options: &proxy-options
  # Compose does not notice a change in a mounted file. Raise this number with each
  # change of the Caddyfile, so that `docker compose up` recreates the container.
  CADDYFILE_REVISION: "5"
  MODERATOR_CONSOLE: ${MODERATOR_CONSOLE:-off}
  # No connection comes from the address 0.0.0.0.
  MANAGER_API_FROM: ${MANAGER_API_FROM:-0.0.0.0}

services:
  proxy:
    <<: *proxy
    environment:
      <<: *proxy-options
      SITE_ADDRESS: http://localhost:8000
    ports:
      - 127.0.0.1:8000:8000

  # This one is used if CHAT_HOST is set.
  proxy-public:
    <<: *proxy
    environment:
      <<: *proxy-options
      SITE_ADDRESS: https://${CHAT_HOST:-}
    ports:
      - 80:80 # for the certificate, and a redirect to HTTPS
      - 443:443

  # This one is used if NODE_IMAGE is set. It has no `build`, so that a wrong name of
  # the image never starts a compiler.
  jindou-built: &node
    image: ${NODE_IMAGE:-jindou}
    entrypoint: [/bin/sh, /start-node.sh]
    # These values win over `.env`. Put a default into defaults.env instead.
    environment:
      CHAT_HOST: ${CHAT_HOST:-}
      MODERATOR_CONSOLE: ${MODERATOR_CONSOLE:-off}
      MANAGER_API_FROM: ${MANAGER_API_FROM:-}
      # start-node.sh writes this file.
      JINDOU_CONFIG_FILE: /tmp/node.conf
      # The Caddyfile names this port.
      JINDOU_CLIENT_API_ADDR: 0.0.0.0:5002
      # start-node.sh warns of each of these names.
      IGNORED_VARIABLES: >-
        ${JINDOU_CONFIG_FILE:+JINDOU_CONFIG_FILE}
        ${JINDOU_CLIENT_API_ADDR:+JINDOU_CLIENT_API_ADDR}
    ports:
      - 127.0.0.1:5300:5300 # the web console, metrics and probes
    volumes:
      - ./start-node.sh:/start-node.sh:ro
      - ./node.conf:/etc/jindou/node.conf:ro
      - ./local:/etc/jindou/local:ro
      - data:/var/lib/jindou
      - backups:/var/backups/jindou
    logging: *logging
    restart: unless-stopped
    # This must be longer than node.shutdown-time.
    stop_grace_period: 30s

  jindou:
    <<: *node
    build:
      context: ../..
      target: jindou
    pull_policy: never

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
    logging: *logging
