#!/bin/bash
# Runs product.sh without backups (this), and with the backup log and an off-site copy (off-site).
# That copy is a folder, so its writes count as those of the node. The first backup is made during the warm-up.
# usage: scripts/bench/backup-cost.sh [NODE OPTION ...]
#        USERS=3000, and the variables of product.sh for a new store
set -euo pipefail
cd "$(dirname "$0")/../.."

. scripts/bench/programs.sh
mkdir -p build/bench
variant=$(mktemp -d "$PWD/build/bench/backup-cost.XXXXXX")
trap 'rm -rf "$variant"' EXIT
bin=$(realpath "$bin")
ln -s "$bin"/jindou-{bench,shell} "$variant"
"$bin/jindou-node" --make-backup-key "$variant/key" >/dev/null
cat >"$variant/jindou-node" <<END
#!/bin/sh
run=\$(mktemp -d '$variant/run.XXXXXX')
mkdir "\$run/off-site"
exec '$bin/jindou-node' "\$@" --backup.dir="\$run/backups" --backup.url="\$run/off-site" --backup.key-file='$variant/key'
END
chmod +x "$variant/jindou-node"
USERS=${USERS:-3000} BUILDS="off-site=$variant" scripts/bench/product.sh "$@"
