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
key=$(cat /etc/jindou/bucket/bucket.secret)
echo "secret-access-key = \"$key\"" >>"$JINDOU_CONFIG_FILE"
[ $# -eq 0 ] || exec "$@"

secret=/var/lib/jindou/jwt.secret
[ -s $secret ] || { od -An -v -N32 -tx1 /dev/urandom | tr -d ' \n' && echo; } >$secret
if [ -n "${RESTIC_REPOSITORY:-}" ] && [ -z "${JINDOU_BACKUP_COMMAND:-}" ]; then
  export JINDOU_BACKUP_COMMAND="{ restic cat config >/dev/null || restic init; } &&\
 restic unlock && restic backup . && restic forget --group-by '' --keep-within 7d --prune"
fi
echo "The chat page is at $page"
exec jindou-node
