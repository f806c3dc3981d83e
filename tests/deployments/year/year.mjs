// Takes a node through the events of a year of operation. scripts/checks/year.sh starts it.
// `follow` carries out a procedure of the manual (see manual.mjs). `run` causes a failure
// or checks a result.
import assert from 'node:assert/strict';
import { readdirSync, renameSync } from 'node:fs';

import { Ledger } from './ledger.mjs';
import { Machine, until } from './machine.mjs';
import { unfollowed } from './manual.mjs';

const machine = new Machine(process.argv[2]);
const follow = machine.follow.bind(machine);
const run = machine.run.bind(machine);
const ledger = new Ledger();
const half = Number(process.env.MESSAGES ?? 200_000) / 2;
const asNode = 'sudo -u jindou';
const config = '--config-file=/etc/jindou/node.conf';

const monitor = async (path) => (await fetch(`http://127.0.0.1:5300${path}`)).text();
const metric = async (name) =>
  Number(new RegExp(`^${name}\\S* (.*)`, 'm').exec(await monitor('/metrics'))[1]);
const restart = () => follow('installation: Change an option and restart');

async function installTheLastRelease() {
  await follow('installation: Install the Debian package');
  await ledger.open((await run('cat /var/lib/jindou/manager.token')).trim());
  await ledger.send(half);
}

async function upgradeAndGoBack() {
  const backedUp = structuredClone(ledger.messages);
  machine.folder = '/srv/new';
  await follow('upgrading: Upgrade a single node');
  await ledger.send(100);
  machine.folder = '/srv/old';
  await follow('upgrading: Go back to the old release');
  ledger.messages = backedUp;
  await run('rm -r /var/backups/jindou/before-upgrade /var/lib/jindou.upgraded');
}

async function upgrade() {
  await run('cp /usr/bin/jindou-node /srv/old');
  machine.folder = '/srv/new';
  await follow('upgrading: Upgrade a single node');
  await run('journalctl --sync; journalctl -u jindou-node | grep -F store-upgraded');
  await ledger.send(half);
  await run('systemctl stop jindou-node');
  // The old release prints this message. Its wording depends on the release.
  assert.match(await run(`${asNode} /srv/old/jindou-node ${config}`, 1),
    /restore a backup (made|from) before the upgrade/);
  machine.configure('[demo]\non = true');
  await restart();
  await run(`curl -fsS 127.0.0.1:5001/demo/ | grep -F app.js
    zgrep -F 'SS [backup]' /usr/share/man/man5/jindou.conf.5.gz
    ls /usr/share/doc/jindou/{docs/operate/upgrading.md,examples/cluster-1.conf}`);
}

async function configureAndMonitor() {
  await follow('installation: Accept remote clients');
  assert.match(await run('curl -fsS 127.0.0.1:5001/route'), /"im\.example\.org:5100"/);
  await follow('installation: Reload without a restart');
  await until('the reload', () =>
    run('journalctl --sync; journalctl -u jindou-node | grep -F option-changed'));
  await follow('monitoring: Health probes');
  await follow('monitoring: Logs');
}

async function renewACertificate() {
  const certify = (days) => run(`install -d -m 0700 /etc/letsencrypt/live/im
    cd /etc/letsencrypt/live/im
    openssl req -x509 -newkey ed25519 -nodes -days ${days} -subj /CN=for-${days}-days \\
      -keyout privkey.pem -out fullchain.pem`);
  const shown = () => run('openssl s_client -connect 127.0.0.1:5110');
  await certify(10);
  await follow('installation: Enable TLS for clients');
  await restart();
  await run('systemctl reload jindou-node');
  assert.match(await shown(), /for-10-days/);
  await certify(90);
  await restart();
  assert.match(await shown(), /for-90-days/);
  const end = await metric('jindou_certificate_end_timestamp_seconds');
  assert.equal(Math.round((end - Date.now() / 1_000) / 86_400), 90);
}

const backups = `${machine.root}/var/backups/jindou`;
const dailies = () => readdirSync(backups).filter((x) => /^node-1-.*Z$/.test(x)).sort();

/** Simulates the next day. The root uses the host's clock, so this backdates the backups. */
async function nextDay(backupsMax = 7) {
  await run('systemctl stop jindou-node');
  for (const name of dailies())
    renameSync(`${backups}/${name}`, `${backups}/${name.replace(/\d{4}-\d\d-\d\d/,
      (day) => new Date(Date.parse(day) - 86_400_000).toISOString().slice(0, 10))}`);
  const last = dailies().at(-1);
  await restart();
  await until('a scheduled backup', async () => {
    const age = await metric('jindou_backup_age_seconds'); // -1 means no backup yet.
    return dailies().at(-1) !== last && dailies().length <= backupsMax && age >= 0 && age < 600;
  });
}

