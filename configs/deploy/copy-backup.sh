#!/bin/sh
# The backup.command of compose.yaml. It copies the backup in the current directory and the
# folder `local` to the repository of restic.
set -eu

restic cat config >/dev/null || restic init
restic unlock
# Without --parent and --ignore-ctime, restic would read all files each time, because
# each backup has a new directory and new hard links.
last=$(restic snapshots --json | grep -o '"short_id":"[0-9a-f]*' | tail -n 1 | cut -d '"' -f 4)
# The node does not start without the files in `local` that its options name. A file
# that it cannot read is not one of them, and must not fail the backup.
find /etc/jindou/local ! -readable -prune >/tmp/unreadable
restic backup --ignore-ctime --parent "$last" --exclude-file /tmp/unreadable . /etc/jindou/local
restic forget --group-by '' --keep-within 7d --prune
