// The files of files.dir in backups, restores and --check-files.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statfsSync, statSync,
  truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { Bucket, bucketOptions } from '../support/bucket.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';
import { verb } from '../support/verbs.mjs';

const onDisk = '--files.dir=files';
const chat = { channel_id: 'g1', channel_type: 2 };

/** Starts a node with one group, and gives it a folder for its backups. */
async function startNode(t, optionsFor = () => [onDisk]) {
  const backups = mkdtempSync(join(tmpdir(), 'jindou-files-backup-'));
  const node = await NodeProcess.startFor(t, clientApiOn, '--cluster.groups=2', '--storage.free-bytes-min=1M',
    '--backup.free-bytes-min=0', ...optionsFor(backups));
  t.after(() => rmSync(backups, { recursive: true }));
  await node.must('/channel', { ...chat, subscribers: ['ann'] });
  return Object.assign(node, { backups });
}

const everySecond = (keep) => (dir) =>
  [onDisk, `--backup.dir=${dir}`, '--backup.interval=1s', `--backup.keep=${keep}`];

const announce = (node, size, more) =>
  node.must('/file/upload', { ...chat, login_uid: 'ann', size, content_type: 'image/png', ...more });

async function sendPicture(node, size = 1_000) {
  const body = randomBytes(size);
  const { key, url, headers } = await announce(node, size, { tracked: 1 });
  assert.ok((await fetch(url, { method: 'PUT', headers, body })).ok);
  await node.must('/message/send', { ...chat, from_uid: 'ann', payload: btoa(JSON.stringify({ key })) });
  return { key, body };
}

async function assertShows(node, { key, body }) {
  const { files } = await node.must('/file/link', { ...chat, login_uid: 'ann', keys: [key] });
  assert.ok(body.equals(Buffer.from(await (await fetch(files[0].url)).arrayBuffer())));
}

const backUp = (node, name) => verb(`--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`,
  '--backup-to', join(node.backups, name));

const offline = (node, ...args) => verb(`--node.data-dir=${node.dataFolder}`, ...args);

const fileIn = (dir, { key }) => join(dir, 'files', key);

/** Returns the scheduled backups in this state, newest first. */
const listed = async (node, state) => (await ask(node, 'backups list', 'look')).rows
  .filter((x) => x.state === state).map((x) => x.path).sort().reverse();

const problemOf = async (node) => (await ask(node, 'backups', 'look')).rows[0].problem ?? '';

function dropStore(node) {
  for (const x of readdirSync(node.dataFolder).filter((name) => name.startsWith('store.db')))
    rmSync(join(node.dataFolder, x));
}

test('a picture shows after backup, recall, sweep and restore', async (t) => {
  const node = await startNode(t, () => [onDisk, '--files.delete-delay=1s']);
  const recalled = await sendPicture(node, 300_000);
  const kept = await sendPicture(node);
  assert.match((await backUp(node, 'first')).out, /^backup of \d+ bytes and 2 files in \S+first\n$/);
  const later = await sendPicture(node);
  await node.must('/message/delete', { ...chat, message_seqs: [1] });
  await eventually(() => !existsSync(fileIn(node.dataFolder, recalled)), 'the sweep', 90_000);
  assert.equal((await backUp(node, 'second')).code, 0);
  assert.ok(!existsSync(fileIn(join(node.backups, 'second'), recalled)), 'a deleted file is not passed on');
  assert.equal(statSync(fileIn(join(node.backups, 'second'), kept)).nlink, 2);

  await node.stop();
  dropStore(node);
  const restored = await offline(node, onDisk, '--restore-from', join(node.backups, 'first'));
  assert.equal(restored.code, 0, restored.err);
  assert.match(restored.out, /added 1 files to \S+, which already had 1\n/);
  assert.ok(existsSync(fileIn(node.dataFolder, later)));
  await node.run();
  await assertShows(node, recalled);
  await assertShows(node, kept);
});

test('seven backups need the space of one', async (t) => {
  const node = await startNode(t, everySecond(7));
  const picture = await sendPicture(node, 30 << 20);
  await eventually(async () => (await listed(node, 'good'))
    .filter((x) => existsSync(fileIn(x, picture))).length >= 7, 'seven backups', 90_000);
  assert.equal(await node.metric('jindou_backup_files'), 1);
  await node.stop();
  // The log has a link to the original, which needs no space.
  const mib = parseInt(execFileSync('du', ['-sm', '--exclude=log-node-1', node.backups]), 10);
  assert.ok(mib >= 30 && mib < 45, `${mib} MiB`);
});

