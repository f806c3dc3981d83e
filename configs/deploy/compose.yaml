# A complete chat service: a node, and Caddy for TLS. See docs/operate/docker.md.
#
#   echo CHAT_HOST=chat.example.com >>.env    # without it: a trial at http://127.0.0.1:5002
#   docker compose up -d --wait
name: jindou-deploy

# Docker's default keeps the log of a container for ever.
x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

services:
  jindou:
    image: jindou
    build: {context: ../.., target: jindou}
    pull_policy: never
    # With this entry point, `docker compose run` can start any program.
    entrypoint: [env]
    command: [jindou-node]
    # Your options of the node, and the access key of the off-site copy.
    env_file:
      - {path: .env, required: false}
    # These win over `.env`. Those that name themselves take their value from there.
    environment:
      JINDOU_NODE_PUBLIC_URL: ${JINDOU_NODE_PUBLIC_URL:-${CHAT_HOST:+https://}${CHAT_HOST:-http://127.0.0.1:5002}}
      JINDOU_BACKUP_DIR: ${JINDOU_BACKUP_DIR-/var/backups/jindou}
      # Only containers and this host can connect to the ports of the node.
      JINDOU_GATEWAY_TRUSTED_PROXIES: ${JINDOU_GATEWAY_TRUSTED_PROXIES:-${CHAT_HOST:+10.0.0.0/8,172.16.0.0/12,192.168.0.0/16}}
      JINDOU_CONSOLE_REMOTE_ON: ${JINDOU_CONSOLE_REMOTE_ON:-true}
      # The Caddyfile names these two ports.
      JINDOU_CLIENT_API_ADDR: 0.0.0.0:5002
      JINDOU_CONSOLE_MODERATOR_ADDR: 0.0.0.0:5302
      # Every user of this host can reach the manager API.
      JINDOU_HTTP_MANAGER_TOKEN_ON: "true"
    ports:
      - 127.0.0.1:5001:5001 # the manager API, for a back end on this host
      - 127.0.0.1:5002:5002 # all that users need, for a trial or a proxy of your own
      - 127.0.0.1:5300:5300 # the web console, metrics and probes
    volumes:
      - data:/var/lib/jindou
      - backups:/var/backups/jindou
      - ./local:/etc/jindou/local:ro
    logging: *logging
    restart: unless-stopped
    # This must be longer than node.shutdown-time.
    stop_grace_period: 30s

  proxy:
    image: ${CADDY_IMAGE:-caddy:2}
    command: [caddy, run, --config, /etc/caddy/Caddyfile, --adapter, caddyfile]
    # It runs only with a host name.
    deploy:
      replicas: 0${CHAT_HOST:+1}
    environment:
      CHAT_HOST: ${CHAT_HOST:-}
      NODE_HOST: jindou
      MODERATOR_CONSOLE: ${MODERATOR_CONSOLE:-off}
      MANAGER_API_FROM: ${MANAGER_API_FROM:-0.0.0.0}
      # Compose does not notice a change in a mounted file. Raise this number with each
      # change of the Caddyfile, so that `docker compose up` recreates the container.
      CADDYFILE_REVISION: "2"
    ports:
      - 80:80 # for the certificate, and a redirect to HTTPS
      - 443:443
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    depends_on:
      jindou: {condition: service_healthy}
    logging: *logging
    restart: unless-stopped

  # Only `docker compose run` starts it, to move the files. See docs/operate/moving-files.md.
  rclone:
    profiles: [move]
    image: ${RCLONE_IMAGE:-rclone/rclone:1}
    user: "100:101" # the user of the node
    environment: [RCLONE_EXCLUDE, RCLONE_S3_PROVIDER, RCLONE_S3_REGION, RCLONE_S3_ENDPOINT,
                  RCLONE_S3_ACCESS_KEY_ID, RCLONE_S3_SECRET_ACCESS_KEY, RCLONE_S3_NO_CHECK_BUCKET]
    volumes:
      - data:/var/lib/jindou
    logging: *logging

volumes:
  data:
  backups:
  certificates:
