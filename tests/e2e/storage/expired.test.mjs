// Tests reads in channels with expired messages. In the golden stores, ann has
// sent messages to two groups of ben. Group `a` has 150 messages, whose client
// message numbers equal their sequence numbers. All of them expire except 1, 71
// and 141. Group `b` has one message, sent after message 145 of `a`. In the
// store of format 5, the expired messages are already tombstones. Format 4 had
// no retention.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';

import { Api, moved } from '../support/api.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { erased, exported, verb } from '../support/verbs.mjs';

const a = { channel_id: 'a', channel_type: 2, login_uid: 'ben', uid: 'ben' };
const seqs = (page) => page.messages.map((x) => x.message_seq);

async function open(t, format, ...options) {
  const node = new NodeProcess(options);
  t.after(() => node.discard());
  writeFileSync(join(node.dataFolder, 'store.db'), gunzipSync(readFileSync(
    new URL(`../../golden/expiring-v${format}.db.gz`, import.meta.url))));
  await node.run();
  return node;
}

async function chats(node, more = {}) {
  const all = await node.must('/conversation/sync',
    { uid: 'ben', msg_count: 1, ...more });
  return all.map((x) => `${x.channel_id} ${x.last_msg_seq} ${x.unread}`);
}

async function checkOffline({ dataFolder }) {
  const { all, err } = await exported(dataFolder);
  assert.deepEqual([all.map((x) => x.channel_id + x.message_seq), err],
    [['a1', 'a71', 'a141', 'b1'], '']);
  assert.match((await verb('--check-store', dataFolder)).out,
    /^4 messages .* nothing/m);
}

async function checkReads(node) {
  await checkOffline(node);
  for (const [pull_mode, start_message_seq, expected, more] of [
    [0, 0, [71, 141], 1], [0, 70, [1], 0], [1, 1, [1, 71], 1],
    [1, 72, [141], 0]]) {
    const page = await node.must('/channel/messagesync',
      { ...a, pull_mode, start_message_seq, limit: 2 });
    assert.deepEqual([seqs(page), page.more, page.missing_seqs],
      [expected, more, undefined]);
  }
  assert.deepEqual(seqs(await node.must('/messages',
    { ...a, message_seqs: [70, 71], client_msg_nos: ['1', '2'] })), [71, 1]);
  assert.deepEqual(await chats(node), ['b 1 1', 'a 141 3']);
  assert.deepEqual(await chats(node, { last_msg_seqs: 'a:2:150' }), ['b 1 1']);
  await node.must('/conversations/setUnread', { ...a, unread: 2 });
  assert.deepEqual(await chats(node, { only_unread: 1 }), ['b 1 1', 'a 141 2']);
}

test('reads skip the tombstones in a store of format 5', async (t) => {
  const node = await open(t, 5);
  await checkReads(node);
  await node.must('/conversations/clearUnread', a);
  assert.deepEqual(await chats(node), ['b 1 1', 'a 141 0']);
});

test('reads skip messages that expire in a store of format 4', async (t) => {
  const node = await open(t, 4, '--retention.expire-on=true',
    '--retention.interval=100ms', '--storage.cut-age=20ms',
    '--storage.fold-age=100ms');
  const expired = () => eventually(async () =>
    (await node.history('ben', 'a', 2)).length === 3, 'expiry', 60_000);
  await eventually(async () =>
    (await exported(node.dataFolder)).all.length === 4, 'removal', 60_000);
  await checkOffline(node);
  await erased(node);
  await checkReads(node);
  await node.must('/message/send',
    { ...a, from_uid: 'ben', payload: 'aGk=', expire: 1 });
  await expired();
  assert.deepEqual(await chats(node, { only_unread: 1 }), ['b 1 1'],
    'who has answered has read, also when the answer has expired');
});

test('reads hide expired messages that are not removed yet', async (t) => {
  // Retention removes nothing before a state checkpoint.
  const node = await NodeProcess.startFor(t, '--retention.expire-on=true',
    '--retention.interval=1h', '--storage.cut-age=60s', '--storage.fold-age=60s');
  const api = await Api.of(node);
  const send = (more) => api.ok('/message/send',
    { ...a, from_uid: 'ann', payload: 'aGk=', expire: 1, ...more });
  // There are more of them than the applier reads in one step.
  const chat = { channel_id: 'a', channel_type: 2 };
  await api.ok('/import/messages', { channels: [moved(chat, 1, 700, { expire: 1 })] });
  await api.ok('/channel', { ...a, subscribers: ['ann', 'ben'] });
  await api.ok('/import/conversations', { conversations: [{ ...chat, uid: 'ben', readed_to_msg_seq: 0 }] });
  await send({ expire: 0 });
  await send({ header: { sync_once: 1 } });
  await send({ client_msg_no: 'n', is_stream: 1, expire: 2 });
  const stream = { ...a, client_msg_no: 'n' };
  const event = ['/message/event',
    { ...stream, event_id: 'e', event_type: 'stream.close' }];
  await api.call(...event);
  await eventually(async () =>
    (await api.ok('/message', stream)).status === 404, 'expiry', 60_000);
  assert.deepEqual(await chats(node), ['a 701 1']);
  assert.deepEqual(seqs(await api.ok('/channel/messagesync',
    { ...a, pull_mode: 1, start_message_seq: 1, limit: 5 })), [701]);
  assert.deepEqual(await api.ok('/message/sync', { uid: 'ben' }), []);
  assert.deepEqual((await api.ok('/message/eventsync', stream)).data.events, []);
  await api.refuses(/^message not found$/, ...event);
});
