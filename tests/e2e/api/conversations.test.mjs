// The lists of chats that clients open with: what is new in them, and how far
// their user has read.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { NodeProcess } from '../support/node_process.mjs';

let node;
const clients = {};
const crew = { channel_id: 'crew', channel_type: 2 };

before(async () => {
  node = await NodeProcess.start();
  await node.addUsers('ann', 'ben');
  await node.must('/channel', { ...crew, subscribers: ['ann', 'ben'] });
  for (const uid of ['ann', 'ben']) {
    clients[uid] = new Client(uid, `${uid}-token`, { deviceFlag: 1 });
    assert.equal((await clients[uid].login(node.tcp)).reason, 1);
  }
});

after(async () => {
  for (const c of Object.values(clients))
    c.close();
  await node.discard();
});

const texts = (all) =>
  (all ?? []).map((m) => Buffer.from(m.payload, 'base64').toString());

/** What `uid` is shown, as [channel, unread, texts of the newest]. */
async function list(uid, changes = {}) {
  const all = await node.must('/conversation/sync',
    { uid, msg_count: 2, ...changes });
  return all.map((x) => [x.channel_id, x.unread, texts(x.recents)]);
}

async function say(uid, text, to, type) {
  assert.equal((await clients[uid].send(text, to, type)).reason, 1);
}

test('a list shows what is new in each chat', async () => {
  assert.deepEqual(await list('ben'), [], 'nobody has said anything');
  for (const text of ['one', 'two', 'three'])
    await say('ann', text, 'crew', 2);
  await say('ann', 'hello', 'ben', 1);
  const shown = await list('ben');
  assert.deepEqual(shown.sort(),
    [['ann', 1, ['hello']], ['crew', 3, ['three', 'two']]]);
  assert.deepEqual((await list('ann')).sort(),
    [['ben', 0, ['hello']], ['crew', 0, ['three', 'two']]]);
  assert.deepEqual(await list('ben', { msg_count: 0 }), []);
  assert.deepEqual(await list('ben', { exclude_channel_types: [2] }),
    [['ann', 1, ['hello']]]);
  assert.deepEqual(await list('ben', { page: 1, page_size: 1 }),
    [['ann', 1, ['hello']]], 'the one that changed last');
});

test('who has read or answered has nothing unread', async () => {
  await node.must('/conversations/clearUnread', { uid: 'ben', ...crew });
  assert.deepEqual((await list('ben')).find((x) => x[0] === 'crew')[1], 0);
  await say('ann', 'four', 'crew', 2);
  await say('ann', 'five', 'crew', 2);
  await node.must('/conversations/setUnread',
    { uid: 'ben', ...crew, unread: 1 });
  assert.deepEqual((await list('ben')).find((x) => x[0] === 'crew')[1], 1);
  assert.deepEqual(await list('ben', { only_unread: 1,
    exclude_channel_types: [1] }), [['crew', 1, ['five']]]);
  await say('ben', 'an answer', 'ann', 1);
  assert.deepEqual((await list('ben')).find((x) => x[0] === 'ann'),
    ['ann', 0, ['an answer', 'hello']]);
});

test('a client names what it has, and gets the rest', async () => {
  assert.deepEqual(await list('ben',
    { last_msg_seqs: 'crew:2:4|ann:1:2' }), [['crew', 1, ['five']]]);
  const asked = await node.must('/conversation/syncByChannels', { uid: 'ben',
    channels: [crew, { channel_id: 'nobody', channel_type: 1 }] });
  assert.deepEqual(asked.map((x) => [x.channel_id, x.last_msg_seq]),
    [['crew', 5], ['nobody', 0]]);
  assert.equal(asked[0].recents.length, 5);
  assert.deepEqual(asked[1].recents, []);
  const channels = await node.must('/conversation/channels', { uid: 'ben' });
  assert.deepEqual(channels.map((x) => x.channel_type).sort(), [1, 2]);
});

test('a deleted chat comes back with the next message', async () => {
  await node.must('/conversations/delete', { uid: 'ben', ...crew });
  assert.deepEqual((await list('ben')).map((x) => x[0]), ['ann']);
  await say('ann', 'six', 'crew', 2);
  assert.deepEqual((await list('ben')).find((x) => x[0] === 'crew'),
    ['crew', 1, ['six']]);
  await node.kill();
  await node.run();
  assert.deepEqual((await list('ben')).find((x) => x[0] === 'crew'),
    ['crew', 1, ['six']]);
});
