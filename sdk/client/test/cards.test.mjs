// Tests the buttons of a card, and the message of a press.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { cardOf } from '../build/cards.js';
import { buttonsIn } from '../build/cards/buttons.js';
import { pressOf } from '../build/cards/presses.js';
import { isCard, isLine } from '../build/logic/messages.js';
import { chatState, message, row } from './chats.mjs';
import { person } from './fake_node.mjs';
import { FakeThreads } from './fake_threads.mjs';

const button = (id, label = 'Yes') => ({ label, id });

it('leaves out invalid buttons', () => {
  const valid = [button('a'), button('é'.repeat(32)), button('b', '👍'.repeat(80))];
  const invalid = [null, 7, 'a', [], {}, button(''), button(1), button('é'.repeat(33)),
    button('a', ' '), button('a', 5), button('b', 'x'.repeat(81)), { label: 'Link', url: 1 }];
  assert.deepEqual(buttonsIn([...invalid, ...valid, button('a', 'Again')]), valid);
});

it('ignores the id of a link', () => {
  assert.deepEqual(buttonsIn([{ ...button('a'), url: 'u' }, button('a')]),
    [{ label: 'Yes', url: 'u' }, button('a')]);
});

it('takes ten buttons from the first hundred entries', () => {
  const many = Array.from({ length: 12 }, (_, i) => button(`${i}`));
  assert.deepEqual(buttonsIn([null, ...many]), many.slice(0, 10));
  assert.deepEqual(buttonsIn([...Array(99).fill(null), ...many]), many.slice(0, 1));
});

it('gives a press a number that depends only on its card, button and user', () => {
  const numberOf = ([seq, id, uid]) => pressOf(message(seq), button(id), uid).clientMsgNo;
  const all = [[1, 'a', 'me'], [1, 'a', 'me'], [2, 'a', 'me'], [1, 'b', 'me'], [1, 'a', 'ben']].map(numberOf);
  assert.deepEqual(all.map((x) => all.indexOf(x)), [0, 0, 2, 3, 4]);
});

it('names the version of the card, so a press after an edit is no duplicate', () => {
  const presses = ['0', '1'].map((version) => pressOf(message(1, 'Refund?', { version }), button('a'), 'me'));
  assert.deepEqual(presses.map((x) => [x.payload.card_version, x.clientMsgNo.slice(0, 6)]), [[0, '701-0-'], [1, '701-1-']]);
});

it('knows which presses count, in whatever order rows and presses arrive', () => {
  const { state } = chatState();
  const card = { type: 1200, buttons: [button('a')] };
  const read = (version, more, inOrder = true) => {
    if (inOrder)
      state.replies.ask();
    return state.read(row(1, card, { version: `${version}`, ...more }), inOrder);
  };
  const arrive = (seq, card_version) => state.replies.arrive(
    message(seq, { choice: 'a', card_version, reply: { message_id: '701', message_seq: 1 } }, { from_uid: 'me' }), true);
  const view = ({ choices, changed } = state.replies.notes.get(1)) => [choices.map((x) => x.message_seq), !!changed, state.replies.isStale(1)];
  const counted = (message_seq) => ({ own_choices: [{ id: 'a', message_seq }] });
  state.window.replace([read(0)], false, 1);
  arrive(2, 0);
  read(0);
  assert.deepEqual(view(), [[2], false, false]);
  state.window.update(read(1, { card_changed: 1 }));
  read(0, counted(2), false);
  assert.deepEqual(view(), [[], true, true]);
  read(1);
  arrive(3, 0);
  assert.deepEqual(view(), [[3], true, true]);
  read(1, { card_changed: 1 });
  arrive(4, 1);
  read(1, { card_changed: 1 });
  assert.deepEqual(view(), [[4], true, false]);
  read(2, counted(4), false);
  assert.deepEqual(view(), [[4], false, false]);
});

it('reads a card again if a rejected press overtakes an older row of it', async (t) => {
  const node = new FakeThreads(t);
  const card = row(1, { type: 1200, buttons: [button('a')] }, { version: '1' });
  node.all.push(card);
  node.routes['/features'] = () => ({ cards: true });
  const chat = await node.start();
  await chat.open(person('ann'));
  node.extras.push({ message_seq: 1 });
  node.delayMs = () => 500;
  node.takeReads();
  chat.refresh();
  while (!node.takeReads().includes('/messages'))
    await node.pass(50);
  await node.pass(700); // The node has read the card, and its response is under way.
  const press = row(2, { choice: 'a', card_version: 0, reply: { message_id: '701', message_seq: 1 } },
    { from_uid: 'me', press_state: 'rejected', thread_root_seq: 1 });
  node.all = [{ ...card, card_changed: 1 }, press];
  node.push(2, { messageId: '702', fromUid: 'me', payload: press.payload, pressVerdict: 'card_changed' });
  await node.pass(5000);
  assert.equal(cardOf(chat, chat.message(person('ann'), 1)).changed, true);
});

it('names the time of the edit that the user saw', () => {
  const { payload } = pressOf(message(1, 'Refund?', { version: '1', updated_at_ms: 77 }), button('a'), 'me');
  assert.equal(payload.card_updated_at_ms, 77);
});

it('shows no verdict that an edit can have ended, and reads that press again', () => {
  const { state } = chatState();
  const card = (version, more) => state.read(row(1, { type: 1200, buttons: [button('a')] }, { version: `${version}`, ...more }));
  const press = (press_state, press_checked_version) => state.read(row(2,
    { choice: 'a', reply: { message_id: '701', message_seq: 1 } }, { press_state, press_checked_version, thread_root_seq: 1 }));
  const pressed = press('accepted', 0);
  const view = () => [state.replies.complete(pressed).pressState, state.replies.settle()];
  state.window.replace([card(0), pressed], false, 2);
  card(1);
  assert.deepEqual(view(), ['accepted', []]);
  card(2, { presses_ended_version: 2 });
  assert.deepEqual(view(), [undefined, [2]]);
  press('ended', 2);
  press('accepted', 1);
  assert.deepEqual(view(), ['ended', []]);
  state.replies.recall(1);
  assert.deepEqual(view(), [undefined, []]);
});

it('trusts a card or a line only if it is stored, and the node reserves its type', () => {
  const [card, line] = [{ type: 1200, buttons: [] }, { type: 1100, action: 'status' }];
  const [on, off] = [true, false].map((x) => ({ cards: x, lines: x }));
  for (const [is, payload] of [[isCard, card], [isLine, line]]) {
    assert.deepEqual([is(message(1, payload), on), is(message(1, payload), off), is(message(0, payload), on),
      is(message(1, { type: payload.type }), on)], [true, false, false, false]);
  }
  assert.equal(isLine(message(1, line, { from_uid: '' }), off), true);
});
