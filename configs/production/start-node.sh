#!/bin/sh
# Writes the configuration of the compose set-up, and starts the node.
# With arguments, it runs them instead and creates no secret, so that a restore
# can bring back the old ones.
set -eu
umask 077

case $CHAT_HOST in
  '')
    edits='s#https://chat.example.com#http://localhost:8000#
      s#wss://chat.example.com#ws://localhost:8000#
      /^external-wss-addr/d
      s/^signer-on = false/signer-on = true/'
    page=http://localhost:8000/ ;;
  *[!a-z0-9.-]*)
    echo "CHAT_HOST must be a host name in lower case, such as chat.example.com," \
      "without https:// and without a port. It is: $CHAT_HOST" >&2
    exit 78 ;;
  *)
    edits="s/chat.example.com/$CHAT_HOST/"
    page=https://$CHAT_HOST/ ;;
esac
sed "$edits" /etc/jindou/node.conf >"$JINDOU_CONFIG_FILE"

case ${MODERATOR_CONSOLE:-off} in
  on)
    IGNORED_VARIABLES="${IGNORED_VARIABLES:-} ${JINDOU_CONSOLE_MODERATOR_ADDR:+JINDOU_CONSOLE_MODERATOR_ADDR}"
    export JINDOU_CONSOLE_MODERATOR_ADDR=0.0.0.0:5302 ;;
  off) ;;
  *)
    echo "MODERATOR_CONSOLE must be on or off. It is: $MODERATOR_CONSOLE" >&2
    exit 78 ;;
esac

for name in ${IGNORED_VARIABLES:-}; do
  echo "Warning: your value of $name has no effect, because this set-up needs its own." \
    "Remove it from .env." >&2
done

# Only the set-up of release 0.5.0 mounts this folder.
if [ -d /etc/jindou/bucket ]; then
  key=$(cat /etc/jindou/bucket/bucket.secret)
  sed -i '/^; Only for new set-ups/,$d' "$JINDOU_CONFIG_FILE"
  cat >>"$JINDOU_CONFIG_FILE" <<END
[files]
bucket-url = "${page}files"
access-key-id = "jindou"
secret-access-key = "$key"
END
fi
[ $# -eq 0 ] || exec "$@"

case ${MANAGER_API_FROM:-} in
  '') ;;
  *[!0-9a-fA-F.:/\ ]*)
    echo "MANAGER_API_FROM must be IP addresses or networks with spaces between them," \
      "such as 203.0.113.7 198.51.100.0/24. It is: $MANAGER_API_FROM" >&2
    exit 78 ;;
  *)
    options=$(jindou-node --dump-config)
    case $options in *'manager-token-on = false'*)
      echo "MANAGER_API_FROM publishes the manager API, so http.manager-token-on must be true." >&2
      exit 78 ;;
    esac ;;
esac

secret=/var/lib/jindou/jwt.secret
[ -s $secret ] || { od -An -v -N32 -tx1 /dev/urandom | tr -d ' \n' && echo; } >$secret
if [ -n "${RESTIC_REPOSITORY:-}" ] && [ -z "${JINDOU_BACKUP_COMMAND:-}" ]; then
  export JINDOU_BACKUP_COMMAND="/bin/sh -e /tmp/copy-backup.sh"
  cat >/tmp/copy-backup.sh <<'END'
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
END
fi
echo "The chat page is at $page"
exec jindou-node
