// A mistaken erasure is undone with --restore-until, and --list-backups and --check-backup read the same backups.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { basesIn, historiesIn, historyOf } from '../support/backup_log.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { send, team, upload } from '../support/file_nodes.mjs';
import { momentNow } from '../support/modelled_chats.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';
import { exported, verb } from '../support/verbs.mjs';

const top = mkdtempSync(join(tmpdir(), 'jindou-moment-'));
const saved = join(top, 'backups');
const temporary = join(top, 'tmp');
process.env.TZ = '<+08>-8';
const options = [clientApiOn, '--files.dir=files', '--cluster.groups=2', '--storage.reserve-bytes=0',
  '--storage.free-bytes-min=1M', '--backup.free-bytes-min=0', '--retention.interval=100ms',
  `--backup.time=${(new Date().getUTCHours() + 20) % 24}:00`];

/** @param {number} ms */
const local = (ms) => new Date(ms + 8 * 3_600_000).toISOString().replace('T', ' ').slice(0, -1);
const post = (node, uid, text) => node.must('/message/send', { ...team, from_uid: uid, payload: btoa(text) });
const textsOf = async (node) => (await node.history('ann', 'team', 2)).filter((x) => x.payload).map((x) => atob(x.payload));

/** Returns a node that is not started, and whose backup.dir lies in its data directory. */
function planNode() {
  const node = new NodeProcess();
  node.dir = join(node.dataFolder, 'backups');
  node.options = [...options, `--backup.dir=${node.dir}`];
  node.verb = (...args) => verb(`--node.data-dir=${node.dataFolder}`, ...node.options, ...args);
  return node;
}

/** The same with only a copy of the backups. */
function emptyMachine(t) {
  const node = planNode();
  t.after(() => node.discard());
  cpSync(saved, node.dir, { recursive: true });
  return node;
}

async function check(node, ...args) {
  process.env.TMPDIR = temporary;
  const done = node.verb('--check-backup', ...args);
  process.env.TMPDIR = top;
  const res = await done;
  assert.deepEqual(readdirSync(temporary), []);
  return res;
}

const keys = {};
const times = {};
let history;

before(async () => {
  mkdirSync(temporary);
  const node = planNode();
  try {
    await node.run();
    history = historyOf(await eventually(() => basesIn(node.dir)[0], 'the first base', 120_000));
    await node.addUsers('ann', 'ben', 'gone');
    await node.must('/channel', { ...team, subscribers: ['ann', 'ben', 'gone'] });
    await post(node, 'ann', 'recalled text');
    times.early = await momentNow();
    await node.must('/message/delete', { ...team, message_seqs: [1] });
    await post(node, 'gone', 'erased text');
    for (const uid of ['gone', 'ben'])
      await send(node, uid, keys[uid] = await upload(node, uid, `picture of ${uid}`));
    const { key } = await node.must('/file/upload', { ...team, login_uid: 'ann', size: 5, content_type: 'image/png', tracked: 1 });
    await send(node, 'ann', keys.never = key);
    await node.erase('gone');
    times.good = await momentNow();
    await ask(node, 'ban mallory');
    await node.post('/channel/erase', team);
    await node.erase('ben');
    await node.stop();
    cpSync(node.dir, saved, { recursive: true });
  } finally {
    await node.discard();
  }
});

after(() => rmSync(top, { recursive: true }));

test('restores the moment before a mistake, and then another one', async (t) => {
  const node = emptyMachine(t);
  const listed = await node.verb('--list-backups');
  assert.match(listed.out, new RegExp(`^HISTORY .* UNTIL\n${history} +1 +\\w{8} +- +5 +1 +\\S+ \\S+ \\+08:00 +\\S+ \\S+ \\+08:00\n$`));
  const done = await node.verb('--restore-from', node.dir, '--restore-until', local(times.good));
  t.diagnostic(listed.out + done.out + done.err);
  assert.equal(done.code, 0, done.err);
  assert.ok(done.out.includes(`reached ${local(times.good).replace('.000', '')} +08:00 in history ${history}\n`));
  assert.match(done.out, /Repeat those .*\n.*00 {2}banned user mallory\n.* erased channel 2\/team\n.* erased user ben\n/);
  assert.doesNotMatch(done.out, /user gone/);
  assert.match(done.err, /1 files in use are absent. They were never uploaded/);
  assert.ok(!existsSync(join(node.dataFolder, 'restore.work')));
  assert.ok(!existsSync(join(node.dataFolder, 'files', keys.gone)), 'the file of an erased user stays away');
  assert.match((await node.verb('--check-files')).out, /missing: 0, perhaps never uploaded: 1/);

  await node.run();
  assert.deepEqual(await textsOf(node), [keys.ben, keys.never].map((key) => JSON.stringify({ key })));
  const { files } = await node.must('/file/link', { ...team, login_uid: 'ann', keys: [keys.ben] });
  assert.equal(await (await fetch(files[0].url)).text(), 'picture of ben');
  await eventually(() => !['store.db', 'store.db-wal'].some(
    (x) => /recalled text|erased text/.test(readFileSync(join(node.dataFolder, x), 'latin1'))), 'the erasure', 120_000);
  await eventually(() => basesIn(node.dir).length > 1, 'a base of the restored node', 120_000);
  await node.stop();

  assert.match((await node.verb('--restore-from', node.dir)).err, /holds a store already/);
  rmSync(join(node.dataFolder, 'store.db'));
  const [, next] = new RegExp(`^(\\w{16}) +1 +\\w{8} +${history} `, 'm').exec((await node.verb('--list-backups')).out);
  const newest = await node.verb('--restore-from', node.dir);
  assert.equal(newest.code, 0, newest.err);
  assert.ok(newest.out.includes(` in history ${next}\n`), newest.out);
  rmSync(join(node.dataFolder, 'store.db'));
  assert.equal((await node.verb('--restore-from', node.dir, '--restore-until', local(times.early))).code, 0);
  assert.deepEqual((await exported(node.dataFolder)).texts, ['1 recalled text']);
  rmSync(join(node.dataFolder, 'store.db'));
  assert.equal((await node.verb('--restore-from', node.dir, '--history', history)).code, 0);
  assert.deepEqual((await exported(node.dataFolder)).texts, []);
});

