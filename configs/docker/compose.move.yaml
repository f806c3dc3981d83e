# Adds the service `move` to your own compose file. That service copies the data
# of a running WuKongIM v2 container to jindou. See
# docs/wukongim/moving.md.
#
#   export COMPOSE_FILE=docker-compose.yaml:jindou/configs/docker/compose.move.yaml
#   docker compose run --rm --no-deps move
#   docker compose run --rm --no-deps move --final
#
# Set these variables if your names differ. Paths start at your compose file.
#
#   V2_FILE     your compose file      default: docker-compose.yaml
#   V2_SERVICE  the service of v2      default: wukongim
#   CLONE_DIR   the folder of jindou   default: jindou
services:
  move:
    # The service gets the variables and volumes of v2, and so finds the same
    # settings and folders as the drop-in image will after the switch.
    extends:
      file: ${V2_FILE:-docker-compose.yaml}
      service: ${V2_SERVICE:-wukongim}
    # `docker compose up` does not start a service that has a profile.
    profiles: !override [move]
    image: jindou:drop-in
    build: !override
      context: ${CLONE_DIR:-jindou}
      target: drop-in
    pull_policy: never
    entrypoint: [/usr/bin/jindou-move-local]
    restart: "no"
    logging: !override
      driver: json-file
      options: {max-size: 20m, max-file: "5"}
    healthcheck: !override
      disable: true
    # It reaches v2 on the loopback address, which still works after v2 has been
    # disconnected from its clients and back ends.
    network_mode: service:${V2_SERVICE:-wukongim}
    # These settings of v2 must not apply to a second container.
    command: !reset null
    container_name: !reset null
    depends_on: !reset null
    dns: !reset null
    expose: !reset null
    extra_hosts: !reset null
    hostname: !reset null
    labels: !reset null
    links: !reset null
    mac_address: !reset null
    networks: !reset null
    ports: !reset null
