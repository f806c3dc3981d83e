// Commands of the back end for people who are off line: they find them when
// they come back, and are told of each until they say that it has arrived.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { NodeProcess, eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

let node;

before(async () => {
  node = await NodeProcess.start();
});

after(async () => node.discard());

const order = (text, to) => node.must('/message/send', {
  header: { sync_once: 1 }, from_uid: 'backend',
  payload: Buffer.from(text).toString('base64'), ...to });

/** The commands that /message/sync tells `uid`. */
async function missed(uid, limit = 0) {
  const all = await node.must('/message/sync', { uid, limit });
  return all.map((m) => Buffer.from(m.payload, 'base64').toString());
}

const acknowledge = (uid) =>
  node.must('/message/syncack', { uid, last_message_seq: 1 });

async function login(uid, level) {
  await node.must('/user/token', { uid, token: 't', device_flag: 0,
    device_level: level });
  return node.login(uid, { token: 't', deviceFlag: 0 });
}

test('who is off line finds commands of every kind of channel', async () => {
  await node.must('/channel',
    { channel_id: 'crew', channel_type: 2, subscribers: ['ann', 'ben'] });
  await order('to a group', { channel_id: 'crew', channel_type: 2 });
  await order('to a person', { channel_id: 'ann', channel_type: 1 });
  await order('to a list', { subscribers: ['ann', 'ben'] });
  assert.deepEqual(await missed('ann'),
    ['to a group', 'to a person', 'to a list']);
  assert.deepEqual(await missed('ben'), ['to a group', 'to a list']);
  assert.deepEqual(await missed('nobody'), []);
});

test('each is told until it is acknowledged, then no more', async () => {
  assert.deepEqual(await missed('ann', 2), ['to a group', 'to a person']);
  await acknowledge('ann');
  assert.deepEqual(await missed('ann'), ['to a list']);
  await acknowledge('ann');
  assert.deepEqual(await missed('ann'), []);
  await order('one more', { channel_id: 'crew', channel_type: 2 });
  assert.deepEqual(await missed('ann'), ['one more']);
});

test('a master device that has read all before is not told again', async () => {
  const slave = await login('ben', 0);
  await order('live', { channel_id: 'ben', channel_type: 1 });
  await eventually(() => slave.recvs.some((m) => m.text === 'live'), 'live');
  slave.close();
  await settle(node);
  assert.deepEqual(await missed('ben'),
    ['to a group', 'to a list', 'one more', 'live']);
  const master = await login('ben', 1);
  await order('behind', { channel_id: 'ben', channel_type: 1 });
  await order('read', { channel_id: 'ben', channel_type: 10 });
  await eventually(() => master.recvs.some((m) => m.text === 'read'), 'read');
  await eventually(async () => !(await missed('ben')).includes('read'), 'ack');
  master.close();
  await settle(node);
  assert.deepEqual((await missed('ben')).slice(3), ['live', 'behind'],
    'live was not read: it must not be passed over');
});

test('newcomers get no old commands', async () => {
  const crew = { channel_id: 'crew', channel_type: 2 };
  await node.must('/channel/subscriber_add', { ...crew, subscribers: ['cid'] });
  assert.deepEqual(await missed('cid'), []);
  await order('to all', crew);
  assert.deepEqual(await missed('cid'), ['to all']);
});

test('they are there after a kill, acknowledged or not', async () => {
  await order('kept', { channel_id: 'dan', channel_type: 1 });
  await missed('ann');
  await acknowledge('ann');
  await node.kill();
  await node.run();
  assert.deepEqual(await missed('dan'), ['kept']);
  assert.deepEqual(await missed('ann'), []);
  await order('later', { channel_id: 'dan', channel_type: 1 });
  assert.deepEqual(await missed('dan'), ['kept', 'later']);
});
