// Tests what operators and support see and do about files, in both stores.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, renameSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { Bucket } from '../support/bucket.mjs';
import { hashOf, pick, send, shell, startWith, stores, team, unknownKey, upload } from '../support/file_nodes.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

async function eraseUntilDone(node, uid) {
  await node.erase(uid);
  await eventually(async () => (await node.must('/user/erase_status', { uid })).state === 'done',
    'the end of the erasure', 90_000);
}

for (const [name, start] of Object.entries(stores))
  test(`files erase deletes only the unheld files of an erased user: ${name}`, async (t) => {
    const { node, add, has } = await start(t);
    const old = Array.from({ length: 502 }, (_, i) => unknownKey('ann', i % 2 ? '0'.repeat(16) : ''));
    const others = [unknownKey('ben'), unknownKey(''), `${hashOf('user/ann')}/notes.txt`];
    [...old, ...others].forEach(add);
    const logo = await upload(node, 'ann');
    await node.must('/channel/profile', { ...team, logo });
    const rejects = async (line, code, text, role) => {
      const got = await shell(node, line, role);
      assert.match(`${got.code} ${got.err}${got.out}`, new RegExp(`^${code} .*${text}`), line);
      assert.ok(old.every(has), line);
    };
    await rejects('files erase ann', 1, 'no erasure of this user is known');
    await eraseUntilDone(node, 'ann');
    await rejects('files erase ann', 4, 'needs operate.secret', 'look');
    for (const line of ['files erase', 'files erase ""', 'files erase user:', 'files erase ann --after x'])
      await rejects(line, 2, '');
    await ask(node, 'files pause');
    await rejects('files erase ann', 1, 'paused until');
    await ask(node, 'files resume');

    const { code, out } = await shell(node, 'files erase ann');
    const steps = out.trim().split('\n').map((x) => JSON.parse(x));
    const sum = (field) => steps.reduce((n, x) => n + x[field], 0);
    assert.deepEqual([code, sum('deleted'), sum('held'), steps[0].complete, steps.at(-1).complete],
      [0, 502, 1, 'no', 'yes']);
    assert.deepEqual([old.filter(has), [logo, ...others].every(has)], [[], true]);
    assert.ok(!has(dirname(old[0])), 'an empty folder is removed');
    await node.says(new RegExp(`files erase for the user with the hash ${hashOf('ann')}`));
    assert.doesNotMatch(node.output + JSON.stringify(await ask(node, 'recent actions')), /erase \S*ann/);

    old.forEach(add);
    await node.addUsers('ann');
    await rejects('files erase ann', 1, 'in use again');
  });

test('files erase fails if the disk is missing', async (t) => {
  const { node } = await stores.disk(t);
  const folder = join(node.dataFolder, 'files');
  renameSync(folder, `${folder}.away`);
  assert.match((await shell(node, 'files erase ann')).err, /cannot read files.dir/);
  mkdirSync(folder);
  assert.match((await shell(node, 'files erase ann')).err, /Check that its disk is mounted/);
});

test('the shell shows the holds of a file, and moderators see nothing', async (t) => {
  const { node } = await stores.disk(t);
  const key = await upload(node, 'ann');
  const look = (line) => ask(node, line, 'look');
  const unsent = await look(`file ${key}`);
  assert.deepEqual(pick(unsent, 'state', 'size_bytes'), ['unsent', 3]);
  assert.equal(Math.round((Date.parse(unsent.until) - Date.now()) / 3_600_000), 7 * 24 + 1);
  await send(node, 'ann', key);
  const used = await look(`file ${key}`);
  assert.deepEqual([used.state, used.until, ...used.rows.map((x) => pick(x, 'holder', 'channel', 'uses'))],
    ['used', null, ['chat', 'team/2', 1]]);
  assert.equal((await look(`file ${unknownKey('ann')}`)).state, 'unmanaged');
  for (const [line, role, code] of [[`file ${key.slice(0, 33)}`, 'look', 2], [`file ${key}`, 'moderate', 4],
    ['files', 'moderate', 4], ['files pause', 'look', 4], ['files resume', 'look', 4]])
    assert.equal((await shell(node, line, role)).code, code, line);
  await eventually(async () => await node.metric('jindou_files_bytes') === 3, 'the gauge', 30_000);
  assert.deepEqual(pick(await look('files'), 'store', 'files', 'size_bytes', 'deletion'), ['disk', 1, 3, 'on']);
});

