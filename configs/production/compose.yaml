# The set-up of release 0.5.0, with SeaweedFS for pictures and files. It keeps this name,
# so that `git pull` does not change an existing installation.
#
# For a new installation, use ../deploy. docs/operate/earlier-set-ups.md has the way there.
name: jindou-production

services:
  proxy:
    extends:
      file: compose.base.yaml
      service: proxy${CHAT_HOST:+-public}
    networks: [default, bucket]
    depends_on:
      jindou: {condition: service_healthy}

  jindou:
    extends:
      file: compose.base.yaml
      service: jindou${NODE_IMAGE:+-built}
    env_file:
      - defaults.env
      - {path: .env, required: false}
    # The node deletes from the bucket only if files.delete-url names its inner address.
    networks: [default, bucket]
    volumes:
      - bucket-key:/etc/jindou/bucket:ro
    depends_on:
      bucket: {condition: service_healthy}

  rclone:
    extends: {file: compose.base.yaml, service: rclone}
    networks: [default, bucket]

  bucket:
    image: ${SEAWEEDFS_IMAGE:-chrislusf/seaweedfs:4.44}
    entrypoint: [/bin/sh, /start-bucket.sh]
    # The last word is the user of the node, who must read the key.
    command: [/data, /key, 0.0.0.0, "100:101"]
    environment:
      # Docker can add the address of an HTTP proxy, which the health check must not use.
      http_proxy: ""
    healthcheck:
      test:
        - CMD-SHELL
        - >-
          wget -q -O /dev/null http://127.0.0.1:8888/buckets/files/ &&
          wget -q -O /dev/null http://127.0.0.1:8333/status
      interval: 5s
      start_period: 2m
    networks: [bucket]
    volumes:
      - ./start-bucket.sh:/start-bucket.sh:ro
      - bucket-key:/key
      - files:/data
    logging:
      driver: json-file
      options: {max-size: 20m, max-file: "5"}
    restart: unless-stopped
    stop_grace_period: 30s

networks:
  # SeaweedFS has a port without a login. Attach nothing else to this network.
  bucket:
    internal: true

volumes:
  data:
  backups:
  files:
  bucket-key:
  certificates:
