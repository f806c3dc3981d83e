#!/bin/sh
# Starts the node of a pod.
set -eu

# The node reads the shell's secrets only at its start, but Kubernetes updates a
# mounted Secret at any time. With these copies, the stop check still works
# after the Secret has changed.
for name in look.secret operate.secret moderate.secret; do
  cmp -s "$SECRETS_DIR/$name" "$JINDOU_NODE_DATA_DIR/$name" ||
    install -m 0600 "$SECRETS_DIR/$name" "$JINDOU_NODE_DATA_DIR/$name"
done

export JINDOU_NODE_ID=$((${POD_NAME##*-} + 1))
exec jindou-node