for (const [name, start] of Object.entries(stores)) {
  test(`support finds the files of a message, and sees which are missing: ${name}`, async (t) => {
    const { node, add, remove, bucket } = await start(t, '--inspection.payloads-on=false');
    const keys = [await upload(node, 'ann'), await upload(node, 'ann'), await upload(node, 'ann', 'larger')];
    await send(node, 'ann', ['a secret text', ...keys]);
    const message = await ask(node, 'message team/2 1', 'look');
    assert.equal(message.files, keys.join());
    assert.doesNotMatch(JSON.stringify(message), /secret/);
    remove(keys[1]);
    add(keys[2]);
    const stored = async (key) => pick(await ask(node, `file ${key}`, 'look'), 'stored', 'stored_size_bytes');
    assert.deepEqual(await Promise.all([...keys, unknownKey('ann')].map(stored)),
      [['yes', 3], ['missing', null], ['damaged', 3], ['no', null]]);
    await node.must('/message/delete', { ...team, message_seqs: [1] });
    assert.equal((await ask(node, 'message team/2 1', 'look')).files, '');
    if (!bucket)
      return;
    bucket.server.prependListener('request', (req) => req.socket.destroy());
    assert.deepEqual(await stored(keys[0]), ['unknown', null]);
  });

  test(`files top names the users with the most space: ${name}`, async (t) => {
    // Without limits, the store has no row of a user's uploads.
    const limits = name === 'disk' ? ['--files.daily-bytes-max=0', '--files.daily-uploads-max=0'] : [];
    const { node } = await start(t, ...limits);
    await node.must('/channel/subscriber_add', { ...team, subscribers: ['no token'] });
    await send(node, 'no token', await upload(node, 'no token', 'x'.repeat(20)));
    await upload(node, 'ben', 'x'.repeat(900), 0);
    const key = await upload(node, 'ben', 'x'.repeat(100));
    await node.must('/file/forward', { channel_id: 'ben', channel_type: 1, login_uid: 'ann', key, tracked: 1,
      from_channel_id: 'team', from_channel_type: 2 });
    for (let i = 0; i < 10; ++i)
      await Promise.all(Array.from({ length: 30 }, () => upload(node, 'ann', 'x')));
    const top = async (line) => (await ask(node, line, 'look')).rows
      .map((x) => pick(x, 'uid', 'size_bytes', 'files', 'untracked_bytes'));
    await eventually(async () => (await top('files top'))[2][0], 'the conversation of the third user');
    assert.deepEqual(await top('files top'), [['ben', 1_000, 2, 900], ['ann', 300, 300, 0], ['no token', 20, 1, 0]]);
    assert.equal((await top('files top --limit 1')).length, 1);
    assert.equal((await shell(node, 'files top', 'moderate')).code, 4);
    assert.equal((await shell(node, 'files top --after 7', 'look')).code, 1);
  });
}

test('a copy of the data directory without files.delete-url deletes no file', async (t) => {
  const { node, bucket, has } = await stores.bucket(t);
  const key = await upload(node, 'ann');
  await send(node, 'ann', key);
  await node.stop();
  const copy = new NodeProcess([...bucket.deletingOptions, '--files.delete-url=', '--files.delete-delay=1s']);
  t.after(() => copy.discard());
  cpSync(node.dataFolder, copy.dataFolder, { recursive: true });
  await copy.run();
  await eraseUntilDone(copy, 'ann');
  await eventually(() => /\[alert-begins\] JindouFileDeletionOff/.test(copy.output), 'the due deletion', 90_000);
  assert.equal((await shell(copy, 'files erase ann')).code, 1);
  assert.deepEqual([has(key), bucket.deletions], [true, []]);
});

test('deletions that wait for files.delete-url raise an alert', async (t) => {
  const bucket = await Bucket.start();
  t.after(() => bucket.stop());
  const node = await startWith(t, ...bucket.options, '--files.unsent-age=1s', '--files.delete-delay=1s');
  await upload(node, 'ann');
  await eventually(() => /\[alert-begins\] JindouFileDeletionOff/.test(node.output), 'the alert', 90_000);
  assert.deepEqual(pick(await ask(node, 'files'), 'deletion', 'waiting'), ['no_delete_url', 1]);
  assert.equal(await node.metric('jindou_file_deletion_paused{reason="no_delete_url"}'), 1);
  assert.deepEqual(bucket.deletions, []);
});

test('a restore raises an alert until files resume', async (t) => {
  const { node, bucket } = await stores.bucket(t);
  const [backup, restored] = [join(node.dataFolder, 'copy'), new NodeProcess(bucket.deletingOptions)];
  t.after(() => restored.discard());
  const maintain = (of, flag) => promisify(execFile)(node.program,
    [`--node.data-dir=${of.dataFolder}`, `--monitor.addr=${node.monitor}`, flag]);
  await maintain(node, `--backup-to=${backup}`);
  await maintain(restored, `--restore-from=${backup}`);
  await restored.run();
  const logs = (text) => eventually(() => restored.output.includes(text), text, 60_000);
  await logs('[alert-begins] JindouFileDeletionPaused');
  assert.equal((await ask(restored, 'files')).deletion, 'paused_after_restore');
  assert.equal((await ask(restored, 'files resume')).deletion, 'on');
  await logs('[alert-ended] JindouFileDeletionPaused');
});

test('an upload that finds no space raises an alert', async (t) => {
  const { bavail, bsize } = statfsSync(tmpdir());
  const { node } = await stores.disk(t, `--storage.free-bytes-min=${Math.round(0.7 * bavail * bsize)}`);
  assert.equal((await node.post('/file/upload', { ...team, login_uid: 'ann', size: 3 })).status, 507);
  await eventually(() => /\[alert-begins\] JindouFilesFull/.test(node.output), 'the alert', 60_000);
  assert.equal((await ask(node, 'user ann uploads')).rows[0].cause, 'files_full');
});
