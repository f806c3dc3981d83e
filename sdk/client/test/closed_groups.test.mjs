// Tests what happens to unsent messages and drafts when their group is frozen or erased.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { openThread } from '../build/threads.js';
import { row } from './chats.mjs';
import { group, GroupNode } from './fake_groups.mjs';
import { memory, shown } from './fake_node.mjs';

const g = group('g');

const storedText = ({ values }) => [...values.values()].join();

/** Returns a chat that has read the group `g`, and has written there while it was offline. */
async function withUnsent(t, options) {
  const node = new GroupNode(t);
  node.rows.set('g', [row(1, 'old message')]);
  node.set('g', { name: 'old name', last_msg_seq: 1, readed_to_msg_seq: 1 });
  const chat = await node.start(options);
  chat.chats();
  await Promise.all([chat.open(g), node.pass(2000)]);
  chat.cut();
  chat.send(g, 'old text');
  chat.setDraft(g, 'old draft');
  openThread(chat, g, 1).setDraft('old answer');
  await node.pass(2000);
  return { node, chat };
}

function reuseId(node, fields) {
  node.rows.set('g', []);
  node.set('g', { name: 'new', generation: 1, last_msg_seq: 1, readed_to_msg_seq: 1, hidden_to_seq: 1, ...fields });
}

/** Each brings the device back, and returns its chat. */
const returns = {
  'a reconnect': (node, chat) => chat.restore() ?? chat,
  'a reload': (node, chat, options) => chat.close() && node.open(options),
  'an upgrade from 0.7.0': (node, chat, options) => {
    const { values } = options.storage;
    values.forEach((x, key) => values.set(key, x.replace(/,?"generation":0/g, '')));
    return chat.close() && node.open(options);
  },
};

const afterwards = { 'is gone': () => {}, 'is in use again': reuseId,
  'is in use again, but not listed': (node) => reuseId(node, { hidden: true }) };

for (const [after, comeBack] of Object.entries(returns))
  for (const [fate, change] of Object.entries(afterwards))
    it(`drops all of an erased group after ${after}, if its id ${fate}`, async (t) => {
      const kinds = [{ storage: memory() }, { storage: memory(), keepChats: true }];
      for (const kind of after === 'a reconnect' ? [...kinds, { storage: false }] : kinds) {
        t.mock.timers.reset();
        const options = { paging: true, ...kind };
        const { node, chat: before } = await withUnsent(t, options);
        node.erase('g');
        change(node);
        before.errors = []; // Those of the network
        const chat = comeBack(node, before, options);
        await node.pass(5000);
        const { draft, name, last } = chat.summary(g);
        assert.deepEqual([chat.status, shown(chat, g), draft, last], ['online', [], '', undefined]);
        assert.deepEqual([node.attempts, node.callsOf('/conversation/settings'), chat.errors], [[], [], []]);
        assert.doesNotMatch(name + (kind.storage ? storedText(kind.storage) : ''), /old |outbox/);
        chat.send(g, 'new text');
        await node.pass();
        assert.deepEqual(node.attempts, ['new text']);
      }
    });

for (const [after, comeBack] of Object.entries(returns))
  it(`keeps the unsent text after ${after}, if the user has only deleted the chat`, async (t) => {
    const options = { paging: true, storage: memory() };
    const { node, chat: before } = await withUnsent(t, options);
    node.set('g', { hidden: true });
    node.erase('another');
    const chat = comeBack(node, before, options);
    await node.pass(5000);
    assert.deepEqual([node.attempts, chat.summary(g).draft], [['old text'], 'old draft']);
  });

it('drops the text that it has kept after a removal, when the group is erased', async (t) => {
  const storage = memory();
  const { node, chat } = await withUnsent(t, { storage });
  node.reasonFor = () => 3;
  node.remove('g');
  chat.restore();
  await node.pass(3000);
  assert.deepEqual(shown(chat, g), ['old text failed']);
  node.erase('g');
  await node.notify('conversationUpdate', 'g');
  assert.deepEqual([shown(chat, g), chat.chats(), storedText(storage)], [[], [], '']);
});

it('reports the erasure of a group whose deleted chat is open, and opens the next one', async (t) => {
  const node = new GroupNode(t);
  node.set('g', { hidden: true });
  const chat = await node.start();
  const removed = [];
  chat.on('removed', (x) => removed.push(x));
  chat.summary(g);
  await Promise.all([chat.open(g), node.pass()]);
  node.erase('g');
  reuseId(node, { last_msg_seq: 2 });
  node.rows.set('g', [row(2, 'new message')]);
  await node.notify('conversationUpdate', 'g');
  await Promise.all([chat.open(g), node.pass()]);
  assert.deepEqual([removed, shown(chat, g)], [[g], ['new message sent']]);
});

it('sends what was written before the first row of a group whose id was used before', async (t) => {
  const node = new GroupNode(t);
  reuseId(node);
  const options = { storage: memory(), uid: 'me' };
  const first = await node.start({ ...options, offline: true });
  first.send(g, 'first');
  await Promise.all([first.close(), node.pass()]);
  await node.start(options);
  assert.deepEqual(node.attempts, ['first']);
});

it('says that a waiting message has failed for a frozen group, and keeps its text', async (t) => {
  const options = { storage: memory() };
  const { node, chat } = await withUnsent(t, options);
  const failed = (x) => x.timeline(g).messages.filter((y) => y.state === 'failed')
    .map((y) => `${y.text} ${y.reason} ${y.cause}`);
  const seen = new Set();
  chat.subscribe(() => failed(chat).forEach((x) => seen.add(x)));
  chat.send(g, 'second');
  node.reasonFor = () => 11;
  node.set('g', { frozen: 1 });
  chat.restore();
  await node.pass(3000);
  const expected = ['old text 11 frozen', 'second 11 frozen'];
  assert.deepEqual([[...seen], chat.summary(g).frozen], [expected, true]);
  node.written = [];
  chat.sendTyping(g);
  assert.deepEqual(node.written, []);

  await Promise.all([chat.close(), node.pass()]);
  node.set('g', { frozen: undefined });
  const reloaded = await node.start(options);
  assert.deepEqual(failed(reloaded), expected);
  reloaded.resend(reloaded.timeline(g).messages[0]);
  await node.pass();
  assert.deepEqual(failed(reloaded), ['second 11 frozen', 'old text 11 undefined']);
});
