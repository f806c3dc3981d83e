// Tests how the chats of a member lose the messages that end.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { Lifetimes } from '../build/logic/lifetimes.js';
import { Reactions } from '../build/logic/reactions.js';
import { row, seqs } from './chats.mjs';
import { FakeNode, memory, person } from './fake_node.mjs';

const ann = person('ann');
const endingIn = (seq, ms) => row(seq, undefined, { expires_at_ms: Date.now() + ms });
const shown = (chat) => seqs(chat.timeline(ann).messages);

async function opened(node, options) {
  const chat = node.open(options);
  await node.pass();
  await chat.open(ann);
  return chat;
}

it('removes loaded and pushed messages on time, also without a connection', async (t) => {
  const node = new FakeNode(t);
  node.rows.set('ann', [row(1), endingIn(2, 5000), row(3, undefined, { expire: 1 })]);
  const chat = await opened(node);
  node.push(4, { expiresAtMs: Date.now() + 2000 });
  await node.pass(1900);
  assert.deepEqual([shown(chat), chat.unread()], [[1, 2, 3, 4], 1]);
  chat.cut();
  await node.pass(200);
  assert.deepEqual([shown(chat), chat.unread(), chat.summary(ann).last.seq], [[1, 2, 3], 0, 3]);
  await node.pass(2000);
  assert.deepEqual(shown(chat), [1, 3]);
});

it('shows no stored message that has expired since the last visit', async (t) => {
  const node = new FakeNode(t);
  const options = { storage: memory(), keepChats: true };
  node.rows.set('ann', [row(1), endingIn(2, 60_000), endingIn(3, 600_000)]);
  const first = await opened(node, options);
  await node.pass(10_000);
  await first.close();
  await node.pass(60_000);
  const chat = node.open({ ...options, offline: true });
  const seen = new Set();
  chat.subscribe(() => chat.timeline(ann).messages.forEach((x) => seen.add(x.seq)));
  await node.pass();
  assert.deepEqual([...seen], [1, 3]);
});

it('shows the tombstone of a message that was recalled before its time', async (t) => {
  const node = new FakeNode(t);
  node.rows.set('ann', [endingIn(1, 5000), endingIn(2, 5000), row(3)]);
  const chat = await opened(node);
  const recall = (seq) => {
    node.rows.get('ann')[seq - 1] = row(seq, '', { is_deleted: 1 });
    node.extras.push({ message_seq: seq, revoke: 1 });
  };
  recall(1);
  chat.cut();
  chat.restore();
  await node.pass(2000);
  chat.cut();
  recall(2);
  await node.pass(5000);
  assert.deepEqual(shown(chat), [1, 3]);
  chat.restore();
  await node.pass(5000);
  assert.deepEqual(chat.timeline(ann).messages.map((x) => x.recalled), [true, true, false]);
});

it('remembers a limited number of lifetimes, and always those of loaded messages', () => {
  const lifetimes = new Lifetimes((seq) => seq === 7);
  for (let seq = 1; seq <= 50_000; seq += 1) lifetimes.update({ seq, expiresAt: 9 });
  const ended = lifetimes.take(9);
  assert.deepEqual([ended.length <= 20_000, ended[0], ended.at(-1), lifetimes.next], [true, 7, 50_000, Infinity]);
});

it('keeps the tombstones of an open chat that the list no longer has', async (t) => {
  const node = new FakeNode(t);
  node.rows.set('ann', [row(1)]);
  const chat = await opened(node);
  node.rows.set('ann', [row(2, '', { is_deleted: 1 })]); // The user has deleted the first one.
  node.routes['/conversation/sync'] = () => ({ cursor: 'c', more: 0, conversations: [],
    removed: [{ channel_id: 'ann', channel_type: 1, reason: 'deleted' }] });
  chat.cut();
  chat.restore();
  await node.pass(5000);
  assert.deepEqual([chat.chats(), chat.timeline(ann).messages.map((x) => [x.seq, x.recalled])], [[], [[2, true]]]);
});

it('loses the reactions of a message whose tombstone comes in a page of the history', () => {
  const reactions = new Reactions();
  reactions.apply({ message_seq: 1, uid: 'ann', emoji: '👍', seq: 1 });
  reactions.read(row(1), false);
  assert.equal(reactions.of(1).length, 1);
  reactions.read(row(1, undefined, { is_deleted: 1 }), false);
  assert.deepEqual(reactions.of(1), []);
});