test('a corrupt file is found, left out of a restore, and copied again', async (t) => {
  const node = await startNode(t, everySecond(100));
  const [picture, other] = [await sendPicture(node), await sendPicture(node)];
  const [newer, older] = await eventually(async () => {
    const all = (await listed(node, 'good')).filter((x) => existsSync(fileIn(x, other)));
    return all.length >= 2 && all;
  }, 'two backups', 60_000);
  await node.stop();
  assert.match((await verb('--check-store', newer)).out, /2 files of 2000 bytes: the checksums are right/);
  writeFileSync(fileIn(older, picture), 'rubbish', { flag: 'r+' });
  const checked = await verb('--check-store', newer);
  assert.equal(checked.code, 65);
  assert.deepEqual(checked.out.match(/^damaged: .*/gm),
    [`damaged: ${fileIn(newer, picture)} differs from its checksum`]);

  const empty = new NodeProcess();
  t.after(() => empty.discard());
  const restored = await offline(empty, onDisk, '--restore-from', newer);
  assert.equal(restored.code, 65);
  assert.match(restored.err, /the store is restored, but not 1 files/);
  assert.deepEqual([picture, other].map((x) => existsSync(fileIn(empty.dataFolder, x))), [false, true]);

  await node.run();
  await node.says(/backup-files-repaired/);
  for (const dir of [newer, older])
    assert.equal((await verb('--check-store', dir)).code, 0);
  assert.equal(await problemOf(node), '');

  await node.stop();
  for (const dir of [older, node.dataFolder])
    writeFileSync(fileIn(dir, picture), 'rubbish', { flag: 'r+' });
  await node.run();
  await node.says(/backup-files-corrupt.*is corrupt too/);
  await eventually(async () => /has corrupt files/.test(await problemOf(node)), 'the alert');
});

test('files that do not fit leave the store and the last complete backup', async (t) => {
  const node = await startNode(t, (dir) => [...everySecond(1)(dir), '--backup.command=cp backup.txt ../copied']);
  const picture = await sendPicture(node);
  await eventually(async () => await node.metric('jindou_backup_files') === 1, 'a backup', 60_000);
  // This file has no blocks, and is larger than the disk.
  const huge = fileIn(node.dataFolder, picture).replace(/.\.png$/, '0.gif');
  const { blocks, bsize } = statfsSync(node.backups);
  writeFileSync(`${huge}.new`, '');
  truncateSync(`${huge}.new`, 2 * blocks * bsize);
  renameSync(`${huge}.new`, huge);
  const partial = new Set();
  await eventually(async () => {
    (await listed(node, 'partial')).forEach((x) => partial.add(x));
    return partial.size >= 3;
  }, 'three backups without the file', 60_000);
  const complete = await listed(node, 'good');
  assert.equal(complete.length, 1);
  assert.ok(existsSync(fileIn(complete[0], picture)));
  assert.equal(await node.metric('jindou_backup_missing'), 1);
  assert.match(await problemOf(node), /lacks files/);
  assert.match(node.output, /backup-partial.*the new files need \d+ MiB/);
  await eventually(() => /files-partial 1/.test(readFileSync(join(node.backups, 'copied'), 'utf8')),
    'backup.command');

  const manual = await eventually(async () => {
    const got = await backUp(node, 'manual');
    return !/under way/.test(got.err) && got;
  }, 'a turn for a manual backup', 60_000);
  assert.equal(manual.code, 65);
  assert.match(manual.err, /this one lacks files/);
  const checked = await verb('--check-store', join(node.backups, 'manual'));
  assert.match(checked.out, /lacks files[^]*1 files of 1000 bytes[^]*1 messages in 1 channels, damaged: 1\n/);

  rmSync(huge);
  await eventually(async () => await node.metric('jindou_backup_missing') === 0 && !existsSync(complete[0]),
    'a complete backup', 60_000);
  const last = await (await fetch(`http://${node.monitor}/backup`, { headers: { token: node.token } })).json();
  assert.deepEqual([last.dir, last.state], [join(node.backups, 'manual'), 'done'], 'scheduled backups hide no result');
});

/** The shell's exit code is not 0 while an alert is active. */
async function alertsOf(node) {
  const { out } = await run([...toNode(node, 'look'), '--json', '-e', 'alerts']);
  return [...new Set(out.match(/Jindou(File|Backup)\w+/g))];
}

/** Waits until all scheduled backups that exist now are rotated away. Returns the newest one. */
async function rotate(node) {
  const before = readdirSync(node.backups).sort().at(-1);
  return eventually(async () => {
    const good = await listed(node, 'good');
    return readdirSync(node.backups).every((x) => x > before || x === 'log-node-1') && good[0];
  }, 'the rotation', 60_000);
}

