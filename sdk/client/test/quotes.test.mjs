// Tests the getter for a single message, with which an application shows a quote.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { ChatState } from '../build/logic/chat_state.js';
import { SingleMessages } from '../build/logic/single_messages.js';
import { message, row } from './chats.mjs';
import { FakeNode, person } from './fake_node.mjs';

const ann = person('ann');

async function chatWith(t, count) {
  const node = new FakeNode(t);
  const rows = Array.from({ length: count }, (_, i) => row(i + 1));
  node.rows.set('ann', rows);
  const asked = () => node.calls.filter(([x]) => x === '/messages').map(([, x]) => x.message_seqs);
  return { node, rows, asked, chat: await node.start() };
}

it('loads single messages together and once, and skips invalid numbers', async (t) => {
  const { node, chat, asked } = await chatWith(t, 5);
  const texts = () => [1, 2, 99, 0, -1, 1.5, 1e30].map((x) => chat.message(ann, x))
    .map((x) => x && x.text);
  assert.deepEqual(texts(), [undefined, undefined, undefined, null, null, null, null]);
  await node.pass();
  assert.deepEqual(texts(), ['text 1', 'text 2', null, null, null, null, null]);
  const before = chat.message(ann, 1);
  chat.refresh();
  await node.pass();
  assert.equal(chat.message(ann, 1), before);
  assert.deepEqual(asked(), [[1, 2, 99]]);
});

it('keeps the message before a status line, so that a row needs no call for it', () => {
  const state = new ChatState(ann, { uid: () => 'me', features: () => ({}), onMessage() {}, onUpdate() {} });
  state.start(0);
  for (const seq of [1, 2]) state.receive(message(seq));
  state.receive({ ...message(3), payload: { type: 1100, action: 'status' } });
  assert.deepEqual([1, 2].map((x) => state.singles.find(x)?.seq), [undefined, 2]);
  state.revise({ ...message(2), recalled: true, version: 1 });
  assert.equal(state.singles.find(2).recalled, true);
});

it('follows the edit, the recall and the late arrival of a single message', async (t) => {
  const { node, chat, rows } = await chatWith(t, 3);
  const view = () => [1, 2, 4].map((x) => chat.message(ann, x)).map((x) => x && [x.text, x.recalled]);
  view();
  await node.pass();
  rows.splice(0, 2, row(1, 'edited', { version: '1' }), row(2, '', { is_deleted: 1 }));
  rows.push(row(4), row(5));
  node.extras.push({ message_seq: 1 }, { message_seq: 2, revoke: 1 });
  chat.refresh();
  await node.pass();
  assert.deepEqual(view(), [['edited', false], ['', true], ['text 4', false]]);
});

it('has no message that the user may not read, and tries again after a failure', async (t) => {
  const { node, chat } = await chatWith(t, 3);
  for (const [status, expected] of [[503, undefined], [403, null]]) {
    node.routes['/messages'] = () => Response.json({}, { status });
    chat.message(ann, 1);
    await node.pass(10_000);
    assert.equal(chat.message(ann, 1), expected);
  }
});

it('drops the single messages of a deleted chat', async (t) => {
  const { node, chat } = await chatWith(t, 3);
  chat.message(ann, 1);
  await node.pass();
  node.routes['/conversations/delete'] = () => node.rows.delete('ann') && {};
  await chat.deleteChat(ann);
  assert.equal(chat.message(ann, 1), undefined);
  await node.pass();
  assert.equal(chat.message(ann, 1), null);
});

it('keeps a limited number of single messages', () => {
  const singles = new SingleMessages();
  for (let seq = 1; seq <= 5100; seq += 1) {
    singles.ask(seq);
    if (seq % 100 === 0)
      singles.end(singles.begin(100).map((x) => message(x)));
  }
  assert.deepEqual([100, 101].map((x) => singles.find(x)?.seq), [undefined, 101]);
});
