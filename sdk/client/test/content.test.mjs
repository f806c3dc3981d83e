// Tests payloads, commands and streams.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { differs, later } from '../build/logic/messages.js';
import { commandOf } from '../build/logic/notices.js';
import { previewText, replyTo } from '../build/logic/payloads.js';
import { StreamText } from '../build/logic/stream_text.js';
import { Typing } from '../build/logic/typing.js';
import { base64, chatState, conversation, message, row } from './chats.mjs';

it('reads any payload', () => {
  const cases = [['hello', 'hello'], ['null', 'null'], ['[1]', '[1]'], ['{"a', '{"a'], ['', ''],
    [[0xff, 0xfe], ''], ['{"type":1,"content":{}}', ''], ['{"content":"x","reply":7}', 'x'],
    ['{"reply":{"message_seq":1,"payload":null,"from_uid":[]}}', '']];
  for (const [bytes, text] of cases)
    assert.equal(message(1, '', { payload: base64(bytes) }).text, text);
  assert.equal(message(1, '', { payload: '%%' }).text, '');
});

it('takes a reply that has lost its quote, and never gets the quote back', () => {
  const of = (reply) => message(2, { type: 1, content: 'own', reply: { message_seq: 1, ...reply } });
  const [full, emptied] = [of({ from_uid: 'ann', payload: { content: 'PIN' } }), of({ is_deleted: 1 })];
  assert.ok(differs(full, emptied));
  for (const x of [later(full, emptied), later(emptied, full)])
    assert.deepEqual([x.reply, x.edited], [{ seq: 1, from: '', text: '', recalled: true }, false]);
});

it('makes no preview of JSON in the content of a custom type', () => {
  const of = (content, type = 3001, more = {}) => previewText({ ...message(1, { type, content }), ...more });
  assert.deepEqual([of('{"price":20}'), of(' [1, 2]'), of('{"price":2', 3001, { shortened: true })], ['', '', '']);
  for (const text of ['[Order] shipped', '{name} has paid', '[1] first', '42'])
    assert.deepEqual([of(text), of(text, 3001, { shortened: true })], [text, text]);
  assert.equal(of('{"price":20}', 1), '{"price":20}');
  const card = message(1, { type: 3001, content: '{"price":20}' });
  assert.deepEqual([card.text, replyTo(card, 'Ann').payload.content], ['{"price":20}', '']);
});

it('counts no system line without red_dot as unread, but every other message', () => {
  const { state } = chatState(2);
  state.report(conversation(0), true);
  const counts = [['', 1100, 0], ['', 1100, 1], ['ann', 1100, 0], ['', 1, 0]].map(([from, type, dot], i) => {
    state.receive(message(i + 1, { type }, { from_uid: from, header: { red_dot: dot } }));
    return state.unread.value;
  });
  assert.deepEqual(counts, [0, 1, 2, 3]);
});

it('takes a notice only from the node', () => {
  const param = { channel_id: 'g', channel_type: 2 };
  const payload = { type: 99, cmd: 'memberUpdate', param };
  assert.deepEqual(commandOf({ payload, from: '' }),
    { kind: 'notice', name: 'memberUpdate', chat: { id: 'g', type: 2 }, param, feed: undefined });
  for (const from of ['ann', '____system'])
    assert.equal(commandOf({ payload, from }).kind, 'forged');
  assert.equal(commandOf({ payload: { ...payload, param: null }, from: '' }).chat, undefined);
  assert.equal(commandOf({ payload: { ...payload, type: 1 }, from: '' }).kind, 'other');
});

it('joins deltas by their offsets in bytes', () => {
  const x = new StreamText();
  x.append(6, '世界');
  x.append(3, '好');
  assert.deepEqual([x.text, x.hasGap], ['', true]);
  x.adopt('你好');
  x.append(6, '世界!');
  x.adopt('你');
  assert.deepEqual([x.text, x.hasGap], ['你好世界!', false]);
});

const event = (offset, delta, more = {}) => ['stream.delta',
  { message_idstr: '701', event_key: 'main', offset, payload: { kind: 'text', delta }, ...more }];

const streamRow = (text, status) => row(1, '…', { setting: 2, stream_data: base64(text),
  event_meta: { events: [{ event_key: 'main', status }] } });

it('follows a stream, and asks the history after a gap and at its end', () => {
  const { state, updates } = chatState();
  state.report(conversation(0), true);
  state.receive(message(1, '…', { setting: 2 }));
  state.applyEvent(...event(0, 'one '));
  state.applyEvent(...event(0, 'thinking', { event_key: 'other' }));
  assert.deepEqual([state.last.text, state.streams.staleIds], ['one ', []]);
  state.applyEvent(...event(8, 'three'));
  assert.deepEqual(state.streams.staleIds, ['701']);
  state.revise(state.read(streamRow('one two ', 'open')));
  state.streams.mark(['701'], false);
  state.applyEvent('stream.close', { message_idstr: '701', event_key: 'main' });
  assert.deepEqual(state.streams.staleIds, ['701']);
  state.revise(state.read(streamRow('one two three!', 'closed')));
  state.receive(message(1, '…', { setting: 2 }));
  assert.deepEqual(updates.map((x) => x.text), ['one ', 'one two three', 'one two three!']);
  assert.deepEqual([state.last.text, state.last.stream], ['one two three!', 'closed']);
});

