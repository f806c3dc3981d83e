#!/bin/bash
# Runs the installed package under a systemd of its own: boots a clean Debian
# root in a container without network and looks what the unit allows, restarts
# and stops, also when the package is upgraded or removed under it. As root;
# needs the network for the root.
# usage: scripts/checks/unit-test.sh package.deb
set -euo pipefail
cd "$(dirname "$0")/../.."

fail() { echo "unit-test.sh: $*" >&2; exit 1; }

[ "$(id -u)" = 0 ] || fail "run as root"
[ -f "${1:-}" ] || fail "usage: scripts/checks/unit-test.sh package.deb"
scripts/install.sh root

root=$(mktemp -d /var/tmp/jindou-unit.XXXXXX)
trap 'rm -rf --one-file-system "$root"' EXIT

scripts/checks/debian-root.sh "$root" systemd systemd-sysv curl iproute2
cp "$1" "$root/var/tmp/jindou.deb"
chroot "$root" env DEBIAN_FRONTEND=noninteractive apt-get -o Dpkg::Use-Pty=0 \
  install -y -qq --no-install-recommends /var/tmp/jindou.deb >/dev/null

# All addresses, so that /route must find the one of the machine.
sed -i 's/127\.0\.0\.1:5100/0.0.0.0:5100/' "$root/etc/jindou/node.conf"

cat >"$root/var/tmp/look.sh" <<'LOOK'
#!/bin/bash
set -euo pipefail
trap 'echo "line $LINENO: $BASH_COMMAND" >/var/tmp/wrong' ERR
api=127.0.0.1:5001
token=$(cat /var/lib/jindou/manager.token)
pid() { systemctl show -p MainPID --value jindou-node; }
ready() { curl -fsS 127.0.0.1:5300/readyz >/dev/null 2>&1; }
history() {
  curl -fsS "$api/channel/messagesync" -H "token: $token" -d \
    '{"login_uid":"a","channel_id":"b","channel_type":1,"limit":10}'
}
# Waits until another process serves than the one given.
await_other() {
  for _ in $(seq 600); do
    if [ "$(pid)" != "$1" ] && ready; then return 0; fi
    sleep 0.1
  done
  return 1
}

systemctl is-active jindou-node
[ "$(stat -c %U "/proc/$(pid)")" = jindou ]
curl -fsS "$api/message/send" -H "token: $token" -d \
  '{"from_uid":"a","channel_id":"b","channel_type":1,"payload":"aGk="}'

# It may see the addresses of the machine, and write backups.
curl -fsS "$api/route" | grep -F '"10.77.0.1:5100"'
jindou-node --config-file=/etc/jindou/node.conf \
  --backup-to /var/backups/jindou/one
[ -s /var/backups/jindou/one/store.db ]

# It reads its options again and stays.
before=$(pid)
systemctl reload jindou-node
[ "$(pid)" = "$before" ] && ready

# A file with a fault fails the reload and changes nothing; the journal knows
# how bad a line is.
cp /etc/jindou/node.conf /var/tmp/good.conf
printf '\n[rates]\nuser = 1\n' >>/etc/jindou/node.conf
if systemctl reload jindou-node; then false; fi
[ "$(pid)" = "$before" ] && ready
journalctl -q -u jindou-node -p err | grep -F rates.user
if journalctl -q -u jindou-node -p err | grep -F node-ready; then false; fi
cp /var/tmp/good.conf /etc/jindou/node.conf
systemctl reload jindou-node

# It comes back when it is killed, and when it no longer moves.
kill -KILL "$before"
await_other "$before"
[[ $(history) == *aGk=* ]]
before=$(pid)
kill -STOP "$before"
await_other "$before"
[[ $(history) == *aGk=* ]]
[ "$(systemctl show -p NRestarts --value jindou-node)" = 2 ]

systemctl stop jindou-node
[ "$(systemctl show -p Result --value jindou-node)" = success ]

# A wrong configuration fails the start, and the unit does not retry it.
printf '\n[rates]\nuser = 1\n' >>/etc/jindou/node.conf
if systemctl start jindou-node; then false; fi
[ "$(systemctl show -p ActiveState --value jindou-node)" = failed ]
cp /var/tmp/good.conf /etc/jindou/node.conf

# An upgrade restarts it, a removal stops it and leaves the messages.
systemctl start jindou-node
before=$(pid)
dpkg -i --force-confold /var/tmp/jindou.deb
await_other "$before"
[[ $(history) == *aGk=* ]]
last=$(pid)
dpkg -r jindou
[ ! -e "/proc/$last" ]
[ -s /var/lib/jindou/store.db ]
touch /var/tmp/good
LOOK

cat >"$root/etc/systemd/system/look.service" <<'UNIT'
[Unit]
After=jindou-node.service
[Service]
Type=oneshot
ExecStart=/bin/bash -x /var/tmp/look.sh
ExecStopPost=/bin/systemctl poweroff --no-block
TimeoutStartSec=200
StandardOutput=file:/var/tmp/look.log
StandardError=inherit
[Install]
WantedBy=multi-user.target
UNIT
cat >"$root/etc/systemd/system/address.service" <<'UNIT'
[Unit]
DefaultDependencies=no
Before=jindou-node.service
[Service]
Type=oneshot
ExecStart=/bin/ip link add host0 type veth peer name peer0
ExecStart=/bin/ip address add 10.77.0.1/24 dev host0
ExecStart=/bin/ip link set host0 up
ExecStart=/bin/ip link set peer0 up
ExecStart=/bin/touch /var/tmp/booted
[Install]
WantedBy=multi-user.target
UNIT
chroot "$root" systemctl enable -q look.service address.service

timeout 300 systemd-nspawn -D "$root" --register=no --keep-unit \
  --private-network -b </dev/null >"$root/var/tmp/boot.log" 2>&1 || true
if [ ! -e "$root/var/tmp/booted" ]; then
  tail -n 3 "$root/var/tmp/boot.log"
  fail "systemd-nspawn cannot boot a system here, so the unit was not tested"
fi
if [ ! -e "$root/var/tmp/good" ]; then
  tail -n 20 "$root/var/tmp/look.log" >&2 || true
  fail "under systemd: $(cat "$root/var/tmp/wrong" || echo "it does not start")"
fi
echo "== the unit starts, is kept, and stops as it says"
