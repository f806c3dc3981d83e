// Tests that the outbox slows down at a rate limit, and that no message fails because of it.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { FakeNode, memory, person, shown } from './fake_node.mjs';

/** Returns the reason codes of a node with `rates.user-per-second` and `rates.user-burst`. */
function limit(perSecond, burst) {
  let [left, time] = [burst, Date.now()];
  return () => {
    left = Math.min(burst, left + (Date.now() - time) * perSecond / 1000);
    time = Date.now();
    if (left < 1)
      return 22;
    left -= 1;
    return 1;
  };
}

const lines = (count) => Array.from({ length: count }, (_, i) => [`${i} a`, `${i} b`]).flat();
const sendAll = (chat, texts) => texts.forEach((x) => chat.send(person(x.split(' ')[0]), x));

for (const [kind, storageOf] of [['with', memory], ['without', () => false]]) {
  it(`sends two lines to each of 70 people in order, ${kind} a storage`, async (t) => {
    const node = new FakeNode(t);
    const chat = await node.start({ storage: storageOf() });
    node.reasonFor = limit(5, 30);
    const texts = lines(70);
    sendAll(chat, texts);
    await node.pass(26_000);
    const burst = node.stored.slice(0, 30);
    assert.deepEqual(node.stored.slice(30), texts.filter((x) => !burst.includes(x)));
    assert.ok(burst.every((x) => x.endsWith('a')));
    assert.ok(node.attempts.length < 2 * texts.length + 30, `${node.attempts.length} SENDs`);
  });

  it(`lets no limited or rejected chat block the others, ${kind} a storage`, async (t) => {
    const node = new FakeNode(t);
    const chat = await node.start({ storage: storageOf() });
    const limited = limit(1, 1);
    let busy = true;
    node.reasonFor = ({ channelId }) => channelId === '0' && busy ? 22
      : channelId === '1' ? 4 : limited();
    sendAll(chat, lines(5));
    await node.pass(20_000);
    assert.deepEqual([...node.stored].sort(), lines(5).slice(4));
    await node.sleep(3_600_000);
    await node.pass(10_000);
    assert.deepEqual(['0', '1'].flatMap((x) => shown(chat, person(x))),
      ['0 a sending', '0 b sending', '1 a failed', '1 b failed']);
    busy = false;
    await node.pass(10_000);
    assert.deepEqual(node.stored.slice(6), ['0 a', '0 b']);
  });
}

it('sends each message once if two tabs share the limit', async (t) => {
  const [node, storage] = [new FakeNode(t), memory()];
  const one = await node.start({ storage, offline: true });
  sendAll(one, lines(10));
  node.reasonFor = limit(5, 3);
  const two = node.open({ storage });
  one.restore();
  await node.pass(15_000);
  assert.deepEqual([[...node.stored].sort(), storage.values.size], [lines(10), 0]);
  assert.deepEqual([await one.close(), await two.close()], [[], []]);
});
