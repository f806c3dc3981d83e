// Tests read and delivery marks on three nodes. Each user has a node of its own.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const uids = ['ann', 'ben', 'cat'];
const person = (uid) => ({ channel_id: uid, channel_type: 1 });
const receipt = (uid, read_seq, delivered_seq) => ({ uid, read_seq, delivered_seq });
const [api, devices] = [{}, {}];
let cluster, node;

before(async () => {
  cluster = await Cluster.start('--cluster.groups=4', clientApiOn, '--receipts.members-max=3');
  [node] = cluster.nodes;
  await node.addUsers(...uids, 'eve');
  for (const [i, uid] of uids.entries()) {
    api[uid] = new ClientApi(cluster.nodes[i], uid);
    devices[uid] = await cluster.nodes[i].login(uid);
  }
});
after(() => cluster.discard());

async function write(chat, ...senders) {
  for (const from_uid of senders)
    await node.must('/message/send', { ...chat, from_uid, payload: btoa('{"type":1}') });
}

async function group(channel_id, subscribers, ...senders) {
  const chat = { channel_id, channel_type: 2 };
  await node.must('/channel', { ...chat, subscribers });
  await write(chat, ...senders);
  return chat;
}

const notices = (uid, cmd, chat) => devices[uid].recvs.map((x) => JSON.parse(x.text))
  .filter((x) => x.cmd === cmd && x.param.channel_id === chat.channel_id).map((x) => x.param);

async function notice(uid, cmd, chat, index = 0) {
  await eventually(() => notices(uid, cmd, chat).length > index, cmd);
  return notices(uid, cmd, chat)[index];
}

async function row(uid, chat, cursor = '') {
  const page = await api[uid].ok('/conversation/sync', { cursor });
  return { ...page.conversations.find((x) => x.channel_id === chat.channel_id), cursor: page.cursor };
}

test('a mark leaves later messages unread, and reaches the sender', async () => {
  await write(person('ben'), 'ann', 'ann', 'ann');
  const { cursor, changes } = await row('ann', person('ben'));
  assert.ok(!changes.includes('receipts'));
  await api.ben.ok('/message/readed', { ...person('ann'), read_seq: 2, delivered_seq: 9 });
  assert.equal((await notice('ben', 'unreadClear', person('ann'))).unread, 1);
  assert.deepEqual((await notice('ann', 'syncReceipts', person('ben'))).receipts,
    [receipt('ben', 2, 3)]);
  assert.deepEqual((await row('ann', person('ben'), cursor)).changes, ['receipts']);

  await Promise.all([3, 1].map((read_seq, i) => new ClientApi(cluster.nodes[2 * i], 'ben')
    .ok('/message/readed', { ...person('ann'), read_seq })));
  assert.equal((await notice('ben', 'unreadClear', person('ann'), 1)).unread, 0);
  assert.deepEqual(await api.ann.ok('/channel/receipts', person('ben')),
    { receipts: [receipt('ann', 0, 0), receipt('ben', 3, 3)], member_count: 2, too_large: 0 });
});

test('one call marks many chats, and a forbidden one does not stop the others', async () => {
  const small = await group('small', uids, 'ann', 'cat');
  const large = await group('large', [...uids, 'eve'], 'ann', 'cat');
  const foreign = await group('foreign', ['ann'], 'ann');
  const wrong = [person('ann@ben'), { ...small, channel_id: 'small____cmd' }, foreign];
  const { rejected } = await api.ben.ok('/message/readed',
    { channels: [...wrong, small, large].map((x) => ({ ...x, read_seq: 1 })) });
  assert.deepEqual(rejected, wrong);
  for (const chat of [small, large])
    assert.equal((await row('ben', chat)).unread, 1);
  assert.deepEqual(await api.cat.ok('/channel/receipts', large),
    { receipts: [], member_count: 4, too_large: 1 });
  assert.deepEqual((await notice('ann', 'syncReceipts', small)).receipts, [receipt('ben', 1, 1)]);

  // Cat's first notice is that of her own message.
  await api.ben.ok('/message/readed', { ...small, delivered_seq: 2 });
  assert.deepEqual((await notice('cat', 'syncReceipts', small)).receipts, [receipt('ben', 1, 2)]);
  await settle(cluster, { timersOf: ['notices'] });
  assert.deepEqual(notices('ann', 'syncReceipts', large), []);

  await node.must('/channel/subscriber_remove', { ...small, subscribers: ['ben'] });
  assert.equal(await api.ben.outcome('/message/readed', { ...small, read_seq: 2 }),
    '403 channel_not_accessible');
  assert.deepEqual((await api.ann.ok('/channel/receipts', small)).receipts.map((x) => x.uid),
    ['ann', 'cat']);
});

test('the only device of a reader gets no notice of its own command, unless some is unread', async () => {
  const [whole, part] = [await group('whole', uids, 'ann'), await group('part', uids, 'ann', 'ann')];
  for (const chat of [whole, part]) {
    const text = JSON.stringify({ type: 99, cmd: 'markRead', param: { ...chat, read_seq: 1 } });
    const ack = await devices.cat.send(text, '____system', 1, { flags: 1 });
    assert.deepEqual([ack.reason, ack.seq], [1, 1]);
    assert.deepEqual((await notice('ann', 'syncReceipts', chat)).receipts, [receipt('cat', 1, 1)]);
    assert.equal((await row('cat', chat)).readed_to_msg_seq, 1);
  }
  assert.equal((await notice('cat', 'unreadClear', part)).unread, 1);
  await settle(cluster, { timersOf: ['notices'] });
  assert.deepEqual(notices('cat', 'unreadClear', whole), []);
});
