// Tests the archive, the unread mark and the pins in the orders in which their changes can arrive.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { restoreChat, saveChat } from '../build/logic/saved_chat.js';
import { chatState, conversation, message, row } from './chats.mjs';
import { FakeNode, memory, person } from './fake_node.mjs';

const marksOf = (state) => state.inbox.now(state.progress);
const both = { archived: 1, marked_unread: 1, readed_to_msg_seq: 3, marks_seq: 3 };

function marked(more) {
  const { state } = chatState();
  state.report(conversation(3, { ...both, ...more }), true);
  return state;
}

it('brings an archived chat back with a push, also if an older row arrives after it', () => {
  const state = marked();
  assert.deepEqual([marksOf(state), state.badge], [{ archived: true, markedUnread: true }, 0]);
  state.receive(message(4));
  state.report(conversation(3, both), false);
  assert.deepEqual([marksOf(state), state.badge], [{ archived: false, markedUnread: true }, 1]);
});

it('keeps a chat in the archive that gets only a system line', () => {
  const state = marked();
  state.receive(message(4, { type: 1100 }, { from_uid: '' }));
  assert.equal(marksOf(state).archived, true);
  state.receive(message(5));
  assert.equal(marksOf(state).archived, false);
});

it('moves no chat into the archive or out of it when the user changes mute', () => {
  for (const mute of [0, 1]) {
    const state = marked({ mute });
    state.receive(message(4));
    state.inbox.change({}, state.progress);
    state.settings = { ...state.settings, mute: !mute };
    assert.equal(marksOf(state).archived, !!mute);
  }
});

it('keeps both marks of a chat whose last message was recalled', () => {
  const state = marked({ archived: 0, marked_unread: 0 });
  state.receive(message(4, 'oops', { from_uid: 'me' }));
  state.report(conversation(3, { ...both, marks_seq: 4 }), false);
  assert.deepEqual(marksOf(state), { archived: true, markedUnread: true });
});

it('ends the unread mark with an own message, and keeps the marks in the storage', () => {
  const state = marked({ mute: 1, pin_version: 2 });
  const { state: restored } = chatState();
  restoreChat(restored, JSON.parse(JSON.stringify(saveChat(state, 10))));
  assert.deepEqual([marksOf(restored), restored.pins.stale], [marksOf(state), true]);
  state.receive(message(4, 'mine', { from_uid: 'me' }));
  assert.deepEqual(marksOf(state), { archived: true, markedUnread: false });
});

it('shows no recalled text of a pin, also if an older list arrives after the recall', () => {
  const state = marked();
  const take = () => state.pins.replace(1, [3, 2, 1].map((x) => ({ message: message(x) })),
    (seq) => state.find(seq));
  const texts = () => state.pins.after(state.hiddenTo).map((x) => x.message.text);
  take();
  state.revise(message(2, '', { is_deleted: 1 }));
  state.revise(message(3, 'edited', { version: 1 }));
  assert.deepEqual(texts(), ['edited', 'text 1']);
  take();
  state.hide(1);
  assert.deepEqual(state.pins.after(state.hiddenTo).map((x) => x.message.seq), [3]);
});

/** Returns a node whose chat with `ann` has the members of `node.more`. */
function nodeWith(t, more) {
  const node = Object.assign(new FakeNode(t), { more });
  node.routes['/features'] = () => ({ inbox_marks: 1, pins: 1 });
  node.routes['/conversation/sync'] = () => ({ removed: [], cursor: 'c', more: 0, conversations:
    [conversation(3, { channel_id: 'ann', channel_type: 1, recents: [row(3)], ...node.more })] });
  node.callsOf = (path) => node.calls.filter(([x]) => x === path).map(([, body]) => body);
  return node;
}

it('reports the end of an unread mark once, when the connection has returned', async (t) => {
  const node = nodeWith(t, { ...both, archived: 0 });
  const chat = await node.start();
  assert.deepEqual([chat.unread(), chat.chats('unread').length], [1, 1]);
  chat.cut();
  chat.markRead(person('ann'));
  chat.markRead(person('ann'));
  await node.pass();
  assert.deepEqual([chat.unread(), chat.chats('unread').length], [0, 0]);
  chat.restore();
  await node.pass(3000);
  assert.deepEqual(node.callsOf('/conversation/settings'),
    [{ channel_id: 'ann', channel_type: 1, marked_unread: 0 }]);
  assert.equal(chat.unread(), 0);
});

it('loads pins only when they are wanted and have changed', async (t) => {
  const node = nodeWith(t, {});
  node.routes['/message/pins'] = () => ({ pin_version: node.more.pin_version,
    pins: [{ pinned_by: 'ann', pinned_at_ms: 5, message: row(2) }] });
  const chat = await node.start();
  assert.deepEqual(chat.pins(person('ann')), []);
  for (const version of [undefined, 1, 1]) {
    node.more = { pin_version: version };
    chat.refresh();
    await node.pass();
  }
  assert.deepEqual(chat.pins(person('ann')).map((x) => [x.message.text, x.by, x.time]),
    [['text 2', 'ann', 5]]);
  assert.equal(node.callsOf('/message/pins').length, 1);
});

/** Opens the chat, lets it store its copy, and closes it. Then the node names no changed chat. */
async function storedBy(node) {
  const options = { storage: memory(), keepChats: true };
  const first = await node.start(options);
  await node.pass(2000);
  await first.close();
  const sync = node.routes['/conversation/sync'];
  node.routes['/conversation/sync'] = (x) => ({ ...sync(), ...x.cursor && { conversations: [] } });
  node.calls = [];
  return options;
}

it('keeps the quote of a draft in the stored copy of the chats', async (t) => {
  const node = nodeWith(t, { draft: 'Yes', draft_reply_seq: 2 });
  const chat = await node.start(await storedBy(node));
  assert.equal(chat.summary(person('ann')).draftDetails?.replySeq, 2);
  assert.ok(node.callsOf('/conversation/sync').every((x) => x.cursor));
});

it('learns the marks that a copy from version 0.6.0 lacks', async (t) => {
  const node = nodeWith(t, both);
  const options = await storedBy(node);
  const { values } = options.storage;
  for (const [key, x] of values)
    values.set(key, x.replace(/"inbox":\{.*?\},/, ''));
  const chat = await node.start(options);
  assert.equal(chat.summary(person('ann')).archived, true);
});

it('loads more of all chats, also after a filtered list has passed their next page', async (t) => {
  const node = nodeWith(t, {});
  node.routes['/conversation/sync'] = () => ({ removed: [], cursor: 'c', more: 0, conversations: [] });
  node.routes['/conversation/unread'] = () => ({ conversations: [] });
  node.routes['/conversation/page'] = ({ after = '0' }) => ({ cursor: 'c', next: `${Number(after) + 1}`,
    conversations: [conversation(1, { channel_id: after, channel_type: 1 })] });
  const chat = await node.start({ paging: true });
  for (const filter of ['inbox', 'inbox', undefined])
    await Promise.all([chat.loadMoreChats(filter), node.pass(2000)]);
  assert.equal(chat.chats().length, 4);
});

it('says that a profile is loading until the node has sent it, or has rejected the call', async (t) => {
  const node = nodeWith(t);
  const chat = await node.start();
  for (const [uid, respond] of [['bea', () => ({ channels: [] })],
    ['cem', () => Response.json({ code: 'not_allowed' }, { status: 403 })]]) {
    node.routes['/channel/get'] = respond;
    assert.equal(chat.isProfileLoading(person(uid)), true);
    await node.pass(2000);
    assert.equal(chat.isProfileLoading(person(uid)), false);
  }
});
