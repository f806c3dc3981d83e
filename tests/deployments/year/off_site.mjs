// Follows the off-site copy and the restores of docs/operate/backup-and-restore.md on two machines.
// scripts/checks/backup-test.sh starts it. It replaces only the values that the page asks the reader to replace.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { Ledger } from './ledger.mjs';
import { Machine, until } from './machine.mjs';
import { proceduresOf } from './manual.mjs';

const work = process.argv[2];
const ledger = new Ledger();
const procedures = new Map(
  proceduresOf('operate/backup-and-restore', ['sh', 'ini'], 'make backup-test follows it')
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
const metric = async (name) => Number(
  new RegExp(`^${name} (\\S+)$`, 'm').exec(await machine.run('curl -fsS 127.0.0.1:5300/metrics'))[1]);

/** Waits until the off-site copy has all that the node has acknowledged. */
async function safeOffSite() {
  const began = Date.now();
  await until('the off-site copy', async () => {
    const waited = (Date.now() - began) / 1000;
    const lag = await metric('jindou_offsite_lag_seconds');
    return lag >= 0 && lag < waited - 1 && await metric('jindou_offsite_files_waiting') === 0;
  });
  console.log(`   safe after ${((Date.now() - began) / 1000).toFixed()} s`);
}

/** Carries out a section of the page, and returns its output. */
async function follow(heading, moment = '') {
  let output = '';
  for (const block of procedures.get(heading)) {
    const text = block.text.replace('https://s3.example.org', 'http://127.0.0.1:8333').replace('2027-03-01 14:02', moment);
    console.log(text.trimEnd().replace(/^/gm, '    '));
    if (block.language === 'ini')
      machine.configure(text);
    else
      output += await machine.run(text);
  }
  console.log(output);
  procedures.delete(heading);
  return output;
}

async function boot(name) {
  await machine?.halt();
  machine = new Machine(`${work}/${name}`);
  machine.folder = '/srv/new';
  await machine.boot();
}

async function startTheBucket() {
  writeFileSync(`${work}/s3.json`, JSON.stringify({ identities: [{
    name: 'backups', actions: ['List', 'Read', 'Write'].map((x) => `${x}:chat-backups`),
    credentials: [{ accessKey: 'YOUR-ACCESS-KEY', secretKey: 'YOUR-SECRET-KEY' }] }] }));
  bucket = spawn('weed', ['server', `-dir=${work}/bucket`, '-ip=127.0.0.1', '-master.telemetry=false',
    '-master.volumeSizeLimitMB=64', '-volume.max=100', '-s3', `-s3.config=${work}/s3.json`],
  { cwd: work, stdio: 'ignore' });
  await until('SeaweedFS', async () => (await fetch('http://127.0.0.1:8333/status')).ok);
  execFileSync('weed', ['shell', '-master=127.0.0.1:9333'],
    { input: 's3.bucket.create -name chat-backups\n' });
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
  machine.configure('[alerts]\nwebhook-url = "http://127.0.0.1:8100/hook"\nwebhook-format = "slack"');
  await follow('Off-site backups');
  await alerted(/has started/);
  await until('the first upload', () => machine.run('journalctl -u jindou-node | grep -F "[offsite-ready]"'));
  copyFileSync(`${work}/first/etc/jindou/backup.key`, `${work}/second/srv/new/backup.key`);
}

async function freezeTheBucket() {
  bucket.kill('SIGSTOP');
  await ledger.send(100);
  await machine.run('systemctl restart jindou-node');
  await ledger.send(100);
  await until('a lag', async () => await metric('jindou_offsite_lag_seconds') > 20);
  bucket.kill('SIGCONT');
  await safeOffSite();
  assert.match(await follow('Rehearse a restore'), /compared [1-9]\d* digests/);
}

async function undoAnErasure() {
  await sleep(1_000); // The moment has whole seconds.
  const moment = `${new Date().toISOString().slice(0, 19)}Z`;
  await ledger.post('/channel/erase', { channel_id: 'g1', channel_type: 2 });
  await safeOffSite();
  assert.match(await follow('Undo a mistake', moment), /erased channel 2\/g1/);
  await ledger.check();
  await checkThePicture();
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

async function restoreOnAnEmptyMachine() {
  await ledger.send(100);
  await safeOffSite();
  await boot('second');
  await follow('Restore on an empty machine');
  await ledger.check();
  await checkThePicture();
  await ledger.send(100);
  await safeOffSite();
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
    restoreOnAnEmptyMachine, undoAnErasure]) {
    console.log(`== ${event.name.replace(/[A-Z]/g, (c) => ` ${c.toLowerCase()}`)}`);
    await event();
  }
  assert.deepEqual([...procedures.keys()], [], 'procedures that the test did not follow');
  console.log(`== all procedures passed (${process.uptime().toFixed()} s)`);
} catch (e) {
  console.error(e);
  process.exitCode = 1;
  if (machine?.booted)
    console.error(await machine.run('journalctl -u jindou-node -n 30'));
} finally {
  await cleanUp();
}
process.exit();
