// Tests the lists and the counts by labels, and the chats that the user only observes.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { checkedLabels } from '../build/index.js';
import { selectionOf, totalsByLabel } from '../build/logic/labels.js';
import { group, GroupNode, ids } from './fake_groups.mjs';
import { memory } from './fake_node.mjs';

const b7 = { labels: ['b7'] };

/** It has 200 groups with one unread message. Only the last 60 have `b7`. */
function deskOf(t) {
  const node = new GroupNode(t);
  for (let i = 0; i < 200; i += 1)
    node.set(`g${i}`, { labels: i < 140 ? ['open'] : ['b7', 'open'], unread: 1, last_msg_seq: 1 });
  return node;
}

it('takes the labels that a node takes, and names the others', () => {
  assert.deepEqual(checkedLabels(['楼:7', 'a,b', '楼:7', '😀'.repeat(16)]), ['a,b', '楼:7', '😀'.repeat(16)]);
  for (const x of ['open', null, [''], ['a b'], ['a\u3000b'], ['a\u0085'], ['\0'], [7], ['ä'.repeat(33)], [...'abcde']])
    assert.throws(() => checkedLabels(x), { code: 'invalid_labels', message: /up to 4 labels/ }, `${x}`);
  assert.deepEqual([new Event('click'), 'unread', ['a'], { filter: 'inbox', labels: ['a'] }].map(selectionOf),
    [[undefined, []], ['unread', []], [undefined, ['a']], ['inbox', ['a']]].map(([filter, labels]) => ({ filter, labels })));
  assert.deepEqual(totalsByLabel([[2, ['b', '__proto__']], [1, ['b']], [0, ['c']]]), [['__proto__', 2], ['b', 3]]);
});

it('lists and counts several sets at once, also beyond the limit of the count of all chats', async (t) => {
  const node = Object.assign(deskOf(t), { countedMax: 100 });
  const chat = await node.start({ paging: true });
  const view = () => [ids(chat, b7).length, chat.hasMoreChats(b7), chat.unread(b7),
    ids(chat, { labels: ['open', 'none'] }).length];
  view();
  await node.pass();
  assert.deepEqual(view(), [50, true, 60, 0]);
  await Promise.all([chat.loadMoreChats({ ...b7, filter: 'unread' }), node.pass()]);
  assert.deepEqual([ids(chat, { ...b7, filter: 'unread' }).length, chat.unread(b7)], [60, 60]);
  assert.equal(node.callsOf('/conversation/page').length, 4);
  await node.pass();
  const before = [chat.chats(b7), chat.unreadByLabel()];
  await node.notify('conversationUpdate', 'other');
  assert.ok(before[0] === chat.chats({ labels: ['b7', 'b7'] }) && before[1] === chat.unreadByLabel());
  assert.deepEqual([chat.unreadByLabel().get('b7'), chat.errors], [60, []]);
});

it('follows messages, reading, new groups and new labels without a further count', async (t) => {
  const node = deskOf(t);
  const chat = await node.start({ paging: true });
  const view = (id) => [chat.unread(b7), ids(chat, b7).includes(id)];
  view();
  await node.pass();
  for (const [id, expected] of [['g100', [60, false]], ['g199', [61, true]]]) {
    node.set(id, { unread: 2, last_msg_seq: 2 });
    await node.pushTo(id, 2);
    assert.deepEqual(view(id), expected);
  }
  node.calls = [];
  await node.pushTo('g199', 3);
  assert.deepEqual([chat.unread(b7), node.calls.filter(([x]) => x.startsWith('/conversation/'))], [62, []]);
  for (const [id, fields, notice, expected] of [
    ['g198', { unread: 0, readed_to_msg_seq: 1 }, 'unreadClear', [61, true]],
    ['new', { ...b7, unread: 1, last_msg_seq: 1 }, 'conversationUpdate', [62, true]],
    ['g101', b7, 'channelUpdate', [63, true]],
    ['g197', { labels: undefined }, 'channelUpdate', [62, false]]]) {
    node.set(id, fields);
    await node.notify(notice, id);
    assert.deepEqual(view(id), expected, id);
  }
  assert.deepEqual(node.callsOf('/conversation/unread'), []);
});

it('shows the new labels of a chat, also if the application selects by none', async (t) => {
  const node = deskOf(t);
  const chat = await node.start({ paging: true });
  chat.chats();
  node.set('g1', b7);
  await node.notify('channelUpdate', 'g1');
  assert.deepEqual(chat.summary(group('g1')).labels, ['b7']);
});

it('keeps the labels in the stored copy, and learns those that a copy of 0.7.0 lacks', async (t) => {
  const node = deskOf(t);
  const options = { paging: true, keepChats: true, uid: 'me', storage: memory() };
  const first = await node.start(options);
  await node.pass(2000);
  await first.close();
  const offline = await node.start({ ...options, offline: true });
  assert.deepEqual([ids(offline, { labels: ['open'] }).length, offline.unread(b7)], [50, 60]);
  const { values } = options.storage;
  values.forEach((x, key) => values.set(key, x.replace(/"labels":\[.*?\],/g, '')));
  assert.equal(ids(await node.start(options), { labels: ['open'] }).length, 200);
});

it('shows the news of an observed chat only in its row, and sends nothing for it', async (t) => {
  const node = new GroupNode(t);
  node.set('g', { ...b7, observer: 1, mute: 1, archived: 1, marks_seq: 0 });
  const chat = await node.start();
  await Promise.all([chat.changeSettings(group('g'), { mute: false }), node.pass()]);
  node.written = [];
  await node.pushTo('g', 1);
  chat.sendTyping(group('g'));
  const { unread, badge, mute, observer, archived } = chat.summary(group('g'));
  assert.deepEqual([unread, badge, mute, observer, archived], [1, 0, true, true, false]);
  assert.deepEqual([chat.unread(), chat.unread(b7), chat.unreadByLabel().size, ids(chat, 'unread')], [0, 0, 0, []]);
  assert.deepEqual([node.written.flat().filter((x) => x.method === 'send'), node.callsOf('/message/readed')], [[], []]);

  node.set('g', { observer: undefined, mute: 0, archived: 0, unread: 1, last_msg_seq: 1 });
  await node.notify('syncConversationExtra', 'g');
  assert.deepEqual([chat.unread(), ids(chat, 'unread')], [1, ['g']]);
});
