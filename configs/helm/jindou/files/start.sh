#!/bin/sh
# Starts the node of a pod.
set -eu

# The node reads the shell's secrets only at its start, but Kubernetes updates a
# mounted Secret at any time. With these copies, the stop check still works
# after the Secret has changed.
for name in look.secret operate.secret; do
  cmp -s "$SECRETS_DIR/$name" "$JINDOU_NODE_DATA_DIR/$name" ||
    install -m 0600 "$SECRETS_DIR/$name" "$JINDOU_NODE_DATA_DIR/$name"
done

# If the Secret lacks moderate.secret, all pods derive the same one. It does not
# reveal operate.secret.
moderate=$MODERATE_SECRET_FILE
if ! [ -e "$moderate" ]; then
  moderate=$(mktemp)
  { echo moderate; cat "$SECRETS_DIR/operate.secret"; } | sha256sum | cut -c1-48 >"$moderate"
fi
cmp -s "$moderate" "$JINDOU_NODE_DATA_DIR/moderate.secret" ||
  install -m 0600 "$moderate" "$JINDOU_NODE_DATA_DIR/moderate.secret"

export JINDOU_NODE_ID=$((${POD_NAME##*-} + 1))
exec jindou-node
