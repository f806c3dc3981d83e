import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FakeNode } from './fake_node.mjs';

const group = (id) => ({ id, type: 2 });

/** Only the group `order` shows Ann. */
function closedNode(t) {
  const node = new FakeNode(t);
  node.routes['/features'] = () => ({ closed: 1 });
  node.routes['/channel/get'] = ({ channels }) => ({ channels: channels.map(({ via, ...x }) =>
    ({ ...x, name: via?.channel_id === 'order' ? 'Ann' : '', logo: '', extra: {} })) });
  node.asked = () => node.calls.filter(([path]) => path === '/channel/get').map(([, x]) => x.channels);
  return node;
}

test('a profile that one chat has shown stays when another chat does not show it', async (t) => {
  const node = closedNode(t);
  const chat = await node.start();
  const nameAfter = async (via) => {
    chat.profile('ann', via);
    await node.pass(200);
    return chat.profile('ann').name;
  };
  assert.deepEqual([await nameAfter(), await nameAfter(group('order')), await nameAfter(group('left'))],
    ['ann', 'Ann', 'Ann']);
  await nameAfter(group('order'));
  assert.equal(node.asked().length, 3, 'each chat causes one call');
});

test('no call has more than 100 elements, and an open service gets no via', async (t) => {
  const node = closedNode(t);
  const chat = await node.start();
  for (let i = 0; i < 70; i += 1)
    chat.profile(`u${i}`, group('order'));
  await node.pass(200);
  assert.deepEqual(node.asked().map((x) => x.length), [100, 40]);

  node.routes['/features'] = () => ({});
  (await node.start()).profile('ann', group('order'));
  await node.pass(200);
  assert.deepEqual(node.asked().at(-1), [{ channel_id: 'ann', channel_type: 1 }]);
});