async function backUpDaily() {
  await follow('backup-and-restore: Scheduled backups');
  for (let day = 0; day < 9; ++day) {
    await ledger.send(100);
    await nextDay();
  }
  assert.equal(dailies().length, 7);
  await run('ls /var/backups/jindou/before-upgrade/store.db');
}

async function fillTheDisk() {
  await run(`mount -o remount,size=$(($(df -m --output=used /var/lib/jindou | tail -n 1) + 8))m /var/lib/jindou
    cat /dev/zero >/var/lib/jindou/junk || true`);
  await until('a full disk', async () => /disk-full/.test(await monitor('/readyz')));
  await ledger.send(100, 15);
  await restart();
  await ledger.check();
  await run('rm /var/lib/jindou/junk; mount -o remount,size=8G /var/lib/jindou');
  await until('free space', async () => !/disk-full/.test(await monitor('/readyz')));
  await ledger.send(100);
}

async function corruptAMessage() {
  await follow('backup-and-restore: Back up an installed node');
  await follow('troubleshooting: Check a store');
  await follow('troubleshooting: Export messages');
  assert.equal(await run('wc -l <all.jsonl; wc -l <g1.jsonl'),
    `${ledger.size}\n${ledger.messages.g1.length}\n`);
  await follow('troubleshooting: Read the store with other programs');
  const [victim] = ledger.messages.g1.splice(4, 1);
  await run(`systemctl stop jindou-node
    ${asNode} sqlite3 /var/lib/jindou/store.db "UPDATE log
      SET rec = substr(rec, 1, length(rec) - 1) WHERE instr(rec, CAST('${victim.text}' AS BLOB))"
    systemctl start jindou-node`);
  assert.deepEqual((await ledger.page('g1', 1)).missing_seqs, [5]);
  assert.match(await run(`${asNode} jindou-node --check-store /var/lib/jindou`, 65),
    /damaged: message 5 of channel 2\/g1/);
  await ledger.check();
  await follow('backup-and-restore: Restore an installed node');
  ledger.messages.g1.splice(4, 0, victim);
}

async function loseTheDataDirectory() {
  // The backups from before the restore stay beside the new ones, until they are seven days old.
  await nextDay(7 + 2);
  await ledger.send(100);
  const sent = Date.now();
  await until('the backup log', async () => await metric('jindou_backup_log_lag_seconds') < (Date.now() - sent) / 1000 - 1);
  await run('find /var/lib/jindou -mindepth 1 -delete');
  await until('the end of the node', () => run('systemctl is-failed jindou-node'));
  await follow('troubleshooting: Recover a single node');
  await ledger.send(100);
}

async function removeOldMessages() {
  const size = async () => Number(await run('stat -c %s /var/lib/jindou/store.db'));
  machine.configure('[retention]\ninterval = 1s');
  await restart();
  await follow('deleting-data: Set a policy');
  const gone = ledger.messages.g1.splice(0, ledger.messages.g1.length - 500).at(-1);
  await until('their removal', async () => (await ledger.post('/retention/get',
    { channel_id: 'g1', channel_type: 2 })).removed_to_seq === gone.seq);
  const before = await size();
  await follow('deleting-data: Shrink the store');
  assert.ok(await size() < before);
  await run(`grep -cF '${gone.text}' /var/lib/jindou/store.db`, 1);
}

async function purgeAChannel() {
  await follow('deleting-data: Purge a channel');
  ledger.messages.g1 = [];
}

for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => machine.halt().then(() => process.exit(1)));
try {
  await machine.boot();
  for (const event of [installTheLastRelease, upgradeAndGoBack, upgrade,
    configureAndMonitor, renewACertificate, backUpDaily, fillTheDisk, corruptAMessage,
    loseTheDataDirectory, removeOldMessages, purgeAChannel]) {
    console.log(`== ${event.name.replace(/[A-Z]/g, (c) => ` ${c.toLowerCase()}`)}`);
    await event();
    await ledger.check();
    console.log(`   all ${ledger.size} messages are there (${process.uptime().toFixed()} s)`);
  }
  assert.deepEqual([...unfollowed], [], 'procedures that the test did not follow');
  console.log('== all procedures passed');
} catch (e) {
  console.error(e);
  process.exitCode = 1;
  if (machine.booted)
    console.error(await run('journalctl -u jindou-node -n 30'));
} finally {
  await machine.halt();
}
process.exit();