const step = (title, state = 'running') => ({ kind: 'step', title, state });
const stepEvent = (type, key, status, payload) =>
  [`stream.${type}`, { message_idstr: '701', event_key: `step:${key}`, stream_status: status, payload }];
const rowWith = (text, ...events) => row(1, '', { setting: 2, stream_data: base64(text), event_meta: { events } });
const stepsIn = (x) => x.steps?.map((y) => `${y.key} ${y.title} ${y.state} ${y.position}`);

it('follows steps, which are neither the text nor the end of their message', () => {
  const { state, updates } = chatState();
  state.report(conversation(0), true);
  state.applyEvent(...stepEvent('snapshot', 'z', '', step('Z')));
  state.receive(message(1, '', { setting: 2 }));
  state.streams.mark(['701'], false);
  state.applyEvent(...stepEvent('close', 'z', 'closed', { snapshot: step('Z', 'done') }));
  assert.deepEqual([state.last.text, state.last.stream, stepsIn(state.last)], ['', 'open', ['z Z done 0']]);
  state.applyEvent(...event(0, '你好'));
  state.applyEvent(...stepEvent('snapshot', 'a', '', step('A')));
  state.applyEvent(...event(6, '!'));
  state.applyEvent(...stepEvent('error', 'a', 'error'));
  const count = updates.length;
  state.applyEvent(...stepEvent('snapshot', 'a', '', step('Late')));
  state.applyEvent(...stepEvent('close', 'tool', 'closed', { snapshot: { kind: 'text', text: '{}' } }));
  assert.deepEqual([state.last.text, stepsIn(state.last), state.streams.staleIds, updates.length],
    ['你好!', ['z Z done 0', 'a A failed 2'], [], count]);
});

it('merges the steps of the history with newer events, and ends them with the message', () => {
  const { state } = chatState();
  const stored = (key, status, offset) => ({ event_key: `step:${key}`, status, snapshot: step(key), text_offset: offset });
  state.report(conversation(0), true);
  state.receive(message(1, '', { setting: 2 }));
  state.applyEvent(...stepEvent('close', 'b', 'closed', { snapshot: step('b', 'done') }));
  state.applyEvent(...stepEvent('snapshot', 'c', '', step('c')));
  state.revise(state.read(rowWith('🚲 a', stored('a', 'open'), stored('b', 'open', 5), { event_key: 'tool', snapshot: { a: 1 } })));
  assert.deepEqual(stepsIn(state.last), ['a a running 0', 'b b done 3', 'c c running 0']);
  state.revise(state.read(rowWith('🚲 a', stored('a', 'open'), stored('b', 'closed', 5), { event_key: 'main', status: 'cancelled' })));
  assert.deepEqual([state.last.stream, stepsIn(state.last)], ['cancelled', ['a a cancelled 0', 'b b done 3']]);
  assert.equal(state.read({ ...rowWith('', stored('a', 'open')), is_deleted: 1 }).steps, undefined);
});

it('reports a stream from the history as open before its end, and an ended one not at all', () => {
  for (const [status, expected] of [['open', ['open']], ['closed', []]]) {
    const { state, updates } = chatState();
    state.report(conversation(0), true);
    state.receive(state.read(streamRow('one', status)));
    for (const type of ['stream.close', 'stream.finish'])
      state.applyEvent(type, { message_idstr: '701', event_key: 'main' });
    assert.deepEqual(updates.map((x) => x.stream), expected);
  }
});

it('reports the end of a stream that the list of chats learns first', () => {
  const { state, updates } = chatState();
  state.report(conversation(1, { recents: [streamRow('one', 'open')] }), true);
  for (const status of ['open', 'closed', 'closed'])
    state.report(conversation(1, { recents: [streamRow('one', status)] }), false);
  assert.deepEqual(updates.map((x) => x.stream), ['closed']);
});

it('keeps deltas that come before their message', () => {
  const { state, heard } = chatState();
  state.report(conversation(0), true);
  state.applyEvent(...event(0, 'early'));
  state.receive(message(1, '…', { setting: 2 }));
  assert.equal(heard[0].text, 'early');
});

it('ends typing after a while, and announces it at a limited rate', () => {
  const x = new Typing();
  x.start('ann', 0);
  x.start('ben', 2000);
  assert.deepEqual([x.uids(4999), x.uids(5000)], [['ann', 'ben'], ['ben']]);
  assert.deepEqual([0, 2999, 3000].map((now) => x.announces(now)), [true, false, true]);
});
