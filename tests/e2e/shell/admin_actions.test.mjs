// The list of admin actions, through recalls, a crash and the erasure of a user.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { say } from '../support/back_end.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

let node;
const file = () => join(node.dataFolder, 'admin-actions');
const actions = async () =>
  (await ask(node, 'recent actions', 'look')).rows.reverse();
const texts = async () => (await actions()).map((x) => x.text);
const chat = { login_uid: 'ann', channel_id: 'mallory', channel_type: 1 };

before(async () => {
  node = await NodeProcess.start('--cluster.groups=1', '--log.level=warn',
    '--retention.interval=100ms');
});

after(() => node.discard());

test('recalls displace neither a ban nor the read of a payload', async () => {
  await say(node, 'private words', 'mallory');
  await ask(node, 'payload ann@mallory/1 1');
  await ask(node, 'ban mallory');
  const [{ message_idstr: id }] = await node.history('ann', 'mallory', 1);
  for (let i = 0; i < 25; ++i)
    await Promise.all(Array.from({ length: 20 }, () =>
      node.must('/message/delete', { ...chat, message_ids: [id] })));
  assert.deepEqual(await texts(), ['payload ann@mallory/1 1', 'ban mallory']);
});

test('the list survives a stop and a crash', async () => {
  await node.must('/channel/purge', chat);
  await node.must('/user/systemuids_remove', { uids: ['mallory'] });
  await node.stop();
  await node.run();
  await ask(node, 'ban ben');
  const expected = await actions();
  assert.deepEqual(expected.map((x) => x.no), [1, 2, 3, 4, 5]);
  await eventually(() => readFileSync(file()).includes('ban ben'), 'the file');
  await node.kill();
  await node.run();
  assert.deepEqual(await actions(), expected);
  assert.equal(statSync(file()).mode & 0o777, 0o600);
});

test('an erasure removes the uid, and keeps who did what', async () => {
  const uid = 'mallory';
  await node.post('/user/erase', { uid });
  await eventually(async () =>
    (await node.must('/user/erase_status', { uid })).state === 'done',
  'the erasure', 90_000);
  assert.doesNotMatch(readFileSync(file(), 'utf8'), /mallory|private words/);
  const hash = createHash('sha256').update(uid).digest('hex').slice(0, 32);
  assert.deepEqual((await texts()).slice(0, 5), [
    ...['payload', 'ban', '/channel/purge, status 200',
      '/user/systemuids_remove, status 200']
      .map((x) => `${x} (erased user with the hash ${hash})`), 'ban ben']);
  assert.equal((await actions())[2].who, 'token "file"');
});
