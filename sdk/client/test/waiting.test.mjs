// Tests that a waiting message can be discarded, and that an old one is not sent unasked.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { clearStorage } from '../build/index.js';
import { FakeNode, jwt, memory, person, shown } from './fake_node.mjs';

const ben = person('ben');
const day = 86_400_000;
const first = (chat) => chat.timeline(ben).messages[0];

for (const [kind, storageOf] of [['with', memory], ['without', () => false]]) {
  it(`never sends a discarded message, ${kind} a storage`, async (t) => {
    const [node, storage] = [new FakeNode(t), storageOf()];
    const chat = await node.start({ storage, offline: true });
    const [one] = ['one', 'two'].map((x) => chat.send(ben, x));
    const results = [chat.discard(one), chat.discard(one)];
    assert.deepEqual(shown(chat, ben), ['two sending']);
    assert.deepEqual(await Promise.all(results), ['discarded', 'discarded']);
    chat.restore();
    await node.pass();
    await node.start({ storage });
    assert.deepEqual([node.attempts, storage.values?.size ?? 0], [['two'], 0]);
  });

  it(`says that a message on the wire cannot be taken back, ${kind} a storage`, async (t) => {
    const node = new FakeNode(t);
    const chat = await node.start({ storage: storageOf() });
    const sent = chat.send(person('cem'), 'sent');
    await node.pass();
    node.reasonFor = () => undefined;
    const [one, two] = ['one', 'two'].map((x) => chat.send(ben, x));
    await node.pass();
    assert.deepEqual(await Promise.all([sent, one, two].map((x) => chat.discard(x))),
      ['too_late', 'too_late', 'discarded']);
    chat.cut();
    assert.equal(await chat.discard(one), 'uncertain');
    chat.restore();
    await node.pass();
    assert.deepEqual([node.attempts, shown(chat, ben)], [['sent', 'one'], []]);
  });

  it(`remembers an unanswered attempt of a held message, ${kind} a storage`, async (t) => {
    const node = new FakeNode(t);
    const chat = await node.start({ storage: storageOf(), confirmAfterMs: 5000 });
    node.reasonFor = () => undefined;
    chat.send(ben, 'one');
    await node.pass();
    chat.cut();
    await node.sleep(6000);
    chat.restore();
    await node.pass();
    assert.deepEqual([shown(chat, ben), await chat.discard(first(chat))], [['one held'], 'uncertain']);
  });

  it(`discards a message that waits at the rate limit, ${kind} a storage`, async (t) => {
    const node = new FakeNode(t);
    const chat = await node.start({ storage: storageOf() });
    node.reasonFor = () => 22;
    const message = chat.send(ben, 'one');
    await node.pass();
    await new Promise(setImmediate);
    assert.equal(await chat.discard(message), 'discarded');
    node.reasonFor = () => 1;
    await node.pass(15_000);
    assert.deepEqual(node.stored, []);
  });

  it(`holds an old message in a tab that stayed open, ${kind} a storage`, async (t) => {
    const node = new FakeNode(t);
    const chat = await node.start({ storage: storageOf(), offline: true, confirmAfterMs: day });
    ['one', 'two'].forEach((x) => chat.send(ben, x));
    await node.sleep(day + 1);
    chat.send(ben, 'new');
    chat.restore();
    await node.pass();
    assert.deepEqual([node.attempts, shown(chat, ben)], [['new'], ['one held', 'two held']]);
    assert.equal(await chat.discard(first(chat)), 'discarded');
    chat.resend(first(chat));
    await node.pass();
    assert.deepEqual(node.attempts, ['new', 'two']);
  });
}

for (const plain of [false, true]) {
  it(`discards a message for all tabs, ${plain ? 'without' : 'with'} locks`, async (t) => {
    const [node, storage] = [new FakeNode(t), memory({ plain })];
    const one = await node.start({ storage, offline: true });
    one.send(ben, 'secret');
    const two = await node.start({ storage, offline: true });
    assert.equal(await two.discard(first(two)), 'discarded');
    one.restore();
    await node.pass();
    assert.deepEqual([node.attempts, storage.values.size, shown(one, ben)],
      [[], 0, plain ? ['secret failed'] : []]);
  });

  it(`stops the retries of another tab, ${plain ? 'without' : 'with'} locks`, async (t) => {
    const [node, storage] = [new FakeNode(t), memory({ plain })];
    node.reasonFor = () => 15;
    (await node.start({ storage })).send(ben, 'secret');
    const two = node.open({ storage, offline: true, uid: 'me' });
    await node.pass(200);
    const result = two.discard(first(two));
    await node.pass(50);
    node.reasonFor = () => 1;
    await node.pass(15_000);
    assert.deepEqual([await result, node.stored, storage.values.size], ['uncertain', [], 0]);
  });
}

it('does not claim to have discarded what another tab has sent', async (t) => {
  const [node, storage] = [new FakeNode(t), memory()];
  const one = await node.start({ storage, offline: true });
  const message = one.send(ben, 'one');
  await node.start({ storage });
  assert.deepEqual([await one.discard(message), node.stored], ['uncertain', ['one']]);
});

it('keeps a message discarded if the page ends before it gets the lock', async (t) => {
  const [node, storage] = [new FakeNode(t), memory({ plain: true })];
  const lock = () => new Promise(() => {});
  const one = await node.start({ storage: { ...storage, lock }, offline: true });
  void one.discard(one.send(ben, 'one'));
  const two = await node.start({ storage });
  assert.deepEqual([node.attempts, shown(two, ben), storage.values.size], [[], [], 0]);
});

it('holds an old message from the storage, but only with the option', async (t) => {
  const [node, storage] = [new FakeNode(t), memory()];
  const one = await node.start({ storage, offline: true });
  const { time } = one.send(ben, 'old');
  await one.close();
  await node.sleep(30 * day);
  for (const offline of [true, false]) {
    const chat = await node.start({ storage, offline, confirmAfterMs: day });
    assert.deepEqual([shown(chat, ben), first(chat).time, node.attempts], [['old held'], time, []]);
    await chat.close();
  }
  await node.start({ storage });
  assert.deepEqual(node.stored, ['old']);
});

it('clears the storage of one user, or of all, without a chat', async (t) => {
  const [node, storage] = [new FakeNode(t), memory()];
  for (const sub of ['ann', 'anna']) {
    const chat = await node.start({ storage, offline: true, token: () => jwt({ sub }) });
    chat.send(ben, 'one');
    await chat.close();
  }
  await clearStorage('http://node', { storage, uid: 'ann' });
  assert.deepEqual([...storage.values.keys()].map((x) => x.split('"')[1]), ['anna']);
  await clearStorage('http://node', { storage });
  assert.equal(storage.values.size, 0);
});
