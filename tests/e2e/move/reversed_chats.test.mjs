// Tests that the chats return which release 0.10.0 has imported with their uids in the wrong order.
// tests/golden/make_reversed.mjs says what the store has.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { plain } from '../support/api.mjs';
import { loadStore } from '../support/golden_stores.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const node = new NodeProcess(['--storage.reserve-bytes=0']);
const chat = (peer) => ({ login_uid: 'ann', channel_id: peer, channel_type: 1 });
const payloadOf = (x) => JSON.parse(plain(x.payload));
const texts = async (peer) => (await node.history('ann', peer, 1)).map((x) => payloadOf(x).content);
const rowsOf = async (peer, uid = 'ann') =>
  (await node.must('/conversation/sync', { uid, msg_count: 1 })).filter((x) => x.channel_id === peer);
const old = (count, name = 'old') => Array.from({ length: count }, (_, i) => `${name} ${i + 1}`);

/** True if the right order of a chat has messages, and the other one has none left. */
async function hasOneCopy(peer) {
  if ((await node.history('ann', peer, 1, 1)).length === 0)
    return false;
  const both = await Promise.all([`ann@${peer}`, `${peer}@ann`].map((id) => node.history('ann', id, 1, 1)));
  return both.flat().length === 1;
}

before(async () => {
  loadStore(fileURLToPath(new URL('../../golden/reversed-v15', import.meta.url)), node);
  await node.run();
  // The kill comes before, during or after the copy of the longest chat.
  await eventually(async () => (await texts('plain')).length > 0, 'the first chat');
  await node.kill();
  await node.run();
  for (const peer of ['plain', 'long', 'live', 'again', 'halves', 'streamed'])
    await eventually(() => hasOneCopy(peer), `the chat with ${peer}`);
});

after(() => node.discard());

test('a chat returns with its numbers, ids, times, threads and read positions', async () => {
  assert.deepEqual((await node.history('ann', 'plain', 1)).map((x) => [x.message_seq, x.message_id, x.timestamp, x.reply_count]),
    [[1, 7001, 1_700_000_000, 1], [2, 7002, 1_700_000_001, undefined], [3, 7003, 1_700_000_002, undefined]]);
  assert.deepEqual((await rowsOf('plain')).map((x) => x.unread), [2]);
  assert.deepEqual((await rowsOf('ann', 'plain')).map((x) => x.unread), [0]);
  assert.deepEqual(await texts('long'), old(1_200));
  assert.equal(plain((await node.history('ann', 'streamed', 1))[0].stream_data), 'streamed text');
});

test('it follows the live messages, which keep their numbers', async () => {
  await node.must('/message/send', { ...chat('live'), from_uid: 'ann', payload: { type: 1, content: 'newest' } });
  const all = await node.history('ann', 'live', 1);
  assert.deepEqual(all.map((x) => [x.message_seq, payloadOf(x).content]),
    ['live 1', 'live 2', ...old(3), 'newest'].map((x, i) => [i + 2, x]));
  const found = await node.must('/messages', { ...chat('live'), message_ids: all.map((x) => x.message_idstr) });
  assert.deepEqual(found.messages.map((x) => x.message_seq), all.map((x) => x.message_seq));
  assert.deepEqual([all[2].reply_count, payloadOf(all[3]).reply.message_seq], [1, 4]);
  await node.must('/message/delete', { ...chat('live'), message_seqs: [4] });
  await eventually(async () => payloadOf((await node.history('ann', 'live', 1))[2]).reply.is_deleted, 'the end of the quote');
});

test('a second import of a chat is not doubled, and two halves are joined', async () => {
  assert.deepEqual(await texts('again'), old(3));
  assert.deepEqual(await texts('halves'), [...old(3, 'other'), ...old(3)]);
});

test('a purged chat and the chat of an erased user do not return', async () => {
  for (const peer of ['purged', 'erased'])
    assert.deepEqual(await texts(peer), [], peer);
  assert.deepEqual(await rowsOf('erased'), []);
});