test('backups keep the pictures after a start with an empty folder', async (t) => {
  const node = await startNode(t, everySecond(2));
  const pictures = [await sendPicture(node), await sendPicture(node)];
  const [revoked, untracked] = [await sendPicture(node), await announce(node, 3)];
  await fetch(untracked.url, { method: 'PUT', headers: untracked.headers, body: 'png' });
  await Promise.all([announce(node, 5), announce(node, 5, { tracked: 1 })]); // These never arrive.
  await eventually(async () => await node.metric('jindou_backup_files') === 4, 'a backup', 60_000);
  await rotate(node);
  assert.deepEqual(await alertsOf(node), []);

  await node.stop();
  rmSync(join(node.dataFolder, 'files'), { recursive: true });
  await node.run();
  await node.must('/file/delete', { key: revoked.key });
  await node.must('/message/send', { ...chat, from_uid: 'ann', payload: btoa('after the loss') });
  // A backup stays for at most two seconds, and its removal begins with backup.txt.
  const { kept, out } = await eventually(async () => {
    const newest = await rotate(node);
    const seen = { kept: [...pictures, untracked, revoked].map((x) => existsSync(fileIn(newest, x))),
      ...await verb('--export', newest, '--channel', '2/g1') };
    return existsSync(join(newest, 'backup.txt')) && seen;
  }, 'a backup that stays while it is read');
  assert.deepEqual(kept, [true, true, true, false]);
  assert.ok(out.includes(btoa('after the loss')));
  await eventually(async () => `${await alertsOf(node)}` === 'JindouFilesMissing', 'the alert', 60_000);
  assert.equal(await node.metric('jindou_files_missing'), 3);

  await eventually(async () => (await offline(node, onDisk, '--restore-files', node.backups)).code === 0,
    'a run whose backups are not rotated away', 60_000);
  for (const x of pictures)
    await assertShows(node, x);
  assert.ok(!existsSync(fileIn(node.dataFolder, revoked)));
  await eventually(async () => (await alertsOf(node)).length === 0, 'the end of the alert', 60_000);
});

test('manual backups, checks and restores notice damaged and lost files', async (t) => {
  const node = await startNode(t);
  const [emptied, changed, erased] = [await sendPicture(node), await sendPicture(node), await sendPicture(node)];
  assert.equal((await backUp(node, 'first')).code, 0);
  const damage = () => {
    truncateSync(fileIn(node.dataFolder, emptied));
    writeFileSync(fileIn(node.dataFolder, changed), 'rubbish', { flag: 'r+' });
  };
  damage();
  await node.must('/file/delete', { key: erased.key });
  rmSync(fileIn(node.dataFolder, erased));
  const second = await backUp(node, 'second');
  assert.equal(second.code, 0);
  assert.match(second.err, /2 files in files.dir are missing or damaged, and were taken from earlier/);
  assert.equal((await verb('--check-store', join(node.backups, 'second'))).code, 0);

  const lost = await sendPicture(node);
  rmSync(fileIn(node.dataFolder, lost));
  const third = await backUp(node, 'third');
  assert.equal(third.code, 65);
  assert.match(third.err, /keep your older backups, because this one lacks 1 files/);
  await eventually(async () => `${(await alertsOf(node)).sort()}` === 'JindouFilesLost,JindouFilesMissing',
    'the alerts', 60_000);

  await node.stop();
  const damaged = async (...options) =>
    (await offline(node, onDisk, '--check-files', ...options)).out.match(/(?<=^damaged: )\S+/gm)?.sort();
  assert.deepEqual(await damaged(), [emptied.key]);
  assert.deepEqual(await damaged(`--backup.dir=${node.backups}`), [emptied.key, changed.key].sort());
  const first = join(node.backups, 'first');
  const putBack = await offline(node, onDisk, '--restore-files', first);
  assert.equal(putBack.code, 65);
  assert.match(putBack.out + putBack.err, /added 0 files .* replaced 2 damaged files\n.* 1 files are still/);
  assert.ok(!existsSync(fileIn(node.dataFolder, erased)));
  assert.equal(await damaged(`--backup.dir=${node.backups}`), undefined);
  assert.equal((await offline(node, '--restore-files', first)).code, 78);
  assert.equal((await offline(node, onDisk, '--restore-files', join(first, 'none'))).code, 1);

  damage();
  dropStore(node);
  const restored = await offline(node, onDisk, '--restore-from', first);
  assert.equal(restored.code, 0, restored.err);
  assert.match(restored.out, /replaced 2 damaged files/);
  await node.run();
  await assertShows(node, emptied);
  await assertShows(node, changed);
});

