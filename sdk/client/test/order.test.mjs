// Tests that the messages of a chat come once and in order, whatever arrives when.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { afterLeaving } from '../build/logic/after_leaving.js';
import { messageOfRow } from '../build/logic/messages.js';
import { Sequencer } from '../build/logic/sequencer.js';
import { chatState, conversation, message, row, seqs } from './chats.mjs';

it('holds messages behind a gap, and drops duplicates', () => {
  const x = new Sequencer();
  x.start(8);
  [11, 10, 8, 10].forEach((seq) => x.offer(message(seq)));
  assert.deepEqual([x.release(), x.hasGap], [[], true]);
  x.offer(message(9));
  assert.deepEqual([seqs(x.release()), x.hasGap], [[9, 10, 11], false]);
  x.offer(message(11));
  assert.deepEqual(x.release(), []);
});

it('passes over numbers that the history does not have', () => {
  const x = new Sequencer();
  x.start(0);
  [5, 9].forEach((seq) => x.offer(message(seq)));
  x.settle([message(2)], 4);
  assert.deepEqual([seqs(x.release()), x.hasGap], [[2, 5], true]);
});

it('loses nothing when more messages wait than it holds', () => {
  const x = new Sequencer();
  x.start(0);
  for (let seq = 2; seq <= 1500; seq += 1)
    x.offer(message(seq));
  x.settle([message(1)], 1);
  assert.deepEqual([x.release().length, x.released, x.newest], [1001, 1001, 1500]);
});

it('releases every message once in any order of pushes and pages', () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    let value = seed;
    const below = (n) => (value = value * 48271 % 2147483647) % n;
    const { state, heard } = chatState();
    state.report(conversation(0), true);
    for (let step = 0; step < 200; step += 1) {
      const from = state.sequencer.released;
      const page = Array.from({ length: Math.min(below(4), 40 - from) }, (_, i) => from + i + 1);
      state.receive(message(1 + below(40)));
      if (below(5) === 0)
        state.sequencer.settle(page.map((x) => message(x)), from + page.length);
      state.release();
    }
    assert.deepEqual(seqs(heard), Array.from({ length: 40 }, (_, i) => i + 1), `seed ${seed}`);
    assert.equal(state.unread.value, 40, `seed ${seed}`);
  }
});

it('announces what was pushed before the first list, but not its older messages', () => {
  const { state, heard } = chatState();
  state.receive(message(8, 'stale'));
  state.report(conversation(8, { unread: 3, recents: [row(8, 'edited'), row(7)] }), true);
  assert.deepEqual([heard.map((x) => x.text), state.unread.value], [['edited'], 3]);
});

it('starts a new chat at its first message, and a new group at the join', () => {
  for (const [type, start] of [[1, 0], [2, 500]]) {
    const { state } = chatState(type);
    state.report(conversation(503, { readed_to_msg_seq: 500 }), false);
    assert.deepEqual([state.sequencer.released, state.sequencer.hasGap], [start, true]);
  }
});

it('shows an own message once if the history is faster than its SENDACK', () => {
  const { state, heard } = chatState();
  state.report(conversation(0), true);
  state.window.replace([], false, 0);
  state.pending.set('n1', { ...message(0), key: 'n1', mine: true, state: 'sending' });
  state.report(conversation(1, { recents: [row(1, 'hi', { from_uid: 'me' })] }), false);
  state.acknowledge('n1', { state: 'sent', seq: 1 });
  assert.deepEqual(state.timeline().messages.map((x) => [x.key, x.state]), [['n1', 'sent']]);
  assert.deepEqual(heard.map((x) => x.sentHere), [true]);
});

/** Returns a group whose first row has arrived while the own message `n5` was in flight. */
function startedWhileSending(first) {
  const chat = chatState(2);
  for (const key of ['n5', 'next'])
    chat.state.pending.set(key, { ...message(0), key, mine: true, state: 'sending' });
  chat.state.report(conversation(6, { readed_to_msg_seq: 5, unread: 1, recents: [row(6)] }), first);
  chat.state.receive(message(7));
  return chat;
}

it('announces an own message in order if the first row of the chat overtakes its SENDACK', () => {
  for (const first of [false, true]) {
    const { state, heard } = startedWhileSending(first);
    state.acknowledge('next', { state: 'failed', reason: 9 });
    assert.deepEqual([heard, state.sequencer.hasGap], [[], false]);
    state.acknowledge('n5', { state: 'sent', seq: 5 });
    assert.deepEqual([state.sequencer.released, state.sequencer.hasGap], [4, true]);
    state.sequencer.settle([state.read(row(5, 'edited', { from_uid: 'me' })), message(6)], 6);
    state.release();
    assert.deepEqual(heard.map((x) => [x.text, x.sentHere]),
      [['edited', true], ['text 6', false], ['text 7', false]]);
    assert.equal(state.unread.value, 2);
  }
});

it('keeps the start of a chat if the own message comes after it or fails', () => {
  for (const [result, expected] of [[{ state: 'sent', seq: 8 }, [6, 7, 8]],
    [{ state: 'failed', reason: 15 }, [6, 7]]]) {
    const { state, heard } = startedWhileSending(false);
    state.acknowledge('n5', result);
    assert.deepEqual(seqs(heard), expected);
  }
});

