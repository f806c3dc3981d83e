// Tests when the client syncs, reports marks and loads receipts.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { MarkPace } from '../build/logic/mark_pace.js';
import { conversation, row } from './chats.mjs';
import { FakeNode, person } from './fake_node.mjs';

const ann = person('ann');
const minute = 60_000;

/** Takes the number of calls of `path` since the last time. */
const callsOf = (node, path) => node.calls.splice(0).filter(([x]) => x === path).length;

const notify = (node, cmd, param) => node.push(0, { header: { noPersist: true }, fromUid: '',
  channelId: '', payload: btoa(JSON.stringify(
    { type: 99, cmd, param: { channel_id: 'ann', channel_type: 1, ...param } })) });

it('syncs after a random pause, which each sync starts again', async (t) => {
  const node = new FakeNode(t);
  let chance = 0;
  t.mock.method(Math, 'random', () => chance);
  const chat = await node.start();
  const syncsIn = async (ms) => {
    node.calls.length = 0;
    await node.pass(ms);
    return callsOf(node, '/conversation/sync');
  };
  chance = 0.99;
  assert.deepEqual([await syncsIn(28_000), await syncsIn(2000), await syncsIn(80_000)], [0, 1, 0]);
  chat.refresh();
  assert.deepEqual([await syncsIn(1000), await syncsIn(87_000), await syncsIn(3000)], [1, 0, 1]);
});

/** The user has written message 1, and each sync says that the receipts have changed. */
async function withReceipts(t) {
  const node = new FakeNode(t);
  t.mock.method(Math, 'random', () => 0.5);
  const marks = { uid: 'ann', read_seq: 0, delivered_seq: 0 };
  Object.assign(node.routes, {
    '/channel/receipts': () => ({ receipts: [marks] }),
    '/conversation/sync': () => ({ removed: [], cursor: 'c', more: 0, conversations: [
      conversation(1, { channel_id: 'ann', channel_type: 1, changes: ['receipts'],
        recents: [row(1, 'own', { from_uid: 'me' })] })] }),
  });
  const chat = await node.start();
  const receipt = () => chat.receipt(chat.summary(ann).last);
  const hide = chat.subscribe(receipt);
  receipt();
  await node.pass(2000);
  assert.equal(callsOf(node, '/channel/receipts'), 1);
  const loadsIn = async (ms) => {
    await node.pass(ms);
    return callsOf(node, '/channel/receipts');
  };
  return { node, chat, marks, receipt, hide, loadsIn };
}

it('loads no receipts that notices have completed', async (t) => {
  const { node, receipt, loadsIn } = await withReceipts(t);
  notify(node, 'syncReceipts', { receipts: [{ uid: 'ann', read_seq: 1, delivered_seq: 1 }] });
  assert.deepEqual([await loadsIn(3 * minute), receipt().read], [0, ['ann']]);
});

it('repairs a lost notice only for a receipt that is shown', async (t) => {
  const { marks, receipt, hide, loadsIn } = await withReceipts(t);
  hide();
  marks.read_seq = 1;
  assert.deepEqual([await loadsIn(2 * minute), receipt().read], [0, []]);
  assert.deepEqual([await loadsIn(100), receipt().read], [1, ['ann']]);
});

it('checks an open receipt less and less often, but at once after a reconnect', async (t) => {
  const { node, chat, marks, receipt, loadsIn } = await withReceipts(t);
  assert.equal(await loadsIn(minute), 1);
  assert.equal(await loadsIn(8 * minute), 2);
  chat.cut();
  marks.delivered_seq = 1;
  await node.pass();
  chat.restore();
  assert.deepEqual([await loadsIn(2000), receipt().delivered], [1, ['ann']]);
  marks.read_seq = 1;
  assert.deepEqual([await loadsIn(4 * minute), receipt().read], [1, ['ann']]);
});

/** The chat with `ann` has one message. The node responds to `markRead` after `node.delayMs`. */
async function withMarks(t) {
  const node = Object.assign(new FakeNode(t), { delayMs: 0, reports: [] });
  node.rows.set('ann', [row(1)]);
  node.routes['/features'] = () => ({ marks: 1 });
  const answer = node.answer.bind(node);
  node.answer = (method, params) => {
    if (method !== 'send')
      return answer(method, params);
    node.reports.push(JSON.parse(atob(params.payload)).param.channels[0]);
    const { id } = node.written.at(-1).at(-1);
    const data = JSON.stringify({ id, result: { reasonCode: 1, messageSeq: 1 } });
    setTimeout(() => node.socket.onmessage({ data }), node.delayMs);
    return undefined;
  };
  const chat = await node.start();
  node.calls.length = 0;
  return { node, chat };
}

it('reports reading at once to a quiet node, and every 2 seconds to a busy one', async (t) => {
  const { node, chat } = await withMarks(t);
  let seq = 1;
  const reportsIn = async (ms) => {
    node.reports.length = 0;
    for (let passed = 0; passed < ms; passed += 100) {
      node.push(seq += 1);
      chat.markRead(ann);
      await node.pass(100);
    }
    return node.reports.length;
  };
  assert.equal(await reportsIn(100), 1);
  assert.ok(await reportsIn(10_000) >= 30);
  node.delayMs = 300;
  await reportsIn(1000);
  assert.equal(await reportsIn(11_500), 5);
});

it('keeps the long pause until four responses in a row were quick', () => {
  const pace = new MarkPace();
  const pauses = [175, 400, 10, 10, 10, 100].map((ms) => {
    pace.note(ms);
    return pace.pauseMs;
  });
  assert.deepEqual(pauses, [1000, 1800, 1800, 1800, 1800, 200]);
});

it('reads a chat after `unreadClear` only if the notice does not say enough', async (t) => {
  const { node, chat } = await withMarks(t);
  const readsAfter = async (unread, read, deleted = 0) => {
    notify(node, 'unreadClear', { unread, readed_to_msg_seq: read, deleted_to_seq: deleted });
    await node.pass();
    return callsOf(node, '/conversation/page');
  };
  node.push(2);
  assert.equal(chat.summary(ann).unread, 1);
  assert.deepEqual([await readsAfter(0, 2), chat.summary(ann).unread], [0, 0]);
  node.push(3);
  chat.markRead(ann);
  assert.equal(await readsAfter(1, 2), 0, 'the mark of this device is newer');
  assert.equal(await readsAfter(1, 2), 1, 'another device has lowered the position');
  node.push(4);
  assert.equal(await readsAfter(0, 4, 4), 1, 'another device has deleted the chat');
  assert.equal(await readsAfter(0, 9), 1, 'messages are missing');
});
