// Follows "Off-site backups" in docs/operate/backup-and-restore.md on two machines.
// scripts/checks/backup-test.sh starts it. It replaces only the values that the page asks the reader to replace.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

import { Ledger } from './ledger.mjs';
import { Machine, until } from './machine.mjs';
import { proceduresOf } from './manual.mjs';

const work = process.argv[2];
const ledger = new Ledger();
const ownValues = {
  'https://s3.example.org': 'http://127.0.0.1:8333',
  'https://chat.example.org': 'http://127.0.0.1:8100',
};
const procedures = new Map(
  proceduresOf('operate/backup-and-restore', ['sh', 'ini', 'bash'], 'make backup-test follows it')
    .map((x) => [x.name.split(': ')[1], x.blocks]));
let machine;
let bucket;
const chat = { login_uid: 'ann', channel_id: 'g1', channel_type: 2 };
const picture = { body: randomBytes(100_000) };

const alerts = [];
createServer(async (request, response) => {
  alerts.push((await json(request)).text);
  console.log(`   alert: ${alerts.at(-1)}`);
  response.end();
}).listen(8100, '127.0.0.1');

const alerted = (pattern) => until(`${pattern}`, async () => alerts.some((x) => pattern.test(x)));
const copies = async () => (await machine.run('journalctl --sync; journalctl -u jindou-node'))
  .split('[backup-command-done]').length - 1;

/** Carries out a section of the page. Its `bash` block is the script with the keys. */
async function follow(heading) {
  for (const block of procedures.get(heading)) {
    const text = block.text.replace(/https:\/\/\w+\.example\.org/g, (x) => ownValues[x]);
    console.log(text.trimEnd().replace(/^/gm, '    '));
    if (block.language === 'ini')
      machine.configure(text);
    else if (block.language === 'bash')
      writeFileSync(`${machine.root}/etc/jindou/restic`, text);
    else
      console.log(await machine.run(text));
  }
  procedures.delete(heading);
}

async function boot(name) {
  await machine?.halt();
  machine = new Machine(`${work}/${name}`);
  machine.folder = '/srv/new';
  await machine.boot();
}

async function startTheBucket() {
  writeFileSync(`${work}/s3.json`, JSON.stringify({ identities: [{
    name: 'backups', actions: ['List', 'Read', 'Write'].map((x) => `${x}:jindou-backups`),
    credentials: [{ accessKey: 'YOUR-ACCESS-KEY', secretKey: 'YOUR-SECRET-KEY' }] }] }));
  bucket = spawn('weed', ['server', `-dir=${work}/bucket`, '-ip=127.0.0.1', '-master.telemetry=false',
    '-master.volumeSizeLimitMB=64', '-volume.max=100', '-s3', `-s3.config=${work}/s3.json`],
  { cwd: work, stdio: 'ignore' });
  await until('SeaweedFS', async () => (await fetch('http://127.0.0.1:8333/status')).ok);
  execFileSync('weed', ['shell', '-master=127.0.0.1:9333'],
    { input: 's3.bucket.create -name jindou-backups\n' });
}

async function uploadAPicture() {
  machine.configure('[client-api]\naddr = "127.0.0.1:5002"');
  // The client API turns this option on, but the ledger sends plain text.
  machine.configure('[auth]\nstrict-payloads = false');
  machine.configure('[files]\ndir = "files"');
  await machine.run('systemctl restart jindou-node');
  const { key, url, headers } = await ledger.post('/file/upload',
    { ...chat, size: picture.body.length, content_type: 'image/png' });
  picture.key = key;
  assert.ok((await fetch(url, { method: 'PUT', headers: { ...headers, connection: 'close' }, body: picture.body })).ok);
}

async function checkThePicture() {
  const { files } = await ledger.post('/file/link', { ...chat, keys: [picture.key] });
  assert.ok(picture.body.equals(Buffer.from(await (await fetch(files[0].url)).arrayBuffer())));
}

async function copyTheFirstBackup() {
  await boot('first');
  await machine.follow('installation: Install the Debian package');
  await ledger.open((await machine.run('cat /var/lib/jindou/manager.token')).trim());
  await ledger.send(1000);
  await uploadAPicture();
  await follow('Prepare the bucket');
  await follow('Copy each backup');
  await alerted(/has started/);
  await until('the first copy', async () => await copies() > 0);
  await follow('Check the copies');
  copyFileSync(`${work}/first/srv/new/jindou-etc.tar.gz`, `${work}/second/srv/new/jindou-etc.tar.gz`);
}

async function freezeTheBucket() {
  machine.configure('[backup]\ninterval = 10s\ncommand-time-max = 30s');
  bucket.kill('SIGSTOP');
  await machine.run('systemctl restart jindou-node');
  await alerted(/ALERT JindouBackupCommandFailed.*did not end within 30 s/);
  await ledger.send(100);
  bucket.kill('SIGCONT');
  await alerted(/Ended: JindouBackupCommandFailed/);
  // The next backup may have begun before the last message.
  const before = await copies();
  await until('a later copy', async () => await copies() >= before + 2);
  assert.match(await machine.run('cat /var/backups/jindou/node-1-command.log'),
    /^Files: +0 new, +\d+ changed, +1 unmodified/m, 'restic did not read the picture again');
}

async function fillTheDisk() {
  // The node rejects messages below 2048 MiB.
  await machine.run(`mount -o remount,size=$(($(df -m --output=used /var/lib/jindou | tail -n 1) + 2200))m \\
    /var/lib/jindou`);
  await alerted(/ALERT JindouDiskFilling/);
  await machine.run('curl -fsS 127.0.0.1:5300/readyz; mount -o remount,size=1G /var/lib/jindou');
  await alerted(/ALERT DiskFull/);
  await machine.run('mount -o remount,size=8G /var/lib/jindou');
  await alerted(/Ended: DiskFull/);
  await alerted(/Ended: JindouDiskFilling/);
}

/** A machine can be lost while restic removes old snapshots, which it does under an exclusive lock. */
async function leaveTheBucketLocked() {
  // This command takes the same lock, and then opens the pipe.
  await machine.run(`systemctl stop jindou-node
    /etc/jindou/restic unlock --remove-all
    mkfifo /run/password
    /etc/jindou/restic key passwd --new-password-file /run/password &
    exec 3>/run/password
    kill -KILL $!`);
  await assert.rejects(machine.run('/etc/jindou/restic snapshots'), /locked exclusively/);
}

async function restoreOnAnEmptyMachine() {
  await boot('second');
  await follow('Restore on an empty machine');
  await ledger.check();
  await checkThePicture();
  await ledger.send(100);
  await until('a copy from the new machine', async () => await copies() > 0);
}

async function cleanUp() {
  await machine?.halt();
  if (bucket?.kill('SIGKILL'))
    await once(bucket, 'exit');
}

for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => cleanUp().then(() => process.exit(1)));
try {
  for (const event of [startTheBucket, copyTheFirstBackup, freezeTheBucket, fillTheDisk,
    leaveTheBucketLocked, restoreOnAnEmptyMachine]) {
    console.log(`== ${event.name.replace(/[A-Z]/g, (c) => ` ${c.toLowerCase()}`)}`);
    await event();
  }
  assert.deepEqual([...procedures.keys()], [], 'procedures that the test did not follow');
  console.log(`== all procedures passed (${process.uptime().toFixed()} s)`);
} catch (e) {
  console.error(e);
  process.exitCode = 1;
  if (machine?.booted)
    console.error(await machine.run('journalctl -u jindou-node -n 30; cat /var/backups/jindou/*.log || true'));
} finally {
  await cleanUp();
}
process.exit();