test('a restore keeps a whole file of which the backup has an empty copy', async (t) => {
  const node = await startNode(t);
  const picture = await sendPicture(node);
  truncateSync(fileIn(node.dataFolder, picture));
  assert.equal((await backUp(node, 'first')).code, 65);
  writeFileSync(fileIn(node.dataFolder, picture), picture.body);
  await node.stop();
  dropStore(node);
  await offline(node, onDisk, '--restore-from', join(node.backups, 'first'));
  await node.run();
  await assertShows(node, picture);
});

test('a restore without files.dir needs --without-files', async (t) => {
  const node = await startNode(t);
  assert.equal((await backUp(node, 'no-files')).code, 0);
  await sendPicture(node);
  assert.equal((await backUp(node, 'files')).code, 0);
  const [empty, other] = [new NodeProcess(), new NodeProcess()];
  t.after(() => Promise.all([empty.discard(), other.discard()]));
  const from = ['--restore-from', join(node.backups, 'files')];
  for (const options of [[], [onDisk, ...bucketOptions('http://bucket.invalid/chat')]]) {
    const got = await offline(empty, ...from, ...options);
    assert.equal(got.code, 78);
    assert.match(got.err, /has 1 files.*--without-files/);
    assert.deepEqual(readdirSync(empty.dataFolder), []);
  }
  assert.equal((await offline(empty, '--without-files')).code, 2);
  assert.equal((await offline(empty, ...from, onDisk, '--without-files')).code, 0);
  assert.ok(!existsSync(join(empty.dataFolder, 'files')));
  assert.equal((await offline(other, '--restore-from', join(node.backups, 'no-files'))).code, 0);
});

for (const store of ['disk', 'bucket']) {
  test(`--check-files lists the missing files of the ${store}`, async (t) => {
    const bucket = await Bucket.start();
    t.after(() => bucket.stop());
    const options = store === 'disk' ? [onDisk] : bucket.options;
    const node = await startNode(t, () => options);
    const [lost, recalled, cut] = [await sendPicture(node), await sendPicture(node), await sendPicture(node)];
    await node.must('/message/delete', { ...chat, message_seqs: [2] });
    await announce(node, 5, { tracked: 1 });
    const permanent = await announce(node, 5);
    await node.stop();
    const remove = (x) => (store === 'disk' ? rmSync(fileIn(node.dataFolder, x)) : bucket.objects.delete(x.key));
    remove(recalled);
    assert.deepEqual(await offline(node, '--check-files', ...options), { code: 0, err: '',
      out: `perhaps never uploaded: ${permanent.key} of a chat\n`
        + '3 holds checked, missing: 0, perhaps never uploaded: 1\n' });
    if (store === 'disk')
      truncateSync(fileIn(node.dataFolder, cut), 999);
    else
      bucket.objects.get(cut.key).body = cut.body.subarray(1);
    const damaged = await offline(node, '--check-files', ...options);
    assert.equal(damaged.code, 65);
    assert.deepEqual(damaged.out.match(/^damaged.*/gm), [`damaged: ${cut.key} of channel 2/g1`]);
    remove(lost);
    const got = await offline(node, '--check-files', ...options);
    assert.equal(got.code, 65);
    assert.deepEqual(got.out.match(/^missing.*/gm), [`missing: ${lost.key} of channel 2/g1`]);
    assert.equal((await offline(node, '--check-files')).code, 78);
    if (store === 'disk')
      return;
    const direct = await offline(node, '--check-files', ...bucketOptions('http://bucket.invalid/chat'),
      `--files.delete-url=${bucket.url}`);
    assert.equal(direct.out, got.out);
    const rejected = await offline(node, '--check-files', ...options, '--files.secret-access-key=wrong');
    assert.deepEqual([rejected.code, rejected.out], [1, '']);
    assert.match(rejected.err, /SignatureDoesNotMatch/);
  });
}

test('--check-files counts each hold of a large group once', async (t) => {
  const node = await startNode(t, () => [onDisk, '--files.daily-uploads-max=0']);
  for (let i = 0; i < 21; ++i)
    await Promise.all(Array.from({ length: 50 }, () => announce(node, 1)));
  await node.stop();
  assert.match((await offline(node, '--check-files', onDisk)).out,
    /\n1050 holds checked, missing: 0, perhaps never uploaded: 1050\n$/);
});
