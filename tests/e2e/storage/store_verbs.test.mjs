// Tests --check-store and --export on running, stopped, old and corrupt stores.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync,
  writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { Client } from '../support/client5.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';
import { damage, exported, say, verb } from '../support/verbs.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-verbs-'));
const backup = join(folder, 'a backup?#%');
const text = (seq) => `<${seq}>${'.'.repeat(900)}`;
const texts = Array.from({ length: 70 }, (_, i) => `${i + 1} ${text(i + 1)}`);
let node;
let made;

function copyOf(dir) {
  const res = mkdtempSync(join(folder, 'copy'));
  cpSync(dir, res, { recursive: true });
  return res;
}

before(async () => {
  node = await NodeProcess.start('--storage.cut-age=30s',
    '--storage.reserve-bytes=0');
  await node.addUsers('ann');
  const ann = new Client('ann', 'ann-token', { deviceFlag: 1 });
  await ann.login(node.tcp);
  for (let seq = 1; seq <= texts.length; ++seq)
    await ann.send(text(seq), 'ben');
  ann.close();
  await say(node, 'purged', 'cem');
  await node.must('/channel/purge',
    { login_uid: 'ann', channel_id: 'cem', channel_type: 1 });
  await say(node, 'kept', 'cem');
  made = await verb(`--node.data-dir=${node.dataFolder}`,
    `--monitor.addr=${node.monitor}`, '--backup-to', backup);
});

after(async () => {
  await node.discard();
  rmSync(folder, { recursive: true });
});

test('a backup prints one line, and a check leaves it as it is', async () => {
  assert.match(made.out + made.err, /^backup of \d+ bytes in .*\n$/);
  const files = readdirSync(backup);
  const got = await verb('--check-store', backup);
  assert.equal(got.code, 0, got.out + got.err);
  assert.match(got.out, /^71 messages in \d+ channels, damaged: nothing$/m);
  assert.deepEqual(readdirSync(backup), files);
  assert.match(readFileSync(join(backup, 'backup.txt'), 'utf8'),
    /^date \d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC$/m);
});

test('an export has what history shows, even before a state checkpoint', async () => {
  assert.deepEqual((await exported(backup)).texts, [...texts, '2 kept']);
  const facts = (x) => [x.message_idstr, x.message_seq, x.client_msg_no,
    x.from_uid, x.timestamp, x.payload];
  const shown = (await node.history('ann', 'ben', 1)).map(facts);
  for (const id of ['1/ann@ben', '1/ben@ann', 'ben@ann/1'])
    assert.deepEqual(
      (await exported(node.dataFolder, '--channel', id)).all.map(facts), shown);
});

test('a backup that has changed or is unfinished is corrupt', async () => {
  const dir = copyOf(backup);
  rmSync(join(dir, 'backup.txt'));
  assert.match((await verb('--check-store', dir)).out, /no whole backup/);
  damage(backup, '<5>');
  const got = await verb('--check-store', backup);
  assert.equal(got.code, 65);
  assert.match(got.out, /differs from what backup.txt says/);
});

for (const page of [false, true])
  test(`a corrupt ${page ? 'page' : 'row'} costs its messages`, async () => {
    await node.stop();
    const dir = copyOf(node.dataFolder);
    damage(dir, '<30>', page);
    const checked = await verb('--check-store', dir);
    assert.equal(checked.code, 65, checked.err);
    const lost = [...checked.out.matchAll(/message (\d+) of channel 1\//g)]
      .map((x) => Number(x[1]));
    assert.ok(lost.includes(30) && lost.length <= (page ? 8 : 1), checked.out);
    const got = await exported(dir);
    assert.equal(got.code, 65);
    assert.deepEqual(got.texts.filter((x) => x !== '2 kept'),
      texts.filter((_, i) => !lost.includes(i + 1)));
  });

for (const [what, sql] of [
  ['is quarantined', 'UPDATE cut SET applied = 0'],
  ['has lost its duplicates', "UPDATE dedupe SET b = x'00'"],
  ['counts too many channels', 'UPDATE cut SET next_chan = 60000000'],
  ['has no state checkpoint', 'DELETE FROM cut']])
  test(`the messages of a group that ${what} are exported`, async () => {
    await node.stop();
    const dir = copyOf(node.dataFolder);
    execFileSync('sqlite3', [join(dir, 'store.db'), sql]);
    const got = await exported(dir);
    assert.equal(got.code, 65);
    assert.match(got.err, /^damaged: group \d+/);
    assert.deepEqual(got.texts, [...texts, '2 kept']);
    assert.match((await verb('--check-store', dir)).out, /^71 messages/m);
  });

test('a check names the size of the log, and a wrong free list', async () => {
  await node.stop();
  const dir = copyOf(node.dataFolder);
  const file = join(dir, 'store.db');
  const kib = Number(execFileSync('sqlite3',
    [file, "SELECT sum(pgsize) / 1024 FROM dbstat WHERE name IN ('log_row', 'log_part')"]));
  assert.match((await verb('--check-store', dir)).out,
    new RegExp(` ${kib} KiB log\n`));
  const bytes = readFileSync(file);
  bytes.writeUInt32BE(999, 36);
  writeFileSync(file, bytes);
  const got = await verb('--check-store', dir);
  assert.equal(got.code, 65);
  assert.match(got.out, /^damaged: pages: .*freelist/mi);
});

test('a long export keeps its order, and ends on a full disk', async (t) => {
  const long = await NodeProcess.startFor(t, '--storage.reserve-bytes=0');
  const sent = [];
  for (let seq = 1; seq <= 40; ++seq) {
    await say(long, text(seq).repeat(300));
    sent.push(`${seq} ${text(seq).repeat(300)}`);
  }
  assert.ok((await exported(long.dataFolder)).texts.join() === sent.join());
  const full = spawnSync('sh', ['-c', '"$0" --export "$1" >/dev/full',
    join(binFolder, 'jindou-node'), long.dataFolder], { encoding: 'utf8' });
  assert.equal(full.status, 1);
  assert.match(full.stderr, /write the export/);
});

test('an old store is read as it is, and a start logs its upgrade', async (t) => {
  const old = new NodeProcess();
  t.after(() => old.discard());
  cpSync(fileURLToPath(new URL('../../golden/data-v3/killed', import.meta.url)),
    old.dataFolder, { recursive: true });
  const { all } = await exported(old.dataFolder);
  assert.match((await verb('--check-store', old.dataFolder)).out,
    new RegExp(`format 3\n[^]*${all.length} messages.*nothing`));
  await old.run();
  assert.match(old.output, /store-upgraded.* from format 3.*No copy was made/);
  assert.deepEqual(
    all.filter((x) => x.channel_id === 'crew').map((x) => x.message_idstr),
    (await old.history('ann', 'crew', 2)).map((x) => x.message_idstr));
});

test('invalid commands print an error', async () => {
  for (const [code, words, ...args] of [
    [1, /store.db is not there/, '--check-store', folder],
    [1, /no channel 2\/x/, '--export', node.dataFolder, '--channel=2/x'],
    [2, /TYPE\/ID/, '--export', backup, '--channel=crew'],
    [2, /requires --export/, '--channel=2/x'],
    [2, /cannot be used together/, '--export', backup, '--shrink'],
    [2, /time of day/, '--check-config', '--backup.time=24:00'],
    [2, /absolute/, '--check-config', '--backup.dir=here']]) {
    const got = await verb(...args);
    assert.equal(got.code, code, got.err);
    assert.match(got.err, words);
  }
});