it('keeps an acknowledged message visible while it waits behind a gap', () => {
  const { state } = chatState();
  state.report(conversation(0), true);
  state.window.replace([], false, 0);
  state.pending.set('n2', { ...message(2), seq: 0, key: 'n2', mine: true, state: 'sending' });
  state.acknowledge('n2', { state: 'sent', seq: 2 });
  assert.deepEqual(seqs(state.timeline().messages), [2]);
  state.receive(message(1));
  assert.deepEqual(state.timeline().messages.map((x) => x.key), ['#1', 'n2']);
});

it('adds no push to a window that ends before it', () => {
  const { state } = chatState();
  state.report(conversation(90), true);
  state.window.replace([message(4), message(5)], true, 5);
  state.receive(message(91));
  const { messages, hasNewer } = state.timeline();
  assert.deepEqual([seqs(messages), hasNewer, state.last.seq], [[4, 5], true, 91]);
});

it('takes recalled text out of the preview, the quotes and the unread count', () => {
  const { state } = chatState();
  state.report(conversation(0), true);
  state.window.replace([], false, 0);
  const reply = { message_seq: 1, payload: { content: 'secret' } };
  state.receive(message(1, 'secret'));
  state.receive(message(2, { type: 1, content: 'secret', reply }));
  state.revise(state.read(row(1, '', { is_deleted: 1 })));
  assert.deepEqual(state.timeline().messages[1].reply,
    { seq: 1, from: 'ann', text: '', recalled: true });
  state.revise(state.read(row(2, '', { is_deleted: 1 })));
  state.receive(message(2, 'secret')); // a push that is repeated
  assert.doesNotMatch(JSON.stringify([state.timeline(), state.last]), /secret/);
  assert.deepEqual([state.last, state.unread.value], [undefined, 0]);
});

it('previews the message before a recalled one, as the row of the node does', () => {
  const { state } = chatState();
  const recall = (seq) => state.revise(state.read(row(seq, '', { is_deleted: 1 })));
  state.report(conversation(2, { recents: [row(2)] }), true);
  state.receive(message(3));
  recall(3);
  assert.equal(state.last.text, 'text 2');
  recall(2);
  state.report(conversation(2, { recents: [row(2)] }), false); // a response from before the recall
  assert.equal(state.last, undefined);
  state.report(conversation(1, { recents: [row(1)] }), false);
  assert.equal(state.last.text, 'text 1');
});

it('does not let an older copy undo an edit', () => {
  const { state, heard } = chatState();
  state.report(conversation(0), true);
  state.revise(state.read(row(2, 'new', { version: '1' })));
  [message(2, 'old'), message(1)].forEach((x) => state.receive(x));
  assert.deepEqual([heard[1].text, heard[1].edited, state.last.text], ['new', true, 'new']);
});

it('keeps counting when an older count of the node arrives', () => {
  const { state } = chatState();
  state.report(conversation(5, { unread: 2 }), true);
  state.receive(message(6));
  state.report(conversation(5, { unread: 2 }), false);
  assert.equal(state.unread.value, 3);
  state.unread.read(6);
  state.report(conversation(6, { unread: 3 }), false);
  assert.equal(state.unread.value, 0);
  state.receive(message(7));
  state.receive(messageOfRow(state.chat, row(8, 'an answer', { from_uid: 'me' }), 'me'));
  assert.equal(state.unread.value, 0);
});

it('does not list a chat again for a push that arrives after the user has left', () => {
  const { state: before, heard } = chatState(2);
  before.report(conversation(0), true);
  before.receive(message(1));
  const state = afterLeaving(before);
  [1, 2].forEach((seq) => state.receive(message(seq)));
  state.sequencer.start(state.sequencer.newest);
  state.release();
  assert.deepEqual([seqs(heard), state.listed], [[1, 2], false]);
});

it('keeps a new message that arrives before the deletion of its chat is reported', () => {
  for (const [deletedTo, mustReopen] of [[1, true], [2, false]]) {
    const { state } = chatState();
    state.report(conversation(1), true);
    state.window.replace([message(1)], false, 1);
    state.receive(message(2));
    state.unlist();
    assert.equal(state.unread.value, 0);
    state.report(conversation(3,
      { deleted_to_seq: deletedTo, readed_to_msg_seq: deletedTo, unread: 3 - deletedTo }), false);
    assert.deepEqual([state.listed, state.unread.value, state.mustReopen],
      [true, 3 - deletedTo, mustReopen]);
  }
});

it('drops what retention has removed', () => {
  const { state } = chatState();
  state.report(conversation(2, { recents: [row(2)] }), true);
  state.window.replace([message(1), message(2)], true, 2);
  state.report(conversation(2, { hidden_to_seq: 2, recents: [row(2)] }), false);
  const { messages, hasOlder } = state.timeline();
  assert.deepEqual([messages, hasOlder, state.last], [[], false, undefined]);
});
