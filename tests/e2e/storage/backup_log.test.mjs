// The log that a running node keeps beside its scheduled backups: across kills, restores, copies and disk problems.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { basesIn, historiesIn, historyOf, loggedBytes } from '../support/backup_log.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { team, upload } from '../support/file_nodes.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';
import { mib, SmallDisk } from '../support/small_disk.mjs';
import { erased, say, verb } from '../support/verbs.mjs';

const until = (probe, what) => eventually(probe, what, 120_000);
const notToday = `--backup.time=${(new Date().getHours() + 12) % 24}:00`;
const ben = { channel_id: 'ben', channel_type: 1, login_uid: 'ann' };
const storeHas = (node, text) => readFileSync(join(node.dataFolder, 'store.db')).includes(text);

/** Returns a node that is not started yet. `dir` is its backup.dir, in the folder `top`. */
function plan(t, ...options) {
  const top = mkdtempSync(join(tmpdir(), 'jindou-log-'));
  const dir = join(top, 'backups');
  const node = new NodeProcess([`--backup.dir=${dir}`, '--backup.free-bytes-min=0', notToday, '--cluster.groups=2',
    '--storage.reserve-bytes=0', '--retention.interval=100ms', ...options]);
  t.after(async () => {
    await node.discard();
    rmSync(top, { recursive: true });
  });
  return Object.assign(node, { top, dir });
}

async function start(t, ...options) {
  const node = plan(t, ...options);
  await node.run();
  await until(() => basesIn(node.dir).length > 0, 'the first backup');
  return node;
}

const logged = (node, text) => until(() => loggedBytes(node.dir).includes(text), `"${text}" in the log`);

test('continues its history after kills, also with text that was erased just before', async (t) => {
  const node = await start(t, '--storage.cut-age=20ms');
  for (const text of ['first', 'second']) {
    await say(node, `${text}-kept`);
    await node.kill();
    await node.run();
    await say(node, `${text}-recalled`);
    const [last] = (await node.history('ann', 'ben', 1)).slice(-1);
    await node.must('/message/delete', { ...ben, message_seqs: [last.message_seq] });
    await erased(node);
    await node.kill();
    await node.run();
  }
  await say(node, 'last');
  await logged(node, 'last');
  assert.match(loggedBytes(node.dir), /first-kept[^]*first-recalled[^]*second-kept[^]*second-recalled/);
  assert.deepEqual([basesIn(node.dir).length, historiesIn(node.dir).length], [1, 1]);
  await until(() => !storeHas(node, 'second-recalled'), 'the erasure from the store');
});

test('drops erased text and files together with the backups that had them', async (t) => {
  const node = await start(t, clientApiOn, '--files.dir=files', '--backup.keep=2');
  await node.addUsers('ann');
  await node.must('/channel', { ...team, subscribers: ['ann'] });
  const key = await upload(node, 'ann');
  await say(node, 'to be erased');
  const hasFile = () => {
    try {
      return readdirSync(node.dir, { recursive: true }).some((x) => x.endsWith(key));
    } catch {
      return true; // The node has deleted a folder meanwhile.
    }
  };
  await logged(node, 'to be erased');
  await until(hasFile, 'the file in the log');
  await node.erase('ann');
  await node.stop();
  node.options.push('--backup.interval=1s');
  await node.run();
  await until(() => !hasFile() && !loggedBytes(node.dir).includes('to be erased'), 'the end of the old log');
  assert.equal(historiesIn(node.dir).length, 1);
});

test('saves a file at its arrival, also if a kill comes first', async (t) => {
  const node = await start(t, clientApiOn, '--files.dir=files');
  await node.addUsers('ann');
  await node.must('/channel', { ...team, subscribers: ['ann'] });
  const keys = [await upload(node, 'ann', 'before the kill')];
  await node.kill();
  await node.run();
  keys.push(await upload(node, 'ann', 'after the kill'));
  const [history] = historiesIn(node.dir);
  const saved = (key) => readdirSync(history).map((x) => join(history, x, key)).find(existsSync);
  await until(() => keys.every(saved), 'both files');
  assert.deepEqual(keys.map((x) => readFileSync(saved(x), 'utf8')), ['before the kill', 'after the kill']);
});

test('makes a backup at once after a restore, and keeps the earlier history', async (t) => {
  const node = await start(t, '--backup.keep=1', '--backup.command=pwd >>../../sent');
  const sent = () => (existsSync(join(node.top, 'sent')) ? readFileSync(join(node.top, 'sent'), 'utf8') : '');
  const [undone] = basesIn(node.dir);
  await say(node, 'undone');
  await until(() => sent().includes(undone), 'the first run of the command');
  await node.stop();
  rmSync(join(node.top, 'sent'));
  for (const x of readdirSync(node.dataFolder).filter((name) => name.startsWith('store.db')))
    rmSync(join(node.dataFolder, x));
  assert.equal((await verb(`--node.data-dir=${node.dataFolder}`, '--restore-from', undone)).code, 0);
  await node.run();
  await until(() => sent().endsWith('\n'), 'the command');
  const [first, second] = basesIn(node.dir);
  assert.deepEqual([first, sent()], [undone, `${second}\n`]);
  assert.notEqual(historyOf(second), historyOf(first));
  assert.ok(loggedBytes(node.dir).includes('undone'));
});

test('a copy of the store deletes nothing that it shares with the original', async (t) => {
  const files = mkdtempSync(join(tmpdir(), 'jindou-log-files-'));
  const node = await start(t, clientApiOn, `--files.dir=${files}`, '--backup.keep=1');
  const copy = new NodeProcess([...node.options, '--backup.interval=1s']);
  t.after(async () => {
    await copy.discard();
    rmSync(files, { recursive: true });
  });
  const [own] = basesIn(node.dir);
  await say(node, 'original');
  await logged(node, 'original');
  // A copy that is older than the backups would not start.
  await node.freeze();
  try {
    cpSync(node.dataFolder, copy.dataFolder, { recursive: true });
    await copy.run();
  } finally {
    node.child.kill('SIGCONT');
  }
  const deletion = async (x) => (await ask(x, 'files', 'look')).deletion;
  assert.deepEqual([await deletion(node), await deletion(copy)], ['on', 'paused_after_restore']);
  await copy.says(/\[backup-dir-shared\]/);
  await until(() => basesIn(node.dir).length > 3, 'three backups of the copy');
  assert.ok(existsSync(own) && loggedBytes(node.dir).includes('original'));
  await ask(copy, 'files resume');
  await copy.stop();
  await copy.run();
  assert.equal(await deletion(copy), 'on');
  await copy.stop();
});

test('a log that cannot be written raises an alert, and stops no message and no erasure', async (t) => {
  const node = await start(t);
  const folder = join(node.dir, 'log-node-1');
  rmSync(folder, { recursive: true });
  writeFileSync(folder, 'no folder');
  await say(node, 'zq-recalled');
  await node.says(/\[backup-log-failed\].*log-node-1/);
  await node.must('/message/delete', { ...ben, message_seqs: [1] });
  await erased(node);
  assert.ok(!storeHas(node, 'zq-recalled'));
  await until(async () => await node.metric('jindou_backup_missing') === 1, 'the alert');
  rmSync(folder);
  await until(() => basesIn(node.dir).length === 2, 'a backup for the new history');
  await say(node, 'later');
  await logged(node, 'later');
  assert.equal(historiesIn(node.dir)[0], join(folder, historyOf(basesIn(node.dir)[1])));
  await until(async () => await node.metric('jindou_backup_missing') === 0, 'the end of the alert');
});

test('gives the space of its log to messages', async (t) => {
  const disk = new SmallDisk(t, 256);
  const node = new NodeProcess([`--backup.dir=${disk.path}/backups`, '--backup.free-bytes-min=0', notToday,
    '--cluster.groups=1', `--storage.free-bytes-min=${disk.bytesMin}`, '--storage.reserve-bytes=1M']);
  rmSync(node.dataFolder, { recursive: true });
  Object.assign(node, { dataFolder: join(disk.path, 'node'), dir: join(disk.path, 'backups') });
  t.after(async () => {
    await node.discard();
    disk.remove();
  });
  await node.run();
  await until(() => basesIn(node.dir).length > 0, 'the first backup');
  const send = (bytes) => node.post('/message/send', { ...ben, from_uid: 'ann', payload: bytes.toString('base64') });
  for (let sent = 0; sent < 20 * mib; sent += 600_000)
    await Promise.all(Array.from({ length: 20 }, () => send(randomBytes(30_000))));
  await say(node, 'the last one');
  await logged(node, 'the last one');
  disk.leave(disk.bytesMin - 4 * mib);
  await node.says(/\[backup-log-removed\]/);
  await until(async () => (await send(Buffer.from('fits'))).status === 200, 'a stored message');
  assert.ok(existsSync(basesIn(node.dir)[0]));
});

test('keeps no log with backup.log-on=false', async (t) => {
  const node = await start(t, '--backup.log-on=false');
  await say(node, 'hello');
  await node.stop();
  assert.deepEqual(readdirSync(node.dir).map((x) => join(node.dir, x)), basesIn(node.dir));
  assert.equal(historyOf(basesIn(node.dir)[0]), undefined);
});