test('says how many files it cannot bring back', async (t) => {
  const node = emptyMachine(t);
  const copy = readdirSync(node.dir, { recursive: true }).find((x) => x.endsWith(keys.ben));
  writeFileSync(join(node.dir, copy), 'picture of BEN');
  const until = ['--restore-until', local(times.good)];
  const checked = await check(node, ...until);
  assert.equal(checked.code, 65);
  assert.match(checked.out, /^damaged: 1 files have no sound copy$/m);
  const done = await node.verb('--restore-from', basesIn(node.dir)[0], ...until);
  assert.equal(done.code, 65);
  assert.match(done.err, /cannot bring back 1 files/);
  assert.ok(!existsSync(join(node.dataFolder, 'files', keys.ben)));
});

test('the check compares digests, and notices a damaged entry', async (t) => {
  const node = emptyMachine(t);
  const good = await check(node);
  t.diagnostic(good.out);
  assert.equal(good.code, 0, good.out + good.err);
  assert.match(good.out, /compared [1-9]\d* digests[^]*the backup is good\n$/);

  const [folder] = historiesIn(node.dir);
  const segment = join(folder, readdirSync(folder).filter((x) => x.endsWith('.log')).sort().at(-1));
  const bytes = readFileSync(segment);
  bytes[bytes.length - 20] ^= 1;
  bytes[bytes.length - 1] |= 1; // A last zero would be that of a torn write.
  writeFileSync(segment, bytes);
  const bad = await check(node, node.dir);
  assert.equal(bad.code, 65);
  assert.match(bad.err, /corrupt: \S+\.log: a frame has a wrong checksum/);
  assert.match((await node.verb('--list-backups')).out, /, then a gap\n$/);
  const rejected = await node.verb('--restore-from', node.dir, '--restore-until', local(await momentNow()));
  assert.equal(rejected.code, 1);
  assert.match(rejected.err, /because the log has a gap/);
  assert.ok(!existsSync(join(node.dataFolder, 'store.db')));
  const newest = await node.verb('--restore-from', node.dir);
  assert.equal(newest.code, 65);
  assert.match(newest.err, /the store is restored, but it lacks the changes after the gap/);
});

for (const [name, archive, ...more] of [['backup-log-v1', 'backups'], ['backups-0.10.0', 'backups'], ['backups-0.10.0', 'offsite'],
  ['backups-level-4-to-9', 'backups', '--alone']]) {
  test(`restores each moment of the golden ${name}/${archive}`, async () => {
    const golden = fileURLToPath(new URL(`../../golden/${name}`, import.meta.url));
    const dir = mkdtempSync(join(top, 'golden-'));
    execFileSync('tar', ['-xzf', join(golden, `${archive}.tar.gz`), '-C', dir]);
    const source = archive === 'offsite' ? [join(dir, 'away'), `--backup.key-file=${dir}/backup.key`] : [dir];
    for (const { time, texts, files } of JSON.parse(readFileSync(join(golden, 'moments.json')))) {
      const data = mkdtempSync(join(top, 'data-'));
      const done = await verb(`--node.data-dir=${data}`, ...options, '--restore-from', ...source, '--restore-until', time, ...more);
      assert.equal(done.code, 0, done.err);
      assert.deepEqual((await exported(data)).texts, texts);
      for (const [key, content] of Object.entries(files))
        assert.equal(readFileSync(join(data, 'files', key), 'utf8'), content);
    }
    assert.match((await verb('--check-backup', ...source)).out, /compared [1-9]\d* digests[^]*the backup is good\n$/);
  });
}

for (const release of ['0.11.0', '0.12.0'])
  test(`gets the digests of release ${release} from a log with all its features`, async () => {
    const dir = mkdtempSync(join(top, 'golden-'));
    execFileSync('tar', ['-xzf', fileURLToPath(new URL(`../../golden/features-${release}.tar.gz`, import.meta.url)), '-C', dir]);
    const { out, err } = await verb('--check-backup', dir);
    assert.match(err + out, /compared [1-9]\d* digests[^]*the backup is good\n$/);
  });
