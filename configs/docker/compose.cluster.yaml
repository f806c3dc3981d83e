# Three nodes on one machine. They tolerate the loss of one container.
#
#   echo "MANAGER_TOKEN=$(openssl rand -hex 32)" >>configs/docker/.env
#   docker compose -f configs/docker/compose.cluster.yaml up -d --wait
#   docker compose -f configs/docker/compose.cluster.yaml exec node-1 jindou-shell -e nodes
#
# The first node publishes the ports 5101 (TCP), 5201 (WebSocket), 5011 (manager API) and 5311
# (monitor). The other nodes use the next numbers. The links between the nodes have no TLS, so
# attach no other container to their network `peers`.
name: jindou-cluster

x-node: &node
  image: jindou
  # The first node builds the image for all three.
  pull_policy: never
  # Docker's default keeps the log of a container for ever.
  logging:
    driver: json-file
    options: {max-size: 20m, max-file: "5"}
  restart: unless-stopped
  # This must be longer than node.shutdown-time.
  stop_grace_period: 30s

# Add your options here. The nodes do not get the variables of `.env`.
x-options: &options
  JINDOU_CLUSTER_ID: jindou
  # These names exist only in the network `peers`. Each node listens for the
  # others only on the address of its own name.
  JINDOU_CLUSTER_MEMBERS: 1@peer-1:5400,2@peer-2:5400,3@peer-3:5400
  JINDOU_CLUSTER_PRIVATE_NETWORK: "true"
  # The ports of the web console are published only on 127.0.0.1.
  JINDOU_CONSOLE_REMOTE_ON: "true"
  # Daily backups, in a volume of their own.
  JINDOU_BACKUP_DIR: /var/backups/jindou
  # With one token for all nodes, a back end can call any of them.
  JINDOU_HTTP_MANAGER_TOKEN: ${MANAGER_TOKEN:?set it in configs/docker/.env}

services:
  node-1:
    <<: *node
    build:
      context: ../..
      target: jindou
    environment:
      <<: *options
      JINDOU_NODE_ID: 1
      JINDOU_GATEWAY_EXTERNAL_TCP_ADDR: ${EXTERNAL_IP:-127.0.0.1}:5101
      JINDOU_GATEWAY_EXTERNAL_WS_ADDR: ws://${EXTERNAL_IP:-127.0.0.1}:5201
    ports:
      - 5101:5100
      - 5201:5200
      - 127.0.0.1:5011:5001
      - 127.0.0.1:5311:5300
    networks:
      default:
      peers:
        aliases: [peer-1]
    volumes:
      - data-1:/var/lib/jindou
      - backups-1:/var/backups/jindou

  node-2:
    <<: *node
    environment:
      <<: *options
      JINDOU_NODE_ID: 2
      JINDOU_GATEWAY_EXTERNAL_TCP_ADDR: ${EXTERNAL_IP:-127.0.0.1}:5102
      JINDOU_GATEWAY_EXTERNAL_WS_ADDR: ws://${EXTERNAL_IP:-127.0.0.1}:5202
    ports:
      - 5102:5100
      - 5202:5200
      - 127.0.0.1:5012:5001
      - 127.0.0.1:5312:5300
    networks:
      default:
      peers:
        aliases: [peer-2]
    volumes:
      - data-2:/var/lib/jindou
      - backups-2:/var/backups/jindou

  node-3:
    <<: *node
    environment:
      <<: *options
      JINDOU_NODE_ID: 3
      JINDOU_GATEWAY_EXTERNAL_TCP_ADDR: ${EXTERNAL_IP:-127.0.0.1}:5103
      JINDOU_GATEWAY_EXTERNAL_WS_ADDR: ws://${EXTERNAL_IP:-127.0.0.1}:5203
    ports:
      - 5103:5100
      - 5203:5200
      - 127.0.0.1:5013:5001
      - 127.0.0.1:5313:5300
    networks:
      default:
      peers:
        aliases: [peer-3]
    volumes:
      - data-3:/var/lib/jindou
      - backups-3:/var/backups/jindou

networks:
  # The links between the nodes have no TLS. Attach nothing else to this network.
  peers:
    internal: true

volumes:
  data-1:
  data-2:
  data-3:
  backups-1:
  backups-2:
  backups-3:
