# A complete chat service: a node with the files on its disk, and Caddy for TLS.
# See docs/operate/production.md.
#
#   echo COMPOSE_FILE=compose.disk.yaml >>.env
#   echo CHAT_HOST=chat.example.com >>.env    # without it: http://localhost:8000
#   docker compose up -d --wait
name: jindou-production

services:
  proxy:
    extends:
      file: compose.base.yaml
      service: proxy${CHAT_HOST:+-public}
    environment:
      FILES_FROM: node
    depends_on:
      jindou: {condition: service_healthy}

  jindou:
    extends:
      file: compose.base.yaml
      service: jindou${NODE_IMAGE:+-built}
    # Options of the node, and the variables of its backup command.
    env_file:
      - defaults.env
      - {path: .env, required: false}

  rclone:
    extends: {file: compose.base.yaml, service: rclone}

volumes:
  data:
  backups:
  certificates:
