// Tests marks, receipts, reactions, mentions, watches and attachments.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { cleanName, payloadOfFile } from '../build/logic/attachments.js';
import { Receipts } from '../build/logic/marks.js';
import { recalled } from '../build/logic/messages.js';
import { takeReactions } from '../build/logic/reaction_notices.js';
import { knowsReading } from '../build/logic/reading_notices.js';
import { Watches } from '../build/logic/watches.js';
import { chatState, conversation, message, row, seqs } from './chats.mjs';

const mark = (read, delivered, uid) => ({ read_seq: read, delivered_seq: delivered, ...uid && { uid } });

it('marks as read only what was released, and reports each position once', () => {
  const { state } = chatState();
  state.report(conversation(2, { unread: 2 }), true);
  assert.deepEqual(state.marks.due, mark(0, 2));
  state.receive(message(4)); // It waits for message 3.
  assert.deepEqual([state.markRead(), state.markRead()], [true, false]);
  const sent = state.marks.due;
  state.receive(message(3));
  state.marks.confirm(sent);
  assert.deepEqual([sent, state.marks.due, state.unread.value], [mark(2, 2), mark(2, 4), 2]);
  state.markRead(3);
  state.markRead(1);
  assert.deepEqual([state.marks.due, state.unread.value], [mark(3, 4), 1]);
});

it('reports an answer as reading, and needs no mark for further own messages', () => {
  const { state } = chatState();
  const send = (seq) => {
    state.pending.set(`n${seq}`, { ...message(seq, 'own', { from_uid: 'me' }), key: `n${seq}` });
    state.acknowledge(`n${seq}`, { state: 'sent' });
  };
  state.report(conversation(1), true);
  assert.equal(state.marks.due, undefined);
  send(2);
  assert.deepEqual(state.marks.due, mark(2, 2));
  state.marks.confirm(state.marks.due);
  send(3);
  state.markRead();
  assert.equal(state.marks.due, undefined);
});

it('knows the echo of its own reading from the deletion of the chat', () => {
  const { state } = chatState();
  state.report(conversation(5, { unread: 5 }), true);
  state.markRead(4);
  const knows = ([unread, read, deleted]) =>
    knowsReading(state, { unread, readed_to_msg_seq: read, deleted_to_seq: deleted });
  assert.deepEqual([[1, 4, 0], [0, 5, 0], [1, 4, 4], [1, 4, 2]].map(knows),
    [true, false, false, false]);
});

it('keeps the higher receipt, and only current members', () => {
  const x = new Receipts();
  x.raise([mark(5, 5, 'ann'), mark(9, 9, 'gone')]);
  assert.equal(x.of(5, 'me'), undefined);
  x.replace([mark(1, 1, 'ann'), mark(0, 5, 'ben'), mark(0, 4, 'cem'), mark(9, 9, 'me')]);
  assert.deepEqual(x.of(5, 'me'), { read: ['ann'], delivered: ['ben'], waiting: ['cem'] });
  x.replace([]);
  assert.equal(x.of(5, 'me'), undefined);
});

it('counts a newcomer only for the messages after the join', () => {
  const x = new Receipts();
  x.replace([{ ...mark(0, 0, 'ann'), joined_after_seq: 4 }]);
  x.raise([{ ...mark(5, 5, 'ann'), joined_after_seq: 4 }]);
  assert.deepEqual([x.of(4, 'me'), x.of(5, 'me').read], [{ read: [], delivered: [], waiting: [] }, ['ann']]);
});

it('takes reactions in any order, and drops them with their message', () => {
  const reaction = (uid, emoji, seq) => ({ message_seq: 1, uid, emoji, seq });
  const { state } = chatState();
  state.report(conversation(1, { reaction_seq: 2 }), true);
  assert.deepEqual([state.reactions.position, state.reactions.stale], [2, false]);
  [reaction('cem', '👍', 5), reaction('ann', '', 3)].forEach((x) => state.react(x));
  const shown = state.reactions.of(1);
  state.read(row(1, 'old page', { reactions: [reaction('ann', '🎉', 1)] }));
  assert.equal(state.reactions.of(1), shown);
  state.read(row(1, 'old page', { reactions: [reaction('ben', '👍', 2)] }));
  assert.deepEqual(state.reactions.of(1), [{ emoji: '👍', uids: ['ben', 'cem'] }]);
  state.report(conversation(1, { reaction_seq: 5 }), false);
  assert.equal(state.reactions.stale, true);
  state.revise(recalled(message(1)));
  assert.deepEqual(state.reactions.of(1), []);
});

it('takes the reactions of a notice only if they continue its own', () => {
  const after = (position, feed, recall = false) => {
    const { state } = chatState();
    state.report(conversation(1, { reaction_seq: position, recents: [row(1)] }), true);
    if (recall) state.revise(recalled(message(1)));
    takeReactions(state, feed);
    return [state.reactions.position, state.reactions.stale, state.reactions.of(1).length];
  };
  const notice = { after_seq: 2, seq: 4, reactions: [{ message_seq: 1, uid: 'ann', emoji: '👍', seq: 4 }] };
  assert.deepEqual([1, 2, 3, 4, 5].map((x) => after(x, notice)),
    [[1, true, 0], [4, false, 1], [4, false, 1], [4, false, 1], [5, true, 0]]);
  assert.deepEqual(after(2, { ...notice, reactions: [] }), [4, false, 0]);
  assert.deepEqual(after(2, notice, true), [4, false, 0]);
  assert.deepEqual(after(0, undefined), [0, true, 0]);
});

it('lists mentions until they are read, edited away or recalled', () => {
  const { state } = chatState(2);
  const to = (seq, mention, more) => message(seq, { type: 1, content: 'hi', mention }, more);
  const listed = () => seqs(state.mentions.after(state.unread.readTo));
  const old = conversation(2, { unread: 2, mentions: [{ message_id: '701', message_seq: 1 }] });
  state.report(old, true);
  [{ uids: ['me'] }, { all: 1 }, { uids: ['ben'] }, { uids: 'me' }, 'me']
    .forEach((x, i) => state.receive(to(3 + i, x)));
  state.report(old, false);
  assert.deepEqual(listed(), [4, 3, 1]);
  state.revise(to(3, undefined, { version: '1' }));
  state.revise(to(5, { uids: ['me'] }, { version: '1' }));
  state.revise(recalled(to(4, { all: 1 })));
  assert.deepEqual(listed(), [5, 1]);
  state.markRead(4);
  assert.deepEqual(listed(), [5]);
  assert.equal(to(8, { all: 1 }, { from_uid: 'me' }).mentionsMe, false);
});

it('drops a state that the node does not confirm after a new list', () => {
  const x = new Watches();
  const notice = (uid, online) => x.take({ uid, online, last_offline: online ? 0 : 7 });
  assert.equal(x.replace([{ uid: 'ann' }, { uid: 'ben' }]), true);
  assert.equal(x.replace([{ uid: 'ben' }, { uid: 'ann' }]), false);
  x.nextList();
  ['ann', 'ben', 'cem'].forEach((uid) => notice(uid, 1));
  const { round } = x.nextList();
  notice('ann', 0);
  assert.deepEqual(x.expire(round), ['ben']);
  assert.deepEqual(['ann', 'ben', 'cem'].map((uid) => x.of(uid)),
    [{ online: false, lastSeen: 7000 }, undefined, undefined]);
  assert.deepEqual(['ann', 'ben', 'ben', 'cem'].map((id) => x.opensWith(id, { id, type: 1 })),
    [false, true, false, false]);
  x.replace(Array.from({ length: 300 }, (_, i) => ({ uid: `u${i}` })));
  assert.deepEqual([x.nextList().channels.length, x.of('ann')], [200, undefined]);
});

it('takes only keys as files, and shows only raster images as pictures', () => {
  const key = ['a', 'b', 'c'].map((x) => x.repeat(32)).join('/');
  const fileOf = (payload) => message(1, payload).file;
  for (const url of ['https://example.org/a.png', `${key}\n`, [key], `../${key}`])
    assert.equal(fileOf({ type: 2, url }), undefined);
  assert.deepEqual(fileOf({ type: 2, url: key, name: {}, size: -1, width: '9', height: 1.5 }),
    { key, name: '', size: 0, width: 0, height: 0, picture: false });
  assert.deepEqual([[`${key}.png`, 'image/png'], [key, 'image/svg+xml'], [`${key}.mp4`, 'video/mp4']]
    .map(([x, type]) => fileOf(payloadOfFile(x, { type, size: 1 }, {})).picture), [true, false, false]);
  assert.equal(cleanName('报告\u202efdp.\0\ud800😀.exe'), '报告fdp.😀.exe');
  assert.equal(cleanName(`${'😀'.repeat(500)}.pdf`), `${'😀'.repeat(196)}.pdf`);
});
