// Tests what operators and support see and do about files, in both stores.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { assertAccessible } from '../support/accessibility.mjs';
import { base64 } from '../support/api.mjs';
import { Bucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const team = { channel_id: 'team', channel_type: 2 };
const hashOf = (text) => createHash('sha256').update(text).digest('hex').slice(0, 32);
const pick = (x, ...names) => names.map((name) => x[name]);
const shell = (node, line, role) => run([...toNode(node, role), '--json', '-e', line]);

/** Returns a key of release 0.5.0, or with `zeros` a managed one that no store knows. */
const unknownKey = (uid, zeros = '') => `${hashOf(`user/${uid}`)}/${
  (zeros + hashOf('channel/2/team')).slice(0, 32)}/${randomBytes(16).toString('hex')}.png`;

async function startWith(t, ...options) {
  const node = await NodeProcess.startFor(t, clientApiOn, ...options);
  await node.addUsers('ann', 'ben');
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  return node;
}

const stores = {
  async disk(t, ...options) {
    const node = await startWith(t, '--files.dir=files', ...options);
    const path = (key) => join(node.dataFolder, 'files', key);
    const add = (key) => {
      mkdirSync(dirname(path(key)), { recursive: true });
      writeFileSync(path(key), 'old');
    };
    return { node, add, has: (key) => existsSync(path(key)) };
  },
  async bucket(t) {
    const bucket = await Bucket.start();
    t.after(() => bucket.stop());
    return { node: await startWith(t, ...bucket.deletingOptions), bucket,
      add: (key) => bucket.objects.set(key, { type: 'image/png', body: 'old' }),
      has: (key) => bucket.objects.has(key) };
  },
};

async function upload(node, uid) {
  const { key, url, method, headers } = await node.must('/file/upload',
    { ...team, login_uid: uid, size: 3, content_type: 'image/png', tracked: 1 });
  assert.equal((await fetch(url, { method, headers, body: 'png' })).status, 200);
  return key;
}

const send = (node, uid, key) =>
  node.must('/message/send', { ...team, from_uid: uid, payload: base64(JSON.stringify({ key })) });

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

test('support sees the quota and each failed upload once, also in the console', async (t) => {
  const { node } = await stores.disk(t, '--files.bytes-max=100', '--files.daily-bytes-max=50');
  const key = await upload(node, 'ann');
  await send(node, 'ann', key);
  const ann = new ClientApi(node, 'ann');
  assert.equal(await ann.outcome('/file/upload', { ...team, size: 101 }), '413 file_too_large');
  assert.equal((await node.post('/file/upload',
    { channel_id: 'ben', channel_type: 1, login_uid: 'ann', size: 48 })).status, 409);
  assert.notEqual(await ann.outcome('/channel/messagesync', { ...team, channel_id: 'other' }), '200');
  const got = await ask(node, 'user ann uploads', 'look');
  assert.deepEqual(pick(got, 'uploads_today', 'uploaded_today_bytes', 'uploaded_limit_bytes'), [1, 3, 50]);
  assert.deepEqual(got.rows.map((x) => pick(x, 'cause', 'code', 'channel')),
    [['limit_reached', 409, 'ann@ben/1'], ['file_too_large', 413, 'team/2']]);
  assert.deepEqual((await ask(node, 'user ben uploads', 'look')).rows, []);
  const { url } = await new ClientApi(node, 'ben').ok('/file/upload',
    { channel_id: 'ann', channel_type: 1, size: 3 });
  const put = async (to) => (await fetch(to, { method: 'PUT', body: 'four' })).status;
  assert.deepEqual([await put(url), await put(`${url}0`)], [400, 403]);
  assert.deepEqual((await ask(node, 'user ben uploads', 'look')).rows.map((x) => pick(x, 'cause', 'code')),
    [['wrong_length', 400]]);

  const browser = await launchBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage();
  const sees = (where, text) => page.locator(where).filter({ hasText: text }).first().waitFor();
  await logIn(page, node, 'operate');
  await page.goto(pageOf(node, 'user', { uid: 'ann', filter: 'upload' }));
  await sees('[data-fact=uploaded_today]', '3 B of 50 B');
  await sees('#events', 'File is too large');
  await page.goto(pageOf(node, 'operations', { tab: 'files', id: key }));
  await sees('#files [data-fact=size]', '6 B');
  await sees('#holds tbody', 'team');
  await assertAccessible(page);
  await page.getByRole('button', { name: 'Pause deletion' }).click();
  await page.click('dialog [type=submit]');
  await sees('[data-fact=deletion]', 'Paused');
});
