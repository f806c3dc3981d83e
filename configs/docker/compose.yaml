# One node. See docs/get-started/installation.md.
#
#   docker compose -f configs/docker/compose.yaml up -d --wait
name: jindou

services:
  jindou:
    image: jindou
    build:
      context: ../..
      target: jindou
    pull_policy: never
    # Add your options here. The node does not get the variables of `.env`.
    environment:
      # The host name or IP address at which clients reach this machine.
      JINDOU_GATEWAY_EXTERNAL_IP: ${EXTERNAL_IP:-127.0.0.1}
      # The port of the web console is published only on 127.0.0.1.
      JINDOU_CONSOLE_REMOTE_ON: "true"
      # Daily backups, in a volume of their own.
      JINDOU_BACKUP_DIR: /var/backups/jindou
    ports:
      - 5100:5100 # clients over TCP
      - 5200:5200 # clients over WebSocket
      # These two have no TLS, so only this machine can reach them.
      - 127.0.0.1:5001:5001 # HTTP API
      - 127.0.0.1:5300:5300 # metrics, probes and the web console
    volumes:
      - data:/var/lib/jindou
      - backups:/var/backups/jindou
    # Docker's default keeps the log of a container for ever.
    logging:
      driver: json-file
      options: {max-size: 20m, max-file: "5"}
    restart: unless-stopped
    # This must be longer than node.shutdown-time.
    stop_grace_period: 30s

volumes:
  data:
  backups:
